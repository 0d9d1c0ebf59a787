/** Adds a pool's cache to the pool's part in the statistical fast-forward. Its counts follow those of the pool in each tally. */
import { cachePolicies } from '../../../algorithms/caching/registry.ts';
import { HOUR, type Micros, toSeconds } from '../../../core/time.ts';
import { formatDuration } from '../../../core/units/format-quantity.ts';
import type { Extrapolator, ExtrapolatorContext } from '../../../engine/service-runtime/extrapolation/extrapolator.ts';
import { fastForwardMessages } from '../../../engine/service-runtime/extrapolation/messages.ts';
import { consumersOf, successorsOf } from '../../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../../engine/service-runtime/service.ts';
import type { InstallContext, SystemSpec } from '../../../engine/service-runtime/service-kind.ts';
import type { PoolSpec } from '../../pool/pool.ts';
import { CACHE_COUNTS } from '../measure/cache-metrics.ts';
import { fitsAllKeys } from '../miss-share.ts';
import { NewServers } from '../runtime/new-servers.ts';
import type { PoolCache } from '../runtime/pool-cache.ts';
import { TTLS_PER_SAMPLE } from './cache-steadiness.ts';

const READS = CACHE_COUNTS.indexOf('reads');

/** See `ServiceKind.fastForward`. */
export function longCacheSamples({ name, cache, scaling }: PoolSpec): string | undefined {
  const length = TTLS_PER_SAMPLE * (cache?.ttl ?? 0);
  if (scaling === undefined || length < HOUR || length === Infinity) return undefined;
  return `the cache of ${name} needs up to ${formatDuration(length)} of requests for each load and each number of servers`;
}

/** Whether the steady contents of a cache can depend on which clients reach it. */
function haveDifferentTraffic({ clients }: SystemSpec): boolean {
  const users = clients.filter(({ kind }) => kind !== 'probe');
  return new Set(users.map(({ keys, writeShare = 0 }) => JSON.stringify([keys, writeShare]))).size > 1;
}

/** The first wave of misses is below 70 % of every limit. With this much more load, a smaller wave stays below 90 %. */
const GROWTH_MAX = 0.25;

/** Whether the load can grow by more than that within two TTLs. A reduced sample has no other changing load than a daily curve. */
const outgrowsWaves = ({ clients }: SystemSpec, ttl: Micros): boolean =>
  clients.some((client) => {
    if (client.kind !== 'open' || client.arrivals.kind !== 'diurnal') return false;
    const { low, high, period } = client.arrivals;
    const steepest = (Math.PI * (high - low)) / period;
    return steepest * 2 * ttl > GROWTH_MAX * low;
  });

const isAutoscaled = (spec: BaseSpec): boolean => 'scaling' in spec && spec.scaling !== undefined;

/** The service, and those that get its calls or messages, directly or not. */
function servicesBehind(spec: BaseSpec, { services }: SystemSpec): BaseSpec[] {
  const reached = new Set([spec]);
  for (const each of reached) {
    const names = successorsOf(each, services);
    for (const next of services) if (names.includes(next.name)) reached.add(next);
  }
  return [...reached];
}

export function withCache(
  inner: Extrapolator,
  cache: PoolCache,
  context: InstallContext,
  { actingFaults, isSample, isLossFree, isPastLosses, misses }: ExtrapolatorContext,
): Extrapolator {
  const { trace, kernel, system, gates = [] } = context;
  const { meter, steadiness, world, name } = cache;
  const own = new Set(cache.pool.spec.nodes);
  const ofPool = (counts: Float64Array): Float64Array => counts.subarray(0, -CACHE_COUNTS.length);
  // Behind a balancer that hashes keys, a server that joins or leaves moves keys between the others.
  const isElastic = cache.pool.spec.scaling !== undefined && inner.routesByKey !== true;
  const newServers = isElastic ? new NewServers(cache, kernel) : undefined;
  cache.newServers = newServers;
  cache.misses = misses;
  // The ages of the entries take longer to settle than the keys do. They matter only for expiry and for the share of stale reads.
  steadiness.needsOneTurnover =
    isSample && cache.spec.ttl === Infinity && cachePolicies.get(cache.spec.policy.name)?.keepsRecentKeys === true;
  const sharing = inner.routesByKey === true && cache.spec.mode !== 'local' ? cache.pool.spec.nodes.length : 1;
  steadiness.keepsAllKeys =
    !isElastic && cache.spec.ttl === Infinity && fitsAllKeys(cache.spec, sharing, system.clients);
  trace.subscribe(isElastic ? 'release' : 'instance', (observation) => {
    if (observation.service !== name || observation.time <= start) return;
    // A running server that stops disturbs the cache by itself. No key moves from a dead one that no attempt has been sent to.
    const isMoot = observation.kind === 'instance' && observation.change === 'stopped' && isLossFree();
    if (!isMoot) steadiness.disturb();
  });
  trace.subscribe(
    'routing',
    ({ service, event }) => service === name && /unhealthy|ejected/.test(event) && steadiness.disturb(),
  );
  // A fault elsewhere or a revocation may cut off a client. Its keys then leave the cache only slowly.
  const isMixed = haveDifferentTraffic(system);
  trace.subscribe('fault', ({ nodes }) => (isMixed || nodes.some((node) => own.has(node))) && steadiness.disturb());
  // So may the rule of a gate, which publishes no fault: an invalid certificate, a bad configuration or a restore.
  for (const [service, gate] of gates) if (isMixed || service === name) gate.listeners.push(() => steadiness.disturb());
  world.mayCutOffKeys = () => isMixed && actingFaults() !== '';
  let revocations = (system.security?.access ?? []).flatMap(({ grants }) => grants.flatMap(({ until }) => until ?? []));
  const start = kernel.now;
  let window = { start, totals: meter.totals.slice() };
  let readRate = 0;
  const hasAlerts = (system.monitoring?.alerts.length ?? 0) > 0;
  const isWatched = hasAlerts || system.services.some(isAutoscaled);
  const expires = Number.isFinite(cache.spec.ttl);
  // A cache that warms up misses less and less, so its present state loses at least as much as any later one. A TTL adds waves of misses.
  // None is larger than the first, in which all keys that were lost are missing at once.
  const mayStayCold =
    isSample &&
    !(expires && (isElastic || outgrowsWaves(system, cache.spec.ttl))) &&
    !hasAlerts &&
    !system.services.some((spec) => consumersOf(spec, system.services).length > 0) &&
    !servicesBehind(cache.pool.spec, system).some(isAutoscaled);
  // The replay of extrapolated time knows only the faults that take nodes down.
  const isWarmEnough = (): boolean =>
    mayStayCold && isPastLosses(cache.spec.ttl) && (!expires || actingFaults() === '');
  return {
    ...inner,
    ...(mayStayCold && {
      regime: (exact) => inner.regime(exact) + steadiness.warmUp(),
      nextChange: () => Math.min(inner.nextChange?.() ?? Infinity, steadiness.stage?.end ?? Infinity),
    }),
    ...(newServers && {
      regime: (exact) => `${inner.regime(exact)} ${newServers.regime()}`,
      nextChange: () => Math.min(inner.nextChange?.() ?? Infinity, newServers.nextChange),
    }),
    needsRequests() {
      if (revocations.some((time) => time <= kernel.now)) {
        revocations = revocations.filter((time) => time > kernel.now);
        steadiness.disturb();
      }
      if (steadiness.hasLastingStaleness && !isSample) return fastForwardMessages.staleForEver(name);
      // A cache that loses no request need not settle after its start. Autoscalers and alerts would follow the misses, though.
      return inner.needsRequests() ?? steadiness.obstacle(!isWatched && isLossFree(), isWarmEnough());
    },
    sampleSize: () => Math.max(inner.sampleSize?.() ?? 0, steadiness.sampleSize(readRate)),
    pressure: (tally, seconds) => inner.pressure({ ...tally, counts: ofPool(tally.counts) }, seconds),
    beginWindow() {
      inner.beginWindow();
      window = { start: kernel.now, totals: meter.totals.slice() };
    },
    endWindow() {
      const tally = inner.endWindow();
      const counted = meter.totals.map((total, i) => total - window.totals[i]);
      readRate = counted[READS] / toSeconds(kernel.now - window.start);
      if (newServers !== undefined) newServers.rate = readRate;
      return { ...tally, counts: Float64Array.from([...tally.counts, ...counted]) };
    },
    extrapolate(estimate) {
      cache.endWarmUps();
      const pool = inner.extrapolate({ ...estimate, rates: ofPool(estimate.rates) });
      const rates = estimate.rates.subarray(-CACHE_COUNTS.length);
      return {
        isRead: pool.isRead,
        advance: (load) => pool.advance?.(load),
        carryOver: (length) => pool.carryOver?.(length),
        finish(from, load) {
          pool.finish(from, load);
          meter.extrapolate(
            from,
            rates.map((rate) => rate * load),
          );
          world.extrapolated(from);
        },
      };
    },
  };
}
