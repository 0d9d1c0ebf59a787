/** The lease of Kubernetes' client-go with its defaults: 15 s, 10 s, 2 s, the next try after 2·(1 + 1.2 U) s. */
import type { Check } from '../check.ts';
import { mean } from '../statistics.ts';
import { simulateSkew, simulateTakeovers } from '../takeovers.ts';

const EXERCISED = 'whole simulator: leader-leases.yaml';

const takeovers: Check = {
  name: 'leases/client-go',
  title: 'Lease-based leader election as in client-go, one candidate',
  source: '200,000 samples of a model of the retry loop in client-go’s leaderelection.go',
  exercised: EXERCISED,
  internal: true,
  nullModel: 'the candidate takes over the moment that the lease expires; for the shortest time, before that',
  figures: [
    {
      quantity: 'crash to next leader, mean, s',
      expected: 17.4,
      nullValue: 14,
      tolerance: { kind: 'absolute', by: 0.3 },
    },
    { quantity: 'shortest, s', expected: 13.1, nullValue: 0, tolerance: { kind: 'absolute', by: 0.5 } },
    { quantity: 'longest, s', expected: 23, nullValue: 15, tolerance: { kind: 'absolute', by: 1 } },
  ],
  trials: { full: 2000, short: 200 },
  simulate(trials) {
    const times = simulateTakeovers(trials, 1);
    return [mean(times), Math.min(...times), Math.max(...times)].map((value) => ({ value }));
  },
};

/** The search starts at equal clocks, so that it finds a lease without any margin. */
const RATIOS = [1, 1.1, 1.2, 1.25, 1.3, 1.35, 1.4, 1.45, 1.5, 1.55, 1.6, 1.7, 1.8, 2];

const clockRates: Check = {
  name: 'leases/clock-rates',
  title: 'A lease of client-go, with clocks at different rates',
  source: 'client-go’s documentation: approximately LeaseDuration ÷ RenewDeadline',
  exercised: EXERCISED,
  nullModel: 'the leader keeps leading until its lease expires',
  figures: [
    {
      quantity: 'least ratio of clock rates with two leaders',
      expected: 1.5,
      nullValue: 1,
      // One step of the search.
      tolerance: { kind: 'absolute', by: 0.05 },
      knownMiss: {
        value: 1.3,
        reason:
          'At that ratio of clock rates, two leaders become possible. But a leader’s deadline starts one retry period after its last renewal, so the true ratio is LeaseDuration ÷ (RenewDeadline + RetryPeriod) = 1.25.',
      },
    },
  ],
  trials: { full: 200, short: 20 },
  simulate: (trials) => [
    { value: RATIOS.find((each) => simulateSkew(each, trials, 1) > 0) ?? Number.POSITIVE_INFINITY },
  ],
};

export const leaderLeases: readonly Check[] = [takeovers, clockRates];
