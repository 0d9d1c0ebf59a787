/** `fivenines maelstrom test`: runs a Maelstrom node, written in JavaScript, TypeScript or Go, on the virtual clock. */

import { availableParallelism } from 'node:os';
import type { CommandModule } from 'yargs';
import { driveRuns } from '../../host/campaigns/hunt/drive-runs.ts';
import { openWorkerPool } from '../../host/campaigns/threads/worker-pool.ts';
import { EXIT, explainFailure } from '../../host/commands/parts/exit.ts';
import { last, wholeNumber } from '../../host/commands/parts/options.ts';
import { holdResultFolders, resultFiles, usualFolder } from '../../host/commands/parts/result-folders.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { commandText, wordsWithout } from '../../host/process/command-text.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { isGo, loadExecutable } from '../../programs/load-executable.ts';
import { ProgramError } from '../../programs/messages.ts';
import type { TestResult } from '../../runners/maelstrom/judge-test.ts';
import type { RecordedTest, TestAnswer, TestTask } from '../../runners/maelstrom/test-tasks.ts';
import { interruptSignal } from '../interrupt.ts';
import { MAELSTROM_FLAGS, type MaelstromArguments, testOptionsOf } from '../maelstrom/flags.ts';
import {
  foundText,
  logText,
  resultsJson,
  summaryText,
  type TestReport,
  writeReport,
} from '../maelstrom/test-report.ts';
import { createProgress } from '../terminal.ts';

const JOBS_MAX = 512;
/** After Ctrl-C, a test in flight has this long to end. */
const GRACE_MS = 5000;
const PROGRESS_MS = 200;

type Answer = Exclude<TestAnswer, { problem: string }>;
type Perform = (seed: number, mode: 'judge' | 'record' | 'shrink') => { answer: Promise<Answer>; progress(): number };

export const maelstromCommand: CommandModule<object, MaelstromArguments> = {
  command: 'maelstrom <action> [args..]',
  describe: 'Test a Maelstrom node written in JavaScript, TypeScript or Go',
  builder: (yargs) =>
    yargs
      .positional('action', { type: 'string', describe: 'test' })
      .positional('args', { type: 'string', array: true, default: [], describe: 'Arguments for the node' })
      .options(MAELSTROM_FLAGS)
      .example('$0 maelstrom test -w echo --bin echo.js', 'Test an echo server')
      .example(
        '$0 maelstrom test -w broadcast --bin node.js --nemesis partition --test-count 100',
        'Try 100 seeds, and shrink the first failure',
      ) as never,
  async handler(flags) {
    if (flags.action !== 'test')
      throw new UsageError(
        `maelstrom ${flags.action} is not supported: use maelstrom test, which writes a page to open`,
      );
    const options = testOptionsOf(flags);
    const first = wholeNumber('seed', last(flags.seed), 0, 2 ** 31) as number;
    const count = wholeNumber('test-count', last(flags['test-count']), 1, 1_000_000) as number;
    const threads = Math.min(count, wholeNumber('jobs', last(flags.jobs), 1, JOBS_MAX) ?? availableParallelism());
    const folder = new OutputFolder(last(flags.out) || usualFolder('maelstrom', options.workload));
    if (isGo(options.bin)) await buildOnce(options.bin);
    const signal = interruptSignal();
    const release = await holdResultFolders('maelstrom', [{ folder, names: resultFiles('maelstrom') }], signal);
    const worker = new URL('./maelstrom-worker.js', import.meta.url);
    const pool = openWorkerPool<TestTask, TestAnswer>(worker, { threads, plugins: [] });
    const overdue = new AbortController();
    signal.addEventListener('abort', () => {
      pool.stop();
      setTimeout(() => overdue.abort(), GRACE_MS).unref();
    });
    const record = { logsMessages: flags['log-net-send'] || flags['log-net-recv'] };
    const perform: Perform = (seed, mode) => {
      const task = { options, seed, record: mode === 'judge' ? undefined : record, shrinks: mode === 'shrink' };
      const running = pool.run(task, `the test with seed ${seed}`, AbortSignal.any([overdue.signal]));
      const answer = running.answer.then((each) => {
        if ('problem' in each) throw new UsageError(each.problem);
        return each;
      });
      return { answer, progress: running.progress };
    };
    try {
      const tests = await runSeeds(perform, { first, count, threads }, signal);
      const words = wordsWithout(process.argv.slice(2), { seed: true, 'test-count': true, jobs: true });
      const report = {
        ...tests,
        options,
        isInterrupted: signal.aborted,
        command: commandText([...words, '--seed', String(tests.shown.seed)]),
      };
      await writeReport(report, folder);
      process.stderr.write(logText(tests.recorded, flags));
      process.stdout.write(flags.json ? resultsJson(report) : summaryText(report, folder.path));
      process.exitCode = signal.aborted ? EXIT.interrupted : exitCodeOf(tests.results);
    } catch (error) {
      if (!overdue.signal.aborted) throw explainFailure(error, folder.path);
      process.exitCode = EXIT.interrupted;
    } finally {
      release();
      await pool.close();
    }
  },
};

/** The threads inherit the compiled module. */
async function buildOnce(bin: string): Promise<void> {
  await loadExecutable(bin, 'stdio').catch((error: unknown) => {
    throw error instanceof ProgramError ? new UsageError(error.message) : error;
  });
}

function exitCodeOf(results: readonly TestResult[]): number {
  if (results.some(({ valid }) => valid === false)) return EXIT.found;
  return results.some(({ valid }) => valid === 'unknown') ? EXIT.undecided : EXIT.ok;
}

/** Takes the results in the order of their seeds, up to the first failure, so they do not depend on the threads. */
async function runSeeds(
  perform: Perform,
  { first, count, threads }: Readonly<Record<'first' | 'count' | 'threads', number>>,
  signal: AbortSignal,
): Promise<Pick<TestReport, 'results' | 'shown' | 'recorded'>> {
  const progress = createProgress('maelstrom test', count);
  const answers: Answer[] = [];
  let next = 0;
  let done = 0;
  let hasFailed = false;
  const inFlight = new Set<ReturnType<Perform>>();
  const show = (): void =>
    progress.update([...inFlight].reduce((sum, each) => sum + each.progress(), done) / count, done);
  const ticker = setInterval(show, PROGRESS_MS);
  try {
    await driveRuns<number>({
      lanes: threads,
      limit: count,
      handful: () => 1,
      next: () => next++,
      async run([test]) {
        const running = perform(first + test, test === 0 ? 'record' : 'judge');
        inFlight.add(running);
        answers[test] = await running.answer;
        inFlight.delete(running);
        hasFailed ||= answers[test].result.valid === false;
        done++;
      },
      isOver: () => hasFailed || (signal.aborted && next > 0),
    });
    const failed = answers.findIndex(({ result }) => result.valid === false);
    const results = answers.slice(0, failed < 0 ? count : failed + 1).map(({ result }) => result);
    clearInterval(ticker);
    progress.end();
    const failure = answers[failed]?.result.failure;
    if (failure !== undefined) process.stderr.write(foundText(first + failed, failure));
    const shown = failed < 0 ? answers[0] : await perform(first + failed, 'shrink').answer;
    return { results, shown: shown.result, recorded: shown.recorded as RecordedTest };
  } finally {
    clearInterval(ticker);
    progress.end();
  }
}
