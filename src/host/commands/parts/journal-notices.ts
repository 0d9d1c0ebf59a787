/** Reports on standard error the journal entries that are not resumed, unless they are irrelevant. */

import { formatBytes, formatCount, formatDuration } from '../../../core/units/format-quantity.ts';
import type { Amount, FinishedRuns } from '../../campaigns/journal/finished-runs.ts';
import type { HuntJournal } from '../../campaigns/journal/hunt-journal.ts';
import type { ForeignWork } from '../../campaigns/journal/journal.ts';
import { type Build, describeBuild } from '../../process/build.ts';

/** Runs that took less altogether are soon made again. */
const WORTH_SECONDS = 10;
/** A user who edits and reruns a scenario does not want a notice about every earlier attempt. */
const OTHERS_WORTH_SECONDS = 60;

export interface Finished extends Pick<FinishedRuns<never>, 'own' | 'others' | 'foreign' | 'bytes'> {
  readonly file: string;
  /** Runs of this call that the journal has, and all of them. */
  readonly there: number;
  readonly wanted: number;
}

export function reportJournaledRuns(finished: Finished, build: Build, resume: boolean): void {
  const { file, own, others, foreign, bytes, there, wanted } = finished;
  const say = (text: string) => process.stderr.write(`${text}\n`);
  if (others.runs > 0 || foreign.length > 0) tellSize(file, bytes, say);
  tellForeign(file, foreign, build, resume, (runs) => `${formatCount(runs)} finished run${runs === 1 ? '' : 's'}`);
  if (resume && own.runs === 0 && others.runs > 0) {
    say(
      `--resume: none of the ${formatCount(others.runs)} finished runs in ${file} can be reused. They belong to another scenario, ` +
        'or to other --set or --plugin options, or skip time differently; they are kept, and all runs are simulated again',
    );
  }
  if (resume) return;
  if (there > 0 && (there < wanted || own.seconds >= WORTH_SECONDS)) {
    const which = `${formatCount(there)} of these ${formatCount(wanted)} runs`;
    say(`${file} has ${which} already, which took ${told(own)}: --resume reuses them`);
  } else if (own.runs === 0 && others.seconds >= OTHERS_WORTH_SECONDS) {
    const which = `${formatCount(others.runs)} finished runs of other scenarios or settings`;
    say(`${file} keeps ${which}, which took ${told(others)}: --resume reuses them with the same scenario and settings`);
  }
}

const told = ({ seconds }: Amount): string => formatDuration(Math.round(seconds * 10) * 1e5);

/** Reports on standard error the entries in a hunt's journal that are not resumed. */
export function reportJournaledHunt(file: string, journal: HuntJournal, build: Build, resume: boolean): void {
  const say = (text: string) => process.stderr.write(`${text}\n`);
  const { there, foreign, hasOtherHunts, bytes } = journal;
  const { runs, seconds, findings } = there;
  tellSize(file, bytes, say);
  tellForeign(file, foreign, build, resume, () => 'hunts');
  if (resume && hasOtherHunts && runs === 0 && findings.length === 0 && journal.chunks().length === 0) {
    say(`--resume: ${file} contains only other hunts: they are kept, and this hunt starts from its first run`);
  }
  if (!resume && seconds >= WORTH_SECONDS) {
    const took = formatDuration(Math.round(seconds) * 1e6);
    say(`${file} has the first ${formatCount(runs)} runs of this hunt, which took ${took}: continue with --resume`);
  }
}

/** A checkout that is edited and rebuilt leaves the runs of many engines in one journal. */
const BUILDS_NAMED_MAX = 3;

/** Names the other builds: at every `--resume`, and otherwise only when this build follows one of them. */
function tellForeign(
  file: string,
  foreign: readonly ForeignWork[],
  build: Build,
  resume: boolean,
  describeWork: (records: number) => string,
): void {
  const relevant = foreign.filter(({ isLast }) => resume || isLast);
  if (relevant.length === 0) return;
  const named = relevant.slice(-BUILDS_NAMED_MAX).map((each) => `${describeWork(each.records)} from ${each.build}`);
  if (relevant.length > named.length) named.push(`more from ${relevant.length - named.length} other builds`);
  process.stderr.write(
    `${file} has ${named.join(' and ')}. They are kept but not reused: this is ${describeBuild(build)}, ` +
      'whose results may differ\n',
  );
}

/** Below this size it does not matter that a journal keeps the runs of every scenario that used the folder. */
const LARGE = 256 * 1024 * 1024;

/** Journals only grow, so the user is told how to remove a large one. */
function tellSize(file: string, bytes: number, say: (text: string) => void): void {
  if (bytes < LARGE) return;
  say(
    `${file} has grown to ${formatBytes(bytes)} because it keeps the runs of earlier commands. Delete it if you will not resume them`,
  );
}

/** The end of the notice of an interruption. */
export const resumeHint = (hasJournal: boolean): string =>
  hasJournal ? '; repeat the command with --resume to continue' : '';
