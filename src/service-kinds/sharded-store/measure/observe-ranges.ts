/** Feeds the measurements of `service-kinds/sharded-store/measure/` from a running sharded store. */
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { Period } from '../../../engine/measure/measured-requests.ts';
import type { HottestPart } from '../../../engine/measure/result.ts';
import type { ObserveContext } from '../../../engine/service-runtime/service-kind.ts';
import { type CatalogEvent, rangeOf, routingTable } from '../driver/catalog.ts';
import { POSITIONS } from '../key-positions.ts';
import { DRIVER_GROUP } from '../range-messages.ts';
import type { RangeReplica } from '../replica/range-replica.ts';
import type { ShardedStore } from '../sharded-store.ts';
import {
  hottestRangeIn,
  type LoadWindow,
  LoadWindows,
  loadMetrics,
  nodeSeries,
  perSecond,
  rangeSeries,
} from './load-windows.ts';
import type { RangesRun } from './range-metrics.ts';
import { RebalancingLog } from './rebalancing-log.ts';

const MEBIBYTE = 1024 * 1024;
/** The driver needs up to two reports to see that a part of a split is still too busy, and a round to split it again. */
const INTERVALS_BETWEEN_SPLITS = 3;

export interface RangesObserver {
  finish(): RangesRun;
  /** After `finish`. */
  hottestRange(period: Period): HottestPart | undefined;
}

/** Only the measured period counts. */
export function observeRanges(store: ShardedStore, { trace, period, names, timeline }: ObserveContext): RangesObserver {
  const { kernel } = store.context;
  const log = new RebalancingLog();
  const counts = { splits: 0, merges: 0, leaderTransfers: 0, refusedOperations: 0 };
  let placement = placementOf(store);
  const windows = new LoadWindows(period, () => ({
    ...placement,
    bytesMoved: log.bytesMoved,
    leastBytes: log.leastBytes(),
  }));
  const isMeasured = (): boolean => kernel.now >= period.start && kernel.now < period.end;
  const { split, driver } = store.spec;
  let withoutRoom = 0;
  /** By range: when a split last made or changed it, and when that episode began. */
  const lastSplits = new Map<number, { readonly at: Micros; readonly episode: Micros }>();
  const recentSplit = (range: number, now: Micros) => {
    const last = lastSplits.get(range);
    return last !== undefined && now - last.at <= INTERVALS_BETWEEN_SPLITS * driver.interval ? last : undefined;
  };
  const recordSplit = (range: number, target: number): void => {
    const episode = log.continueFrom(recentSplit(range, kernel.now)?.episode ?? kernel.now);
    for (const id of [range, target]) lastSplits.set(id, { at: kernel.now, episode });
  };

  const record = (event: CatalogEvent): void => {
    if (event.type === 'refused') counts.refusedOperations++;
    else if (event.type === 'split' || event.type === 'merged') {
      counts[event.type === 'split' ? 'splits' : 'merges']++;
      log.change(kernel.now, `${event.type} ${event.at}`, `${event.type === 'split' ? 'merged' : 'split'} ${event.at}`);
      if (event.type === 'split') recordSplit(event.range, event.target);
    } else if (event.type === 'moved' && event.range !== DRIVER_GROUP) {
      const sizes = rangeOf(store.catalog, event.range).replicas.map(
        (place) => store.processes.running(place)?.bytes() ?? 0,
      );
      log.moved(kernel.now, event.range, event.from.node, event.to.node, Math.max(...sizes));
    } else log.activity(kernel.now);
  };

  /** By range: the simulated requests since the last split or merge. Skipped requests are spread like them. */
  const sample = new Map<number, number>();
  let sampledFrom = kernel.now;
  const extrapolate = (from: Micros, count: number): void => {
    const total = [...sample.values()].reduce((sum, each) => sum + each, 0);
    const shares = routingTable(store.catalog).routes.map((range) => ({
      range: range.id,
      node: (store.leaderOf(range)?.place ?? range.replicas[0]).node,
      count: count * (total === 0 ? (range.end - range.start) / POSITIONS : (sample.get(range.id) ?? 0) / total),
    }));
    windows.spread(from, kernel.now, shares);
  };
  trace.subscribe('skip', ({ from, credits }) => {
    const count = credits.reduce((sum, credit) => sum + (credit.service === store.spec.name ? credit.count : 0), 0);
    if (count > 0) extrapolate(from, count);
  });
  trace.subscribe('served', ({ service, extrapolated }) => {
    if (extrapolated !== undefined && service === store.spec.name) extrapolate(store.extrapolatedFrom, extrapolated);
  });

  store.watcher = {
    served(range, node) {
      sample.set(range, (sample.get(range) ?? 0) + 1);
      if (isMeasured()) windows.served(kernel.now, range, node);
    },
    changed(events) {
      windows.advance(kernel.now);
      if (events.some(({ type }) => type === 'split' || type === 'merged')) {
        sample.clear();
        sampledFrom = kernel.now;
      }
      if (isMeasured()) for (const event of events) record(event);
      if (kernel.now < period.end) placement = placementOf(store);
    },
    transferOrdered({ range, from, to }) {
      if (!isMeasured()) return;
      counts.leaderTransfers++;
      log.change(kernel.now, `${range} is not led by ${from}`, `${range} is not led by ${to}`);
    },
    scheduled(outcome) {
      if (!isMeasured()) return;
      withoutRoom = outcome.withoutRoom;
      if (outcome.isConverged && !hasLargeRange(store)) log.converged();
      else if (log.isConverged()) log.activity(kernel.now);
    },
  };

  const finish = (): RangesRun => {
    windows.advance(period.end);
    if (log.isConverged() && hasLargeRange(store)) log.activity(period.end);
    const sampled = Math.max(driver.heartbeat, kernel.now - sampledFrom);
    for (const [range, requests] of sample) {
      const last = requests > split.load * toSeconds(sampled) ? recentSplit(range, period.end) : undefined;
      if (last !== undefined) log.continueFrom(last.episode);
    }
    const { count, members, replicas } = placement;
    const onMembers = members.map((node) => replicas[node]);
    const total = onMembers.reduce((sum, each) => sum + each, 0);
    const least = log.leastBytes();
    const values = {
      count,
      nodes: members.length,
      ...counts,
      moves: log.moves,
      bytesMoved: log.bytesMoved,
      leastBytesMoved: least,
      ...(least > 0 ? { movedOverLeast: log.bytesMoved / least } : {}),
      timeToConverge: toSeconds(log.longestEpisode(period.end)),
      converged: Number(log.isConverged()),
      thrashing: log.thrashing,
      ...(total > 0 ? { replicaImbalance: (Math.max(...onMembers) * members.length) / total } : {}),
      ...diskMetrics(store, withoutRoom),
      ...loadMetrics(windows.closed),
    };
    return timeline
      ? {
          values,
          series: seriesOf(
            windows.closed,
            store.spec.nodes.map((node) => names[node]),
          ),
        }
      : { values };
  };
  return { finish, hottestRange: (span) => hottestRangeIn(windows.closed, span) };
}

/** The driver learns of a range's size only with the next report, and meanwhile finds nothing to do. */
function hasLargeRange(store: ShardedStore): boolean {
  return routingTable(store.catalog).routes.some(
    (range) => (store.leaderOf(range) as RangeReplica | undefined)?.splitPointBySize() !== undefined,
  );
}

/** Only for a store that has a disk with a limit. */
function diskMetrics({ spec, context: { cluster } }: ShardedStore, withoutRoom: number): RangesRun['values'] {
  const uses = spec.nodes.flatMap((node) => {
    const { capacity } = cluster.topology.nodes[node].machine.disk;
    return capacity === Number.POSITIVE_INFINITY ? [] : [Math.min(1, 1 - cluster.diskRoom(node) / capacity)];
  });
  return uses.length === 0 ? {} : { fullestDisk: Math.max(...uses), replicasWithoutRoom: withoutRoom };
}

function placementOf({ catalog }: ShardedStore) {
  const { routes } = routingTable(catalog);
  const replicas = catalog.nodes.map(() => 0);
  for (const route of routes) for (const { node } of route.replicas) replicas[node]++;
  const all = [...catalog.nodes.keys()];
  const members = all.filter((node) => catalog.nodes[node] === 'member');
  return { count: routes.length, replicas, members, nodes: all.filter((node) => catalog.nodes[node] !== 'off') };
}

function seriesOf(windows: readonly LoadWindow[], names: readonly string[]): RangesRun['series'] {
  return {
    nodeLoad: nodeSeries(windows, names, (window, node) => perSecond(window, window.byNode.get(node))),
    rangeLoad: rangeSeries(windows),
    replicas: nodeSeries(windows, names, ({ replicas }, node) => replicas[node]),
    moved: windows.flatMap(({ to, bytesMoved, leastBytes }) => [
      { series: 'moved', seconds: toSeconds(to), value: bytesMoved / MEBIBYTE },
      { series: 'least', seconds: toSeconds(to), value: leastBytes / MEBIBYTE },
    ]),
  };
}
