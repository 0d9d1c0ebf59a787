/** `fivenines grade LAB FILES`: the verdict of a protocol lab on students' rules, as its page gives it. */

import type { CommandModule } from 'yargs';
import { exportsName } from '../../algorithms/one-function/source.ts';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { formatCount } from '../../core/units/format-quantity.ts';
import { ClassTable } from '../../host/campaigns/grade/class-table.ts';
import { GRADE_JOURNAL, GradeJournal } from '../../host/campaigns/grade/grade-journal.ts';
import { type Grade, gradeSolutions } from '../../host/campaigns/grade/grade-solutions.ts';
import { currentBuild } from '../../host/commands/parts/command-line.ts';
import { EXIT, type ExitCode, explainFailure } from '../../host/commands/parts/exit.ts';
import {
  type ArgumentsOf,
  jobsOption,
  last,
  oneWord,
  severalWords,
  wholeNumber,
} from '../../host/commands/parts/options.ts';
import { foldersOf, holdResultFolders } from '../../host/commands/parts/result-folders.ts';
import { findHandIns, type HandIn, type HandInSearch } from '../../host/files/find-solutions.ts';
import { explain } from '../../host/files/input.ts';
import { partialName } from '../../host/files/output/previous-results.ts';
import { loopLimitSeconds } from '../../host/plugins/endless-loop.ts';
import { loadLab, SHIPPED_LABS } from '../../host/plugins/load-lab.ts';
import { sayAside } from '../../host/process/line-aside.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { DEFAULT_LAB_RUNS, type ProtocolLab } from '../../search/protocols/lab/protocol-lab.ts';
import { describeClass, describeOne, VERDICTS_FILE } from '../grade/report-grades.ts';
import { requireOwnTable, updateTable } from '../grade/update-table.ts';
import { interruptSignal } from '../interrupt.ts';
import { createStatusLine } from '../terminal.ts';

const RUNS_MAX = 1e9;

const OPTIONS = {
  runs: { string: true, describe: 'Number of runs that a rule must survive [from the lab]' },
  seed: { string: true, describe: "Seed from which all runs are generated [1, as in the lab's page]" },
  jobs: { string: true, describe: 'Number of files that are judged at once; does not affect the verdicts [all cores]' },
  out: { string: true, describe: 'Output folder, with the table of one class [reports/grades/<lab>]' },
} as const;

type GradeArguments = ArgumentsOf<typeof OPTIONS> & { lab: string; solutions: string[] };

export const gradeCommand: CommandModule<object, GradeArguments> = {
  command: 'grade <lab> <solutions..>',
  describe: "Test students' rules for a protocol lab, and write a table of verdicts",
  builder: (yargs) =>
    yargs
      .positional('lab', oneWord(`${SHIPPED_LABS.join(', ')}, or the .js or .ts file of your own lab`))
      .positional(
        'solutions',
        severalWords('Files that export the rule, or folders of them. They run as code, with your rights'),
      )
      .options(OPTIONS)
      .example('$0 grade raft-vote mine.js', 'The verdict on one rule, with its counterexample')
      .example(
        '$0 grade raft-vote hand-ins --seed 1000',
        'A table for a class, on other runs than the page makes',
      ) as never,
  handler: grade,
};

const warn = (text: string): void => void process.stderr.write(`fivenines: warning: grade ${replaceHidden(text)}\n`);

function readHandIns(paths: readonly string[], { rule }: ProtocolLab, more: Partial<HandInSearch>): HandIn[] {
  try {
    return findHandIns(paths, { isSolution: (text) => exportsName(text, rule.name), ...more });
  } catch (error) {
    const { path = paths.join(', ') } = error as NodeJS.ErrnoException;
    throw new UsageError(`cannot read ${replaceHidden(path)}: ${explain(error)}`);
  }
}

/** Refuses bad paths before the output folder is made. */
function requireHandIns(paths: readonly string[], lab: ProtocolLab): void {
  const warnings: string[] = [];
  if (readHandIns(paths, lab, { warn: (text) => warnings.push(text) }).length > 0) return;
  warnings.forEach(warn);
  throw new UsageError(`${replaceHidden(paths.join(', '))} has no .js or .ts file`);
}

function exitCodeOf(grades: readonly (Grade | undefined)[]): ExitCode {
  const verdicts = new Set(grades.map((each) => each?.verdict));
  if (verdicts.has(undefined)) return EXIT.interrupted;
  if (verdicts.has('broken') || verdicts.has('failed')) return EXIT.found;
  return verdicts.has('inconclusive') ? EXIT.undecided : EXIT.ok;
}

function readOptions(args: GradeArguments) {
  const out = last(args.out);
  if (out === '') throw new UsageError('--out takes a folder name');
  try {
    loopLimitSeconds();
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
  return {
    runs: wholeNumber('runs', last(args.runs), 1, RUNS_MAX),
    seed: wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER) ?? 1,
    jobs: jobsOption(args.jobs),
    folder: foldersOf('grade', [args.lab], { out })[0],
  };
}

async function grade(args: GradeArguments): Promise<void> {
  const { runs: wanted, seed, jobs, folder } = readOptions(args);
  const { lab, file: labFile } = await loadLab(args.lab);
  const runs = wanted ?? lab.runs ?? DEFAULT_LAB_RUNS;
  requireHandIns(args.solutions, lab);
  const signal = interruptSignal();
  const names = [GRADE_JOURNAL, partialName(VERDICTS_FILE)];
  const release = await holdResultFolders('grade', [{ folder, names }], signal);
  const line = createStatusLine();
  try {
    requireOwnTable(folder);
    const journal = new GradeJournal(folder, { labFile, seed, runs, build: currentBuild() });
    const table = new ClassTable(journal.updates, (page) => folder.canWrite(page));
    const given = readHandIns(args.solutions, lab, { warn, classes: [...table.given] });
    const onProgress = (finished: number, made: number): void =>
      line.update(`${finished} of ${given.length} judged · ${formatCount(made)} runs in progress`);
    const isOneFile = given.length === 1 && given[0].path === args.solutions[0];
    // A student who repeats the command wants to see what the rule prints.
    const resume = !isOneFile;
    const known = resume ? given.filter((each) => journal.find(each)).length : 0;
    if (known > 0) sayAside(`${journal.file} has the verdicts on ${known} of ${given.length} files`);
    const grading = { lab: args.lab, loaded: lab, seed, runs, jobs, journal, resume, signal, onProgress };
    const grades = await gradeSolutions(given, grading).finally(() => line.end());
    const handIns = given.map((each, i) => ({ ...each, settings: journal.settings, key: grades[i]?.key }));
    const { all, written } = await updateTable({
      folder,
      journal,
      table,
      paths: args.solutions,
      handIns,
      isInterrupted: signal.aborted,
      warn,
    });
    if (signal.aborted) sayAside('interrupted; repeat the command to continue');
    const lines = isOneFile ? describeOne(all[0]) : describeClass(all, lab, written);
    process.stdout.write(`${lines.map((text) => replaceHidden(text)).join('\n')}\n`);
    process.exitCode = exitCodeOf(all.map((each) => each.grade));
  } catch (error) {
    throw explainFailure(error, folder.path);
  } finally {
    release();
  }
}
