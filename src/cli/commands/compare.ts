/** `fivenines compare FILE`: variants of one scenario over the same seeds, and which of their differences are real. */
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import type { Comparison } from '../../compare/comparison.ts';
import { gridOf, gridSize, tooLarge } from '../../compare/grid.ts';
import { sentences } from '../../compare/messages.ts';
import { checkMetrics, mergeAxes, parseUntil, parseVary } from '../../compare/parse-options.ts';
import type { Parsed } from '../../core/units/messages.ts';
import { commandText } from '../../node/command-text.ts';
import { compareAll } from '../../node/compare/compare-all.ts';
import { loadVariants, type Variants } from '../../node/compare/load-variants.ts';
import {
  type JournaledRun,
  type RanComparison,
  runComparison,
  throughJournal,
} from '../../node/compare/run-comparison.ts';
import { writeComparison } from '../../node/compare/write-comparison.ts';
import { STANDARD_INPUT } from '../../node/input.ts';
import { openFinishedRuns, scenarioKeys } from '../../node/journal/finished-runs.ts';
import { readSource } from '../../node/load-scenario.ts';
import { usedPlugins } from '../../node/plugins/plugin-files.ts';
import { collectVariants } from '../../node/queue/collect-results.ts';
import type { QueueConnection } from '../../node/queue/connection.ts';
import { isOwn, pieceOf } from '../../node/shards/shard.ts';
import { comparisonToJson, valuesToCsv } from '../../report/comparison/comparison-files.ts';
import { renderComparison } from '../../report/text/comparison.ts';
import { COST_LIMIT, estimateCost } from '../../scenario/cost-estimate.ts';
import { RUNS_MAX } from '../../scenario/format/scenario-shape.ts';
import { type ParseOptions, parseScenario } from '../../scenario/parse-scenario.ts';
import { formatProblem } from '../../scenario/problems/problem.ts';
import { commandLine, currentBuild } from '../command-line.ts';
import { EXIT, type ExitCode, explainFailure, interruptSignal, UsageError } from '../exit.ts';
import { reportJournaledRuns } from '../journal-notices.ts';
import {
  last,
  loadNamedPlugins,
  PAGE_OPTION,
  PLUGIN_OPTION,
  type PluginArguments,
  settings,
  wholeNumber,
} from '../options.ts';
import { holdFolders, labelFiles } from '../output-folders.ts';
import { followed, openQueue, QUEUE_OPTION, type QueueArguments, readQueue, tellCampaign } from '../queueing.ts';
import { reportProblems, reportWarnings } from '../report-problems.ts';
import {
  checkFinished,
  checkMerging,
  noteShard,
  readShard,
  SHARD_OPTION,
  type ShardArguments,
  shardFolder,
  tellShard,
} from '../sharding.ts';
import { colorWanted, createProgress, type ProgressLine, printParts, widthOf } from '../terminal.ts';

interface CompareArguments extends PluginArguments, ShardArguments, QueueArguments {
  file: string;
  vary: string[];
  metrics?: string | string[];
  runs?: string | string[];
  seed?: string | string[];
  until?: string | string[];
  maxRuns?: string | string[];
  jobs?: string | string[];
  set: string[];
  out?: string | string[];
  skip: boolean;
  resume: boolean;
  json: boolean;
  csv: boolean;
  page: boolean;
  force: boolean;
}

const JOBS_MAX = 512;
/** Where `--until` gives up unless told otherwise. */
const USUAL_MAX_RUNS = '1000';

export const compareCommand: CommandModule<object, CompareArguments> = {
  command: 'compare <file>',
  describe: 'Run variants of a scenario over the same seeds, and tell which differences are real',
  builder: (yargs) =>
    yargs
      .positional('file', { type: 'string', demandOption: true, describe: 'Scenario file (- for standard input)' })
      .options({
        vary: {
          array: true,
          string: true,
          nargs: 1,
          default: [],
          describe:
            'path=a,b,c or path=lo..hi:n, any number of times: all combinations. Replaces what the file varies at that ' +
            'path, and adds to its other axes',
        },
        metrics: { string: true, describe: 'What to rank by, comma-separated [the file says, or the usual ones]' },
        runs: { string: true, describe: 'Seeds, the same for every variant [the scenario says how many]' },
        seed: {
          string: true,
          describe: 'The first seed; the others count up, so 1 and 2 share all seeds but one [the scenario says which]',
        },
        until: {
          string: true,
          describe: "Add seeds until every variant's 95 % interval is as narrow: 'availability.time ± 0.01%'",
        },
        'max-runs': { string: true, describe: `Seeds at which --until gives up [${USUAL_MAX_RUNS}]` },
        jobs: { string: true, describe: 'Worker threads [all cores]; the result does not depend on it' },
        set: {
          array: true,
          string: true,
          nargs: 1,
          default: [],
          describe: 'Override a value in all variants: path=value, any number of times',
        },
        out: { string: true, describe: 'Folder to write to [reports/compare/<name of the file>]' },
        ...PAGE_OPTION,
        ...PLUGIN_OPTION,
        skip: {
          boolean: true,
          default: true,
          describe: 'Skip calendar while the cluster is at rest (--no-skip: simulate every second)',
        },
        resume: { boolean: true, default: false, describe: 'Keep the finished runs of an earlier call' },
        ...SHARD_OPTION,
        ...QUEUE_OPTION,
        json: { boolean: true, default: false, describe: 'comparison.json on standard output' },
        csv: { boolean: true, default: false, describe: 'values.csv on standard output' },
        force: { boolean: true, default: false, describe: 'Run even if the estimate says that it takes far too long' },
      })
      .example('$0 compare a.yaml --vary services.store.consensus=raft,multi-paxos', 'which protocol?')
      .example("$0 compare a.yaml --vary 'clients.web.arrivals={poisson: 100/s},{poisson: 200/s}'", 'any value')
      .example('$0 compare a.yaml --vary services.store.options.heartbeatInterval=50ms..250ms:5', 'evenly spaced')
      .epilogue(
        'Intervals found by --until cover the truth in somewhat fewer than 95 % of cases (93.6 % at worst, measured), since it ' +
          'stops when the spread looks small. It looks at 10 seeds, and then at half as many again each time.',
      ) as never,
  handler: compare,
};

async function compare(args: CompareArguments): Promise<void> {
  const signal = interruptSignal();
  const runs = wholeNumber('runs', last(args.runs), 1, RUNS_MAX);
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER - RUNS_MAX);
  const maxRuns = wholeNumber('max-runs', last(args.maxRuns), 2, RUNS_MAX);
  const jobs = wholeNumber('jobs', last(args.jobs), 1, JOBS_MAX) ?? availableParallelism();
  const out = last(args.out);
  if (out === '') throw new UsageError('--out takes the name of a folder');
  if (args.json && args.csv) throw new UsageError('--json and --csv both want standard output: take one');
  const added = args.vary.map((text) => usable(parseVary(text)));
  const overrides = settings(args.set);
  if (runs !== undefined) overrides.push(['runs', String(runs)]);
  if (seed !== undefined) overrides.push(['seed', String(seed)]);
  const plugins = await loadNamedPlugins(args);

  const [label] = labelFiles([args.file]);
  const read = readSource(args.file);
  if (!read.ok) return refuse(() => reportProblems(read));
  const options: ParseOptions = { overrides, force: args.force };
  const parsed = parseScenario(read.source, options);
  if (!parsed.ok) return refuse(() => reportProblems(parsed));
  const { scenario } = parsed;
  const spec = scenario.compare;
  const axes = usable(mergeAxes(spec?.vary ?? [], added));
  const sizes = axes.map(({ values }) => values.length);
  const until = args.until === undefined ? spec?.until : usable(parseUntil(last(args.until) ?? ''));
  if (maxRuns !== undefined && until === undefined) throw new UsageError('--max-runs is for --until');
  const most = maxRuns ?? Number(USUAL_MAX_RUNS);
  if (until !== undefined && runs !== undefined && runs > most) {
    throw new UsageError(`--until gives up at ${most} seeds, before --runs ${runs}: say more with --max-runs`);
  }
  const shard = readShard(args, {
    'a scenario from standard input: merge reads it again': args.file === STANDARD_INPUT,
    'until, which adds seeds by what all runs say: --runs says how many': until !== undefined,
    '--json: merge has the result': args.json,
    '--csv: merge writes it': args.csv,
  });
  const queue = readQueue(args, { '--shard: a queue deals by itself': shard !== undefined });
  const metrics = metricNames(last(args.metrics)) ?? spec?.metrics ?? [];
  const asked = until === undefined || metrics.includes(until.metric) ? metrics : [...metrics, until.metric];

  const size = gridSize(sizes, scenario.runs);
  if (size.variants < 2) throw new UsageError(sentences.nothingVaried());
  const absurd = tooLarge(size);
  if (absurd !== undefined) throw new UsageError(absurd);
  const varied = new Set(added.map(({ path }) => path));
  const origin = (path: string) => (varied.has(path) ? '--vary' : `${args.file}, compare.vary`);
  const variants = loadVariants(read.source, axes, origin, options);
  if (variants.problems.length > 0) return refuse(() => reportVariantProblems(variants));
  const unfit = checkMetrics(asked, variants.metrics);
  if (unfit !== undefined) throw new UsageError(unfit);
  const events = variants.scenarios.reduce((sum, each) => sum + estimateCost(each).events, 0);
  if (events > COST_LIMIT.events && !args.force) {
    throw new UsageError(sentences.tooCostly(size.variants, size.runs, events));
  }
  reportWarnings(variants.warnings);

  const folder = out ?? shardFolder(join('reports', 'compare', label), shard);
  const release = await holdFolders([folder], signal);
  let connection: QueueConnection | undefined;
  try {
    if (queue !== undefined) connection = await openQueue(queue);
    const file = join(folder, 'runs.jsonl');
    const build = currentBuild();
    const { skip, resume, merging } = args;
    const keys = scenarioKeys(variants.scenarios, { ...build, plugins, skip });
    if (shard !== undefined) noteShard(folder, shard, { command: 'compare', keys, args });
    if (merging !== undefined) checkMerging(merging, args.file, keys, folder);
    const journal = openFinishedRuns<JournaledRun>({
      ...{ file, keys, resume, shards: merging?.shards.map((each) => join(each.folder, 'runs.jsonl')) },
      about: { fivenines: 'compare', ...build },
      nameOf: ({ seed }) => seed,
    });
    const seeds = Array.from({ length: scenario.runs }, (_, i) => scenario.seed + i);
    const wanted = seeds.flatMap((seed, i) =>
      keys.flatMap((key, variant) => {
        const piece = pieceOf(i, variant, keys.length);
        return isOwn(shard, piece) ? [{ piece, isThere: journal.has(key, seed) }] : [];
      }),
    );
    const missing = wanted.filter(({ isThere }) => !isThere).map(({ piece }) => piece);
    if (merging !== undefined) checkFinished(merging, missing, 'runs');
    else {
      const there = wanted.length - missing.length;
      reportJournaledRuns({ ...journal, file, there, wanted: wanted.length }, build, resume);
    }
    let progress: ProgressLine | undefined;
    if (shard !== undefined) {
      progress = createProgress(label, wanted.length);
      const { runs, needed, interrupted } = await compareAll({
        ...{ scenarios: variants.scenarios, seeds, shard, jobs, plugins, skip, signal },
        ...throughJournal(journal, keys),
        onProgress: progress.update,
      }).finally(progress.end);
      process.exitCode = tellShard(folder, shard, { runs: runs.length, of: needed, interrupted });
      return;
    }
    const campaign =
      connection &&
      tellCampaign(
        { of: 'compare', scenarios: variants.scenarios, skip },
        {
          ...{ connection, label, folder, plugins, resume, line: () => progress },
          ...(until === undefined ? { wanted: wanted.length } : {}),
          commandOf({ by }) {
            const { seed = scenario.seed, variant = 0 } = 'seed' in by ? by : {};
            const values = gridOf(sizes)[variant].map(
              (value, axis) => `${axes[axis].path}=${axes[axis].values[value]}`,
            );
            return commandOfVariant(args, values, seed);
          },
        },
      );
    const ran = await runComparison({
      ...(campaign && { all: (options) => followed(campaign, collectVariants(options, campaign)) }),
      scenarios: variants.scenarios,
      context: {
        ...build,
        scenario: {
          name: scenario.name,
          description: scenario.description,
          sha256: scenario.sha256,
          text: read.source.text,
          overrides: overrides.map(([path, value]) => `${path}=${value}`),
          plugins: usedPlugins(args.plugin),
        },
        text: spec?.text ?? '',
        axes,
        metrics,
        expect: scenario.expect,
        ...(until === undefined ? {} : { until: { ...until, most } }),
      },
      ...{ keys, journal, jobs, plugins, skip },
      onLook(needed) {
        progress?.end();
        progress = createProgress(label, needed);
      },
      onProgress: (share, finished) => progress?.update(share, finished),
      signal,
    }).finally(() => progress?.end());
    const { comparison } = ran;
    if (comparison === undefined) {
      process.stderr.write(`${label}: interrupted before the first of ${ran.needed} runs was finished\n`);
      process.exitCode = EXIT.interrupted;
      return;
    }
    await campaign?.page.end(comparison.interrupted ? 'interrupted' : 'finished');
    const page = await writeComparison(folder, comparison, merging?.command ?? commandLine(), args.page);
    if (args.json) await printParts(comparisonToJson(comparison));
    else if (args.csv) await printParts(valuesToCsv(comparison));
    else {
      const style = { color: colorWanted(process.stdout), width: widthOf(process.stdout) };
      process.stdout.write(`${renderComparison(comparison, style)}\nReport    ${page}\n`);
    }
    const differs = campaign !== undefined && campaign.repeats.differing.length > 0;
    process.exitCode = differs ? EXIT.internal : conclude(comparison, ran);
  } catch (error) {
    throw explainFailure(error, folder);
  } finally {
    release();
    connection?.close();
  }
}

/** One run of a variant by itself. */
function commandOfVariant({ file, set, plugin }: CompareArguments, values: readonly string[], seed: number): string {
  const settings = [...set, ...values].flatMap((value) => ['--set', value]);
  const plugins = plugin.flatMap((each) => ['--plugin', each]);
  return commandText(['run', file, ...settings, ...plugins, '--seed', String(seed), '--runs', '1']);
}

/** What is odd about the outcome, on standard error, and the exit code. */
function conclude(comparison: Comparison, { finished, needed }: RanComparison): ExitCode {
  const { metrics, variants, until, interrupted } = comparison;
  const say = (text: string) => process.stderr.write(`${text}\n`);
  if (interrupted) {
    say(`interrupted: kept ${finished} of ${needed} runs; the same call with --resume goes on from there`);
    return EXIT.interrupted;
  }
  const missing = metrics.filter(({ asked }, metric) => asked && variants.every(({ means }) => means[metric] === null));
  for (const { name } of missing) say(`fivenines: ${name} was measured in no run of any variant`);
  if (missing.length > 0) return EXIT.usage;
  const violations = metrics.findIndex(({ name }) => name === 'violations');
  const broken = variants.filter(({ means }) => (means[violations]?.mean ?? 0) > 0);
  for (const { name } of broken) say(`${name}: breaks an invariant; \`fivenines run\` with these values shows which`);
  if (broken.length > 0) return EXIT.found;
  if (until !== undefined && !until.reached) return EXIT.undecided;
  if (comparison.expectations.some(({ undecidedBy }) => undecidedBy !== undefined)) return EXIT.undecided;
  return EXIT.ok;
}

function reportVariantProblems({ problems }: Variants): void {
  const color = colorWanted(process.stderr);
  const texts = problems.map(({ problem, first, variants }) => {
    const others = variants === 1 ? '' : `, and in ${variants - 1} more`;
    return `${formatProblem(problem, { color })}\n   in the variant ${first.join(', ')}${others}`;
  });
  process.stderr.write(`${texts.join('\n\n')}\n`);
}

function refuse(report: () => void): void {
  report();
  process.exitCode = EXIT.usage;
}

function usable<T>(parsed: Parsed<T>): T {
  if (!parsed.ok) throw new UsageError(parsed.message);
  return parsed.value;
}

/** undefined if nothing is said. */
function metricNames(text: string | undefined): string[] | undefined {
  if (text === undefined) return undefined;
  const names = text.split(',').map((name) => name.trim());
  if (names.includes('')) throw new UsageError(`--metrics takes names such as availability.time, not "${text}"`);
  return [...new Set(names)];
}
