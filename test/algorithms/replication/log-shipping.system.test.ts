/** Catch-up, leadership transfer and the semi-synchronous timeout, for the schemes that ship a log. */
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

/** Returns the result, the last leader, and how often each update was sent to n1 after `from` seconds. */
function run(text: string, from = 0): { result: RunResult; leader: string; sent: Map<number, number> } {
  const parsed = parseScenario({ name: 'test.yaml', text: `name: test\n${text}`, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const sent = new Map<number, number>();
  let leader = '';
  const result = runScenario(parsed.scenario, 1, {
    watch: (trace) => {
      trace.subscribe('protocol', ({ node, event }) => {
        if (event.type === 'role' && event.role === 'leader') leader = `n${node + 1}`;
      });
      trace.subscribe('message', ({ type, time, toNode, message }) => {
        if (type !== 'send' || time < from * 1e6 || toNode !== 0 || !('updates' in message)) return;
        for (const { index } of message.updates as { index: number }[]) sent.set(index, (sent.get(index) ?? 0) + 1);
      });
    },
  }) as RunResult;
  return { result, leader, sent };
}

const SCHEMES = [
  ['primary-backup', 'acknowledge: asynchronous'],
  ['primary-backup', 'acknowledge: semi-synchronous'],
  ['primary-backup', 'acknowledge: synchronous'],
  ['chain', 'reads: tail'],
  ['craq', 'consistency: strong'],
];

describe.each(SCHEMES)('%s with %s', (scheme, option) => {
  const store = (options: string, more = ''): string =>
    `services: {db: {kind: replicated-store, replication: ${scheme}, options: {${option}${options}}${more}}}`;

  const partitioned = (options: string) =>
    run(
      `duration: 8s
warmup: 1s
topology: {zones: {east: {nodes: 1}, west: {nodes: 2}}, links: {cross-zone: {latency: 30ms}}}
${store(`, heartbeatInterval: 200ms, failureTimeout: 1s${options}`)}
clients: {app: {target: db, arrivals: {constant: 100/s}, mix: {write: 100%}, retry: none, timeout: 500ms}}
faults: [{partition: [zone east, rest], at: 1s, for: 3s}]`,
      5,
    );

  it('sends a deposed leader each missing update once, after a few round trips', () => {
    const { result, sent } = partitioned('');
    expect(result.violations).toEqual([]);
    expect(sent.size).toBeGreaterThan(100);
    // A change of the configuration may repeat the few updates in flight.
    expect([...sent.values()].filter((count) => count > 1).length).toBeLessThan(20);
    expect(result.stores?.db.catchUpSeconds).toBeLessThan(0.5);
  });

  it('brings a deposed leader up to date that has taken snapshots in the meantime', () => {
    const { result } = partitioned(', snapshotEvery: 5');
    expect(result.violations).toEqual([]);
    expect(result.stores?.db.catchUpSeconds).toBeLessThan(0.6);
  });

  it.each(['n2', 'n3'])('transfers leadership to %s within milliseconds and refuses no write', (heir) => {
    const { result, leader } = run(`duration: 16s
warmup: 1s
topology: {nodes: 3, node: {disk: {write: 0s, fsync: 1ms}}}
${store('', `, operations: [{at: 2.1s, transfer-leadership: ${heir}}]`)}
clients:
  app: {target: db, arrivals: {constant: 10/s}, mix: {write: 100%}, retry: none}
  burst: {target: db, retry: none, operations: [${Array.from({ length: 40 }, (_, i) => `{at: ${2_099_000 + 300 * i}us, write: k}`)}]}`);
    expect(leader).toBe(heir);
    expect(result.failovers).toEqual([]);
    expect(result.availability.requests).toBe(1);
    expect(result.stores?.db).toMatchObject({ singleCopySeconds: 0, lostWrites: 0 });
    expect(Math.max(result.latency['app.write'].max, result.latency['burst.write'].max)).toBeLessThan(0.05);
  });
});

it('times each semi-synchronous commit out on its own, though acknowledgements keep arriving', () => {
  const delays = [1, 2, 3, 4].map((at) => `{delay: [n1, n2], by: 50ms, at: ${at}s, for: 20s}`);
  const { result } = run(`duration: 8s
warmup: 1s
topology: {nodes: 2}
services: {db: {kind: replicated-store, replication: primary-backup, options: {acknowledge: semi-synchronous, timeout: 250ms}}}
clients: {app: {target: db, arrivals: {constant: 50/s}, mix: {write: 100%}, retry: none}}
faults: [${delays}]`);
  // The round trip grows to 400 ms in steps of 100 ms.
  expect(result.latency['app.write'].max).toBeGreaterThan(0.25);
  expect(result.latency['app.write'].max).toBeLessThan(0.28);
});
