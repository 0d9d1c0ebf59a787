/**
 * Reading a log from disk costs what is new since it was read last, however long it is and however often its process
 * restarts. Records are appended and never changed, so what all those up to one of them amount to is known by that one;
 * a rewritten log has new records.
 */
export interface LogReplayCache<R, S> {
  empty(): S;
  /** Takes in the next record. */
  add(folded: S, record: R): void;
  /** Where what comes out is lent to a life that changes it: puts it back as it came out, or says that it cannot. */
  reclaim?(folded: S): boolean;
}

/** Answers with what `records` amount to, which is changed when more of them are read. */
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
