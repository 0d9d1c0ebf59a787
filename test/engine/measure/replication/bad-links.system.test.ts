/** The metrics of stores on links that are thin or lose datagrams. */
import { expect, it } from 'vitest';
import { runText } from '../../../simulation/run-text.ts';

/** The clients write 2 MB a second. */
const metricsOf = (store: string, faults: string) =>
  runText(`name: bad links
duration: 30s
warmup: 2s
topology: {nodes: 3}
services: {db: {kind: replicated-store, ${store}}}
clients: {users: {target: db, arrivals: {constant: 20/s}, mix: {write: 100%}, valueSize: 100kB, keys: {uniform: 100000}}}
faults: [${faults}]`).stores!.db;

// After 6 s, 6 MB wait for each link. A machine with power still sends 4.2 MB of them.
it.each([
  ['crash', 'stream', 60],
  ['crash', 'datagram', 60],
  ['kill', 'stream', 18],
])('a %s of an asynchronous primary loses what it had queued for its %s', (fault, transport, lost) => {
  const store = `replication: primary-backup, transport: ${transport}, options: {acknowledge: asynchronous}`;
  const faults = `{bandwidth: [n1, n2 and n3], rate: 1MB/s, at: 0s}, {${fault}: n1, at: 6s}`;
  expect(Math.abs(metricsOf(store, faults).lostWrites! - lost)).toBeLessThanOrEqual(2);
});

it('the repair of a lost datagram is no catch-up of a returning replica', () => {
  const store = 'replication: epaxos, transport: datagram';
  const loss = '{link-loss: [n1, n2 and n3], share: 5%, at: 0s}';
  expect(metricsOf(store, loss)).not.toHaveProperty('catchUpSeconds');
  // n3 misses the 20 MB of 10 s, less the writes that were sent to it.
  expect(metricsOf(store, `${loss}, {kill: n3, at: 5s, for: 10s}`).catchUpBytes).toBeGreaterThan((2 / 3) * 20e6);
});
