/**
 * Leaves out the steps of elections that are irrelevant to a violation. Their outcome stays: who became leader, and by
 * whose votes. Failed candidacies that follow each other become one line.
 */

import { formatTerm } from '../../../algorithms/consensus/ballot.ts';
import { listed } from '../../../core/list-text.ts';
import { nameOf, type RecordedRun, termName } from './recorded-run.ts';
import { formatInstant, type TraceLine } from './trace-line.ts';

export function withoutRoutineElections(run: RecordedRun, lines: readonly TraceLine[]): TraceLine[] {
  const disputed = new Set(run.violation.about?.terms);
  const won = new Set<number>();
  for (const { election } of lines) {
    if (election?.isIrregular) disputed.add(election.term);
    if (election?.brokenPromise !== undefined) disputed.add(election.brokenPromise);
    if (election?.step === 'win') won.add(election.term);
  }
  // The violation may have happened in the middle of the last election.
  const last = lines.findLast(({ election }) => election !== undefined)?.election?.term;
  if (last !== undefined && !won.has(last)) disputed.add(last);
  const kept: TraceLine[] = [];
  let failed: TraceLine[] = [];
  for (const line of lines) {
    const { election } = line;
    if (election === undefined || election.step === 'win' || disputed.has(election.term)) {
      kept.push(...summarize(run, failed), line);
      failed = [];
    } else if (election.step === 'candidacy' && !won.has(election.term)) failed.push(line);
  }
  return [...kept, ...summarize(run, failed)];
}

function summarize(run: RecordedRun, candidacies: readonly TraceLine[]): TraceLine[] {
  const [first] = candidacies;
  if (first === undefined) return [];
  const names = [...new Set(candidacies.map(({ node = 0 }) => nameOf(run, node)))];
  const terms = candidacies.map(({ election }) => election?.term ?? 0);
  const lowest = Math.min(...terms);
  const highest = Math.max(...terms);
  const until = formatInstant(candidacies[candidacies.length - 1].time);
  const span =
    lowest === highest
      ? `${termName(run, lowest)}`
      : `${run.epoch}s ${formatTerm(lowest, run.epoch)} to ${formatTerm(highest, run.epoch)}, until ${until}`;
  const text = `${listed(names)} ${names.length === 1 ? 'stands' : 'stand'} for election without a winner in ${span}`;
  return [{ ...first, text, routine: true }];
}
