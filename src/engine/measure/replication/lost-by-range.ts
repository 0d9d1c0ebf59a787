/**
 * Counts the lost acknowledged writes of a store whose ranges split and merge. Each range has a log, which can fork or lose its end as that
 * of any consensus store can (`lost-by-consensus.ts`). But a handoff carries writes from one log into another, so no single log tells whether
 * a write is lost. At the end of the run, the count walks back from the logs that disks hold, through their handoffs. An acknowledged write
 * that no walk reaches is lost.
 */
import { grown } from '../../../core/grown.ts';
import type { Micros } from '../../../core/time.ts';
import type { RangeEntryObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { subscribeToWrites } from './client-writes.ts';
import { entryHash, OVERWRITTEN } from './lost-by-consensus.ts';
import type { StoreWatch } from './watch-stores.ts';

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

class RangeLogs {
  readonly branches: Branch[] = [];
  /** By log: its latest branch. */
  private readonly tips = new Map<number, Branch>();
  /** By digest. */
  private readonly releases = new Map<number, Entry>();

  /** Returns the branch that has the entry. */
  record({ time, log, index, term, digest, keyPosition, step }: RangeEntryObservation): Branch {
    const hash = entryHash(digest, term);
    let branch = this.branchAt(log, index);
    const known = index - branch.first < branch.length ? branch.hashes[index - branch.first] : 0;
    if (known === hash) return branch;
    if (known !== 0) {
      for (let cut = this.tips.get(log)!; cut !== branch.parent; cut = cut.parent!) cut.cuts.push({ index, time });
      branch = this.begin(log, index, branch);
    }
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
    return branch;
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

export const countLostByRange: StoreWatch = (trace, { name, rangeLogEnds, onLoss }) => {
  if (rangeLogEnds === undefined) return () => ({});
  const logs = new RangeLogs();
  const addToSample = spreadSkippedWrites(trace, name);
  /** By operation: the entry with which a replica has answered it. */
  const inFlight = new Map<number, Entry | undefined>();

  trace.subscribe('range-entry', (entry) => {
    if (entry.service !== name) return;
    const branch = logs.record(entry);
    if (entry.answers !== undefined && inFlight.has(entry.answers))
      inFlight.set(entry.answers, { branch, offset: entry.index - branch.first });
  });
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
    for (const [log, index] of rangeLogEnds()) logs.removeKept(log, index);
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
