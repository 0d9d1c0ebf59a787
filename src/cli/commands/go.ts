/** `fivenines go test`: runs a Go package's own tests once for each seed, on the virtual clock. */
import type { CommandModule } from 'yargs';
import type { Journal } from '../../host/campaigns/journal/journal.ts';
import { EXIT, type ExitCode, explainFailure } from '../../host/commands/parts/exit.ts';
import { holdFolders } from '../../host/commands/parts/output-folders.ts';
import { campaignNames } from '../../host/commands/parts/planned-names.ts';
import { noteShard } from '../../host/commands/parts/sharding.ts';
import type { PlannedName } from '../../host/files/output/output-folder.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { ProgramError } from '../../programs/messages.ts';
import { buildTests } from '../../runners/go-test/build-tests.ts';
import { goTestMessages } from '../../runners/go-test/messages.ts';
import { recoverOutput, runSeeds, type SeedsOptions } from '../../runners/go-test/run-seeds.ts';
import { listTests, type TestSettings } from '../../runners/go-test/run-test.ts';
import { isSelectedBy } from '../../runners/go-test/split-pattern.ts';
import { type GoRunRecord, TestResults } from '../../runners/go-test/test-results.ts';
import { isFailure, sharePackages } from '../../runners/go-test/test-tasks.ts';
import { GO_OPTIONS, type GoArguments, type GoRequest, readGoRequest, settingWords } from '../go/go-arguments.ts';
import { GO_JOURNAL, openGoJournal } from '../go/go-journal.ts';
import {
  filePrefixOf,
  type GoSummary,
  keptPathOf,
  replayOf,
  summaryJson,
  summaryText,
  titleOf,
} from '../go/go-summary.ts';
import { interruptSignal } from '../interrupt.ts';
import { createProgress, printParts } from '../terminal.ts';
import { tellShard } from '../terminal-caller.ts';

export const goCommand: CommandModule<object, GoArguments> = {
  command: 'go <action> [packages..]',
  describe: "Run a Go package's own tests over many seeds, on virtual time, and replay a failure",
  builder: (yargs) =>
    yargs
      .positional('action', { type: 'string', describe: 'test' })
      .positional('packages', { type: 'string', array: true, default: [], describe: 'Packages, as for go test [.]' })
      .options(GO_OPTIONS)
      .example('$0 go test ./raft -run Figure8 --seeds 500', 'Try 500 schedules of each matching test')
      .example('$0 go test ./raft -run Figure8 --seed 17 -v', 'Replay one of them') as never,
  async handler(args) {
    const request = readGoRequest(args);
    const found = await findTests(request).catch((error: unknown) => {
      throw error instanceof ProgramError ? new UsageError(error.message) : error;
    });
    const signal = interruptSignal();
    const names = campaignNames(request, GO_JOURNAL, plannedFailures(found, request, args.keepFiles));
    const release = await holdFolders([{ folder: request.folder, names }], signal);
    try {
      process.exitCode = await testSeeds(found, request, args, signal);
    } catch (error) {
      throw explainFailure(error, request.folder.path);
    } finally {
      release();
    }
  },
};

type FoundTests = Pick<GoSummary, 'all' | 'omitted'>;

async function findTests({ patterns, build, run, skip, settings }: GoRequest): Promise<FoundTests> {
  const built = await buildTests(patterns, build);
  sharePackages(built.packages);
  const all = built.packages.flatMap((tested) => {
    const skipped = skip === '' ? [] : listTests(tested, skip, settings).map(({ name }) => name);
    const wanted = listTests(tested, run, settings).filter(({ name }) => !skipped.includes(name));
    return wanted.map((test) => new TestResults(tested, test, settings));
  });
  // The other tests of the package run without an omitted TestMain.
  const isSelected = (name: string): boolean => name === 'TestMain' || isSelectedBy(name, run, skip);
  const omitted = built.omitted.map((file) => ({ ...file, tests: file.tests.filter(isSelected) }));
  if (all.length === 0 && omitted.every(({ tests }) => tests.length === 0))
    throw new UsageError(goTestMessages.noTests(run, skip));
  return { all, omitted };
}

async function testSeeds(
  { all, omitted }: FoundTests,
  request: GoRequest,
  args: GoArguments,
  signal: AbortSignal,
): Promise<ExitCode> {
  const { folder, shard, seeds, settings, threads } = request;
  const options: SeedsOptions = { settings, threads, signal, keepsFiles: args.keepFiles, failsFast: args.failfast };
  const summary: GoSummary = {
    all,
    omitted,
    folder,
    settings,
    words: settingWords(args),
    keepsFiles: false,
    isInterrupted: false,
  };
  if (shard !== undefined) noteShard(folder, shard, { command: 'go', keys: all.map(({ key }) => key), args });
  await runWithProgress(summary, seeds, options, openGoJournal(all, request, args));
  if (shard !== undefined) {
    const failed = all.filter(({ counts }) => counts.failed > 0);
    const failures = Object.fromEntries(failed.map(({ test, counts }) => [titleOf(summary, test), counts.failed]));
    return tellShard(folder.path, shard, {
      runs: countRuns(all),
      of: all.length * seeds.length,
      interrupted: signal.aborted,
      failures,
    });
  }
  await recoverOutput(all, options);
  // An interrupted command has not repeated the runs for their files.
  const ended: GoSummary = {
    ...summary,
    keepsFiles: options.keepsFiles && !signal.aborted,
    isInterrupted: signal.aborted,
  };
  writeFailures(ended);
  await printParts([args.json ? summaryJson(ended) : summaryText(ended)]);
  if (signal.aborted) process.stderr.write('interrupted: repeat the command with --resume to continue\n');
  return signal.aborted ? EXIT.interrupted : exitCodeOf(ended, settings);
}

const countRuns = (all: readonly TestResults[]): number => all.reduce((sum, { verdicts }) => sum + verdicts.size, 0);

async function runWithProgress(summary: GoSummary, seeds: readonly number[], options: SeedsOptions, journal: Journal) {
  const { all, words } = summary;
  const total = all.length * seeds.length;
  const reused = countRuns(all);
  const progress = createProgress('go test', total);
  let done = reused;
  let failed = all.reduce((sum, { counts }) => sum + counts.failed, 0);
  progress.update(0, done);
  try {
    await runSeeds(all, seeds, options, ({ key, test, counts }, seed, { verdict, time, leak }) => {
      journal.append({ key, seed, verdict, time, leak } satisfies GoRunRecord);
      if (verdict === 'failed') progress.beside(`${++failed} failed`);
      if (verdict === 'failed' && counts.failed === 1 && seeds.length > 1) {
        progress.end();
        process.stderr.write(`${titleOf(summary, test)} fails: ${replayOf(test, seed, words)}\n`);
      }
      done++;
      progress.update((done - reused) / (total - reused), done);
    });
  } finally {
    progress.end();
  }
}

/** What `writeFailures` may write. The names of a test's own files are known only from an earlier command. */
function plannedFailures(found: FoundTests, { folder, seeds }: GoRequest, keepsFiles: boolean): PlannedName[] {
  const prefixes = found.all.map(({ test }) => RegExp.escape(filePrefixOf(found, test)));
  const ownName = new RegExp(`^(?:${prefixes.join('|')})(\\d+)(\\.log$${keepsFiles ? '|-files/' : ''})`);
  const wanted = new Set(seeds);
  const isOwn = (name: string): boolean => wanted.has(Number(ownName.exec(name)?.[1]));
  return [{ subfolder: '.', files: { test: isOwn } }, ...folder.listed(ownName).filter(isOwn)];
}

/** Saves the output of each test's first failure, and its files if they are wanted. */
function writeFailures(summary: GoSummary): void {
  for (const { test, shown } of summary.all) {
    if (shown?.output === undefined || !isFailure(shown)) continue;
    const stacks = shown.leakedStacks === undefined ? '' : `${goTestMessages.leaked}\n\n${shown.leakedStacks}`;
    const { folder } = summary;
    const stem = `${filePrefixOf(summary, test)}${shown.seed}`;
    folder.write(`${stem}.log`, shown.output + stacks);
    folder.removeEarlier(new RegExp(`^${RegExp.escape(stem)}-files/`));
    if (!summary.keepsFiles) continue;
    for (const [path, content] of Object.entries(shown.files ?? {}))
      folder.write(keptPathOf(`${stem}-files`, path), content);
  }
}

function exitCodeOf({ all, omitted }: GoSummary, { failsOnLeak }: TestSettings): ExitCode {
  if (all.some(({ counts }) => counts.failed > 0)) return EXIT.found;
  if (all.some(({ counts }) => counts.unsupported > 0)) return EXIT.usage;
  if (omitted.some(({ tests }) => tests.length > 0)) return EXIT.undecided;
  if (failsOnLeak && all.some(({ leaks }) => leaks.unchecked.length > 0)) return EXIT.undecided;
  return all.some(({ counts }) => counts.passed > 0) ? EXIT.ok : EXIT.undecided;
}
