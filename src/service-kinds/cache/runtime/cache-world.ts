/**
 * What all caches of one simulation share: their clock, the writes to their sources, and the traffic that was not simulated.
 *
 * Entries expire by *cache time*. It stands still while time is extrapolated, because a steady cache looks the same before and after
 * such a gap. It runs ahead while traffic is replayed (`replay-traffic.ts`): before the first request, and after a gap in which the load
 * has changed or a cache was warming up.
 */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { Kernel } from '../../../engine/kernel/kernel.ts';
import type { CallerSite, Egress } from '../../../engine/service-runtime/egress.ts';
import type { InstallContext } from '../../../engine/service-runtime/service-kind.ts';
import { isPool } from '../../pool/pool.ts';
import { sourceOf } from '../cache.ts';
import { WriteLog } from '../write-log.ts';
import type { PoolCache } from './pool-cache.ts';
import { TrafficReplay } from './replay-traffic.ts';

const worlds = new WeakMap<Kernel, CacheWorld>();

export function cacheWorldOf(context: InstallContext): CacheWorld {
  const world = worlds.get(context.kernel) ?? new CacheWorld(context);
  worlds.set(context.kernel, world);
  return world;
}

export class CacheWorld {
  /** By pool. */
  readonly caches = new Map<string, PoolCache>();
  /** By source. */
  readonly logs = new Map<string, WriteLog>();
  /** Cache time minus simulated time. */
  offset: Micros = 0;
  /** Whether a fault may keep some keys from the caches now. A replay cannot tell which. The fast-forward sets this. */
  mayCutOffKeys = (): boolean => false;
  private readonly context: InstallContext;
  private replay: TrafficReplay | undefined;
  /** The extrapolated time since the last request. */
  private gap: { readonly from: Micros; until: Micros; length: Micros } | undefined;
  private leases = 0;

  constructor(context: InstallContext) {
    const { services } = context.system;
    this.context = context;
    for (const { cache } of services.filter(isPool)) {
      if (cache !== undefined) getOrCreate(this.logs, sourceOf(cache, services), () => new WriteLog());
    }
  }

  readonly now = (): Micros => this.context.kernel.now + this.offset;

  readonly simulatedNow = (): Micros => this.context.kernel.now;

  readonly newLease = (): number => ++this.leases;

  /** As `InstallContext.connect`. Writes to the source of a cache are logged when they are acknowledged. */
  readonly connect = (caller: CallerSite): Egress => {
    const egress = this.context.connect(caller);
    const log = this.logs.get(caller.call.target);
    if (log === undefined || !caller.call.write) return egress;
    return {
      ...egress,
      call: (request, done) =>
        egress.call(request, (ok, failure) => {
          if (ok) log.record(request.key, this.now());
          done(ok, failure);
        }),
    };
  };

  /** To be called before a request looks at a cache. */
  catchUp(): void {
    const { gap } = this;
    this.gap = undefined;
    if (this.replay === undefined) {
      this.replay = new TrafficReplay(this, this.context);
      this.replay.warmUp();
    } else if (gap !== undefined) this.replay.bridge(gap.from, gap.length);
  }

  /** The time since `from` was extrapolated. Every cache reports it. */
  extrapolated(from: Micros): void {
    const { now } = this.context.kernel;
    if (this.gap?.until === now) return;
    this.gap ??= { from, until: now, length: 0 };
    this.gap.until = now;
    this.gap.length += now - from;
    this.offset -= now - from;
  }
}
