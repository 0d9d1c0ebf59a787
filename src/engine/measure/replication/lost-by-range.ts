/**
 * Counts the lost acknowledged writes of a store whose ranges split and merge. Each range has a log, which can fork or lose its end as that
 * of any consensus store can (`lost-by-consensus.ts`). But a handoff carries writes from one log into another, so no single log tells whether
 * a write is lost. At the end of the run, the count walks back from the logs that disks hold, through their handoffs. An acknowledged write
 * that no walk reaches is lost.
 */
import { grown } from '../../../core/grown.ts';
import type { Micros } from '../../../core/time.ts';
import type { Trace } from '../../kernel/trace.ts';
import { subscribeToWrites } from './client-writes.ts';
import { entryHash, OVERWRITTEN } from './lost-by-consensus.ts';
import type { StoreWatch } from './watch-stores.ts';

/** In a split or a merge, the source releases keys, the target adopts them, and the source then forgets them. */
type HandoffStep = 'release' | 'adopt' | 'forget';

/** Is told what the replicas of ranges do. An observation for each entry would add 4 % to the allocations of a run. */
export interface RangeLogWatcher {
  /**
   * @param log Identifies the log. A range keeps it when it moves, and gets a new one from a restore.
   * @param digest Identifies the command. The steps of one handoff have the same.
   * @param keyPosition That of the written key, or of the first key of the handoff, which has all keys of its range from there on.
   */
  applied(log: number, index: number, term: number, digest: number, keyPosition: number, step?: HandoffStep): void;
  /** The replica answers this operation with the entry that it has just applied. */
  answered(operation: number): void;
}

export interface ObservedRanges {
  watch(watcher: RangeLogWatcher): void;
  /** By log: the last index that any disk has now. */
  logEnds(): ReadonlyMap<number, number>;
  now(): Micros;
}

/** The writes of skipped time share the fate of at most this many simulated writes before them. */
const SAMPLE_MAX = 1024;

/** The entries of a log from index `first` on. A fork begins a new branch. The columns are by offset from `first`. */
interface Branch {
  readonly parent: Branch | undefined;
  readonly first: number;
  length: number;
  hashes: Uint16Array;
  keyPositions: Uint32Array;
  /** The acknowledged writes that an entry stands for. */
  writes: Float32Array;
  /** By offset: the entries after which the keys from their position on no longer come from this log, but from this release, if any. */
  readonly handoffs: Map<number, Entry | undefined>;
  /** The forks that have cut it, the earliest first. */
  readonly cuts: { readonly index: number; readonly time: Micros }[];
}

interface Entry {
  readonly branch: Branch;
  readonly offset: number;
}

class RangeLogs implements RangeLogWatcher {
  /** By write in flight: the entry with which a replica has answered it. */
  readonly inFlight = new Map<number, Entry | undefined>();
  readonly branches: Branch[] = [];
  /** By log: its latest branch. */
  private readonly tips = new Map<number, Branch>();
  /** By digest. */
  private readonly releases = new Map<number, Entry>();
  private readonly now: () => Micros;
  /** Where the latest applied entry is. */
  private branch: Branch | undefined = undefined;
  private index = 0;

  constructor(now: () => Micros) {
    this.now = now;
  }

  answered(operation: number): void {
    const { branch, index, inFlight } = this;
    if (branch !== undefined && inFlight.has(operation))
      inFlight.set(operation, { branch, offset: index - branch.first });
  }

  applied(log: number, index: number, term: number, digest: number, keyPosition: number, step?: HandoffStep): void {
    const hash = entryHash(digest, term);
    let branch = this.branchAt(log, index);
    const known = index - branch.first < branch.length ? branch.hashes[index - branch.first] : 0;
    if (known !== 0 && known !== hash) {
      const time = this.now();
      for (let cut = this.tips.get(log)!; cut !== branch.parent; cut = cut.parent!) cut.cuts.push({ index, time });
      branch = this.begin(log, index, branch);
    }
    this.branch = branch;
    this.index = index;
    if (known === hash) return;
    const offset = index - branch.first;
    if (offset >= branch.hashes.length) {
      branch.hashes = grown(branch.hashes, 2 * offset);
      branch.keyPositions = grown(branch.keyPositions, 2 * offset);
      branch.writes = grown(branch.writes, 2 * offset);
    }
    branch.length = Math.max(branch.length, offset + 1);
    branch.hashes[offset] = hash;
    branch.keyPositions[offset] = keyPosition;
    if (step === 'release') this.releases.set(digest, { branch, offset });
    else if (step !== undefined) branch.handoffs.set(offset, step === 'adopt' ? this.releases.get(digest) : undefined);
  }

  /** Takes out the writes that a replica with the log up to `index` has. */
  removeKept(log: number, index: number): void {
    const last = this.branchAt(log, index);
    const walks = [{ branch: last, offset: index - last.first, start: 0, end: Infinity }];
    for (let { branch, offset, start, end } of walks) {
      const { parent, first, length, keyPositions, writes, handoffs } = branch;
      for (let at = Math.min(offset, length - 1); at >= 0 && start < end; at--) {
        const position = keyPositions[at];
        if (position >= end) continue;
        if (position >= start) writes[at] = 0;
        if (!handoffs.has(at)) continue;
        const release = handoffs.get(at);
        if (release !== undefined) walks.push({ ...release, start: Math.max(start, position), end });
        end = position;
      }
      if (parent !== undefined) walks.push({ branch: parent, offset: first - 1 - parent.first, start, end });
    }
  }

  private branchAt(log: number, index: number): Branch {
    let branch = this.tips.get(log) ?? this.begin(log, 0);
    while (index < branch.first) branch = branch.parent!;
    return branch;
  }

  private begin(log: number, first: number, parent?: Branch): Branch {
    const branch: Branch = {
      parent,
      first,
      length: 0,
      hashes: new Uint16Array(8),
      keyPositions: new Uint32Array(8),
      writes: new Float32Array(8),
      handoffs: new Map(),
      cuts: [],
    };
    this.tips.set(log, branch);
    this.branches.push(branch);
    return branch;
  }
}

/** Adds the writes of skipped time to the latest acknowledged entries, which the returned function takes. */
function spreadSkippedWrites(trace: Pick<Trace, 'subscribe'>, name: string): (entry: Entry) => void {
  const sample: Entry[] = [];
  let taken = 0;
  // Earlier writes may have reached other disks than the skipped ones would.
  const beginSample = (): void => {
    taken = 0;
  };
  trace.subscribe('fault', beginSample);
  trace.subscribe('skipped-writes', ({ service, count }) => {
    if (service !== name) return;
    for (const { branch, offset } of sample) branch.writes[offset] += count / sample.length;
    beginSample();
  });
  return (entry) => {
    if (taken === 0) sample.length = 0;
    sample[taken++ % SAMPLE_MAX] = entry;
  };
}

export const countLostByRange: StoreWatch = (trace, { name, ranges, onLoss }) => {
  if (ranges === undefined) return () => ({});
  const logs = new RangeLogs(ranges.now);
  const addToSample = spreadSkippedWrites(trace, name);
  const { inFlight } = logs;
  ranges.watch(logs);
  subscribeToWrites(trace, ({ service, type, id }) => {
    if (service !== name) return;
    if (type === 'invoke') return void inFlight.set(id, undefined);
    const entry = inFlight.get(id);
    inFlight.delete(id);
    if (type !== 'ok' || entry === undefined) return;
    entry.branch.writes[entry.offset]++;
    addToSample(entry);
  });

  return () => {
    for (const [log, index] of ranges.logEnds()) logs.removeKept(log, index);
    let lostWrites = 0;
    for (const { first, writes, cuts } of logs.branches) {
      for (const { index, time } of [...cuts, { index: first, time: undefined }]) {
        const cut = writes.subarray(Math.max(0, index - first));
        const count = Math.round(cut.reduce((sum, each) => sum + each, 0));
        cut.fill(0);
        lostWrites += count;
        onLoss?.(name, count, time === undefined ? undefined : { time, cause: OVERWRITTEN });
      }
    }
    return { lostWrites };
  };
};
