/** What a simulator needs of a quorum store to skip time: whether it is idle, and the effect of the writes that are skipped. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import type { SchemeReplica, SkippedKeyWrite, SteadyCopies } from '../replication.ts';
import type { Copies } from './copies.ts';
import type { HintedHandoff } from './hinted-handoff.ts';
import type { KeyEntry } from './messages.ts';
import type { QuorumOptions } from './options.ts';
import type { Ring } from './ring.ts';
import { nextVersion } from './versions.ts';

export interface QuorumReplica extends SchemeReplica {
  readonly parts: {
    readonly self: ProcessId;
    readonly options: QuorumOptions;
    readonly ring: Ring;
    readonly copies: Copies;
    readonly handoff: HintedHandoff;
  };
}

type Parts = QuorumReplica['parts'];

const runningOf = (replicas: readonly (SchemeReplica | undefined)[]): Map<ProcessId, Parts> =>
  new Map(
    replicas.flatMap((replica) => (replica as QuorumReplica | undefined)?.parts ?? []).map((one) => [one.self, one]),
  );

/** See `ReplicationScheme.steadyCopies`. */
export function steadyCopies(
  replicas: readonly (SchemeReplica | undefined)[],
  compare: boolean,
): SteadyCopies | undefined {
  const running = runningOf(replicas);
  const [any] = running.values();
  if (any === undefined) return undefined;
  const { ring, options } = any;
  const needed = Math.max(options.readQuorum, options.writeQuorum);
  const hasStandIns = options.handoff === 'sloppy' && options.hintWindow === 0 && running.size >= needed;
  // Without anti-entropy a difference may last for ever. It does no harm while every read meets every acknowledged write.
  const mayDiffer = options.antiEntropyInterval === 0 && options.readQuorum + options.writeQuorum > options.copies;
  let spare = Number.POSITIVE_INFINITY;
  let isFilling = false;
  for (let part = 0; part < ring.parts; part++) {
    const homes = ring.homesOf(part).flatMap((home) => running.get(home) ?? []);
    if (homes.length < (hasStandIns ? 1 : needed)) return undefined;
    const [first, ...others] = homes.map(({ copies }) => copies.tree(part));
    if (compare && !mayDiffer && others.some((tree) => tree.some((digest, leaf) => digest !== first[leaf])))
      return undefined;
    spare = Math.min(spare, Math.max(1, homes.length - needed + 1));
    const standIns = Math.min(options.copies, running.size) - homes.length;
    isFilling ||= options.handoff === 'sloppy' && standIns >= options.readQuorum;
  }
  for (const { copies } of running.values()) {
    for (const home of copies.state.hints.keys()) if (running.has(home)) return undefined;
  }
  const down = replicas.length - running.size;
  return { spare, isFilling, isNoticed: [...running.values()].every(({ handoff }) => handoff.awayCount() >= down) };
}

interface Batch {
  readonly entries: KeyEntry[];
  readonly hints: { readonly home: ProcessId; readonly key: string }[];
}

/** See `ReplicationScheme.writeKeys`. The homes that run get each key. Hints are kept where `coordinator.ts` would keep them. */
export function writeKeys(
  replicas: readonly (SchemeReplica | undefined)[],
  writes: readonly SkippedKeyWrite[],
  length: Micros,
  random: () => number,
): void {
  const running = runningOf(replicas);
  const [{ ring, options }] = running.values();
  const batches = new Map<ProcessId, Batch>([...running.keys()].map((self) => [self, { entries: [], hints: [] }]));
  const choosers = new Map<ProcessId, HolderChoice>();
  const standIns = new Map<number, Map<ProcessId, ProcessId | undefined>>();
  for (const { key, value, valueBytes, count } of writes) {
    const homes = ring.homes(key);
    const writer = running.get(homes.find((home) => running.has(home)) ?? -1)?.copies;
    if (writer === undefined) continue;
    const held = writer.get(key);
    // The version is only just later than the one that it replaces, so it cannot win against a simulated write that follows.
    const time = (held.at(-1)?.time ?? Number.MIN_SAFE_INTEGER) + 1;
    const command = { op: 'write', key, value, valueBytes } as const;
    const entry: KeyEntry = [key, [nextVersion(command, held, SKIPPED_WRITER, time, options.conflicts === 'siblings')]];
    for (const home of homes) {
      batches.get(home)?.entries.push(entry);
      if (running.has(home) || options.handoff === 'off') continue;
      const standIn = getOrCreate(standIns, ring.placeOf(key).part, () => standInsOf(running, key)).get(home);
      const choose = getOrCreate(choosers, home, () => chooseHolders([...running.values()], home, length, random));
      for (const holder of choose(count, standIn)) {
        if (!homes.includes(holder)) batches.get(holder)?.entries.push(entry);
        batches.get(holder)?.hints.push({ home, key });
      }
    }
  }
  for (const [self, { entries, hints }] of batches) running.get(self)?.copies.takeAll(entries, hints);
}

/** No replica signs with it. */
const SKIPPED_WRITER = -1;

/** By home that is down. */
function standInsOf(running: ReadonlyMap<ProcessId, Parts>, key: string): Map<ProcessId, ProcessId | undefined> {
  const [{ ring, options }] = running.values();
  const standIns = new Map<ProcessId, ProcessId | undefined>();
  const holders = ring.homes(key).filter((home) => running.has(home));
  for (const home of options.handoff === 'sloppy' ? ring.homes(key) : []) {
    if (running.has(home)) continue;
    const standIn = ring.standIn(key, holders, (peer) => running.has(peer) && !holders.includes(peer));
    standIns.set(home, standIn);
    if (standIn !== undefined) holders.push(standIn);
  }
  return standIns;
}

/** The replicas that keep a hint after so many writes of a key. */
type HolderChoice = (writes: number, standIn: ProcessId | undefined) => readonly ProcessId[];

/** Each write has a coordinator. They are drawn in proportion to the hints that the simulated writes have left with them. */
function chooseHolders(running: readonly Parts[], home: ProcessId, length: Micros, random: () => number): HolderChoice {
  const sizes = running.map(({ copies }) => copies.state.hints.get(home)?.size ?? 0);
  const weights = sizes.some((size) => size > 0) ? sizes : sizes.map(() => 1);
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  const candidates = weights.filter((weight) => weight > 0).length;
  const hinted = Math.min(...running.map(({ handoff }) => handoff.hintedShare(home, length)));
  return (writes, standIn) => {
    const holders: ProcessId[] = [];
    const most = hinted === 0 ? 0 : standIn === undefined ? candidates : 1;
    for (let write = 0; write < writes && holders.length < most; write++) {
      if (hinted < 1 && random() >= hinted) continue;
      let at = 0;
      for (let left = random() * total; at < weights.length - 1 && left >= weights[at]; at++) left -= weights[at];
      const holder = standIn ?? running[at].self;
      if (!holders.includes(holder)) holders.push(holder);
    }
    return holders;
  };
}
