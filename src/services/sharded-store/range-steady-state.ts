/**
 * When time may be skipped with a sharded store. Machine time stands still during a skip, and skipped requests reach no range, so the
 * placement driver must have nothing to do, must wait for no timeout, and must be far from every threshold.
 */
import type { NodeId } from '../../kernel/observation.ts';
import type { SystemSpec } from '../service-kind.ts';
import type { IdleServers, ServerCosts, SteadyState } from '../steady-state.ts';
import { type CatalogRange, routingTable } from './driver/catalog.ts';
import type { DriverReplica } from './driver/driver-replica.ts';
import { MERGED_SIZE_SHARE } from './driver/scheduling-round.ts';
import { POSITIONS } from './key-positions.ts';
import { causeOf } from './range-health.ts';
import { DRIVER_GROUP, type RangeRoute } from './range-messages.ts';
import type { GroupReplica } from './replica/group-replica.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';
import type { ShardedStore } from './sharded-store.ts';

/** Skipped writes are not stored. The data that they could add to a range must be below this share of its size. */
const GROWTH_SHARE_MAX = 0.05;
/** A range must be below this share of the load at which it splits. */
const LOAD_SHARE_MAX = 0.5;
/** Idle skips move requests closer together in machine time, up to about ten a second. */
const SPLIT_LOAD_MIN = 100;
/** A key's name, and the values that pools write. */
const [KEY_BYTES, POOL_VALUE_BYTES] = [24, 100];

/** Why skipped requests would change the driver's decisions, whatever the state; undefined if they need not. */
export function loadDependence({ name, scaling, placement, split }: ShardedStoreSpec): string | undefined {
  if (scaling !== undefined) return `${name} has an autoscaler`;
  if (placement.name !== 'by-count' && placement.name !== 'random')
    return `the placement of ${name} may depend on the load`;
  return split.load < SPLIT_LOAD_MIN ? `${name} splits its ranges at a very low load` : undefined;
}

export function rangeSteadyState(store: ShardedStore): SteadyState {
  const { spec } = store;
  const growth = growthBound(spec, store.context.system);
  const obstacle = (): string | undefined => {
    const driver = store.driver();
    if (driver === undefined || !driver.isIdle()) return `the placement driver of ${spec.name} has work, or no leader`;
    return nodeObstacle(store, driver) ?? rangeObstacle(store, driver, growth);
  };
  const groups = (): CatalogRange[] => [...store.catalog.ranges.values()];
  const name = (): string =>
    `${store.catalog.version} led by ${groups().map((range) => store.leaderOf(range)?.place.node)} on ${spec.nodes.filter(store.context.cluster.isRunning)}`;
  return {
    costs: [costsOf(spec, 1)],
    obstacle,
    converged: () => (obstacle() === undefined ? name() : undefined),
    idle() {
      if (obstacle() !== undefined) return undefined;
      const servers = groups().map((range) => idleGroup(store, range));
      if (!servers.every((each) => each !== undefined)) return undefined;
      return { name: name(), servers };
    },
  };
}

/** The driver must know which nodes run, and must have given up on those that do not. */
function nodeObstacle(
  { spec, catalog, context: { cluster } }: ShardedStore,
  { reports, place }: DriverReplica,
): string | undefined {
  const pending = spec.nodes.find((id, node) => {
    if (catalog.nodes[node] === 'off') return false;
    const isHeard = cluster.isRunning(id) && cluster.connected(id, spec.nodes[place.node]);
    return isHeard ? !reports.isUp(node) : !reports.hasGivenUpOn(node);
  });
  return pending === undefined
    ? undefined
    : `the placement driver of ${spec.name} waits for ${cluster.topology.nodes[pending].name}`;
}

function rangeObstacle(
  store: ShardedStore,
  { reports }: DriverReplica,
  growth: (range: RangeRoute) => number,
): string | undefined {
  const { name, split, merge } = store.spec;
  let before = Number.POSITIVE_INFINITY;
  for (const range of routingTable(store.catalog).routes) {
    const bytes = store.leaderOf(range)?.bytes();
    if (bytes === undefined || causeOf(store, range) !== undefined) return `a range of ${name} has no leader`;
    if (growth(range) > GROWTH_SHARE_MAX * bytes || bytes + growth(range) > split.size)
      return `writes can make the ranges of ${name} grow`;
    if (reports.loadOf(range) > LOAD_SHARE_MAX * split.load) return `a range of ${name} is nearly busy enough to split`;
    if (Math.min(before, bytes) < merge.size && before + bytes <= MERGED_SIZE_SHARE * split.size)
      return `two ranges of ${name} are small enough to merge`;
    before = bytes;
  }
  return undefined;
}

/** The most bytes that the writes of a run can add to a range. Clients of other services may write through them. */
function growthBound({ name, partitioning }: ShardedStoreSpec, { clients }: SystemSpec): (range: RangeRoute) => number {
  const writers = clients.filter(
    ({ kind, target, mix }) => kind !== 'probe' && kind !== 'scripted' && (target !== name || (mix.read ?? 0) < 1),
  );
  if (writers.some(({ target, mix }) => target === name && (mix.append ?? 0) > 0))
    return () => Number.POSITIVE_INFINITY;
  const mostKeys = Math.max(0, ...clients.filter(({ target }) => target === name).map(({ keys }) => keys.count));
  return ({ start, end }) =>
    writers.reduce((sum, { target, keys, valueBytes }) => {
      const spread = target === name && partitioning === 'range' ? mostKeys : keys.count;
      // Twice the even share allows for the variation of hashes.
      const count = Math.min(keys.count, 1 + (2 * spread * (end - start)) / POSITIONS);
      return sum + count * (KEY_BYTES + (target === name ? valueBytes : POOL_VALUE_BYTES));
    }, 0);
}

function costsOf(
  { name, transport, requestCost, messageCost, replicas }: ShardedStoreSpec,
  share: number,
): ServerCosts {
  return { name, service: name, share, transport, requestCost, messageCost, peers: replicas - 1 };
}

/** Undefined unless the group has a leader whose running followers have everything. */
function idleGroup(store: ShardedStore, range: CatalogRange): IdleServers | undefined {
  const { spec, processes, context } = store;
  const nodeOf = ({ place }: GroupReplica): NodeId => spec.nodes[place.node];
  const leader = store.leaderOf(range);
  const running = range.replicas
    .flatMap((place) => processes.running(place) ?? [])
    .filter((replica) => context.cluster.isRunning(nodeOf(replica)));
  const quiescence = leader?.consensus.quiescence((id) => running.some(({ place }) => place.id === id));
  if (leader === undefined || quiescence === undefined || running.some((replica) => replica.leader !== leader.place.id))
    return undefined;
  const { keepAliveInterval: interval, toleratedSilence, readsAppend } = quiescence;
  return {
    ...costsOf(spec, (range.end - range.start) / POSITIONS),
    ...{
      name: `${spec.name}/${range.id}`,
      leader: nodeOf(leader),
      running: running.map(nodeOf),
      runningVoters: running.length,
    },
    spareVoters: running.length - Math.floor(range.replicas.length / 2),
    keepAlives: spec.hibernate && range.id !== DRIVER_GROUP ? undefined : { interval, toleratedSilence },
    syncs: readsAppend ? 'all' : 'writes',
  };
}
