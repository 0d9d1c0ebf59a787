import { describe, expect, it } from 'vitest';
import type { Result } from '../../../../src/engine/measure/result.ts';
import { renderSummary } from '../../../../src/report/text/summary.ts';
import { verdictOf } from '../../../../src/report/verdict.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import { assembleResult } from '../../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { intervalContext } from '../../../../src/simulation/shortcuts/fault-schedule/interval-context.ts';

const RAFT = '{kind: replicated-store, consensus: raft}';
const THREE_ZONES = '{zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}';
const PROBES = '{probes: {kind: probe, target: s, every: 10s}}';

function scenarioOf(keys: Readonly<Record<string, string>>): Scenario {
  const all = {
    name: 'test',
    duration: '2d',
    topology: '{nodes: 3}',
    services: `{s: ${RAFT}}`,
    clients: PROBES,
    ...keys,
  };
  const text = Object.entries(all)
    .map(([key, value]) => `${key}: ${value}\n`)
    .join('');
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario;
}

function resultOf(keys: Readonly<Record<string, string>>): Result {
  const scenario = scenarioOf(keys);
  const runs = Array.from({ length: scenario.runs }, (_, i) => ({
    result: runScenario(scenario, scenario.seed + i),
    wallSeconds: 0,
  }));
  return assembleResult(scenario, runs, { version: '0', interrupted: false, text: '', overrides: [] });
}

const textOf = (result: Result): string => renderSummary(result, { color: false, width: 400 });

describe('the survey of a fault schedule', () => {
  /** Each node or zone is down for a tenth of the time. */
  const p = 0.1;
  const timing = 'mtbf: {exponential: 90min}, repair: 10min';
  const crashes = `[{crash: each node, ${timing}}]`;
  const store = (more: string): string => `{s: {kind: replicated-store, ${more}}}`;
  const twoOfThree = 3 * p ** 2 - 2 * p ** 3;
  const users = '{users: {target: s, arrivals: {poisson: 150/s}}, probes: {kind: probe, target: s}}';

  it.each<[string, Record<string, string>, string, number]>([
    ['consensus', {}, 's has no quorum', twoOfThree],
    ['weighted votes', { services: store('consensus: raft, options: {votes: 3 1 1}') }, 's has no quorum', p],
    [
      'uniform times between failures',
      { faults: '[{crash: each node, mtbf: {uniform: 10min..170min}, repair: 10min}]' },
      's has no quorum',
      twoOfThree,
    ],
    [
      'zone outages',
      { topology: THREE_ZONES, faults: `[{outage: each zone, ${timing}}]` },
      's has no quorum',
      twoOfThree,
    ],
    [
      'a partition',
      { topology: THREE_ZONES, faults: `[{partition: [zone a, rest], ${timing}}]` },
      'callers are cut off from s',
      p / 3,
    ],
    ['a chain', { services: store('replication: chain') }, 'every server of s is down', p ** 3],
    [
      'quorums',
      { services: store('replication: quorum, options: {handoff: strict}'), topology: '{nodes: 6}' },
      's has too few replicas',
      twoOfThree,
    ],
    [
      'a pool',
      { services: '{s: {kind: pool, serviceTime: 1ms}}', topology: '{nodes: 2}' },
      'every server of s is down',
      p ** 2,
    ],
    [
      'a pool whose load needs both servers',
      { services: '{s: {kind: pool, serviceTime: 10ms}}', topology: '{nodes: 2, node: {cores: 1}}', clients: users },
      's has too few servers for its load',
      (2 * p * (1 - p)) / 3,
    ],
    [
      'a store behind a pool',
      {
        topology: '{zones: {a: {nodes: 2}, b: {nodes: 3}}}',
        services:
          '{s: {kind: pool, nodes: zone a, serviceTime: 1ms, calls: [{target: db}]}, db: {kind: replicated-store, consensus: raft, nodes: zone b}}',
        faults: `[{crash: each node of db, ${timing}}]`,
      },
      'db has no quorum',
      twoOfThree,
    ],
  ])('has the closed form for %s', (_, keys, state, share) => {
    const survey = intervalContext(scenarioOf({ faults: crashes, duration: '1d', ...keys })).survey('time', [1]);
    const found = survey?.outageStates.find((each) => each.state === state);
    expect(Math.abs((found?.expected ?? 0) / share - 1)).toBeLessThan(0.06);
  });

  it('replays the faults that a seed has in the simulator', () => {
    const scenario = scenarioOf({
      duration: '20min',
      topology: '{nodes: 2}',
      faults: `
  - {crash: each node, mtbf: {exponential: 4min}, repair: {exponential: 10s}, limit: 6, burst: {share: 50%, within: zone, spread: 1s}}
  - {stop: a random node, every: {exponential: 3min}, for: {exponential: 10s}, from: 1min, to: 15min}
  - {name: split, partition: [n1, rest], at: 10min}
  - {heal: split, at: 630s}`,
    });
    for (const seed of [1, 2]) {
      const run = runScenario(scenario, seed, { timeline: true });
      const spans = (run?.timeline?.faults ?? []).filter(({ fault }) => fault !== 'heal');
      // Two replicas have no quorum while any of these faults is active.
      let [covered, until] = [0, 0];
      for (const { startSeconds, endSeconds } of spans.toSorted((a, b) => a.startSeconds - b.startSeconds)) {
        covered += Math.max(0, endSeconds - Math.max(until, startSeconds));
        until = Math.max(until, endSeconds);
      }
      const [state] = intervalContext(scenario).survey('time', [seed])?.outageStates ?? [];
      expect(spans.length).toBeGreaterThan(8);
      expect((state.visited?.[0] ?? 0) * 1200).toBeCloseTo(covered, 3);
    }
  });
});

describe('a result', () => {
  it('has no interval without an incident, and does not pass an expectation that the schedule contradicts', () => {
    const result = resultOf({
      topology: '{nodes: 1}',
      faults: '[{crash: each node, mtbf: {exponential: 200d}, repair: 1h}]',
      expect: '[availability.time.ci95.lo >= 99.999%, availability.time >= 99.999%, availability.time >= 99%]',
    });
    const { time } = result.summary.availability;
    expect(time).toMatchObject({ mean: 1, ci95: null, withheld: { reason: 'unvisited-states', incidents: 0 } });
    expect(time?.corrected?.nines).toBeCloseTo(Math.log10(200 * 24), 1);
    expect(time?.withheld?.moreRuns).toBeGreaterThan(900);
    expect(result.expectations.map(({ pass, undecided }) => undecided ?? `pass: ${pass}`)).toEqual([
      true,
      true,
      'pass: true',
    ]);
    expect(verdictOf(result)).toBe('undecided');
    expect(textOf(result)).toMatch(/never reached the state in which every server of s is down.*more runs/);
  });

  it('names a fault of unknown effect that never occurred', () => {
    const result = resultOf({
      duration: '1h',
      faults: '[{name: stall, slow-disk: all nodes, factor: 1000, every: {exponential: 30d}, for: 10min}]',
    });
    const { time } = result.summary.availability;
    expect(time?.unvisitedStates).toMatchObject([{ state: 'the fault stall is active', outage: false }]);
    expect(time).not.toHaveProperty('corrected');
  });

  it('has an interval of positive width and no yearly downtime if its faults are scripted', () => {
    const result = resultOf({ duration: '2min', topology: '{nodes: 1}', faults: '[{crash: n1, at: 30s, for: 45s}]' });
    const { mean, ci95, downtimeSecondsPerYear } = result.summary.availability.time!;
    expect(ci95?.[0]).toBeLessThan(mean);
    expect(ci95?.[1]).toBeGreaterThan(mean);
    expect(downtimeSecondsPerYear).toBeGreaterThan(0);
    expect(textOf(result)).not.toContain('downtime a year');
  });

  it('has no interval and asks for no more runs without faults and failures', () => {
    const { time } = resultOf({ duration: '1min' }).summary.availability;
    expect(time).toMatchObject({ ci95: null, withheld: { reason: 'no-incident', moreRuns: null } });
  });
});
