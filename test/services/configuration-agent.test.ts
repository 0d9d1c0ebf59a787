/** A store whose configuration is kept by another store of the scenario. */
import { describe, expect, it } from 'vitest';
import { downSeconds, runText } from './run-text.ts';

const scenario = (store: string, keeper: string, faults: string, rest = ''): string => `duration: 100s
topology: {nodes: 6}
services:
  db: {kind: replicated-store, nodes: n1..n3, ${store}}
  keeper: {kind: replicated-store, nodes: n4..n6, consensus: ${keeper}}
${rest}
clients: {probes: {kind: probe, target: db}}
faults: [${faults}]
verify: {logs: true, linearizability: true}`;

function downtime(...parts: Parameters<typeof scenario>): number {
  const result = runText(scenario(...parts));
  expect(result.violations).toEqual([]);
  return downSeconds(result);
}

describe.each([
  ['chain', 'raft'],
  ['craq', 'multi-paxos'],
  ['primary-backup', 'raft'],
])('%s with its configuration in %s', (scheme, keeper) => {
  const kept = `replication: ${scheme}, configuration: keeper`;

  it('is always available without faults, also when a second store shares the keeper', () => {
    const other = `  other: {kind: replicated-store, nodes: n2..n4, ${kept}}`;
    expect(downtime(kept, keeper, '', other)).toBe(0);
  });

  it.each([
    ['restarts of the first member', '{crash: n1, at: [10s, 25s], for: 2s}, {crash: n1, at: 50s, for: 30s}'],
    ['a crash of the last member', '{crash: n3, at: 20s, for: 30s}'],
    ['a partition', '{crash: n1, at: 10s, for: 2s}, {partition: [n2, n1 and n3], at: 40s, for: 30s}'],
  ])('recovers from %s within a heartbeat or two of a keeper that never fails', (_, faults) => {
    const ideal = downtime(`replication: ${scheme}`, keeper, faults);
    expect(downtime(kept, keeper, faults)).toBeLessThanOrEqual(ideal + 4);
  });

  it('replaces a member once the keeper is back', () => {
    const faults = '{crash: nodes of keeper, at: 10s, for: 30s}, {crash: n1, at: 20s}';
    expect(downtime(kept, keeper, faults)).toBeLessThan(30 + 10);
  });
});

it('does not remove the tail of a chain while it holds a lease and answers reads', () => {
  // The tail reaches the keeper and its readers, but not the other members.
  const { violations, histories } = runText(`duration: 30s
topology: {nodes: 6}
services:
  db: {kind: replicated-store, nodes: n1..n3, replication: craq, configuration: keeper}
  keeper: {kind: replicated-store, nodes: n4..n6, consensus: raft}
clients:
  writer: {target: db, arrivals: {constant: 5/s}, mix: {write: 100%}, keys: {uniform: 1}, timeout: 200ms}
  reader: {target: db, arrivals: {constant: 20/s}, mix: {read: 100%}, keys: {uniform: 1}, timeout: 200ms}
faults: [{partition: [n3, n1 and n2], at: 10s, for: 15s}]
verify: {linearizability: true}`);
  expect(violations).toEqual([]);
  expect(histories?.find(({ service }) => service === 'db')?.verdict).toBe('linearizable');
});
