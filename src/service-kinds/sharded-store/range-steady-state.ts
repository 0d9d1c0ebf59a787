/**
 * When time may be skipped with a sharded store. Machine time stands still during a skip, and skipped requests reach no range, so the
 * placement driver must have nothing to do, must wait for no timeout, and must be far from every threshold.
 */

import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import type { SteadyState } from '../../engine/service-runtime/steady-state.ts';
import { calledValueBytes } from '../replicated-store/store-egress.ts';
import { routingTable } from './driver/catalog.ts';
import type { DriverReplica } from './driver/driver-replica.ts';
import { MERGED_SIZE_SHARE } from './driver/scheduling-round.ts';
import { POSITIONS } from './key-positions.ts';
import type { RangeRoute } from './range-messages.ts';
import { costsOf, RangeSurvey } from './range-survey.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';
import type { ShardedStore } from './sharded-store.ts';

/** Skipped writes are not stored. The data that they could add to a range must be below this share of its size. */
const GROWTH_SHARE_MAX = 0.05;
/** A range must be below this share of the load at which it splits. */
const LOAD_SHARE_MAX = 0.5;
/** A key's name, and the values that pools write. */
const KEY_BYTES = 24;

export interface RangeSteadyState extends SteadyState {
  /**
   * A sample measures neither the size nor the load of ranges. They may grow as long as they cannot split. If `mayWait`, requests may
   * also be extrapolated while the driver waits for a node that is down, with its timers running.
   */
  inSample(mayWait: () => boolean): SteadyState;
}

export function rangeSteadyState(store: ShardedStore): RangeSteadyState {
  const { spec } = store;
  const growth = growthBound(spec, store.context.system);
  const survey = new RangeSurvey(store);
  let sizes: { readonly asOf: string; readonly obstacle: string | undefined } | undefined;
  const obstacle = ({ mayWait = false, mayGrow = false } = {}): string | undefined => {
    const driver = store.driver();
    if (driver === undefined || !driver.isIdle()) return `the placement driver of ${spec.name} has work, or no leader`;
    const waiting = nodeObstacle(store, driver, mayWait);
    if (waiting !== undefined) return waiting;
    if (!survey.isServing()) return `a range of ${spec.name} has no leader`;
    // Sizes change slowly, so they are checked as often as the driver checks them.
    const asOf = `${store.catalog.version}/${Math.floor(store.context.kernel.machineNow / spec.driver.interval)}/${mayGrow}`;
    if (sizes?.asOf !== asOf) sizes = { asOf, obstacle: sizeObstacle(store, growth, mayGrow) };
    return sizes.obstacle ?? loadObstacle(store, driver);
  };
  const steadyState = (mayGrow: boolean, mayWait: () => boolean): SteadyState => ({
    costs: [costsOf(spec, 1)],
    obstacle,
    skipWrites({ count }) {
      const { kernel, trace } = store.context;
      if (count > 0)
        trace.publish({ kind: 'skipped-writes', time: kernel.now, service: spec.name, index: 0, count, keys: [] });
    },
    converged: () => (obstacle({ mayGrow, mayWait: mayWait() }) === undefined ? survey.name() : undefined),
    idle() {
      const servers = obstacle({ mayGrow }) === undefined ? survey.idleGroups() : undefined;
      return servers && { name: survey.name(), servers };
    },
  });
  return { ...steadyState(false, () => false), inSample: (mayWait) => steadyState(true, mayWait) };
}

/** The driver must know which nodes run and which replicas they have lost, and, unless it `mayWait`, must have given up on the others. */
function nodeObstacle(
  { spec, catalog, processes, context: { cluster } }: ShardedStore,
  { reports, place }: DriverReplica,
  mayWait: boolean,
): string | undefined {
  const pending = spec.nodes.find((id, node) => {
    if (catalog.nodes[node] === 'off') return false;
    if (mayWait && !cluster.isRunning(id)) return false;
    const isHeard = cluster.isRunning(id) && cluster.connected(id, spec.nodes[place.node]);
    if (!isHeard) return !reports.hasGivenUpOn(node);
    return !reports.isUp(node) || processes.erasedOn(node).some((replica) => !reports.isErased({ id: replica, node }));
  });
  return pending === undefined
    ? undefined
    : `the placement driver of ${spec.name} waits for ${cluster.topology.nodes[pending].name}`;
}

/** Every range must have a leader. */
function sizeObstacle(
  store: ShardedStore,
  growth: (range: RangeRoute) => number,
  mayGrow: boolean,
): string | undefined {
  const { name, split, merge } = store.spec;
  let before = Number.POSITIVE_INFINITY;
  for (const range of routingTable(store.catalog).routes) {
    const bytes = store.leaderOf(range)?.bytes() ?? 0;
    if ((!mayGrow && growth(range) > GROWTH_SHARE_MAX * bytes) || bytes + growth(range) > split.size)
      return `writes can make the ranges of ${name} grow`;
    if (Math.min(before, bytes) < merge.size && before + bytes <= MERGED_SIZE_SHARE * split.size)
      return `two ranges of ${name} are small enough to merge`;
    before = bytes;
  }
  return undefined;
}

function loadObstacle({ spec, catalog }: ShardedStore, { reports }: DriverReplica): string | undefined {
  const limit = LOAD_SHARE_MAX * spec.split.load;
  const isBusy =
    spec.replicas * reports.replicaLoadMax() > limit &&
    [...catalog.ranges.values()].some((range) => reports.loadOf(range) > limit);
  return isBusy ? `a range of ${spec.name} is nearly busy enough to split` : undefined;
}

/** The most bytes that the writes of a run can add to a range. Clients of other services may write through them. */
function growthBound({ name, partitioning }: ShardedStoreSpec, system: SystemSpec): (range: RangeRoute) => number {
  const { clients } = system;
  const ofServices = calledValueBytes(name, system);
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
      return sum + count * (KEY_BYTES + (target === name ? valueBytes : ofServices));
    }, 0);
}
