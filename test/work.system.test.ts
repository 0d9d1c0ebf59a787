/**
 * The events that are left of long scenarios after their shortcuts. These are too long for the counts of calls in `bench/work.system.test.ts`. If a
 * task moves by more than a tenth, change its record in a commit that says why. A record that is too high would hide the next slowdown.
 */

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scenarioOf } from '../bench/validation/fast-forward/agreement.ts';
import type { RunResult } from '../src/engine/measure/result.ts';
import type { Scenario } from '../src/scenario/scenario.ts';
import { type RunOptions, runScenario } from '../src/simulation/run-scenario.ts';
import { breadth } from './full.ts';
import { pilot, resultOf } from './simulation/shortcuts/incidents/estimated.ts';

const text = (path: string) => readFileSync(new URL(`../${path}.yaml`, import.meta.url), 'utf8');
const read = (path: string, duration = '1y') => scenarioOf(text(path).replace('duration: 1y', `duration: ${duration}`));
const benchmark = (name: string, duration?: string) => read(`bench/speed/scenarios/${name}`, duration);

const ofRun = (scenario: Scenario, options: RunOptions = {}) => (runScenario(scenario, 1, options) as RunResult).events;
const ofEstimate = ([estimation]: ReturnType<typeof pilot>) => resultOf(estimation).summary.estimate?.events ?? 0;

let shop: ReturnType<typeof pilot> | undefined;
function estimateShop() {
  shop ??= pilot(read('scenarios/shop'));
  return shop;
}

const FORWARDED = { fastForward: 'always' } as const;

type Task = [title: string, recorded: number, count: () => number];

/** These use the same shortcuts as the pool and the shop, and take longer than all other tasks together. */
const LARGE: Task[] = [
  ['six hours of four tiers, fast-forwarded', 1_540_000, () => ofRun(benchmark('shop-year', '6h'), FORWARDED)],
  ['an hour of ten services, fast-forwarded', 7_240_000, () => ofRun(benchmark('ten-services', '1h'), FORWARDED)],
  ['the first samples of ten services', 3_300_000, () => ofEstimate(pilot(benchmark('ten-services', '1y')))],
];

it.each<Task>([
  ['a year of a Raft store, skipping idle time', 295_000, () => ofRun(benchmark('store-year'))],
  ['a year of many nodes, skipping idle time', 220_000, () => ofRun(benchmark('node-years'))],
  ['two months of a pool, fast-forwarded', 1_530_000, () => ofRun(benchmark('pool-year', '60d'))],
  ['the first samples of the shop', 3_340_000, () => ofEstimate(estimateShop())],
  ...breadth({ ci: [], full: LARGE }),
])('%s takes about %i events', (_, recorded, count) => {
  const events = count();
  expect(Math.abs(events / recorded - 1), `it takes ${events}`).toBeLessThanOrEqual(0.1);
});

it('the first samples of the shop meet its expectations', () => {
  const { expectations } = resultOf(estimateShop()[0]);
  expect(expectations.map(({ pass }) => pass)).toEqual([true, true]);
});
