/**
 * The events that typical tasks take. They are the same on every machine, so a slowdown shows without a clock. If a task moves by more
 * than a tenth, change its record in a commit that says why. A record that is too high would hide the next slowdown.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scenarioOf } from '../bench/truth/fast-forward/agreement.ts';
import type { RunResult } from '../src/engine/measure/result.ts';
import type { Scenario } from '../src/scenario/scenario.ts';
import { createCampaign, type Trial } from '../src/search/hunt/campaign.ts';
import { buildPlan } from '../src/search/hunt/plan-source.ts';
import { runPlan } from '../src/search/hunt/run-plan.ts';
import { loadVariants, overridesOfGrid } from '../src/simulation/compare/load-variants.ts';
import { type RunOptions, runScenario } from '../src/simulation/run-scenario.ts';
import { sumOf } from '../src/simulation/shortcuts/incidents/sums.ts';
import { RAFT } from './search/hunt/raft-space.ts';
import { estimate, pilot, resultOf } from './simulation/shortcuts/incidents/estimated.ts';

const text = (path: string) => readFileSync(new URL(`../${path}.yaml`, import.meta.url), 'utf8');
const read = (path: string, duration = '1y') => scenarioOf(text(path).replace('duration: 1y', `duration: ${duration}`));
const benchmark = (name: string, duration?: string) => read(`bench/speed/scenarios/${name}`, duration);

const ofRun = (scenario: Scenario, options: RunOptions = {}) => (runScenario(scenario, 1, options) as RunResult).events;
const ofEstimate = ([estimation]: ReturnType<typeof estimate>) => resultOf(estimation).summary.estimate?.events ?? 0;

function ofHunt(runs: number): number {
  const campaign = createCampaign(RAFT, { seed: 1 });
  return sumOf(Array.from({ length: runs }), () => {
    const trial = campaign.next() as Trial;
    const outcome = runPlan(buildPlan(RAFT, trial));
    campaign.feed(trial, outcome);
    return outcome.events;
  });
}

/** One seed of each variant. */
function ofLab(name: string): number {
  const source = { name, text: text(`scenarios/labs/${name}`), sha256: '' };
  const { scenarios } = loadVariants(source, overridesOfGrid(scenarioOf(source.text).compare?.vary ?? [], String), {});
  return sumOf(scenarios, (each) => ofRun(each));
}

const FORWARDED = { fastForward: 'always' } as const;

it.each<[string, number, () => number]>([
  ['a year of a Raft store, skipping idle time', 205_000, () => ofRun(benchmark('store-year'))],
  ['a year of many nodes, skipping idle time', 220_000, () => ofRun(benchmark('node-years'))],
  ['two months of a pool, fast-forwarded', 1_530_000, () => ofRun(benchmark('pool-year', '60d'))],
  ['six hours of four tiers, fast-forwarded', 1_540_000, () => ofRun(benchmark('shop-year', '6h'), FORWARDED)],
  ['five seconds of ten services, in full', 566_000, () => ofRun(benchmark('ten-services', '5s'))],
  ['an hour of ten services, fast-forwarded', 7_240_000, () => ofRun(benchmark('ten-services', '1h'), FORWARDED)],
  ['the estimate of a year of a pool', 4_290_000, () => ofEstimate(estimate(benchmark('pool-year')))],
  ['the first samples of the shop', 1_450_000, () => ofEstimate(pilot(read('scenarios/shop')))],
  ['the first samples of ten services', 4_580_000, () => ofEstimate(pilot(benchmark('ten-services', '1y')))],
  ['300 runs of a hunt in Raft', 278_000, () => ofHunt(300)],
  ['the lab on two choices', 40_500, () => ofLab('2-two-choices')],
  ['the lab on Raft and Paxos', 6150, () => ofLab('4-raft-and-paxos')],
])(
  '%s takes about %i events',
  (_, recorded, count) => {
    const events = count();
    expect(Math.abs(events / recorded - 1), `it takes ${events}`).toBeLessThanOrEqual(0.1);
  },
  300_000,
);
