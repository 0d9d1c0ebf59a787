/** The experiments by which an estimate checks itself, on state that the product itself has. */

import { expect, it } from 'vitest';
import type { Obstacle } from '../../../../src/engine/measure/estimate-result.ts';
import { afterObstacle } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { START } from '../../../../src/simulation/shortcuts/fault-schedule/schedule.ts';
import { followPlan } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { placePhases } from '../../../../src/simulation/shortcuts/incidents/sample/chain.ts';
import { CRASH, estimate, pilot, reasonOf, resultOf, samplerOf, samplesIn, system, WEB } from './estimated.ts';

const withSpares = (mtbf: string) =>
  system({
    controlPlane: undefined,
    services: { web: { ...WEB, instances: 2, spares: 2, healthChecks: { every: '10s' } } },
    clients: { users: { target: 'web', arrivals: { poisson: '1/s' }, timeout: '1s' } },
    faults: [{ outage: 'each zone', mtbf: { exponential: mtbf }, repair: '20min' }],
  });

it('servers that stay in the zone to which they were evicted rule out the estimate', () => {
  expect(reasonOf(pilot(withSpares('90d')))).toMatch(
    /^in a chained run, "outage of a zone" cost 3\d\d lost requests after/,
  );
});

it('they do not if a run hardly ever has a second outage', () => {
  const [estimation] = pilot(withSpares('100y'));
  expect(resultOf(estimation).summary.estimate?.checked).toEqual({ incidents: 1, triggers: 0 });
});

it.each([1, 2])('a chain follows %i servers to the spares to which earlier faults have moved them', (instances) => {
  const pool = { kind: 'pool', instances: 1, spares: 1, serviceTime: '5ms' };
  const scenario = system({
    controlPlane: undefined,
    services: { web: { ...pool, instances, calls: [{ target: 'a' }, { target: 'b' }] }, a: pool, b: pool },
    clients: { probes: { kind: 'probe', target: 'web', every: '10s', timeout: '2s' } },
    faults: [{ pause: 'each node', mtbf: { exponential: '30d' }, repair: '15min' }],
  });
  const estimations = pilot(scenario);
  expect(reasonOf(estimations)).toBeUndefined();
  expect(resultOf(estimations[0]).summary.estimate?.checked?.incidents).toBeGreaterThan(5);
});

/** Two servers at 60 % each, or four at 30 %. Four errors in a row eject one a few times a month. */
const withEjection = (instances: number) =>
  system({
    topology: { node: { cores: 1 } },
    services: {
      web: {
        kind: 'pool',
        instances,
        endpoints: { get: { serviceTime: '400ms', errors: '3%' } },
        outlierEjection: { consecutiveFailures: 4, baseTime: '4min', maxShare: '50%' },
      },
    },
    clients: {
      users: { target: 'web', arrivals: { constant: '3/s' }, timeout: '4s', retry: { attempts: 3, on: ['error'] } },
    },
    faults: [{ kill: 'each node', mtbf: { exponential: '1y' }, repair: '2s' }],
  });

it('a rare ejection is forced, and a collapse after it calls for a simulation of every request', () => {
  const scenario = withEjection(2);
  const obstacle = estimate(scenario) as unknown as Obstacle;
  expect(obstacle.reason).toMatch(/^the system did not recover from an ejection of a server of web by chance/);
  expect(afterObstacle(scenario, obstacle).fastForward).toBe('never');
});

it('with room for the ejection, the estimate stands', () => {
  const [estimation] = pilot(withEjection(4));
  expect(resultOf(estimation).summary.estimate?.checked?.triggers).toBe(1);
});

it('a circuit breaker that opens by chance costs more than steady samples show', () => {
  const circuitBreaker = { window: '1s', minimum: 4, failures: '100%', open: '10min' };
  const scenario = system({
    services: { web: { kind: 'external', errors: '2%' } },
    clients: { users: { target: 'web', arrivals: { poisson: '5/s' }, retry: { attempts: 4 }, circuitBreaker } },
    faults: [],
  });
  expect(reasonOf(pilot(scenario))).toMatch(/^a circuit breaker for web that opens by chance costs more/);
});

it('a chain keeps the times within each phase, and the gap after it', () => {
  const at = (start: number, end: number) => ({ type: START, start, end });
  const phases = [
    { disturbances: [at(900, 950), at(910, 990)], gap: 5 },
    { disturbances: [], gap: 7 },
    { disturbances: [at(20, 21)], gap: 3 },
  ];
  expect(placePhases(phases, 100)).toEqual([
    { disturbances: [at(100, 150), at(110, 190)], start: 100, end: 190, until: 195 },
    { disturbances: [], start: 195, end: 195, until: 202 },
    { disturbances: [at(202, 203)], start: 202, end: 203, until: 206 },
  ]);
});

it('a chain that runs out of events keeps what its unfinished phase has lost, unless ending it is cheaper', () => {
  const users = { target: 'web', arrivals: { poisson: '20/s' }, timeout: '1s', retry: 'none' };
  const sampler = samplerOf(
    system({ fastForward: 'never', clients: { users }, faults: [{ ...CRASH, repair: '10min' }] }),
    10,
  );
  followPlan(sampler.samplePilot());
  const references = samplesIn(sampler, /crash/, 3).map((drawn) => ({ drawn }));
  const [whole] = followPlan(sampler.sampleChains([{ references, seed: 0 }]));
  const limited = [0.46, 0.7].map((share) => ({ references, seed: 0, eventsMax: share * whole[0].outcome.events }));
  const [cut, ended] = followPlan(sampler.sampleChains(limited));
  expect(ended.map(({ outcome }) => outcome)).toEqual(whole.map(({ outcome }) => outcome));
  expect(cut.map(({ outcome }) => outcome.isCut)).toEqual([undefined, true]);
  expect(cut[0].outcome.amounts.lost).toBe(whole[0].outcome.amounts.lost);
  expect(cut[1].outcome.amounts.lost).toBeGreaterThan(1000);
  expect(cut[1].outcome.amounts.lost).toBeLessThanOrEqual(whole[1].outcome.amounts.lost + 20);
});

it('a cache server that keeps the keys of an isolated one halves the cost of later isolations', () => {
  const scenario = system({
    objective: '99.9% within 100ms',
    services: {
      web: { kind: 'cache', instances: 2, origin: 'db', capacity: 600, healthChecks: { every: '2s' } },
      db: { kind: 'external', latency: '200ms' },
    },
    clients: { users: { target: 'web', arrivals: { poisson: '2/s' }, keys: { uniform: 300 } } },
    faults: [{ isolate: 'web-1', every: { exponential: '30d' }, for: '10min' }],
  });
  expect(reasonOf(estimate(scenario))).toMatch(/^in a chained run, "isolation of/);
});
