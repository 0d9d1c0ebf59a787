/** Wydrowski et al., NSDI 2024, §4. */
import { expect, it } from 'vitest';
import { prequal } from '../../../src/algorithms/balancing/prequal.ts';
import { defaultValues, type ParameterValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';
import { backendsOf } from '../../../src/testing/conformance/fake-proxy.ts';

/** The backend that a random choice takes. */
const DRAWN = 0;

/** Backends 1 to 4 have answered in turn. Each has more requests in flight and a lower latency than the one before. */
function informed(options: ParameterValues, backends = 5) {
  const clock = { now: 0 };
  const probed: number[] = [];
  const balancer = prequal.create(
    {
      zone: 'a',
      now: () => clock.now,
      random: () => 0,
      available: () => true,
      record() {},
      probe: (backend) => probed.push(backend),
      reportedLoad: () => 0,
      instanceShare: () => 1,
    },
    defaultValues(prequal.options, { removals: 0, hotQuantile: 1, ...options }),
  );
  balancer.update(backendsOf(backends));
  for (const backend of [1, 2, 3, 4]) balancer.reported?.(backend, { inFlight: backend, latency: 100 - backend });
  const pick = () => balancer.pick({ key: 0, session: -1 });
  const send = () => {
    const backend = pick();
    balancer.sent(backend);
    return backend;
  };
  return { clock, probed, pick, send: (length: number) => Array.from({ length }, send) };
}

it('picks the fastest cold backend', () => {
  expect(informed({ hotQuantile: 0.6 }).pick()).toBe(3);
});

it('picks the least loaded of hot backends, and draws once a single answer is left', () => {
  expect(informed({ hotQuantile: 0 }).send(4)).toEqual([1, 2, 3, DRAWN]);
});

it('reuses an answer as often as equation 1 allows', () => {
  // (1 + 1) / ((1 − 4 / 8) · 2 − 0) = 2.
  expect(informed({ poolSize: 4, probes: 2 }, 8).send(5)).toEqual([4, 4, 3, 3, 2]);
});

it('removes the oldest answer, and then the worst', () => {
  const { pick } = informed({ hotQuantile: 0, removals: 1 });
  expect(Array.from({ length: 4 }, pick)).toEqual([1, 2, 2, DRAWN]);
});

it('keeps only the newest answers, for a second', () => {
  const { clock, pick } = informed({ hotQuantile: 0, poolSize: 3 });
  clock.now = SECOND;
  expect(pick()).toBe(2);
  clock.now++;
  expect(pick()).toBe(DRAWN);
});

it('probes different backends at a fractional rate', () => {
  const { probed, send } = informed({ probes: 1.5 });
  send(2);
  expect(probed).toEqual([0, 0, 1]);
});
