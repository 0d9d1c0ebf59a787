/**
 * Caches the replay of a log, so that recovery costs only the records that are new since the last one, regardless of
 * the log's length and the number of restarts. Records are appended and never changed, so a record identifies the state
 * after all records up to it. A rewritten log has new records.
 */
export interface LogReplayCache<R, S> {
  empty(): S;
  /** Takes in the next record. */
  add(folded: S, record: R): void;
  /** For a state that an incarnation borrows and modifies: restores it, or returns false if that is impossible. */
  reclaim?(folded: S): boolean;
}

/** The cache returns the state after `records`. That state is mutated when further records are replayed. */
export function createLogReplayCache<R extends object, S>({
  empty,
  add,
  reclaim = () => true,
}: LogReplayCache<R, S>): (records: readonly R[]) => S {
  const upTo = new WeakMap<R, S>();
  return (records) => {
    let known = records.length - 1;
    while (known >= 0 && !upTo.has(records[known])) known--;
    const before = known < 0 ? undefined : upTo.get(records[known]);
    if (known >= 0) upTo.delete(records[known]);
    const continues = before !== undefined && reclaim(before);
    const folded = continues ? before : empty();
    for (let next = continues ? known + 1 : 0; next < records.length; next++) add(folded, records[next]);
    if (records.length > 0) upTo.set(records[records.length - 1], folded);
    return folded;
  };
}
