/** The cache of a pool while it runs: the contents of each server, and what all its servers and callers share. */

import { BoundedCache } from '../../../algorithms/caching/bounded-cache.ts';
import { CacheNode, type Lookup } from '../../../algorithms/caching/cache-node.ts';
import { cachePolicies } from '../../../algorithms/caching/registry.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../../core/distributions/distribution.ts';
import { mix32, murmur3 } from '../../../core/hash.ts';
import { hashSaltOf } from '../../../core/random/hash-salt.ts';
import { randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { policyMetersOf } from '../../../engine/measure/policy-metrics.ts';
import type { WaitLog } from '../../../engine/service-runtime/extrapolation/wait-log.ts';
import type { InstallContext } from '../../../engine/service-runtime/service-kind.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { keyName } from '../../../engine/workload/request-source.ts';
import type { Pool } from '../../pool/install-pool.ts';
import { type CacheSpec, isCoherent, sourceOf } from '../cache.ts';
import { CacheMeter } from '../cache-meter.ts';
import { ColdStart } from '../cold-start.ts';
import { CacheSteadiness } from '../extrapolation/cache-steadiness.ts';
import type { CacheObservation } from '../observations.ts';
import type { Settling } from '../settling.ts';
import type { WriteLog } from '../write-log.ts';
import { type CacheWorld, cacheWorldOf } from './cache-world.ts';
import type { NewServers } from './new-servers.ts';

interface HeldEntries {
  readonly node: CacheNode;
  /** The server was running before the simulation began. */
  readonly isEstablished: boolean;
  /** Undefined if it has started warm. */
  coldStart: ColdStart | undefined;
}

const TWO_TO_32 = 4_294_967_296;

/**
 * The size of each key's value. It is the same on all servers and in all runs. Returns bytes, at least 1, by the hash of a key. A key of a
 * recording has the largest size that was recorded for it.
 */
function entrySizes(spec: DistributionSpec, clients: readonly ClientSpec[]): (key: number) => number {
  const recorded = new Map<number, number>();
  for (const { keys } of clients) {
    if (keys.kind !== 'recorded') continue;
    for (const [request, size] of keys.sizes?.entries() ?? []) {
      const key = murmur3(keyName(keys.sequence[request]));
      recorded.set(key, Math.max(size, recorded.get(key) ?? 0));
    }
  }
  const distribution = createDistribution(spec);
  let state = 0;
  const random = (): number => {
    state = (state + 0x9e3779b9) | 0;
    return ((mix32(state) >>> 0) + 0.5) / TWO_TO_32;
  };
  return (key) => {
    state = key;
    return Math.max(1, Math.round(recorded.get(key) ?? distribution.sample(random)));
  };
}

export class PoolCache {
  readonly name: string;
  readonly spec: CacheSpec;
  readonly world: CacheWorld;
  readonly meter: CacheMeter;
  readonly steadiness: CacheSteadiness;
  readonly source: string;
  readonly log: WriteLog;
  /** In bytes. */
  readonly sizeOf: (key: number) => number;
  /** By server; undefined while it does not run. */
  readonly servers: (HeldEntries | undefined)[] = [];
  /** Replay has ended at its limit, before the servers were full or steady. */
  isPartlyWarm = false;
  /** The same with full servers, whose policy may still be learning, or whose entries are too young. */
  isUnsettled = false;
  /** The fast-forward sets this if servers come and go routinely. Otherwise each such change disturbs the steady state. */
  newServers: NewServers | undefined;
  /** See `ExtrapolatorContext.misses`. The fast-forward sets this. */
  misses: WaitLog | undefined;
  private readonly context: InstallContext;
  private readonly random: () => number;
  private readonly promises: CacheObservation['promises'];

  constructor(name: string, spec: CacheSpec, context: InstallContext) {
    const { system, kernel, seed } = context;
    this.name = name;
    this.spec = spec;
    this.context = context;
    this.world = cacheWorldOf(context);
    this.meter = new CacheMeter(kernel);
    this.steadiness = new CacheSteadiness(this);
    this.source = sourceOf(spec, system.services);
    this.log = this.world.logs.get(this.source) as WriteLog;
    this.sizeOf = entrySizes(spec.entrySize, system.clients);
    this.random = randomStream(seed, `cache/${name}`);
    const hasSets = system.clients.some(({ keys }) => keys.kind === 'recorded' && keys.operations?.includes('set'));
    const modes = hasSets ? [spec.writes, 'through' as const] : [spec.writes];
    this.promises = modes.every((writes) => isCoherent({ ...spec, writes }, this.source)) ? spec.rejoin : 'nothing';
    this.world.caches.set(name, this);
  }

  /** Not before the cluster boots. */
  get pool(): Pool {
    return this.context.service(this.name).groups[0] as Pool;
  }

  nodes(): CacheNode[] {
    return this.servers.flatMap((held) => held?.node ?? []);
  }

  /** RangeError for an unknown policy. */
  started(server: number, isEstablished: boolean): void {
    const { spec, world, random } = this;
    const policy = cachePolicies.get(spec.policy.name);
    if (policy === undefined) throw new RangeError(`no cache policy named ${spec.policy.name}`);
    const hashSalt = hashSaltOf(this.context.seed);
    const record = policyMetersOf(this.context.kernel).recordOf(this.name, policy);
    const environment = { capacity: spec.capacity, hashSalt, now: world.now, random, record };
    const node: CacheNode = new CacheNode(spec, {
      now: world.now,
      random,
      newLease: world.newLease,
      sizeOf: spec.unit === 'bytes' ? this.sizeOf : () => 1,
      createKeys: () => new BoundedCache(policy, spec.policy.options, environment),
      wasStoredEarlier: (key) => this.steadiness.isComplete(node) && !this.log.has(key),
    });
    this.servers[server] = { node, isEstablished, coldStart: new ColdStart() };
    if (this.newServers === undefined) this.steadiness.disturb();
  }

  ended(server: number): void {
    const { coldStart, node } = this.servers[server] ?? {};
    if (coldStart !== undefined) coldStart.hasEnded = true;
    this.servers[server] = undefined;
    if (this.newServers === undefined) this.steadiness.disturb();
    else if (node !== undefined) this.steadiness.forget(node);
    this.newServers?.leave(this.pool.servers[server].node);
  }

  /** Past traffic has filled the established servers. `full`: it has filled them, but they were not found steady. */
  warmed(verdict: ReturnType<Settling['verdict']> | 'full'): void {
    for (const held of this.servers) if (held?.isEstablished) held.coldStart = undefined;
    this.isPartlyWarm = verdict === undefined;
    this.isUnsettled = verdict === 'full' && !this.isSteadyOnceFull();
    this.steadiness.disturb();
    if (verdict !== 'full' && this.servers.every((held) => held?.isEstablished !== false))
      this.steadiness.verdict = verdict;
  }

  /**
   * A full LRU cache has steady keys, but the entries that filled it are younger than usual. That matters if they expire. If writes can make
   * them stale, it matters until each server has evicted as many as it holds.
   */
  private isSteadyOnceFull(): boolean {
    const { policy, ttl } = this.spec;
    if (!cachePolicies.get(policy.name)?.keepsRecentKeys || Number.isFinite(ttl)) return false;
    return this.log.version === 0 || this.nodes().every(({ keys }) => keys.evictions >= keys.entries);
  }

  /** A caller or service discovery takes the servers on a node back. Other servers may have taken the writes to its keys meanwhile. */
  rejoined(node: NodeId, by: 'caller' | 'discovery'): void {
    if (by === 'caller' || this.newServers?.join(node) !== true) this.steadiness.disturb();
    if (this.spec.rejoin === 'flush') this.empty(node);
  }

  /** The fault `flush`: empties the running servers on a node. */
  flush(node: NodeId): void {
    this.steadiness.disturb();
    this.empty(node);
  }

  private empty(node: NodeId): void {
    for (const [server, held] of this.servers.entries()) {
      if (held === undefined || this.pool.servers[server].node !== node) continue;
      held.node.flush();
      this.observe('flush', server, 0, 0);
      // Several callers take a server back one after the other, which is one cold start.
      if (held.coldStart?.records.length === 0) continue;
      if (held.coldStart !== undefined) held.coldStart.hasEnded = true;
      held.coldStart = new ColdStart();
    }
  }

  /** Time is about to be extrapolated, so every server that is not new is warm. */
  endWarmUps(): void {
    const { newServers, pool, context } = this;
    for (const [server, held] of this.servers.entries()) {
      if (held?.coldStart === undefined) continue;
      if (newServers !== undefined && newServers.newUntil(pool.servers[server].node) > context.kernel.now) {
        this.meter.cutShort(held.coldStart);
        held.coldStart = undefined;
      } else held.coldStart.settle();
    }
  }

  /** The server must be running, as for `fill` and `update`. */
  get(server: number, key: number): Lookup {
    this.world.catchUp();
    const { node, coldStart } = this.servers[server] as HeldEntries;
    const found = node.get(key);
    if (coldStart !== undefined) this.meter.lookedUp(coldStart, isHit(found));
    this.observe(found.state === 'absent' ? 'miss' : 'hit', server, key, found.version);
    return found;
  }

  fill(server: number, key: number, version: number, lease: number, ttl: Micros | undefined): void {
    const { node } = this.servers[server] as HeldEntries;
    const before = node.keys.evictions;
    this.observe(node.fill(key, version, lease, ttl) ? 'fill' : 'refuse', server, key, version);
    this.meter.add('evictions', node.keys.evictions - before);
  }

  /** Without a version, it invalidates the key. */
  update(server: number, key: number, version: number | undefined, ttl: Micros | undefined): void {
    const { node } = this.servers[server] as HeldEntries;
    const before = node.keys.evictions;
    if (version === undefined) node.invalidate(key);
    else node.put(key, version, ttl);
    this.observe(version === undefined ? 'invalidate' : 'fill', server, key, version ?? 0);
    this.meter.add('evictions', node.keys.evictions - before);
  }

  observe(change: CacheObservation['change'], server: number, key: number, version: number): void {
    const { trace, kernel } = this.context;
    if (!trace.wants('cache')) return;
    const { node } = this.pool.servers[server];
    trace.publishUnordered({
      kind: 'cache',
      time: kernel.now,
      service: this.name,
      node,
      server,
      change,
      entry: change === 'hit' || change === 'fill' ? this.servers[server]?.node.keys.peek(key) : undefined,
      key,
      version,
      promises: this.promises,
    });
  }
}

/** Whether the read is answered without waiting for the origin. */
export const isHit = (found: Lookup | undefined): boolean => found?.state === 'fresh' || found?.state === 'revalidate';
