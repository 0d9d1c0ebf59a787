/**
 * How many versions of an object are not committed, as far as a replica knows. Each update is counted once, and not at each read:
 * as long as the tail is down there are thousands.
 */
import type { LogPosition } from '../../consensus/consensus.ts';
import type { UpdateLog } from '../update-log.ts';

export function createDirtyVersions(
  log: Pick<UpdateLog, 'last' | 'termAt' | 'at'>,
  committed: () => number,
): (key: string) => number {
  const counts = new Map<string, number>();
  /** Keys of the updates that are counted, by index: after `clean`, up to `counted`. */
  const keys = new Map<number, string>();
  let clean = 0;
  let counted: LogPosition = { index: 0, term: 0 };

  const add = (key: string, versions: number): void => {
    const count = (counts.get(key) ?? 0) + versions;
    if (count === 0) counts.delete(key);
    else counts.set(key, count);
  };
  /** The log was truncated or compacted. */
  const beginAnew = (): void => {
    counts.clear();
    keys.clear();
    clean = committed();
    counted = { index: clean, term: log.termAt(clean) ?? 0 };
  };

  return (key) => {
    if (clean > committed() || log.termAt(counted.index) !== counted.term) beginAnew();
    while (counted.index < log.last.index) {
      const { index, term, request } = log.at(counted.index + 1);
      counted = { index, term };
      keys.set(index, request.command.key);
      add(request.command.key, 1);
    }
    while (clean < committed()) {
      const written = keys.get(++clean);
      if (written !== undefined) add(written, -1);
      keys.delete(clean);
    }
    return counts.get(key) ?? 0;
  };
}
