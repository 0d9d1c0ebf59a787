/** A replicated store in the statistical fast-forward. */
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { HOUR, type Micros } from '../../core/time.ts';
import { STREAM_OPTIONS } from '../../engine/cluster/network/retransmission.ts';
import { fastForwardMessages } from '../../engine/service-runtime/extrapolation/messages.ts';
import {
  type SteadyService,
  type SteadyWorld,
  steadyStateExtrapolator,
} from '../../engine/service-runtime/extrapolation/steady-state-extrapolator.ts';
import type { Service } from '../../engine/service-runtime/service.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import type { SteadyState } from '../../engine/service-runtime/steady-state.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import { NOTICED_WITHIN } from './idle-ring.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { runningOf } from './server-costs.ts';
import { mayWriteKeys } from './skipped-writes.ts';
import { calledValueBytes } from './store-egress.ts';
import { enoughRunning } from './store-needs.ts';
import { type ReplicatedStoreSpec, replicaNodes } from './store-spec.ts';

/** While a replica of a scheme without a log is down, writes are simulated for this long at most, unless their keys can be drawn. */
const MISSED_WRITES_MAX: Micros = HOUR;

export function storeExtrapolator(
  spec: ReplicatedStoreSpec,
  shards: readonly ReplicatedStore[],
  steadyState: SteadyState,
  world: SteadyWorld & { readonly system: SystemSpec },
): NonNullable<Service['extrapolator']> {
  const { cluster, kernel, system } = world;
  const scheme = replicationSchemes.get(spec.consensus);
  const hasLog = scheme?.writeKeys === undefined;
  const sum = (of: (shard: ReplicatedStore) => number): number => shards.reduce((total, shard) => total + of(shard), 0);
  const users = system.clients.filter(({ kind }) => kind !== 'probe');
  const direct = users.find(({ target }) => target === spec.name);
  // The calls of a pool have the keys of its clients.
  const keys = hasLog ? (direct ?? users[0])?.keys : undefined;
  let downSince: Micros | undefined;
  const service: SteadyService = {
    name: spec.name,
    nodes: replicaNodes(spec),
    steadyState,
    writes: {
      count: () => (hasLog ? sum((shard) => Math.max(0, ...logEnds(shard))) : 0),
      like: { valueBytes: direct?.valueBytes ?? calledValueBytes(spec.name, system), keys },
    },
    noticedWithin: scheme?.entryPoints(spec.options) === 'all' ? callersNoticeWithin(system) : 0,
    backlog: () => sum((shard) => shard.pending() + (hasLog ? lagOf(shard) : 0)),
    callersLag: () =>
      shards.some(({ callers }) => callers.awaitRequests()) ? fastForwardMessages.silentReplica(spec.name) : undefined,
    needsRequests() {
      if (!shards[0].routes.areSettled()) return fastForwardMessages.rerouting(spec.name);
      downSince = hasLog || spec.voters.every(cluster.isRunning) ? undefined : (downSince ?? kernel.now);
      return kernel.now < (downSince ?? -Infinity) + MISSED_WRITES_MAX
        ? fastForwardMessages.missingWrites(spec.name)
        : undefined;
    },
  };
  const skew = (): number => Math.max(service.nodes.length, shards.length);
  // A sample has no metric of single keys, so drawn keys can stand for the writes of a single client, as in an idle skip.
  const mayDrawKeys = !hasLog && direct !== undefined && users.length === 1 && mayWriteKeys(world);
  return (context) => {
    const steady = mayDrawKeys && context.isSample ? withDrawnKeys(service, shards[0], direct, world) : service;
    // Operations that still go astray long after a failover belong to the steady state.
    const followsFailover = (): boolean =>
      kernel.now < context.disturbedAt() + NOTICED_WITHIN && shards.some(({ callers }) => callers.missLeader());
    const callersLag = (): string | undefined =>
      followsFailover() ? fastForwardMessages.formerLeader(spec.name) : steady.callersLag?.();
    return { ...steadyStateExtrapolator({ ...steady, callersLag }, world, context), skew };
  };
}

/** A replica that is down misses the last extrapolated write of each key. */
function withDrawnKeys(
  service: SteadyService,
  store: ReplicatedStore,
  { name, valueBytes, keys }: ClientSpec,
  { cluster, trace }: SteadyWorld,
): SteadyService {
  const hasQuorums = enoughRunning(store.spec, cluster.topology.nodes);
  // Keys without a quorum fail at a steady rate until a replica returns.
  const stalled = () => (hasQuorums(cluster.isRunning) ? undefined : runningOf(cluster, store));
  let writes = 0;
  trace.subscribe('operation', ({ client, type, f }) => {
    if (client === name && type === 'ok' && f !== 'read') writes++;
  });
  return {
    ...service,
    steadyState: { ...service.steadyState, stalled },
    writes: { count: () => writes, like: { valueBytes, keys } },
    needsRequests: () => (store.routes.areSettled() ? undefined : fastForwardMessages.rerouting(service.name)),
  };
}

/**
 * Without a leader, no election marks the end of a fault's effect. Each caller notices a failed replica by a timeout or a broken
 * connection of its own, and the retries that follow can send other callers to that replica.
 */
const callersNoticeWithin = ({ clients }: SystemSpec): Micros =>
  Math.min(NOTICED_WITHIN, Math.max(STREAM_OPTIONS.userTimeout, ...clients.map(({ timeout }) => timeout)));

/** The last index of each running voter. */
const logEnds = (shard: ReplicatedStore): number[] =>
  shard.replicas().flatMap((node) => {
    const status = shard.status(node);
    return status?.membership.voters.includes(shard.processOn(node)) === true ? status.lastIndex : [];
  });

function lagOf(shard: ReplicatedStore): number {
  const ends = logEnds(shard);
  return ends.length === 0 ? 0 : Math.max(...ends) - Math.min(...ends);
}
