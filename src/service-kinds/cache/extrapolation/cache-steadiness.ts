/** Whether a cache is in a steady state that a fast-forward may extrapolate. */
import type { CacheNode } from '../../../algorithms/caching/cache-node.ts';
import { MINUTE, type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import { fastForwardMessages } from '../../../engine/service-runtime/extrapolation/messages.ts';
import type { PoolCache } from '../runtime/pool-cache.ts';
import { BLOCK_MIN, Settling } from '../settling.ts';

/** After this many failed fills in a row, the origin counts as down. Entries have then expired without being replaced. */
const OUTAGE_FAILURES = 5;
/** A cache without a lookup for this long has no traffic to wait for. */
const UNUSED_AFTER: Micros = MINUTE;
/** A stale read that is older than this was no race with a write in flight. */
const RACE_MAX: Micros = 30 * SECOND;
/** A cache with this share of its usual entries has its stale answers back. */
const REFILLED = 0.999;
/** Keys that were filled together expire in waves, so a sample covers this many TTLs, or as many stages of a new server. */
export const TTLS_PER_SAMPLE = 4;

/** The length of the first `stage`. Each further one is twice as long. */
const FIRST_STAGE: Micros = MINUTE;

export class CacheSteadiness {
  verdict: ReturnType<Settling['verdict']>;
  /** Stale entries that never expire pile up, so their share has no steady state. They lose no request. */
  hasLastingStaleness = false;
  /** See `SettlingRules`. The fast-forward sets this. */
  needsOneTurnover = false;
  /** All keys fit, and none expires. The fast-forward sets this. */
  keepsAllKeys = false;
  /**
   * Present while a cache with a TTL warms up in extrapolated time, which is replayed. Each stage has a sample of its own, so the calls to
   * the origin follow the contents. `end` is in simulated time.
   */
  stage: { readonly length: Micros; readonly end: Micros } | undefined;
  private readonly cache: PoolCache;
  /** Created at the first question after a change, which may have started or stopped many servers. */
  private settling: { readonly test: Settling; readonly since: Micros } | undefined;
  private disturbances = 0;
  private failures = 0;
  private entriesBeforeFailures = 0;
  /** The entries of the steady state, with the expired ones. Unknown at first in a cache that starts empty. */
  private usualEntries: number;

  constructor(cache: PoolCache) {
    this.cache = cache;
    this.usualEntries = cache.spec.start === 'warm' ? 0 : Number.POSITIVE_INFINITY;
  }

  /** Servers have lost entries, or keys have moved between servers. */
  disturb(): void {
    this.disturbances++;
    this.verdict = undefined;
    this.settling = undefined;
    this.stage = undefined;
  }

  /** The server has stopped, which changes little for the others. */
  forget(node: CacheNode): void {
    this.settling?.test.forget(node);
  }

  filled(ok: boolean): void {
    this.failures = ok ? 0 : this.failures + 1;
    if (this.failures === 1) this.entriesBeforeFailures = this.entries();
    if (this.failures >= OUTAGE_FAILURES && this.losesEntries()) this.disturb();
  }

  /** Whether entries leave the cache while none can be filled. Without a TTL, only writes remove them. */
  private losesEntries(): boolean {
    return Number.isFinite(this.cache.spec.ttl) || this.entries() < this.entriesBeforeFailures;
  }

  private entries(): number {
    return this.cache.nodes().reduce((sum, { keys }) => sum + keys.entries, 0);
  }

  servedStale(age: Micros): void {
    this.hasLastingStaleness ||= age > RACE_MAX && this.cache.spec.ttl === Number.POSITIVE_INFINITY;
  }

  /**
   * Whether the server counts as holding every key. One that keeps all keys misses each only once, so its last misses must not be
   * extrapolated. They are left out: about a hundredth of those of its warm-up.
   */
  isComplete({ keys, lookups }: CacheNode): boolean {
    return this.keepsAllKeys && this.verdict === 'contents' && keys.evictions === 0 && lookups >= BLOCK_MIN;
  }

  /** Differs after each disturbance and in each stage until the cache has settled, and is then empty. */
  warmUp(): string {
    if (Number.isFinite(this.cache.spec.ttl)) return this.stage ? ` warming until ${this.stage.end}` : '';
    return this.disturbances > 0 && this.verdict === undefined ? ` warming ${this.disturbances}` : '';
  }

  /**
   * See `Extrapolator.needsRequests`. `trustsStart`: the contents of a warm start are near enough to the steady ones. `isWarmEnough`: after
   * a disturbance, its present contents will do.
   */
  obstacle(trustsStart: boolean, isWarmEnough: boolean): string | undefined {
    const { name, world } = this.cache;
    if (this.failures > 0) return fastForwardMessages.failingFills(name);
    const { test, since } = this.watch();
    if (this.lacksStaleAnswers(world.now() - since)) return fastForwardMessages.warmingCache(name);
    const wasSettled = this.verdict !== undefined;
    this.verdict ??= test.verdict(world.now());
    // The requests so far may have had misses that a complete cache has not.
    if (this.keepsAllKeys && !wasSettled && this.verdict !== undefined) return fastForwardMessages.warmingCache(name);
    const isUnused = test.lookups === 0 && world.now() - since >= UNUSED_AFTER;
    if (this.verdict !== undefined || !isWarmEnough) this.stage = undefined;
    if (this.verdict !== undefined || isUnused) return undefined;
    const isNearEnough =
      this.disturbances > 0 ? isWarmEnough && test.lookups >= BLOCK_MIN && !this.beginsStage() : trustsStart;
    return isNearEnough ? undefined : fastForwardMessages.warmingCache(name);
  }

  /** Begins the next stage if it is due, and returns whether it has. */
  private beginsStage(): boolean {
    const { spec, world } = this.cache;
    const now = world.simulatedNow();
    if (spec.ttl === Number.POSITIVE_INFINITY || now < (this.stage?.end ?? now)) return false;
    const length = this.stage ? 2 * this.stage.length : FIRST_STAGE;
    this.stage = { length, end: now + length };
    return true;
  }

  /** Expired entries cause as many calls as missing ones, so only their number shows whether a cache has them back. */
  private lacksStaleAnswers(elapsed: Micros): boolean {
    const { spec } = this.cache;
    const { ttl, staleIfError } = spec;
    if (staleIfError === 0) return false;
    const entries = this.entries();
    const isFull = this.cache.nodes().every(({ keys }) => keys.used >= REFILLED * spec.capacity);
    this.usualEntries = isFull || elapsed >= ttl + staleIfError ? entries : Math.max(this.usualEntries, entries);
    return entries < REFILLED * this.usualEntries;
  }

  /** See `Extrapolator.sampleSize`. `rate`: the lookups per second. */
  sampleSize(rate: number): number {
    const { spec, newServers } = this.cache;
    return TTLS_PER_SAMPLE * toSeconds(newServers?.stageLength ?? (this.verdict === 'expired' ? spec.ttl : 0)) * rate;
  }

  private watch(): NonNullable<CacheSteadiness['settling']> {
    const { spec, world } = this.cache;
    const rules = {
      ttl: spec.ttl,
      memory: 2 * spec.ttl + spec.staleWhileRevalidate,
      hasRandomAges: false,
      needsOneTurnover: this.needsOneTurnover,
      needsAllKeys: this.keepsAllKeys,
    };
    this.settling ??= { test: new Settling(rules, this.cache.nodes(), world.now()), since: world.now() };
    return this.settling;
  }
}
