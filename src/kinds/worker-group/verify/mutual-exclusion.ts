/**
 * The guarantee of a lease without fencing. It holds only if no leader is paused and no write is delayed, which a
 * scenario that enables it must ensure. Two simultaneous leaders are not a violation by themselves: a write of the
 * former leader must take effect.
 */
import type { Invariant } from '../../../verify/invariant.ts';
import { watchStaleWrites } from './watch-stale-writes.ts';

export const mutualExclusion: Invariant = {
  name: 'mutual-exclusion',
  statement:
    'Where pauses and delays are bounded, no write of a leader reaches the storage after one of a later leader.',
  source: 'Gray & Cheriton, Leases (SOSP 1989)',
  cost: 'always',
  appliesTo: ({ verify }) => verify.oneLeader === true,
  watch: watchStaleWrites({ fence: false }),
};
