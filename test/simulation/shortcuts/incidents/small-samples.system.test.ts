import { describe, expect, it } from 'vitest';
import {
  followPlan,
  planEstimateLike,
  planEstimates,
} from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { system, WEB } from './estimated.ts';

const GOAL = { precision: 0.1, samplesMax: 24 };
const ERROR_SHARE = 0.001;

const sizesIn = ({ steady: [{ samples }] }: Estimation): number[] => samples.map(({ task }) => task.requests);

describe('steady samples that are added for the variance', () => {
  const scenario = system({
    services: {
      web: { ...WEB, calls: [{ target: 'api', retry: 'none' }] },
      api: { kind: 'external', latency: '5ms', errors: ERROR_SHARE },
    },
    clients: { users: { target: 'web', arrivals: { poisson: '10/s' }, timeout: '1s', retry: 'none' } },
    faults: [{ crash: 'web-1', every: { exponential: '1y' }, for: '1min' }],
  });
  const [estimation] = followPlan(planEstimates([scenario], GOAL)) as Estimation[];

  it('are small at first, and large once there are many', () => {
    const sizes = sizesIn(estimation);
    expect(new Set(sizes.slice(0, 16))).toEqual(new Set([1000]));
    expect(new Set(sizes.slice(16))).toEqual(new Set([8000]));
  });

  it('give an interval with the true share', () => {
    const { low, high } = estimation.interval('lost');
    expect(low).toBeLessThan(ERROR_SHARE * estimation.whole('lost'));
    expect(high).toBeGreaterThan(ERROR_SHARE * estimation.whole('lost'));
  });

  it('have the same sizes in a paired estimate', () => {
    const paired = followPlan(planEstimateLike(scenario, estimation, GOAL)) as Estimation;
    expect(sizesIn(paired)).toEqual(sizesIn(estimation));
  });
});
