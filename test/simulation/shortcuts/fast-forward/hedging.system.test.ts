/** A caller's hedging depends on its last few hundred calls, however long ago they were. */
import { expect, it } from 'vitest';
import { whyNoEstimate } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { pilot, resultOf, system } from '../incidents/estimated.ts';
import { expectWithin, failedOf, pairedRuns } from './paired-runs.ts';

const WEB = { kind: 'pool', instances: 3, serviceTime: { exponential: '5ms' }, balancer: 'round-robin' };

const hedged = (rate: string, duration: string) =>
  system({
    duration,
    services: { web: { ...WEB, healthChecks: 'none' } },
    clients: {
      users: { target: 'web', from: 'zone a', arrivals: { constant: rate }, retry: 'none', hedge: { after: '99%' } },
    },
    faults: [{ pause: 'web-1', every: { exponential: '10d' }, for: '3min' }],
  });

it('an estimate meets callers that have learnt their quantile', () => {
  // Of the 18 requests in a pause, at most 9 go to the paused server, and a full budget has 10 hedges.
  const mean = resultOf(pilot(hedged('6/min', '1y'))[0]).summary.availability.requests?.mean ?? 0;
  const withoutHedging = (3 / (10 * 24 * 60)) * (1 / 3);
  expect(1 - mean).toBeLessThan(withoutHedging / 10);
});

it('runs are sequential if a caller remembers one incident until the next', () => {
  expect(whyNoEstimate(hedged('1/h', '1y'))).toMatch(/hedge of users remembers the past for 21 d/);
});

it('the fast-forward refills the budget between faults, and does not extrapolate its burst', () => {
  const { fast, full } = pairedRuns(`name: hedged
duration: 12h
controlPlane: off
services: {web: {kind: pool, instances: 3, serviceTime: 5ms, balancer: round-robin, healthChecks: none}}
clients: {users: {target: web, arrivals: {constant: 1/s}, retry: none, hedge: {after: 50ms}}}
faults: [{pause: web-1, every: 1h, for: 1min}]`);
  expectWithin('lost requests', failedOf(fast), failedOf(full), 0.05);
});
