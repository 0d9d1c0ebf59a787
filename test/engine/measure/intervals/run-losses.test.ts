import { expect, it } from 'vitest';
import {
  addIncidentSizes,
  runLosses,
  runWeights,
  sizesOf,
} from '../../../../src/engine/measure/intervals/run-losses.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { runWith } from './invented-runs.ts';

it('adds up incidents and their squares, and keeps the longest', () => {
  expect(sizesOf([])).toEqual({ count: 0, sum: 0, squares: 0, largest: 0 });
  expect(addIncidentSizes([sizesOf([3]), sizesOf([5, 4])])).toEqual({ count: 3, sum: 12, squares: 50, largest: 5 });
});

it('counts failed requests and those with an unknown outcome as lost', () => {
  const availability = { time: 0.9, requests: 0.8, userUptime: 0.7 };
  const sampling = { users: { sampled: 5 } };
  const run = {
    seed: 7,
    availability: { ...availability, counts: { attempted: 100, failed: 15, unknown: 5 } },
    incidents: [{ downSeconds: 3 }, { downSeconds: 4 }],
    fastForward: { clients: sampling },
  };
  expect(runLosses(run as unknown as RunResult)).toEqual({
    seed: 7,
    availability,
    incidents: { count: 2, sum: 7, squares: 25, largest: 4 },
    requests: 100,
    lostRequests: 20,
    sampling,
  });
});

it.each([
  ['requests', [100, 300], [0.5, 1.5]],
  ['requests', [0, 300], [1, 1]],
  ['time', [100, 300], [1, 1]],
  ['userUptime', [100, 300], [1, 1]],
] as const)('by %s, runs with %j requests weigh %j', (measure, counts, weights) => {
  const runs = counts.map((requests) => runWith([], { requests }));
  expect(runWeights(measure, runs)).toEqual(weights);
});
