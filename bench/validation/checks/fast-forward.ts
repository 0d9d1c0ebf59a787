/** The statistical fast-forward against full simulations of the same seeds, and against closed forms. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Check, Figure } from '../check.ts';
import { compareRuns, extrapolatedShare, type Group, runPairs, scenarioOf } from '../fast-forward/agreement.ts';
import { drawSystem } from '../fast-forward/draw-system.ts';
import { projectRoot } from '../project-root.ts';
import { estimate, mean } from '../statistics.ts';

const SIZE = { minutes: 120, rate: 20 };
const SEEDS = 3;

const TOLERANCES: readonly (readonly [Group, string])[] = [
  ['downtime', 'downtimes beyond 10 % and the paired interval'],
  ['failed requests', 'counts of failed, slow or degraded requests beyond 10 % and the paired interval'],
  ['latency', 'p50 and p99 beyond 5 %'],
  ['load per node', 'loads of a node beyond 5 %'],
  ['cost', 'instance-hours and costs beyond 2 %'],
  ['events', 'counts of incidents, causes, alerts and rollbacks beyond chance'],
  ['jobs', 'batch metrics beyond 5 %, or for rare events 10 % and chance'],
];

/** `test/simulation/shortcuts/fast-forward/random-systems.system.test.ts` is the short version, so the tests run no trial of this one. */
export const fastForwardAgreement: Check = {
  name: 'fast-forward/agreement',
  title: `Fast-forward of random multi-tier systems, ${SIZE.minutes} minutes and ${SEEDS} to ${4 * SEEDS} seeds each`,
  source: 'full simulation of the same seeds',
  exercised: 'statistical fast-forward',
  internal: true,
  nullModel: 'one metric of the group disagrees; for the share, nothing is extrapolated',
  figures: [
    ...TOLERANCES.map(
      ([, quantity]): Figure => ({ quantity, expected: 0, nullValue: 1, tolerance: { kind: 'absolute', by: 0 } }),
    ),
    {
      quantity: 'share of the time simulated in full',
      expected: 0,
      nullValue: 1,
      tolerance: { kind: 'below', by: 0.5 },
    },
  ],
  trials: { full: 12, short: 0 },
  simulate(systems) {
    const pairs = Array.from({ length: systems }, (_, i) => runPairs(scenarioOf(drawSystem(i + 1, SIZE)), SEEDS));
    const misses = pairs.flatMap((pair, i) =>
      compareRuns(pair).flatMap((each) => (each.agrees ? [] : { ...each, system: i + 1 })),
    );
    for (const { system, metric, fast, full } of misses)
      process.stderr.write(`system ${system}: ${metric} is ${fast} with the fast-forward, and ${full} without\n`);
    return [
      ...TOLERANCES.map(([group]) => ({ value: misses.filter((miss) => miss.group === group).length })),
      { value: 1 - mean(pairs.map(({ fast }) => extrapolatedShare(fast))) },
    ];
  },
};

/** Each tier is one node, which is up for 720 hours on average and then down for one. */
function tiersInSeries(count: number): object {
  const tier = (i: number) => {
    const calls = i + 1 < count ? [{ target: `t${i + 1}` }] : undefined;
    return [`t${i}`, { kind: 'pool', nodes: [`n${i + 1}`], serviceTime: '1ms', calls }];
  };
  const client = { target: 't0', timeout: '1s', retry: { attempts: 1 } };
  return {
    name: 'tiers in series',
    duration: '2y',
    topology: { nodes: count },
    services: Object.fromEntries(Array.from({ length: count }, (_, i) => tier(i))),
    clients: { users: { ...client, arrivals: { poisson: '10/s' } }, probes: { ...client, kind: 'probe' } },
    controlPlane: 'off',
    faults: [{ crash: 'each node', mtbf: { exponential: '30d' }, repair: '1h' }],
  };
}

export const fastForwardTiers: Check = {
  name: 'fast-forward/tiers',
  title: 'Busy tiers in series, each one node with an MTBF of 30 days and a repair time of 1 hour',
  source: 'closed form: a tier is up 720/721 of the time, and independent tiers multiply',
  exercised: 'statistical fast-forward, runs of two years',
  nullModel: 'failures cost nothing; for three tiers, only those of the first do',
  figures: [1, 3].map((tiers) => ({
    quantity: `availability of ${tiers === 1 ? 'one tier' : 'three tiers'}, %`,
    expected: 100 * (720 / 721) ** tiers,
    nullValue: tiers === 1 ? 100 : 100 * (720 / 721),
    tolerance: { kind: 'sigma', by: 3 },
  })),
  trials: { full: 8, short: 0 },
  simulate: (runs) =>
    [1, 3].map((tiers) => {
      const scenario = scenarioOf(tiersInSeries(tiers));
      return estimate(
        Array.from({ length: runs }, (_, i) => 100 * (runScenario(scenario, i + 1).availability.time ?? 0)),
      );
    }),
};

export const fastForwardStorm: Check = {
  name: 'fast-forward/retry-storm',
  title: 'The retry storm of `scenarios/compare/retry-storm.yaml`, stretched to a month',
  source: 'its full simulation of one minute, which ends in the metastable state',
  exercised: 'statistical fast-forward of a collapse',
  internal: true,
  nullModel: 'the service recovers',
  figures: [
    { quantity: 'share of requests answered', expected: 0, nullValue: 1, tolerance: { kind: 'below', by: 0.001 } },
    { quantity: 'goodput at the end, 1/s', expected: 0, nullValue: 700, tolerance: { kind: 'below', by: 1 } },
  ],
  trials: { full: 1, short: 0 },
  simulate(runs) {
    const name = join(projectRoot(), 'scenarios/compare/retry-storm.yaml');
    const scenario = scenarioOf(readFileSync(name, 'utf8').replace(/^duration: .*$/m, 'duration: 30d'));
    const results = Array.from({ length: runs }, (_, i) => runScenario(scenario, i + 1));
    return [
      { value: mean(results.map(({ availability }) => availability.requests ?? Number.NaN)) },
      { value: mean(results.map(({ pools }) => pools?.web.windows.at(-1)?.goodput ?? Number.NaN)) },
    ];
  },
};
