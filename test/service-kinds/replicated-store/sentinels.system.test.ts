import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { downSeconds, problemsOf, runText } from '../../engine/service-runtime/run-text.ts';
import { breadth } from '../../full.ts';
import { causesOf as searchCauses } from '../../simulation/causes/causes-of.ts';
import { estimate, pilot, resultOf } from '../../simulation/shortcuts/incidents/estimated.ts';

const redis = (keys: string, faults: string, settings = ''): string => `duration: 2min
services:
  db: {kind: replicated-store, product: redis-sentinel, settings: {down-after-milliseconds: 10000, ${settings}}, ${keys}}
  web: {kind: pool, instances: 3, serviceTime: 1ms}
clients: {probes: {kind: probe, target: db, every: 500ms, timeout: 400ms}}
faults: [${faults}]`;

const crash = (nodes: string, at = 20, length = 90): string => `{crash: ${nodes}, at: ${at}s, for: ${length}s}`;
const causesOf = ({ incidents }: RunResult): string[] => [...new Set(incidents.map(({ cause }) => cause))];

function parse(text: string) {
  const parsed = parseScenario({
    name: 'test.yaml',
    text: text.startsWith('name:') ? text : `name: test\n${text}`,
    sha256: '',
  });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed;
}

describe('Sentinels', () => {
  it.each([
    ['two of three are left', 'instances: 3', crash('db-1'), ''],
    ['they have nodes of their own', 'instances: 2, sentinels: 3', crash('db-1 and db-sentinel-2'), ''],
    ['they run beside the application', 'instances: 2, sentinels: nodes of web', crash('db-1 and web-1'), ''],
    ['the primary only sends', 'instances: 3', '{one-way-partition: [rest, db-1], at: 20s}', ''],
    ['a single one watches', 'instances: 2, sentinels: 1', '{pause: db-1, at: 20s}', 'quorum: 1'],
  ])('replace the primary after down-after-milliseconds if %s', (_, keys, faults, settings) => {
    const down = downSeconds(runText(redis(keys, faults, settings)));
    expect(down).toBeGreaterThan(10);
    expect(down).toBeLessThan(14);
  });

  it.each([
    ['one of two is left', 'instances: 2', crash('db-1'), ''],
    ['one of two is left, whatever the quorum', 'instances: 2', crash('db-1'), 'quorum: 1'],
    ['a majority is left, but no quorum', 'instances: 3', crash('db-1'), 'quorum: 3'],
    [
      'they cannot reach each other',
      'instances: 3, sentinels: nodes of web',
      `{partition: [web-1, web-2, web-3], at: 5s}, ${crash('db-1')}`,
      '',
    ],
    ['half of them are left', 'instances: 4', crash('db-1 and db-4'), ''],
    [
      'most have failed before',
      'instances: 3, sentinels: nodes of web',
      `${crash('web-1 and web-2', 5, 110)}, ${crash('db-1')}`,
      '',
    ],
  ])('leave the store down for lack of a quorum if %s', (_, keys, faults, settings) => {
    const run = runText(redis(keys, faults, settings));
    expect(downSeconds(run)).toBeGreaterThan(89);
    expect(downSeconds(run)).toBeLessThan(93);
    expect(causesOf(run)).toEqual(['loss of quorum']);
  });

  it('fail over once a Sentinel that has returned has waited for the primary itself', () => {
    const faults = `${crash('db-sentinel-1 and db-sentinel-2', 5, 45)}, ${crash('db-1')}`;
    const down = downSeconds(runText(redis('instances: 2, sentinels: 3', faults)));
    expect(down).toBeGreaterThan(30 + 10);
    expect(down).toBeLessThan(30 + 14);
  });

  it.each([
    ['all of them fail', 'sentinels: 3', crash('db-sentinel-1 and db-sentinel-2 and db-sentinel-3')],
    ['a single one was paused', 'sentinels: 1', '{pause: db-sentinel-1, at: 20s, for: 30s}'],
    ['only a replica is cut off from it', 'sentinels: replicas', '{partition: [db-3, db-1], at: 20s, for: 60s}'],
  ])('leave a working primary alone if %s', (_, keys, faults) => {
    const leaders = new Set<number>();
    const run = runText(redis(`instances: 3, ${keys}`, faults), 1, {
      watch: (trace) =>
        trace.subscribe(
          'protocol',
          ({ node, event }) => event.type === 'role' && event.role === 'leader' && leaders.add(node),
        ),
    });
    expect([downSeconds(run), leaders.size]).toEqual([0, 1]);
  });

  it('are something for a fault to touch', () => {
    const text = redis('instances: 3, sentinels: 3', crash('db-sentinel-1'));
    expect(parse(text).warnings.filter(({ message }) => message.includes('crash'))).toEqual([]);
    expect(runText(text).untouchedFaults ?? []).toEqual([]);
  });

  it.each([true, false])('replace a primary that only they cannot reach (skipping: %s)', (skip) => {
    const faults = '{partition: [db-1, nodes of web], at: 20s, for: 60s}';
    const promotedAt: number[] = [];
    runText(redis('instances: 2, sentinels: nodes of web', faults), 1, {
      skip,
      watch: (trace) =>
        trace.subscribe(
          'protocol',
          ({ time, event }) =>
            time > 0 && event.type === 'role' && event.role === 'leader' && promotedAt.push(time / 1e6),
        ),
    });
    expect(promotedAt[0]).toBeGreaterThan(30);
    expect(promotedAt[0]).toBeLessThan(34);
  });

  it('count in an estimate although they are on other nodes than the replicas', () => {
    const { scenario } = parse(`duration: 1y
services: {db: {kind: replicated-store, instances: 3, product: redis-sentinel, settings: {down-after-milliseconds: 2000}, sentinels: 1}}
clients: {probes: {kind: probe, target: db, every: 5s, timeout: 1s}}
faults:
  - {crash: leader of db, every: {exponential: 10d}, for: 10min}
  - {crash: db-sentinel-1, mtbf: {exponential: 45h}, repair: 5h}`);
    // A tenth of the 36.5 crashes meet a dead Sentinel, and then last for their ten minutes. The others take about 4 s.
    const expected = 36.5 * (0.1 * 600 + 0.9 * 4);
    const mean = (1 - (resultOf(estimate(scenario)[0]).summary.availability.time?.mean ?? 0)) * 365 * 86_400;
    expect(mean / expected).toBeGreaterThan(0.75);
    expect(mean / expected).toBeLessThan(1.25);
  });
});

describe('Sentinels in three regions', () => {
  const apart = (duration: string, faults: string, settings = ''): string => `duration: ${duration}
topology:
  regions: {ra: {zones: [a]}, rb: {zones: [b]}, rc: {zones: [c]}}
  links: {round-trips: {ra: {rb: 40ms, rc: 40ms}, rb: {rc: 40ms}}}
services:
  db: {kind: replicated-store, product: redis-sentinel, instances: 3, settings: {down-after-milliseconds: 5000, ${settings}}}
clients: {probes: {kind: probe, target: db, from: zone a, every: 2s}}
faults: [${faults}]`;
  const KILL = '{kill: leader of db, at: 10s}';
  const SHORT = 'failover-timeout: 15000';
  const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);
  const hasSplit = ({ failovers }: RunResult): boolean => failovers[0].splitVotes > 0;
  let found: number | undefined;
  const seedOfSplit = (): number => (found ??= seeds(50).find((seed) => hasSplit(runText(apart('30s', KILL), seed)))!);

  it('split their vote after a kill about as often as Redis 7.0.15, and never in one zone', () => {
    const splits = (text: string, runs: number): number =>
      seeds(runs).filter((seed) => hasSplit(runText(text, seed))).length;
    // The 95 % interval of 4 in 20 real trials.
    const share = splits(apart('30s', KILL), 100) / 100;
    expect(share).toBeGreaterThan(0.057);
    expect(share).toBeLessThan(0.437);
    const together = apart('30s', KILL).replace(/topology:.*(?=services:)/s, 'topology: {zones: [a]}\n');
    expect(splits(together, breadth({ ci: 40, full: 100 }))).toBe(0);
  });

  it.each([
    ['', 180],
    [SHORT, 15],
  ])('try again after twice the failover timeout with the settings "%s"', (settings, timeout) => {
    const run = runText(`${apart('7min', KILL, settings)}\nverify: {logs: true}`, seedOfSplit());
    // 5 s of detection, up to 1 s of random delay, 1 s of promotion, and a few ticks and messages.
    expect(run.failovers[0].seconds - 2 * timeout).toBeGreaterThan(6);
    expect(run.failovers[0].seconds - 2 * timeout).toBeLessThan(8.5);
    expect(run.incidents[0].segments.map(({ cause }) => cause)).toEqual(['leader crash', 'split vote']);
    expect(run.violations).toEqual([]);
  });

  it('end a split vote early if one of them restarts, since only its vote is on the disk', () => {
    const faults = `${KILL}, {kill: db-2, at: 40s, for: 1s}`;
    const [{ seconds }] = runText(apart('2min', faults), seedOfSplit()).failovers;
    // It returns 31 s after the kill of the primary, and then needs 5 s to miss it.
    expect(seconds).toBeGreaterThan(31 + 5);
    expect(seconds).toBeLessThan(31 + 10);
  });

  it.each([
    ['still wait if the primary returns and fails again', '2min', (seconds: number) => seconds > 240],
    ['have stopped waiting after skipped time', '1d', (seconds: number) => seconds < 10],
  ])('%s', (_, at, isExpected) => {
    const faults = `{kill: leader of db, at: 10s, for: 30s}, {crash: leader of db, at: ${at}}`;
    const { failovers } = runText(apart(at === '1d' ? '25h' : '15min', faults), seedOfSplit());
    expect(failovers.at(-1)?.seconds).toSatisfy(isExpected);
  });

  it('have failover-timeout named as the setting behind a split vote', () => {
    const options = { seed: seedOfSplit(), runs: 4, triesSettings: true };
    const [first] = searchCauses(apart('7min', KILL), options).findings.settings;
    expect(first.spelled).toMatchObject({ present: expect.stringContaining('failover-timeout 180000') });
  });

  it('get enough samples in an estimate to show their split votes', () => {
    const { scenario } = parse(apart('1y', '{kill: leader of db, every: {exponential: 10d}, for: 2min}', SHORT));
    const full = seeds(100).map((seed) => runText(apart('100s', KILL, SHORT), seed).failovers[0].seconds);
    const expected = (36.5 * full.reduce((sum, each) => sum + each)) / full.length;
    const mean = (1 - (resultOf(pilot(scenario)[0]).summary.availability.time?.mean ?? 0)) * 365 * 86_400;
    // Without split votes it would be about half.
    expect(mean / expected).toBeGreaterThan(0.75);
    expect(mean / expected).toBeLessThan(1.33);
  });
});

describe('the key sentinels', () => {
  it.each([
    ['instances: 2', '', 'that needs 2 Sentinels, and 1 would be left'],
    ['instances: 3', 'quorum: 4', 'db never fails over: that needs 4 Sentinels, and it has 3'],
  ])('warns of %s with the settings "%s"', (keys, settings, warning) => {
    expect(parse(redis(keys, '', settings)).warnings.map(({ message }) => message)).toContainEqual(
      expect.stringContaining(warning),
    );
  });

  it.each([
    ['instances: 2, sentinels: 0', 'the Sentinels of db'],
    ['instances: 2, sentinels: 100000', 'too many Sentinels'],
    ['instances: 2, sentinels: [web-9]', 'web-9'],
    ['instances: 3, sentinelFailoverTimeout: 0s', 'too small'],
    ['instances: 2, sentinels: 3, replication: chain', 'db cannot have Sentinels'],
  ])('refuses %s', (keys, message) => {
    expect(problemsOf(redis(keys, ''))[0].message).toContain(message);
  });

  it('has a failover timeout only with Sentinels', () => {
    const text = redis('instances: 3, replication: chain, sentinelFailoverTimeout: 1min', '').replace(
      /product.*?}, /,
      '',
    );
    expect(problemsOf(text)[0].message).toContain('sentinelFailoverTimeout');
  });

  it.each(['replicas', '3', 'nodes of web', '[db-2, web-1, web-3]'])('is printed back as %s', (sentinels) => {
    const { scenario } = parse(redis(`instances: 3, sentinels: ${sentinels}`, ''));
    const again = parse(printScenario(scenario)).scenario;
    expect([again.services, again.topology]).toEqual([scenario.services, scenario.topology]);
  });
});
