/** The trace lines of splits and merges: the first replica that applies each half of a handoff, and later restores of snapshots. */
import { nameOf, ofKind, type RecordedRun } from '../../../hunt/explain/recorded-run.ts';
import type { TraceLine } from '../../../hunt/explain/trace-line.ts';

const VERBS = { release: 'releases keys', adopt: 'adopts keys', restore: 'restores a snapshot' };

export function tellRanges(run: RecordedRun): TraceLine[] {
  const told = new Set<string>();
  return ofKind(run, 'range').flatMap((about): TraceLine[] => {
    const { time, node, change, range, index, generation, start, end } = about;
    const name = `${range}/${index}/${change === 'restore' ? node : change}`;
    if (change === 'create' || told.has(name)) return [];
    told.add(name);
    const owned = start === end ? 'no keys' : `the positions [${start}, ${end})`;
    const text = `range ${range} on ${nameOf(run, node)} ${VERBS[change]} at index ${index}, and owns ${owned} in generation ${generation}`;
    return [{ time, about, node, subject: 'log', text, routine: change === 'restore' }];
  });
}
