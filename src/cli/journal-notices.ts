/** What lies in a journal and is not taken up, on standard error; nothing where that is of no account. */
import { formatBytes, formatCount, formatDuration } from '../core/units/format-quantity.ts';
import { type Build, describeBuild } from '../node/build.ts';
import type { Amount, FinishedRuns } from '../node/journal/finished-runs.ts';
import type { HuntJournal } from '../node/journal/hunt-journal.ts';
import type { ForeignWork } from '../node/journal/journal.ts';

/** Runs that took less altogether are soon made again. */
const WORTH_SECONDS = 10;
/** Whoever edits a scenario and runs it again and again does not want to hear of every attempt. */
const OTHERS_WORTH_SECONDS = 60;

export interface Finished extends Pick<FinishedRuns<never>, 'own' | 'others' | 'foreign' | 'movedTo' | 'bytes'> {
  readonly file: string;
  /** Runs of this call that the journal has, and all of them. */
  readonly there: number;
  readonly wanted: number;
}

export function reportJournaledRuns(finished: Finished, build: Build, resume: boolean): void {
  const { file, own, others, foreign, movedTo, bytes, there, wanted } = finished;
  const say = (text: string) => process.stderr.write(`${text}\n`);
  if (others.runs > 0 || foreign.length > 0) tellSize(file, bytes, say);
  if (movedTo !== undefined) say(`${file} was no journal of finished runs: it is called ${movedTo} now`);
  tellForeign(file, foreign, build, resume, (runs) => `${formatCount(runs)} finished run${runs === 1 ? '' : 's'}`);
  if (resume && own.runs === 0 && others.runs > 0) {
    say(
      `--resume: none of the ${formatCount(others.runs)} finished runs in ${file} serves here. They are of another scenario, ` +
        'or of other --set or --plugin; they stay there, and all runs are made anew',
    );
  }
  if (resume) return;
  if (there > 0 && (there < wanted || own.seconds >= WORTH_SECONDS)) {
    const which = `${formatCount(there)} of these ${formatCount(wanted)} runs`;
    say(`${file} has ${which} already, which took ${told(own)}: --resume takes them up`);
  } else if (own.runs === 0 && others.seconds >= OTHERS_WORTH_SECONDS) {
    const which = `${formatCount(others.runs)} finished runs of other scenarios or settings`;
    say(`${file} keeps ${which}, which took ${told(others)}: with those, --resume takes them up`);
  }
}

const told = ({ seconds }: Amount): string => formatDuration(Math.round(seconds * 10) * 1e5);

/** What lies in the journal of a hunt and is not taken up, on standard error. */
export function reportJournaledHunt(file: string, journal: HuntJournal, build: Build, resume: boolean): void {
  const say = (text: string) => process.stderr.write(`${text}\n`);
  const { there, foreign, hasOtherHunts, movedTo, bytes } = journal;
  const { runs, seconds, findings } = there;
  tellSize(file, bytes, say);
  if (movedTo !== undefined) say(`${file} was no journal of a hunt: it is called ${movedTo} now`);
  tellForeign(file, foreign, build, resume, () => 'hunts');
  if (resume && hasOtherHunts && runs === 0 && findings.length === 0 && journal.chunks().length === 0) {
    say(
      `--resume: ${file} has nothing of this hunt, only of others: it begins with its first run, and they stay there`,
    );
  }
  if (!resume && seconds >= WORTH_SECONDS) {
    const took = formatDuration(Math.round(seconds) * 1e6);
    say(
      `${file} has the first ${formatCount(runs)} runs of this hunt, which took ${took}: --resume goes on from there`,
    );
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
  const named = relevant.slice(-BUILDS_NAMED_MAX).map((each) => `${describeWork(each.records)} of ${each.build}`);
  if (relevant.length > named.length) named.push(`more of ${relevant.length - named.length} other builds`);
  process.stderr.write(
    `${file} has ${named.join(' and ')}. They stay there and are not used: this is ${describeBuild(build)}, ` +
      'whose results may differ\n',
  );
}

/** Until then nobody minds that a journal keeps the work of every scenario that was ever run there. */
const LARGE = 256 * 1024 * 1024;

/** Journals only grow: whoever has a large one is told how to be rid of it. */
function tellSize(file: string, bytes: number, say: (text: string) => void): void {
  if (bytes < LARGE) return;
  say(`${file} has ${formatBytes(bytes)}: it keeps what was finished for other calls. Delete it if nobody needs that`);
}
