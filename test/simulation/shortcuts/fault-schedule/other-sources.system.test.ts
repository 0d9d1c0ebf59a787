/** The random sources of a scenario other than faults that last. */
import { describe, expect, it } from 'vitest';
import { ESTIMATED_SYSTEMS } from '../../../../bench/intervals/estimated-systems.ts';
import { parse } from '../../../../bench/intervals/systems.ts';
import type { FaultSurvey, StateExposure } from '../../../../src/engine/measure/intervals/fault-survey.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import { summarizeRuns } from '../../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { intervalContext } from '../../../../src/simulation/shortcuts/fault-schedule/interval-context.ts';

function exposureOf(scenario: Scenario, state: string, seeds: readonly number[]): Required<StateExposure> {
  const { outageStates, degradedStates } = intervalContext(scenario).survey('time', seeds) as FaultSurvey;
  return [...outageStates, ...degradedStates].find((each) => each.state === state) as Required<StateExposure>;
}

describe.each([
  ['rare-external-outage', 'pay is down', 0.1],
  ['rare-bad-release', 'web has a bad release', 0.075],
  ['rare-bad-config', 'the configuration change flags is bad', 0.075],
] as const)('%s', (name, state, share) => {
  const { scenario } = ESTIMATED_SYSTEMS[name]();
  const seeds = Array.from({ length: 20 }, (_, i) => i + 1);
  const { expected, visited } = exposureOf(scenario, state, seeds);

  it('is surveyed with its expected time, and replayed as the simulator draws it', () => {
    expect(Math.abs(expected / share - 1)).toBeLessThan(0.2);
    const worst = visited.indexOf(Math.max(...visited));
    const loss = 1 - (runScenario(scenario, seeds[worst]).availability.time ?? 1);
    expect(visited[worst]).toBeGreaterThan(0.2);
    expect(Math.abs(loss - visited[worst])).toBeLessThan(0.05);
  });

  it('withholds the interval of runs in which it happened not to occur', () => {
    const spared = seeds.filter((_, i) => visited[i] === 0).slice(0, 4);
    const runs = spared.map((seed) => ({ result: runScenario(scenario, seed), wallSeconds: 0 }));
    expect(summarizeRuns(scenario, runs).availability.time).toMatchObject({
      ci95: null,
      withheld: { reason: 'unvisited-states' },
      unvisitedStates: expect.arrayContaining([expect.objectContaining({ state })]),
    });
  });
});

describe('the survey of a store', () => {
  const storeWith = (rest: string): Scenario =>
    parse(`name: store
duration: 10h
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: db}}
${rest}`);

  it('has the chance that damage meets an unusable backup', () => {
    const scenario = storeWith(`backups: {db: {size: 1GB, full: 1h}}
faults:
  - {delete-data: nodes of db, at: 5h, name: oops}
  - {corrupt-backup: nodes of db, which: all, every: {exponential: 10h}}`);
    const { expected } = exposureOf(scenario, 'the fault oops has damaged data whose backup is unusable', [1]);
    expect(expected).toBeCloseTo(0.5 * (1 - Math.exp(-0.1)), 2);
  });

  it('has maintenance that goes wrong by chance', () => {
    const scenario = storeWith(
      'maintenance: {patch: {nodes: nodes of db, at: 1h, takes: 1min, bad: {chance: 20%, takes: 20min}}}',
    );
    expect(exposureOf(scenario, 'the maintenance patch goes wrong', [1]).expected).toBeCloseTo(0.02, 2);
  });
});
