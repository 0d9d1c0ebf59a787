/** Long scenarios whose clients call a store directly: their method, their samples and their rough answers. */

import { expect, it } from 'vitest';
import { toSeconds, YEAR } from '../../../../src/core/time.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { followPlan } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { planRoughChain } from '../../../../src/simulation/shortcuts/incidents/rough/rough-chain.ts';
import { runSample } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { CRASH, PROBES, sampleOf, system } from './estimated.ts';

const RAFT = { kind: 'replicated-store', instances: 3, consensus: 'raft' };
const QUORUM = { kind: 'replicated-store', instances: 3, replication: 'quorum' };
const SHARDED = { kind: 'sharded-store', instances: 6, ranges: 12 };
/** With fewer ranges, the writes can add more than 5 % to each. */
const GROWING = { ...SHARDED, ranges: 6 };
const RARE_CRASH = { ...CRASH, mtbf: { exponential: '1y' } };

const store = (web: object, perSecond: number, more: object = {}, timeout = '500ms') =>
  system({
    topology: { zones: ['a', 'b', 'c'] },
    services: { web },
    clients: { apps: { target: 'web', arrivals: { poisson: `${perSecond}/s` }, timeout } },
    faults: [RARE_CRASH],
    ...more,
  });

it.each([
  ['a quiet store', 'sequential', store(RAFT, 20)],
  ['a quiet store with many runs', 'sequential', store(RAFT, 20, { runs: 1000 })],
  ['a quiet sharded store', 'sequential', store(SHARDED, 2)],
  ['a store whose disks are too busy for skipping', 'incidents', store(RAFT, 1000)],
  ['a store whose requests can time out by chance', 'incidents', store(RAFT, 20, {}, '10ms')],
  ['a sharded store that cannot skip while a node is down', 'incidents', store(SHARDED, 100)],
  ['a sharded store that is never idle', 'incidents', store(GROWING, 2)],
])('%s gets the method %s', (_, name, scenario) => {
  expect(chooseMethod(scenario).name).toBe(name);
});

it.each([
  ['a quorum store', QUORUM, 'a random node'],
  ['a quorum store without a quorum', QUORUM, 'web-1 and web-2'],
  ['a quorum store with stand-ins', { ...QUORUM, instances: 6 }, 'web-1 and web-2'],
  ['a sharded store', GROWING, 'a random node'],
])('a sample of %s extrapolates the time of a crash, and loses what a full simulation does', (_, web, crash) => {
  const faults = [{ crash, every: { exponential: '100d' }, for: '5min' }];
  const task = sampleOf(store(web, 30, { faults }), /crash/, 1);
  const sample = runSample(task);
  const full = runSample({ ...task, scenario: { ...task.scenario, fastForward: 'never' } });
  // Simulating the crash would take about ten events for each of its requests.
  expect(sample.events).toBeLessThan(10 * 30 * 300);
  // An election timeout is random, so two runs may differ by the requests of a second.
  const [lost, lostInFull] = [sample, full].map(({ amounts }) => amounts.lost ?? 0);
  expect(Math.abs(lost - lostInFull)).toBeLessThan(30 + 0.05 * lostInFull);
});

it('a sample of a sharded store behind a pool extrapolates the time of a crash', () => {
  const web = { kind: 'pool', instances: 2, serviceTime: '1ms', concurrency: 100, calls: [{ target: 'db' }] };
  const faults = [{ crash: 'a random node of db', every: { exponential: '100d' }, for: '10min' }];
  const { simulated } = runSample(sampleOf(store(web, 30, { services: { web, db: SHARDED }, faults }), /crash/, 1));
  expect(simulated['apps.call']).toBeLessThan((30 * 600) / 2);
});

it('a chained run finds a store of one replica down for an hour in 30 days', () => {
  const scenario = system({ services: { web: { ...RAFT, instances: 1 } } });
  const estimation = followPlan(planRoughChain(scenario, false)) as Estimation;
  expect(estimation.total('down') / (toSeconds(YEAR) / (30 * 24 + 1))).toBeCloseTo(1, 1);
});

it('the fast-forward keeps whole microseconds while a file system repairs its blocks', () => {
  const scenario = system({
    duration: '2h',
    fastForward: 'always',
    services: { web: { kind: 'file-system', instances: 11, blocks: 5000 } },
    clients: { probes: PROBES, jobs: { target: 'web', arrivals: { poisson: '2/s' } } },
    faults: [{ crash: 'web-11', at: '30min', for: '30min' }],
  });
  let machineTime = (): number => Number.NaN;
  runScenario(scenario, 1, {
    watch(_, kernel) {
      machineTime = () => kernel.machineNow;
    },
  });
  expect(machineTime() % 1).toBe(0);
});
