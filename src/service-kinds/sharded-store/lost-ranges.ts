/**
 * The ranges that a sharded store loses with its disks. A range of which half the voters or more are erased can never elect a leader or
 * replace a replica again, so only a restore brings it back. The restore loses the writes that came after its backup.
 */
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { WriteLedger, type WriteWindow } from '../../engine/measure/replication/write-ledger.ts';
import {
  afterThisInstant,
  type LostData,
  mayLoseDisks,
  type ServiceDisks,
} from '../../engine/service-runtime/lost-data.ts';
import type { CatalogRange } from './driver/catalog.ts';
import { placeAgain, refoundCatalog } from './driver/refound-catalog.ts';
import { covers, POSITIONS } from './key-positions.ts';
import type { RangeId } from './range-messages.ts';
import type { ShardedStore } from './sharded-store.ts';

export function watchLostRanges(store: ShardedStore): ServiceDisks {
  const { spec, processes, world } = store;
  const { cluster, kernel, trace, system } = store.context;
  let ledger: WriteLedger | undefined;
  /** For each restored range: the writes that came too late for the backup. */
  const missed: WriteWindow[] = [];
  const unrestored = new Set<RangeId>();
  let listener: ((lost: LostData) => void) | undefined;

  const membersAmong = (nodes: readonly NodeId[]): number[] =>
    [...spec.nodes.keys()].filter((node) => store.catalog.nodes[node] === 'member' && nodes.includes(spec.nodes[node]));

  const restore = (ranges: readonly CatalogRange[], point: Micros | undefined): void => {
    const restored = ranges.filter(({ id }) => unrestored.has(id));
    if (restored.length === 0) return;
    for (const range of restored) {
      const has = (key: string): boolean => covers(range, world.positionOf(key));
      missed.push({ has, from: point ?? Number.NEGATIVE_INFINITY, to: kernel.now });
      unrestored.delete(range.id);
    }
    const ids = restored.map(({ id }) => id);
    const running = membersAmong(spec.nodes.filter(cluster.isRunning));
    store.refound(refoundCatalog(store.catalog, ids, { ...world.spread, replicas: spec.replicas, running }));
  };

  const check = (): void => {
    const found = [...store.catalog.ranges.values()].filter(
      (range) => range.start !== range.end && !unrestored.has(range.id) && !hasQuorumOfDisks(store, range),
    );
    for (const { id } of found) unrestored.add(id);
    if (found.length === 0) return;
    listener?.({
      share: found.reduce((sum, { start, end }) => sum + end - start, 0) / POSITIONS,
      has: (key) => found.some((range) => covers(range, world.positionOf(key))),
      canRestoreTo: (nodes) =>
        2 * placeAgain(membersAmong(nodes), { ...world.spread, replicas: spec.replicas }).length > spec.replicas,
      restore: (point) => restore(found, point),
    });
  };

  const checkSoon = afterThisInstant(kernel, check);
  cluster.watchControls((change) => {
    if (change.type !== 'wipe' || !spec.nodes.includes(change.node)) return;
    processes.eraseOn(spec.nodes.indexOf(change.node));
    checkSoon();
  });
  return {
    onLoss(given, isBackedUp) {
      if (isBackedUp && mayLoseDisks(system)) ledger = new WriteLedger(trace, spec.name);
      listener = given;
    },
    lostWrites: (counted) => counted + (ledger?.count(missed) ?? 0),
  };
}

/** During a move, the voters are those that the most advanced remaining replica knows. */
function hasQuorumOfDisks({ processes }: ShardedStore, { replicas }: CatalogRange): boolean {
  const kept = replicas.filter((place) => !processes.isErased(place));
  if (kept.length === replicas.length) return true;
  const [furthest] = kept
    .flatMap((place) => processes.lastIncarnation(place)?.consensus.status() ?? [])
    .sort((a, b) => b.lastIndex - a.lastIndex);
  const known = furthest?.membership.voters ?? [];
  const voters = known.length > 0 ? known : replicas.map(({ id }) => id);
  const isKept = (id: number): boolean => {
    const node = processes.nodeOf(id);
    return node === undefined || !processes.isErased({ id, node });
  };
  return 2 * voters.filter(isKept).length > voters.length;
}
