/** Call graphs and limits in an estimate by incidents. */
import { describe, expect, it } from 'vitest';
import { confidenceInterval } from '../../../../src/core/statistics/confidence-interval.ts';
import { lookUpMetric } from '../../../../src/engine/measure/metrics.ts';
import { assembleEstimate } from '../../../../src/simulation/assemble-result.ts';
import { estimatedRuns } from '../../../../src/simulation/compare/estimated-runs.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { followPlan, planEstimates } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { compiled } from '../../../scenario/describe-system.ts';

const shop = (call: string, limits = '', rate = '1/s') =>
  compiled(`duration: 1y
runs: 1
warmup: 5s
controlPlane: off
services:
  web:
    kind: pool
    instances: 1
    serviceTime: 1ms
    endpoints: {browse: {share: 50%}, checkout: {calls: [{target: pay, ${call}}]}}
  pay: {kind: external, availability: 99%, meanOutage: 5min, ${limits}}
clients: {users: {target: web, arrivals: {poisson: ${rate}}, retry: none}}
objective: {share: 99.9%, endpoints: checkout}`);

describe('an estimate by incidents', () => {
  it('has the results and the objective of each endpoint, also behind a connection pool', () => {
    const goal = { precision: 0.1, samplesMax: 20 };
    const [estimation] = followPlan(planEstimates([shop('maxConnections: 5')], goal)) as readonly Estimation[];
    const { summary } = assembleEstimate(estimation, 0.1, {
      version: '0',
      interrupted: false,
      text: '',
      overrides: [],
    });
    const metric = (name: string): number => lookUpMetric(summary, name) ?? Number.NaN;
    expect(metric('endpoints.users.browse.availability')).toBe(1);
    expect(Math.abs(metric('endpoints.users.checkout.availability') - 0.99)).toBeLessThan(0.002);
    expect(Math.abs(metric('objective.attained') - 0.99)).toBeLessThan(0.002);
    expect(metric('latency.users.browse.p50')).toBeLessThan(metric('latency.users.checkout.p50'));

    // One sample that has more requests by chance does not make a variant significantly better.
    const attained = (): number[] =>
      estimatedRuns(new Estimation(estimation.data), 0).map(({ metrics }) => metrics['objective.attained']);
    const before = attained();
    (estimation.steady[0].samples[0].outcome.amounts as Record<string, number>).objective *= 1.02;
    const { mean, ci95 } = confidenceInterval(attained().map((value, group) => value - before[group]));
    expect([mean > 0, ci95[0] < 0]).toEqual([true, true]);
  });

  it('is chosen for limits, unless they remember earlier load', () => {
    const scenarios = [
      shop('circuitBreaker: {}', 'rateLimit: 50/s, maxConnections: 9'),
      shop('', 'rateLimit: {rate: 1/s, burst: 86400}', '3/s'),
      shop('maxConnections: 10', 'maxConnections: 9'),
    ];
    expect(scenarios.map((each) => chooseMethod(each).name)).toEqual(['incidents', 'sequential', 'sequential']);
  });
});
