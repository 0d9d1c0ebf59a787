/**
 * Gives a store the effect of the writes that fall into skipped time, so that a replica which is down has a backlog when it returns.
 *
 * A scheme with a log gets them as counts and sizes (`skipped-updates.ts`), which costs O(1). A scheme that keeps copies by key gets the
 * last write of each key, as long as that can make its replicas differ.
 */

import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { SchemeReplica, SkippedKeyWrite } from '../../algorithms/replication/replication.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { hashSaltOf } from '../../core/random/hash-salt.ts';
import { type RandomStream, randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import { effectsOfFault } from '../../engine/faults/registry.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import type { SkippedWrites } from '../../engine/service-runtime/steady-state.ts';
import type { KeySpec } from '../../engine/workload/client.ts';
import { createKeyChooser } from '../../engine/workload/keys/create-key-chooser.ts';
import type { KeyChooser } from '../../engine/workload/keys/key-chooser.ts';
import { keyShares } from '../../engine/workload/keys/key-shares.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import type { HostedSchemeReplica } from './scheme-replica.ts';
import { shardOfKey } from './shards.ts';

/** The most keys that are drawn for one skip, in all and for each key of the key space. A draw then stands for several writes. */
const DRAWS_MAX = 100_000;
const DRAWS_PER_KEY_MAX = 20;

/** Checks of the history and of the logs cannot account for values that no simulated client has written. */
export const mayWriteKeys = ({ system: { verify } }: Pick<InstallContext, 'system'>): boolean =>
  verify?.linearizability !== true && verify?.logs !== true;

/** As the scheme created them; undefined for those that do not run. */
export const schemeReplicasOf = (cluster: Cluster, store: ReplicatedStore): (SchemeReplica | undefined)[] =>
  store.replicas().map((node) => {
    const hosted = cluster.isRunning(node) ? cluster.processAt(store.processOn(node)) : undefined;
    return (hosted as HostedSchemeReplica | undefined)?.replica;
  });

export function createWriteSkipper(
  context: InstallContext,
  shards: readonly ReplicatedStore[],
): (writes: SkippedWrites) => void {
  const { kernel, cluster, trace, seed, system } = context;
  const scheme = replicationSchemes.get(shards[0].spec.consensus);
  const random = randomStream(seed, `skipped-writes/${shards[0].name}`);
  const drawKeys = createKeyDraws(random);
  const shares = new Map<KeySpec | undefined, number[]>();
  const mayLoseDisks =
    system.repair !== undefined || system.faults?.some((fault) => effectsOfFault(fault)?.disk === 'erased') === true;
  let skippedBefore: Micros = 0;
  let length: Micros = 0;

  return (writes) => {
    const isNewSkip = kernel.skipped > skippedBefore;
    if (isNewSkip) {
      length = kernel.skipped - skippedBefore;
      skippedBefore = kernel.skipped;
    }
    const { keys } = writes;
    const ofShards = getOrCreate(shares, keys, () => shardShares(keys, shards.length, hashSaltOf(seed)));
    const hasKeys = scheme?.writeKeys !== undefined && keys !== undefined && mayWriteKeys(context);
    const mayDiffer = mayLoseDisks || !shards[0].replicas().every((node) => cluster.isRunning(node));
    const drawn = hasKeys && mayDiffer ? drawKeys(writes, keys, kernel.now, length) : [];
    shards.forEach((shard, number) => {
      const count = writes.count * ofShards[number];
      const replicas = scheme === undefined ? [] : schemeReplicasOf(cluster, shard);
      const leader = scheme?.ordersByDependencies ? furthestOf(shard) : shard.leader();
      const { lastIndex: index = 0, commitIndex = 0 } = shard.status(leader ?? -1) ?? {};
      if (isNewSkip) for (const replica of replicas) replica?.skipped?.(length, commitIndex);
      if (count === 0) return;
      shard.skippedUpdates.add(index, { ...writes, count });
      // A store with a replication scheme has a single shard.
      if (drawn.length > 0) scheme?.writeKeys?.(replicas, drawn, length, random);
      trace.publish({ kind: 'skipped-writes', time: kernel.now, service: shard.name, index, count, keys: drawn });
    });
  };
}

function furthestOf({ replicas, status }: ReplicatedStore): NodeId {
  const indexOn = (node: NodeId): number => status(node)?.lastIndex ?? -1;
  return replicas().reduce((best, node) => (indexOn(node) > indexOn(best) ? node : best));
}

/** The share of the writes that each shard gets. A hot key makes them uneven. */
function shardShares(keys: KeySpec | undefined, shards: number, salt: number): number[] {
  const shares = new Array<number>(shards).fill(keys === undefined || shards === 1 ? 1 / shards : 0);
  if (keys === undefined || shards === 1) return shares;
  for (const { first, count, share } of keyShares(keys)) {
    if (count === 1) shares[shardOfKey(`k${first}`, shards, salt)] += share;
    else for (let shard = 0; shard < shards; shard++) shares[shard] += (count * share) / shards;
  }
  return shares;
}

type KeyDraws = (writes: SkippedWrites, keys: KeySpec, end: Micros, length: Micros) => SkippedKeyWrite[];

/** Draws the writes from the last to the first, so the first draw of a key is its last write. */
function createKeyDraws(random: RandomStream): KeyDraws {
  const choosers = new Map<KeySpec, KeyChooser>();
  let serial = 0;
  return ({ count, valueBytes }, keys, end, length) => {
    const choose = getOrCreate(choosers, keys, () => createKeyChooser(keys, random));
    const draws = Math.min(Math.floor(count + random()), DRAWS_MAX, DRAWS_PER_KEY_MAX * keys.count);
    const weight = Math.max(1, count / draws);
    const value = `skipped-${++serial}`;
    const written = new Map<number, { -readonly [Field in keyof SkippedKeyWrite]: SkippedKeyWrite[Field] }>();
    for (let draw = 0; draw < draws; draw++) {
      const key = choose();
      const known = written.get(key);
      const time = Math.floor(end - (length * (draw + 0.5)) / Math.max(count, draws));
      if (known === undefined) written.set(key, { key: `k${key}`, value, valueBytes, time, count: weight });
      else known.count += weight;
    }
    return [...written.values()];
  };
}
