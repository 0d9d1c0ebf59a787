/**
 * The observer of all stores, and the only source of the metrics `stores.*`. Stale reads follow from the operations of callers, whatever the
 * store. Lost writes follow from the evidence that a store has: forks of its logs, takeovers, or the values that are left.
 */

import type { ProcessId } from '../../../algorithms/environment.ts';
import type { MissedWrites } from '../../../algorithms/replication/replication.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { HarmLog } from '../harm-log.ts';
import type { SteadyStateLatencies } from '../steady-state-latencies.ts';
import { watchCatchUpByKey } from './catch-up-by-key.ts';
import { watchConsensusLosses } from './lost-by-consensus.ts';
import { countLostByRange, type ObservedRanges } from './lost-by-range.ts';
import { countLostWrites } from './lost-writes.ts';
import type { WriteLossWatcher } from './note-lost-writes.ts';
import { watchOrderedCommands } from './ordered-commands.ts';
import { watchRedundancy } from './redundancy.ts';
import { watchSnapshotLoops } from './snapshot-loops.ts';
import type { StoreFigures } from './store-metrics.ts';
import { watchKeys } from './watch-keys.ts';

/** A store, or one of its shards, as its kind describes it. */
export interface ObservedStore {
  readonly name: string;
  /** For a shard: its store. */
  readonly store?: string;
  /** Replicated by a scheme, and not by consensus. */
  readonly scheme?: true;
  /** For a leaderless scheme: see `ReplicationScheme.writesNeed`. */
  readonly writesNeed?: number;
  /** No caller reads, so no write needs to be kept for judging reads. */
  readonly isWriteOnly?: boolean;
  /** A read can be stale without any fault, so a sample without a stale read does not show that there are none. */
  readonly mayReadStale?: boolean;
  /** For a store whose ranges each have a log. */
  readonly ranges?: ObservedRanges;
  /** Where copies are kept by key: see `ReplicationScheme.left`. */
  readonly left?: (key: string) => unknown;
  /** With `left`: calls the listener when a disk is wiped, with `left` as it was before. */
  readonly onWipe?: (listener: (before: (key: string) => unknown) => void) => void;
  /** See `ReplicationScheme.missedBy`. */
  readonly missedBy?: (node: NodeId) => MissedWrites | undefined;
  /** With a log: the last index of the longest one on any disk now. */
  readonly lastIndex?: () => number;
  /** See `ReplicationScheme.ordersByDependencies`. */
  readonly ordersByDependencies?: boolean;
  /** The nodes of its voters at boot. */
  readonly voters: readonly NodeId[];
  /** Locates a replica, which may never report an event of its own. */
  readonly nodeOf?: (process: ProcessId) => NodeId;
  /** The number of replicas that keep each key. Absent: all. */
  readonly copies?: number;
  /** The groups of nodes that keep the same keys. Absent: any `copies` of them may be such a group. */
  readonly replicaSets?: readonly (readonly NodeId[])[];
}

interface WatchedRun {
  /** The measured period, in simulated time. */
  readonly period: { readonly start: Micros; readonly end: Micros };
  /** Tells the steady state, where time is skipped. */
  readonly steady?: Pick<SteadyStateLatencies, 'present'>;
  readonly onLoss?: WriteLossWatcher;
  readonly harms?: HarmLog;
  /** By store: see `ServiceDisks.lostWrites`. */
  readonly afterRestores?: ReadonlyMap<string, (counted: number) => number>;
}

export interface WatchedStore extends ObservedStore, WatchedRun {
  /** The names of its shards. */
  readonly shards?: readonly string[];
}

/**
 * Subscribes to the trace and never influences the run. The returned function is called once, at the end. If two
 * watchers report the same metric, the later one counts.
 */
export type StoreWatch = (trace: Trace, store: WatchedStore) => () => StoreFigures;

const OF_CONSENSUS: readonly StoreWatch[] = [countLostByRange, watchKeys];
const OF_SCHEMES: readonly StoreWatch[] = [
  countLostWrites,
  watchKeys,
  watchRedundancy,
  watchCatchUpByKey,
  watchOrderedCommands,
];

/** By service. */
export function watchStores(
  trace: Trace,
  groups: readonly ObservedStore[],
  run: WatchedRun,
): () => Readonly<Record<string, StoreFigures>> {
  const { period, onLoss, afterRestores = [] } = run;
  const stores = new Map<string, ObservedStore[]>();
  for (const group of groups) getOrCreate(stores, group.store ?? group.name, () => []).push(group);
  const watched = [...stores].flatMap(([name, shards]) => {
    const store = { ...shards[0], ...run, name, shards: shards.map((shard) => shard.name) };
    return (store.scheme ? OF_SCHEMES : OF_CONSENSUS).map((watch) => ({ name, figures: watch(trace, store) }));
  });
  const loops = groups.length === 0 ? () => [] : watchSnapshotLoops(trace, period.start);
  const withOneLog = groups.filter(({ scheme, ranges }) => !scheme && ranges === undefined);
  const consensusLosses = watchConsensusLosses(trace, withOneLog, period.start, onLoss);

  return () => {
    const all: Record<string, StoreFigures> = consensusLosses();
    const add = (name: string, figures: StoreFigures): void => {
      all[name] = { ...all[name], ...figures };
    };
    for (const { name, figures } of watched) add(name, figures());
    for (const [name, total] of afterRestores) add(name, { lostWrites: total(all[name]?.lostWrites ?? 0) });
    for (const { service, lag } of loops()) {
      const [name] = service.split('/');
      if (name in all) add(name, { snapshotLag: Math.max(lag, all[name].snapshotLag ?? 0) });
    }
    return all;
  };
}
