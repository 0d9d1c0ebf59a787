/**
 * The lease of Kubernetes' client-go with its defaults: 15 s, 10 s, 2 s, the next try after 2·(1 + 1.2 U) s.
 *
 * The documentation says that clocks may run at rates as different as LeaseDuration ÷ RenewDeadline, "approximately". A leader
 * renews every retry period and has the deadline from then on, so that the ratio is LeaseDuration ÷ (RenewDeadline +
 * RetryPeriod) at worst, 1.25, and is reached by chance only: hence the band.
 */
import type { Check } from '../check.ts';
import { simulateSkew, simulateTakeovers } from '../takeovers.ts';

const RATIOS = [1.25, 1.3, 1.35, 1.4, 1.45, 1.5, 1.55, 1.6, 1.7, 1.8, 2];
/** Of the crashes, for each ratio. */
const SKEWED = 0.1;

export const leaderLeases: Check = {
  name: 'leases/client-go',
  title: 'Lease-based leader election as in client-go, one candidate',
  source: 'client-go, leaderelection.go: 200,000 samples of its retry loop; its documentation for clock rates',
  exercised: 'whole simulator: leader-leases.yaml',
  figures: [
    { quantity: 'crash to next leader, mean, s', expected: 17.4, tolerance: { kind: 'absolute', by: 0.3 } },
    { quantity: 'shortest, s', expected: 13.1, tolerance: { kind: 'absolute', by: 0.5 } },
    { quantity: 'longest, s', expected: 23, tolerance: { kind: 'absolute', by: 1 } },
    {
      quantity: 'least ratio of clock rates with two leaders',
      expected: 1.5,
      tolerance: { kind: 'band', below: 1 / 6, above: 0.1 },
    },
  ],
  trials: { full: 2000, short: 200 },
  simulate(trials) {
    const times = simulateTakeovers(trials, 1);
    const ratio = RATIOS.find((each) => simulateSkew(each, Math.ceil(SKEWED * trials), 1) > 0);
    return [
      { value: times.reduce((sum, time) => sum + time, 0) / times.length },
      { value: Math.min(...times) },
      { value: Math.max(...times) },
      { value: ratio ?? Number.POSITIVE_INFINITY },
    ];
  },
};
