/** Every registered autoscaler passes the neutral sweep that authors can opt in to, and the sweep rejects bad autoscalers. */
import { describe, expect, it } from 'vitest';
import type { AutoscalingAlgorithm, ScalingObservation } from '../../../src/algorithms/autoscaling/autoscaler.ts';
import { autoscalingAlgorithms } from '../../../src/algorithms/autoscaling/registry.ts';
import { MINUTE } from '../../../src/core/time.ts';
import { autoscalerSweep } from '../../../src/testing/conformance/autoscaler-sweep.ts';
import { type AutoscalerConformanceOptions, checkAutoscaler } from '../../../src/testing/index.ts';
import { breadth } from '../../full.ts';
import { leftToOthers } from './share-of.ts';

const SEEDS = breadth({ ci: [1], full: [1, 2, 3] });
/** A server of the sweep can answer 2 requests a second. */
const BY_REQUESTS = { options: { requests: [1.2] }, utilization: 0.6 };
const BETWEEN_STEPS = { min: 0.4, max: 0.7 };

/** What each target implies. An autoscaler without an entry runs with the defaults of the sweep. */
const TARGETS: Readonly<Record<string, readonly AutoscalerConformanceOptions[]>> = {
  horizontal: [{ utilization: 0.8 }, BY_REQUESTS],
  'target-tracking': [{ utilization: 0.5 }, BY_REQUESTS],
  'step-scaling': [
    { utilization: BETWEEN_STEPS },
    { options: { metric: ['requests'], up: ['1.4/s +30%'], down: ['0.8/s -1'] }, utilization: BETWEEN_STEPS },
  ],
  predictive: [
    { utilization: 0.6 },
    { options: { requests: [1.2], season: [20 * MINUTE], step: [MINUTE] }, utilization: 0.6 },
  ],
  scheduled: [{ options: { plan: ['00:00 10'] }, utilization: 0.5 }],
  // Its target is per instance, whatever the cores. tables/autoscaling.yaml has the other sizes, and the weakness of the default.
  // The backlog includes waiting requests, so the utilization is a little below the target.
  'queue-length': [
    { options: { target: [0.5] }, utilization: { min: 0.45, max: 0.5 }, ignore: ['4 cores', '16 cores'] },
  ],
};

const CASES = [...autoscalingAlgorithms].flatMap(([name, algorithm]) =>
  (TARGETS[name] ?? [{}]).map((target) => ({ name, algorithm, target })),
);

describe.each(CASES.map((each, index) => ({ ...each, index })))('$name', ({ algorithm, target, index }) => {
  it(`settles with ${JSON.stringify(target)}`, () => {
    const others = leftToOthers(autoscalerSweep(algorithm, target), index, CASES.length);
    // Only the sweep is tested here, and `caution` would reject a timetable.
    const ignore = ['bounds', 'repeatability', 'caution', ...others, ...(target.ignore ?? [])];
    for (const seed of SEEDS) checkAutoscaler(algorithm, { ...target, simulate: true, seed, ignore });
  });
});

describe('an autoscaler that is not registered', () => {
  const sizing = (size: (observation: ScalingObservation) => number): AutoscalingAlgorithm => ({
    name: 'mine',
    summary: 'a test',
    source: 'a test',
    options: {},
    create: (_, { min, max }) => ({
      decide: (observation) => ({ replicas: Math.max(min, Math.min(max, size(observation))), reason: 'a test' }),
    }),
  });
  const neverActs = sizing(({ replicas }) => replicas);

  it('is rejected if it follows every report', () => {
    const flaps = sizing(({ replicas, requestsPerSecond = replicas }) => Math.ceil(requestsPerSecond));
    expect(() => checkAutoscaler(flaps)).not.toThrow();
    expect(() => checkAutoscaler(flaps, { simulate: true })).toThrow(
      /scale-out: .* changes the pool \d+ times in 30 min/,
    );
    expect(autoscalingAlgorithms.has('mine')).toBe(false);
  });

  it('is rejected if it never acts', () => {
    const options = { simulate: true, utilization: 0.5 };
    expect(() => checkAutoscaler(neverActs, options)).toThrow(/scale-out: .* runs 4 servers, .* 9.1 to 13$/);
    expect(() => checkAutoscaler(neverActs, { ...options, ignore: ['scale-out'] })).toThrow(
      /scale-in: .* runs 24 servers/,
    );
  });

  it('needs a utilization that is a share', () => {
    expect(() => checkAutoscaler(neverActs, { simulate: true, utilization: 60 })).toThrow('utilization is 60');
  });
});
