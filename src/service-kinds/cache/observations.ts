/** What a cache publishes on the trace. */

import type { OfServiceOnNode } from '../../engine/kernel/observation.ts';

/** What a cache server does with a key. */
export interface CacheObservation extends OfServiceOnNode {
  readonly kind: 'cache';
  /** Its number in the pool. */
  readonly server: number;
  /** `refuse`: a fill without a valid lease. `write`: a write that went through the server is acknowledged. `flush` has no key. */
  readonly change: 'hit' | 'miss' | 'fill' | 'refuse' | 'invalidate' | 'write' | 'flush';
  /** The hash of the key. */
  readonly key: number;
  /** For `hit` and `fill`: the entry that holds the key, as eviction policies number them; negative if none does. */
  readonly entry?: number;
  /** The number of writes, to any key, that the source had taken when the value was read or written. */
  readonly version: number;
  /** How much of `cache-coherence` the cache promises: nothing, or what its setting of `rejoin` allows. */
  readonly promises: 'nothing' | 'keep' | 'flush';
}

declare module '../../engine/kernel/observation.ts' {
  interface Observations {
    cache: CacheObservation;
  }
}
