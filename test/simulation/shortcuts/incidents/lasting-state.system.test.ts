/** State that outlasts an incident without losing a request, and so decides what the next incident costs. */
import { expect, it } from 'vitest';
import { memoryOf } from '../../../../src/scenario/memory/shortcuts.ts';
import { followPlan, planEstimates } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { resultOf, system, WEB } from './estimated.ts';

const HOUR = 3600e6;

const twoServers = (web: object, users: object = {}) =>
  system({
    duration: '30d',
    topology: { zones: ['a'] },
    services: { web: { ...WEB, instances: 2, healthChecks: 'none', ...web } },
    clients: { users: { target: 'web', arrivals: { poisson: '1/min' }, retry: 'none', ...users } },
    faults: [{ crash: 'each node', mtbf: { exponential: '6d' }, repair: '1h' }],
  });

it('a server that is still ejected cannot take over from the other', () => {
  const scenario = twoServers({ outlierEjection: { consecutiveFailures: 1, baseTime: '20h', maxShare: '50%' } });
  const [estimation] = followPlan(planEstimates([scenario], { precision: 0.1, samplesMax: 50 })) as Estimation[];
  const [lowest, highest] = resultOf(estimation).summary.availability.requests?.ci95 ?? [1, 1];
  // About one crash in eight comes while the other server is ejected, and loses its whole hour. The others lose one request: 0.18 % in all.
  expect(1 - highest).toBeLessThan(0.0018);
  expect(1 - lowest).toBeGreaterThan(0.0018);
});

it.each([
  [{ outlierEjection: { nginx: { failTimeout: '3h' } } }, {}],
  [{ healthChecks: { every: '1h', healthyAfter: 3 } }, {}],
  [{ balancers: { discovery: '3h' } }, {}],
  [{ balancer: 'join-shortest-queue', balancers: { poll: '3h' } }, {}],
  [{ circuitBreaker: { window: '3h' } }, {}],
  [{}, { circuitBreaker: { window: '3h' } }],
  [{}, { retry: { budget: { ttl: '3h' } } }],
])('%j and %j are remembered for three hours', (web, users) => {
  expect(memoryOf(twoServers(web, users)) / HOUR).toBeCloseTo(3, 1);
});
