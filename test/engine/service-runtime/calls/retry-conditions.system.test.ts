/** `retry.on` for targets that are no pools. */
import { describe, expect, it } from 'vitest';
import { measure, warningsOf } from './measure-text.ts';

const system = (call: string, target: string, rest = ''): string => `duration: 20s
services:
  web: {kind: pool, instances: 1, serviceTime: 1us, concurrency: 5000, calls: [{target: db, ${call}}]}
  db: {${target}}
clients: {users: {target: web, arrivals: {constant: 100/s}, retry: none, timeout: 10s}}
${rest}`;

const lost = (text: string): number => 1 - measure(text)('availability.requests');
const twice = (on: string): string => `retry: {attempts: 2, backoff: 1ms..1ms, budget: unlimited, on: [${on}]}`;

describe('the conditions of a retry', () => {
  // An attempt times out with a chance of 1/4, and else gets an error with a chance of 2/5: 0.3 in all. It fails with 0.55.
  const external = 'kind: external, errors: 40%, latency: {uniform: 0ms..40ms}';
  it.each([
    ['refused, reset', 0.25 + 0.3],
    ['error', 0.25 + 0.3 * 0.4],
    ['timeout', 0.25 * 0.4 + 0.3],
    ['timeout, error', 0.55 * 0.4],
  ])('apply to an external service: %s', (on, expected) => {
    // The last attempt has all the time that is left, so only an error fails it.
    expect(Math.abs(lost(system(`attemptTimeout: 30ms, ${twice(on)}`, external)) - expected)).toBeLessThan(0.035);
  });

  it('count a rate limit as overload, whatever the target', () => {
    for (const kind of ['external', 'replicated-store, consensus: raft, instances: 3']) {
      const served = (on: string): number =>
        measure(
          system(
            `retry: {attempts: 2, backoff: 5ms..5ms, jitter: false, budget: unlimited, on: [${on}]}`,
            `kind: ${kind}, rateLimit: {rate: 75/s, burst: 1}`,
          ),
        )('availability.requests');
      // A token takes 13.3 ms. Without retries every second request gets one, and with them two of three.
      expect(served('refused'), kind).toBeCloseTo(1 / 2, 1);
      expect(served('overload'), kind).toBeCloseTo(2 / 3, 1);
    }
  });

  const patient = (on: string): string =>
    `write: true, timeout: 8s, retry: {attempts: 200, backoff: 50ms..50ms, jitter: false, budget: unlimited, on: [${on}]}`;
  const single = 'instances: 1';

  it.each(['replicated-store, consensus: raft', 'queue'])(
    'tell a refused connection to a %s from a broken one',
    (kind) => {
      const killed = (on: string): number =>
        lost(system(patient(on), `kind: ${kind}, ${single}`, 'faults: [{kill: leader of db, at: 8.005s, for: 4s}]'));
      const atStart = (on: string): number => lost(system(patient(on), `kind: ${kind}, ${single}`));
      expect(killed('refused')).toBe(0);
      // 4 s of 20 s, and as long for the election as at the start.
      expect(Math.abs(killed('reset, error') - 0.2 - 2 * atStart('reset, error'))).toBeLessThan(0.03);
    },
  );

  it('end a call to a store at the timeout of an attempt that is not retried', () => {
    const paused = (call: string): number =>
      lost(
        system(
          call,
          `kind: replicated-store, consensus: raft, ${single}`,
          'faults: [{pause: leader of db, at: 8s, for: 4s}]',
        ),
      );
    // The calls of the first 3 s of the pause wait for more than 1 s.
    expect(paused(`attemptTimeout: 1s, ${patient('refused')}`)).toBeCloseTo(3 / 20, 2);
    expect(paused(`attemptTimeout: 1s, ${patient('refused, timeout')}`)).toBe(0);
    expect(paused(patient('refused'))).toBe(0);
  });

  it('get no warning', () => {
    expect(warningsOf(system(twice('error'), external))).toEqual([]);
  });
});
