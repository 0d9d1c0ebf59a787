/** The error of extrapolated failures, and its sums over runs. */

import { expect, it } from 'vitest';
import type { ClientSampling } from '../../../../src/engine/measure/fast-forward/fast-forward-result.ts';
import {
  backgroundBound,
  boundOf,
  type RunSampling,
} from '../../../../src/engine/measure/fast-forward/sampling-error.ts';
import { summarizeFastForward } from '../../../../src/engine/measure/fast-forward/summarize-fast-forward.ts';
import { stub } from '../partial-inputs.ts';

/** The 95 % upper limits of a Poisson mean after 0 and 2 events: −ln 0.05, and half of the quantile of χ² with 6 degrees. */
const AFTER_NONE = -Math.log(0.05);
const AFTER_TWO = 12.591587 / 2;

const client = (weight: number, more = {}): ClientSampling => ({
  probe: false,
  requests: 1000,
  extrapolated: 800,
  sampled: 800 / weight,
  sampledFailures: 0,
  weightSquares: 800 * weight,
  failureVariance: 0,
  ...more,
});

it.each([
  [[client(10)], AFTER_NONE / 100],
  [[client(10, { failureVariance: 200 }), client(4, { unmeasuredFailures: 7 })], (10 * (AFTER_TWO - 2) + 7) / 2000],
  [[client(800)], 1],
  [[client(10, { extrapolated: 0 })], 0],
  [[], 0],
])('the bound is that of a weighted Poisson count (case %#)', (clients, bound) => {
  expect(boundOf(clients)).toBeCloseTo(bound, 4);
});

it('time is bounded by the probes, requests by all users, and user uptime by the worst client', () => {
  const probes = client(20, { probe: true });
  const measures = ['time', 'requests', 'userUptime'] as const;
  const bounds = (run: RunSampling) =>
    measures.map((measure) => Math.round((1000 * backgroundBound(measure, [run, undefined])) / AFTER_NONE));
  expect(bounds({ probes, a: client(10), b: client(4) })).toEqual([20, 5, 10]);
  expect(bounds({ probes })).toEqual([20, 20, 20]);
});

it('the summary adds up the runs that were fast-forwarded', () => {
  const scaled = (n: number) => ({
    extrapolatedSeconds: 50 * n,
    sampledRequests: 80 * n,
    sampledFailures: 2 * n,
    regimes: 3 * n,
    simulatedBecause: { fault: n, sample: 4 * n },
    alertsNearThreshold: { page: 5 * n },
    jobs: { batch: { extrapolatedSeconds: 6 * n, sampledJobs: 7 * n, simulatedBecause: { fault: n } } },
    clients: {
      users: {
        requests: 1000 * n,
        extrapolated: 800 * n,
        sampled: 80 * n,
        sampledFailures: 2 * n,
        weightSquares: 8000 * n,
        unmeasuredFailures: n,
      },
    },
  });
  const summary = summarizeFastForward(stub([{ fastForward: scaled(1) }, {}, { fastForward: scaled(2) }]));
  expect(summary).toMatchObject(scaled(3));
  expect(summary?.backgroundBound).toBeCloseTo((10 * AFTER_NONE + 3) / 3000, 4);
  expect(Object.keys(summary?.simulatedBecause ?? {})).toEqual(['sample', 'fault']);
  expect(summarizeFastForward(stub([{}]))).toBeUndefined();
});
