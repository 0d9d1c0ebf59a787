/** The rule for attempts together with routing and with skipped time. */
import { expect, it } from 'vitest';
import { resultOfText } from '../../simulation/run-text.ts';

const availabilityOf = (text: string, seed = 1) =>
  resultOfText(`name: attempts\nruns: 1\n${text}`, seed).summary.availability.requests!;

it.each(['replicated-store, consensus: raft', 'sharded-store, ranges: 3'])(
  'late answers do not disturb the last attempt at a %s',
  (kind) => {
    const { mean } = availabilityOf(`duration: 20s
topology: {zones: [a, b], links: {cross-zone: {latency: 150ms}}}
services: {db: {kind: ${kind}, instances: 3, zones: [a]}}
clients: {users: {target: db, from: zone b, arrivals: {poisson: 2/s}, attemptTimeout: 200ms, retry: {attempts: 3, jitter: false}}}`);
    expect(mean).toBe(1);
  },
);

// With the last two seeds, the crashed node owns the key of the first health check.
it.each([1, 5, 7])('a quorum store without one node of four serves the keys of the others, seed %i', (seed) => {
  const { mean } = availabilityOf(
    `duration: 1min
services:
  db: {kind: replicated-store, replication: quorum, instances: 4, options: {copies: 1, readQuorum: 1, writeQuorum: 1, handoff: off}}
clients: {users: {target: db, arrivals: {poisson: 50/s}, keys: {uniform: 10000}, timeout: 1s}}
faults: [{crash: db-1, at: 0s}]`,
    seed,
  );
  // Four standard errors of 3,000 requests are 3 %.
  expect(Math.abs(mean - 3 / 4)).toBeLessThan(0.03);
});

it.each([
  ['replicated-store, replication: primary-backup, instances: 1', 1],
  ['file-system, blocks: 10, instances: 1, replicas: 1', 2],
])('skipped time hides no attempt that times out at a %s', (kind, roundTrips) => {
  const { ok, attempted } = availabilityOf(`duration: 1h
topology: {zones: [a, b], links: {cross-zone: {latency: {exponential: 10ms}}}}
services: {db: {kind: ${kind}, zones: [a]}}
clients:
  users: {target: db, from: zone b, arrivals: {poisson: 1/s}, mix: {read: 100%}, attemptTimeout: 60ms, retry: {attempts: 1, limitLast: true}}`);
  // A round trip has an Erlang distribution.
  const expected = attempted * roundTrips * (1 + 6) * Math.exp(-6);
  expect(Math.abs(attempted - ok - expected)).toBeLessThan(4 * Math.sqrt(expected));
});

it.each(['replicated-store, consensus: raft', 'replicated-store, replication: chain', 'sharded-store, ranges: 3'])(
  'the default retries do not lead away from a %s that answers in time',
  (kind) => {
    const { mean } = availabilityOf(`duration: 30s
warmup: 30s
topology: {zones: [a, b], links: {cross-zone: {latency: 150ms}}}
services: {db: {kind: ${kind}, instances: 3, zones: [a]}}
clients: {users: {target: db, from: zone b, arrivals: {poisson: 3/s}, mix: {read: 100%}, timeout: 500ms}}`);
    expect(mean).toBe(1);
  },
);
