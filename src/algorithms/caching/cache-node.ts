/**
 * What one cache server holds: entries that expire, and leases on the keys that are being filled.
 *
 * A miss gets a *lease*, and an invalidation revokes it. A fill without a valid lease is refused, because it may have read the origin
 * before the write that caused the invalidation (Nishtala et al., "Scaling Memcache at Facebook", NSDI 2013, §3.2.1). With a
 * `leaseInterval`, further misses of the key are told to wait, which stops a thundering herd. The paper does not say whether an
 * invalidation ends that interval. Here it does, as a fill does.
 *
 * Values are modelled by their *version*: the number of writes that the origin had taken when the value was read.
 */
import type { Micros } from '../../core/time.ts';
import type { BoundedCache } from './bounded-cache.ts';
import { NO_ENTRY } from './parts/entry-queue.ts';
import { EntryValues } from './parts/entry-values.ts';

export interface NodeRules {
  /** From the fill. Infinity: entries do not expire. */
  readonly ttl: Micros;
  /** Each TTL is shortened by a random share of up to this, in 0..1. */
  readonly jitter: number;
  /** For how long after its expiry an entry is served while it is refreshed, and when the origin fails (RFC 5861). */
  readonly staleWhileRevalidate: Micros;
  readonly staleIfError: Micros;
  readonly leases: boolean;
  /** For this long, only the miss that got a lease may fill its key. 0: all misses share the lease. */
  readonly leaseInterval: Micros;
}

export interface NodeHost {
  now(): Micros;
  random(): number;
  /** Above 0, and never the same for any two servers or incarnations. */
  newLease(): number;
  /** In the unit of the capacity. */
  sizeOf(key: number): number;
  createKeys(): BoundedCache;
  /** Whether a request that was not simulated has stored this absent key, which was never written. */
  wasStoredEarlier?(key: number): boolean;
}

export interface Lookup {
  /** `revalidate`: expired, but to be served. `fallback`: to be served only if the origin fails. */
  readonly state: 'fresh' | 'revalidate' | 'fallback' | 'absent';
  readonly version: number;
  /** `NO_LEASE` for a fresh entry, and without leases. `LEASE_TAKEN` if another miss is to fill the key. */
  readonly lease: number;
}

export const NO_LEASE = 0;
export const LEASE_TAKEN = -1;
export const ABSENT: Lookup = { state: 'absent', version: 0, lease: NO_LEASE };

/** Fills that fail leave their leases behind. Beyond this many all are revoked, which is always safe. */
const LEASES_MAX = 1_000_000;

export class CacheNode {
  keys: BoundedCache;
  lookups = 0;
  /** The number of insertions of keys that were absent. */
  insertions = 0;
  private readonly rules: NodeRules;
  private readonly host: NodeHost;
  private readonly versions = new EntryValues();
  private readonly expiries = new EntryValues();
  private readonly leases = new Map<number, { readonly token: number; readonly since: Micros }>();

  constructor(rules: NodeRules, host: NodeHost) {
    this.rules = rules;
    this.host = host;
    this.keys = host.createKeys();
  }

  get(key: number): Lookup {
    const { state, version } = this.find(key);
    if (state === 'fresh' || !this.rules.leases) return { state, version, lease: NO_LEASE };
    if (this.leases.size >= LEASES_MAX) this.leases.clear();
    const { leaseInterval } = this.rules;
    const held = this.leases.get(key);
    const now = this.host.now();
    if (held !== undefined && leaseInterval === 0) return { state, version, lease: held.token };
    if (held !== undefined && now - held.since < leaseInterval) return { state, version, lease: LEASE_TAKEN };
    const token = this.host.newLease();
    this.leases.set(key, { token, since: now });
    return { state, version, lease: token };
  }

  /** As `get`, without a lease. */
  find(key: number): Omit<Lookup, 'lease'> {
    const { staleWhileRevalidate, staleIfError } = this.rules;
    const entry = this.keys.lookup(key);
    this.lookups++;
    if (entry === NO_ENTRY) {
      if (!this.host.wasStoredEarlier?.(key)) return ABSENT;
      this.put(key, 0);
      return { state: 'fresh', version: 0 };
    }
    const version = this.versions.get(entry);
    const overdue = this.host.now() - this.expiries.get(entry);
    if (overdue < 0) return { state: 'fresh', version };
    if (overdue < staleWhileRevalidate) return { state: 'revalidate', version };
    return overdue < staleIfError ? { state: 'fallback', version } : ABSENT;
  }

  /** Stores what a miss has read from the origin. Returns whether it was accepted. */
  fill(key: number, version: number, lease: number, ttl = this.rules.ttl): boolean {
    if (this.rules.leases && this.leases.get(key)?.token !== lease) return false;
    this.put(key, version, ttl);
    return true;
  }

  /** Stores a value that is known to be current. */
  put(key: number, version: number, ttl = this.rules.ttl): void {
    const { jitter } = this.rules;
    if (this.leases.size > 0) this.leases.delete(key);
    let entry = this.keys.peek(key);
    if (entry === NO_ENTRY) {
      entry = this.keys.insert(key, this.host.sizeOf(key));
      if (entry === NO_ENTRY) return;
      this.insertions++;
    }
    this.versions.set(entry, version);
    this.expiries.set(entry, this.host.now() + ttl * (jitter === 0 ? 1 : 1 - jitter * this.host.random()));
  }

  invalidate(key: number): void {
    this.keys.delete(key);
    this.leases.delete(key);
  }

  flush(): void {
    this.keys = this.host.createKeys();
    this.leases.clear();
  }
}
