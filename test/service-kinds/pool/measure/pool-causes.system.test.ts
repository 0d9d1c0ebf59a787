/** Downtime of a pool has a cause, and the metrics of one outage agree with each other. */
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../../engine/service-runtime/control-plane/clusters.ts';

interface Parts {
  readonly web?: string;
  readonly services?: string;
  readonly users?: string;
  readonly probes?: string;
  readonly more?: string;
  readonly minutes?: number;
}

const run = ({
  web = '',
  services = '',
  users = 'constant: 5/s',
  probes = '',
  more = '',
  minutes = 4,
}: Parts): RunResult =>
  runScenario(
    scenarioOf(`
duration: ${minutes}min
warmup: 1s
topology: {nodes: 5, node: {cores: 1}}
services: {web: {kind: pool, nodes: n1..n2, serviceTime: 20ms, ${web}}, ${services}}
clients:
  users: {target: web, arrivals: {${users}}, retry: none}
  probes: {kind: probe, target: web, every: 1s, ${probes}}
${more}`),
    1,
  );

const causesOf = ({ incidents }: RunResult): string[] => [
  ...new Set(incidents.flatMap(({ segments }) => segments.map(({ cause }) => cause))),
];
const downtimeOf = ({ incidents }: RunResult): number => incidents.reduce((sum, each) => sum + each.downSeconds, 0);

const BAD = 'releases: [{at: 30s, bad: {errors: 100%}}]';
const API = 'api: {kind: pool, nodes: n3..n4, serviceTime: 5ms';
const SLOW_START = 'startUp: {readiness: 20s}';

describe('the cause of downtime of a pool', () => {
  it.each<[string, string, Parts]>([
    [
      'too few replicas',
      'its only server crashes beside a free machine',
      { web: 'initial: 1', more: 'faults: [{crash: n1, at: 1min, for: 30s}]' },
    ],
    [
      'maintenance',
      'its only server is drained',
      { web: `initial: 1, ${SLOW_START}`, more: 'maintenance: {kernel: {at: 1min, nodes: n1, takes: 5s}}' },
    ],
    [
      'maintenance',
      'a machine is switched off undrained',
      { probes: 'retry: none', more: 'maintenance: {kernel: {at: 1min, nodes: n1, takes: 20s, order: as-listed}}' },
    ],
    [
      'release',
      'callers do not know its new server yet',
      { web: 'initial: 1, releases: [{at: 60.5s, strategy: {rolling: {surge: 0}}}]', probes: 'retry: none' },
    ],
    ['release', 'all servers restart at once', { web: `${SLOW_START}, releases: [{at: 1min, batch: 2}]` }],
    ['overload', 'requests time out in a long queue', { web: 'queue: 1000000', users: 'constant: 110/s', minutes: 1 }],
    [
      'overload',
      'it has scaled in too far',
      {
        web: 'initial: 2, autoscaler: {scheduled: {plan: "00:00 1"}}, queue: 1000000',
        users: 'constant: 60/s',
        minutes: 1,
        more: 'controlPlane: off',
      },
    ],
    [
      'too few replicas',
      'a pool behind it is down',
      {
        web: 'calls: [{target: api}]',
        services: `${API}}`,
        more: 'faults: [{crash: nodes of api, at: 1min, for: 30s}]',
      },
    ],
    [
      'loss of quorum',
      'a store behind it is down',
      {
        web: 'calls: [{target: db}]',
        services: 'db: {kind: replicated-store, consensus: raft, nodes: n3..n5}',
        more: 'faults: [{crash: nodes of db, at: 30s, for: 20s}]',
        minutes: 1,
      },
    ],
  ])('is %s when %s', (cause, _, parts) => expect(causesOf(run(parts))).toEqual([cause]));
});

describe('a bad release', () => {
  it.each<[string, Parts]>([
    ['web', { web: BAD }],
    ['api', { web: 'calls: [{target: api}]', services: `${API}, ${BAD}}` }],
  ])('of %s causes and costs all downtime and all failed requests', (pool, parts) => {
    const result = run(parts);
    const { counts } = result.availability;
    expect(causesOf(result)).toEqual(['release']);
    expect(counts.failed).toBeGreaterThan(1000);
    expect(counts.unknown).toBe(0);
    expect(result.changes?.[`${pool}.release-1`]).toMatchObject({
      lostRequests: counts.failed,
      downSeconds: expect.closeTo(downtimeOf(result), 6),
    });
  });

  it('is not charged to the release that fixes it', () => {
    const { changes, availability } = run({
      web: `${SLOW_START}, releases: [{at: 10s, bad: {errors: 100%}}, {at: 2min}]`,
    });
    expect(changes?.['web.release-1'].lostRequests).toBe(availability.counts.failed);
    expect(changes?.['web.release-2']).toMatchObject({ lostRequests: 0, downSeconds: 0 });
  });

  it.each(['2min', '1h'])(
    'justifies the page for its canary, which probes get past by retrying (step of %s)',
    (time) => {
      const web = `releases: [{at: 10s, strategy: {canary: {steps: [{share: 50%, for: ${time}}]}}, bad: {errors: 100%}}]`;
      const { alerts } = run({ web, more: 'alerts: sre-workbook', minutes: 8 });
      expect(alerts?.pages).toMatchObject({ firings: 1, judged: { justified: 1 } });
    },
  );
});

it('counts machine hours only for servers in addition', () => {
  const canary = 'strategy: {canary: {steps: [{share: 50%, for: 1min}], surge: 1, unavailable: 0}}';
  const { changes } = run({ web: `releases: [{at: 10s, ${canary}}, {at: 2min, ${canary}}]` });
  // Each of two machines has both servers for 1 s of start-up and 2 s of preStop.
  for (const { machineHours } of Object.values(changes ?? {})) expect(machineHours * 3600).toBeCloseTo(6, 1);
  expect(Object.keys(changes ?? {})).toHaveLength(2);
});

describe('a release that leaves callers without a server', () => {
  it.each([
    ['its bad version gets every server ejected', `outlierEjection: {nginx: {http500: true}}, ${BAD}`],
    [
      'it is over before callers know its server',
      'initial: 1, releases: [{at: 30.5s, strategy: {rolling: {surge: 0}}}]',
    ],
  ])('is charged with all that was lost when %s', (_, web) => {
    const result = run({ web, minutes: 2 });
    const { lostRequests, downSeconds } = result.changes?.['web.release-1'] ?? {};
    expect(lostRequests).toBeGreaterThan(0);
    expect(lostRequests).toBe(result.availability.counts.failed);
    expect(downSeconds).toBeCloseTo(downtimeOf(result), 3);
    expect(causesOf(result)).toEqual(['release']);
  });
});
