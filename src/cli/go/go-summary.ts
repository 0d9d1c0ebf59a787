/** What `fivenines go test` prints and writes. */
import { posix } from 'node:path';
import { formatCount, formatDuration } from '../../core/units/format-quantity.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { commandText, wordsWith } from '../../host/process/command-text.ts';
import type { OmittedFile } from '../../runners/go-test/build-tests.ts';
import { goTestMessages } from '../../runners/go-test/messages.ts';
import type { GoTest, TestSettings } from '../../runners/go-test/run-test.ts';
import { describeStacks, leakedStacksOf, shortenOutput } from '../../runners/go-test/shorten-output.ts';
import type { ShownRun, TestResults } from '../../runners/go-test/test-results.ts';
import { isFailure } from '../../runners/go-test/test-tasks.ts';

export interface GoSummary {
  readonly all: readonly TestResults[];
  /** With their selected tests only. */
  readonly omitted: readonly OmittedFile[];
  readonly folder: OutputFolder;
  readonly settings: TestSettings;
  /** See `settingWords`. */
  readonly words: readonly string[];
  readonly keepsFiles: boolean;
  readonly isInterrupted: boolean;
}

type Row = readonly [mark: string, title: string, text: string];

const SEEDS_LISTED_MAX = 8;

const plural = (count: number, noun: string): string => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

export const replayOf = (test: GoTest, seed: number, words: readonly string[]): string =>
  commandText(['go', 'test', test.package, '-run', test.pattern, ...wordsWith(words, ['--seed', String(seed)])]);

/** With its package, if there are several. */
export const titleOf = ({ all }: Pick<GoSummary, 'all'>, test: Omit<GoTest, 'pattern'>): string =>
  all.every((each) => each.test.package === test.package) ? test.name : `${test.package} ${test.name}`;

/** The start of the names of a test's files in the output folder. The seed follows. */
export const filePrefixOf = (summary: Pick<GoSummary, 'all'>, test: GoTest): string =>
  `${titleOf(summary, test)
    .replace(/^[./ ]+/, '')
    .replace(/[/ :]/g, '-')}-seed-`;

const logFileOf = (summary: GoSummary, test: GoTest, seed: number): string =>
  summary.folder.pathOf(`${filePrefixOf(summary, test)}${seed}.log`);

const filesFolderOf = (summary: GoSummary, test: GoTest, seed: number): string =>
  summary.folder.pathOf(`${filePrefixOf(summary, test)}${seed}-files`);

/** `path`: absolute, on the simulated disk. A backslash is an ordinary character there, but not on Windows. */
export const keptPathOf = (folder: string, path: string): string => posix.join(folder, path.replaceAll('\\', '_'));

export function summaryText(summary: GoSummary): string {
  const { all, omitted } = summary;
  const unbuilt = omitted.flatMap(({ package: name, file, tests }) =>
    tests.map((test): Row => ['?', titleOf(summary, { package: name, name: test }), `not built: ${file}`]),
  );
  const rows = [...all.map((results) => rowOf(summary, results)), ...unbuilt];
  const width = Math.max(...rows.map(([, title]) => title.length));
  const shownStacks = new Set<string>();
  return `${[
    ...all.flatMap((results) => [...detailOf(summary, results), ...leakDetailOf(summary, results, shownStacks)]),
    ...omitted.flatMap(({ file, reason }) => [goTestMessages.notBuilt(file, reason), '']),
    ...rows.map(([mark, title, text]) => `${mark.padEnd(5)} ${title.padEnd(width)}  ${text}`),
    '',
    ...totalsOf(summary, unbuilt.length),
  ].join('\n')}\n`;
}

function totalsOf({ all, settings, isInterrupted }: GoSummary, unbuilt: number): string[] {
  const runs = all.reduce((sum, { verdicts }) => sum + verdicts.size, 0);
  const time = formatDuration(Math.round(all.reduce((sum, { time }) => sum + time, 0) / 1e5) * 1e5);
  const failed = all.filter(({ counts }) => counts.failed > 0).length;
  const leaking = settings.failsOnLeak ? 0 : all.filter(({ firstLeak }) => firstLeak !== undefined).length;
  const total = `${failed} of ${plural(all.length, 'test')} failed, in ${plural(runs, 'run')} and ${time} of virtual time`;
  return [
    isInterrupted ? `Interrupted: so far ${total}` : total,
    ...(leaking > 0 ? [`${plural(leaking, 'test')} leaked goroutines: --fail-on-leak makes that a failure`] : []),
    ...(unbuilt > 0
      ? [`${failed > 0 ? '' : 'Inconclusive: '}${plural(unbuilt, 'test')} could not be built, and did not run`]
      : []),
  ];
}

function listSeeds(seeds: readonly number[]): string {
  const lowest = [...seeds].sort((a, b) => a - b).slice(0, SEEDS_LISTED_MAX);
  return lowest.join(', ') + (seeds.length > SEEDS_LISTED_MAX ? ', …' : '');
}

function rowOf(summary: GoSummary, results: TestResults): Row {
  const { passed, failed, skipped, unsupported } = results.counts;
  const { leaked, unchecked } = results.leaks;
  const title = titleOf(summary, results.test);
  const { size } = results.verdicts;
  if (failed > 0)
    return [
      'FAIL',
      title,
      `${formatCount(failed)} of ${plural(size, 'seed')} failed: ${listSeeds(results.seedsWith('failed'))}`,
    ];
  if (unsupported > 0) return ['?', title, 'cannot be simulated'];
  if (size === 0) return ['?', title, 'not run'];
  const notes = [
    skipped > 0 ? `, ${formatCount(skipped)} skipped` : '',
    leaked.length > 0 ? `; goroutines leaked in ${formatCount(leaked.length)}: ${listSeeds(leaked)}` : '',
    unchecked.length > 0
      ? `; ${formatCount(unchecked.length)} ${goTestMessages.uncheckedLeaks}: ${listSeeds(unchecked)}`
      : '',
  ].join('');
  if (summary.isInterrupted) return ['?', title, `interrupted after ${plural(size, 'seed')}${notes}`];
  if (passed === 0) return ['skip', title, `${plural(skipped, 'seed')} skipped`];
  const mark = leaked.length > 0 ? 'leak' : unchecked.length > 0 && summary.settings.failsOnLeak ? '?' : 'ok';
  return [mark, title, `${plural(passed, 'seed')} passed${notes}`];
}

function detailOf(summary: GoSummary, { test, shown }: TestResults): string[] {
  const { isVerbose } = summary.settings;
  if (shown === undefined || !(isFailure(shown) || isVerbose)) return [];
  const { seed, output, leakedStacks } = shown;
  const head = `=== ${titleOf(summary, test)}, seed ${seed}`;
  const replay = `Replay: ${replayOf(test, seed, summary.words)}`;
  if (output === undefined) return [head, replay, ''];
  if (!isFailure(shown)) return [head, output.trimEnd(), replay, ''];
  const printed = isVerbose ? output.trimEnd() : shortenOutput(output);
  const body =
    leakedStacks === undefined
      ? [printed]
      : [...(isVerbose ? [printed] : []), goTestMessages.leaked, ...describeStacks(leakedStacksOf(leakedStacks))];
  return [head, ...body, replay, `Output: ${logFileOf(summary, test, seed)}`, ...filesOf(summary, test, shown), ''];
}

function filesOf(summary: GoSummary, test: GoTest, { seed, files = {} }: ShownRun): string[] {
  const paths = Object.keys(files);
  if (paths.length === 0) return [];
  if (!summary.keepsFiles)
    return [`Files:  the test wrote ${plural(paths.length, 'file')}; add --keep-files to save a copy`];
  const folder = filesFolderOf(summary, test, seed);
  return [`Files:  ${paths.length === 1 ? keptPathOf(folder, paths[0]) : `${paths.length} in ${folder}`}`];
}

/** The tests of a package tend to leak in the same places, so each stack is shown once. */
function leakDetailOf(summary: GoSummary, { test, firstLeak, shown }: TestResults, shownStacks: Set<string>): string[] {
  if (firstLeak?.leakedStacks === undefined || (isFailure(firstLeak) && firstLeak.seed === shown?.seed)) return [];
  const fresh = [...leakedStacksOf(firstLeak.leakedStacks)].filter(([stack]) => !shownStacks.has(stack));
  if (fresh.length === 0) return [];
  for (const [stack] of fresh) shownStacks.add(stack);
  return [
    `=== ${titleOf(summary, test)}, seed ${firstLeak.seed}`,
    goTestMessages.leaked,
    ...describeStacks(new Map(fresh)),
    `Replay: ${replayOf(test, firstLeak.seed, summary.words)}`,
    '',
  ];
}

export function summaryJson(summary: GoSummary): string {
  const ascending = (seeds: readonly number[]): number[] => [...seeds].sort((a, b) => a - b);
  const tests = summary.all.map((results) => {
    const { test, counts, shown, leaks, firstLeak } = results;
    const replay = ({ seed }: ShownRun) => ({ seed, replay: replayOf(test, seed, summary.words) });
    return {
      package: test.package,
      name: test.name,
      ...counts,
      failedSeeds: results.seedsWith('failed'),
      firstFailure: shown !== undefined && isFailure(shown) ? { ...replay(shown), output: shown.output } : undefined,
      leakedSeeds: ascending(leaks.leaked),
      seedsWithoutLeakCheck: ascending(leaks.unchecked),
      firstLeak: firstLeak && { ...replay(firstLeak), stacks: firstLeak.leakedStacks },
    };
  });
  return `${JSON.stringify({ interrupted: summary.isInterrupted, tests, notBuilt: summary.omitted }, null, 2)}\n`;
}
