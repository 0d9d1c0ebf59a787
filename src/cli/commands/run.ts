/** `fivenines run FILE…`: simulate, print the verdict, write the report. */

import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { CommandModule } from 'yargs';
import type { Result } from '../../measure/result.ts';
import { addRareEvents } from '../../node/add-rare-events.ts';
import type { Build } from '../../node/build.ts';
import { commandText, wordsWithout } from '../../node/command-text.ts';
import { formatDifference } from '../../node/determinism/format-difference.ts';
import { verifyDeterminism } from '../../node/determinism/verify-determinism.ts';
import { STANDARD_INPUT } from '../../node/input.ts';
import { scenarioKeys } from '../../node/journal/finished-runs.ts';
import { openRunJournal } from '../../node/journal/run-journal.ts';
import { loadScenario } from '../../node/load-scenario.ts';
import { usedPlugins } from '../../node/plugins/plugin-files.ts';
import { collectRuns } from '../../node/queue/collect-results.ts';
import type { QueueConnection } from '../../node/queue/connection.ts';
import { isOwn, type Shard } from '../../node/shards/shard.ts';
import { type Simulated, type SimulateOptions, seedsOf, simulateAll } from '../../node/simulate-all.ts';
import { type PreciseRuns, type PrecisionGoal, simulateToPrecision } from '../../node/simulate-to-precision.ts';
import type { TraceOutcome, TraceRequest } from '../../node/trace-file.ts';
import { CHART_FORMATS, type ReportOptions, resultToJson, writeReport } from '../../node/write-report.ts';
import { renderSummary } from '../../report/text/summary.ts';
import { undecidedHistories, verdictOf } from '../../report/verdict.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { CYCLES_MAX } from '../../scenario/format/rare-events-shape.ts';
import { RUNS_MAX } from '../../scenario/format/scenario-shape.ts';
import type { Override } from '../../scenario/parse-scenario.ts';
import { printScenario } from '../../scenario/print/print-scenario.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { assembleResult, type FinishedRun } from '../../simulation/assemble-result.ts';
import { planCycles } from '../../simulation/rare-events/plan-cycles.ts';
import { commandLine, currentBuild } from '../command-line.ts';
import { EXIT, type ExitCode, explainFailure, interruptSignal, UsageError } from '../exit.ts';
import { reportJournaledRuns } from '../journal-notices.ts';
import { longRunNotice } from '../long-run-notice.ts';
import {
  choices,
  FAST_FORWARD_OPTION,
  last,
  loadNamedPlugins,
  overridesOf,
  PAGE_OPTION,
  PLUGIN_OPTION,
  type PluginArguments,
  SET_OPTION,
  wholeNumber,
} from '../options.ts';
import { holdFolders, labelFiles } from '../output-folders.ts';
import { PRECISION_OPTIONS, type PrecisionArguments, readPrecision, sayLook } from '../precision-options.ts';
import { followed, openQueue, QUEUE_OPTION, type QueueArguments, readQueue, tellCampaign } from '../queueing.ts';
import { reportProblems, reportWarnings, sayStandstill } from '../report-problems.ts';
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
import { colorWanted, createProgress, printParts, widthOf } from '../terminal.ts';
import {
  checkWindow,
  readTraceOptions,
  sayFilling,
  sayOutcome,
  TRACE_OPTIONS,
  type TraceArguments,
} from '../trace-options.ts';

interface RunArguments extends TraceArguments, PluginArguments, ShardArguments, QueueArguments, PrecisionArguments {
  files: string[];
  runs?: string | string[];
  rareEvents?: string | string[];
  /** Absent in the shards of earlier releases. */
  autoRareEvents?: boolean;
  seed?: string | string[];
  jobs?: string | string[];
  out?: string | string[];
  set: string[];
  report: boolean;
  page: boolean;
  charts?: string | string[];
  timelineSeed?: string | string[];
  resume: boolean;
  skip: boolean;
  fastForward?: boolean;
  verifyDeterminism: boolean;
  json: boolean;
  force: boolean;
}

const JOBS_MAX = 512;

export const runCommand: CommandModule<object, RunArguments> = {
  command: 'run <files..>',
  describe: 'Simulate scenarios with fault injection and report their availability',
  builder: (yargs) =>
    yargs
      .positional('files', {
        type: 'string',
        array: true,
        demandOption: true,
        describe: 'Scenario files (- for standard input)',
      })
      .options({
        runs: { string: true, describe: 'Number of independent runs, one seed each [from the scenario]' },
        seed: {
          string: true,
          describe:
            'Seed of the first run. Seeds are consecutive, so --seed 1 and --seed 2 share all runs but one [from the scenario]',
        },
        ...PRECISION_OPTIONS,
        'rare-events': {
          string: true,
          describe:
            'Estimate outages too rare for ordinary runs: simulate this many importance-sampled failure cycles per run',
        },
        'auto-rare-events': {
          boolean: true,
          default: true,
          describe:
            'Add a few rare-event cycles if the runs missed a dominant outage state (disable with --no-auto-rare-events)',
        },
        jobs: { string: true, describe: 'Number of worker threads; does not affect the result [all cores]' },
        out: { string: true, describe: 'Output folder [reports/<file name>]' },
        ...SET_OPTION,
        report: {
          boolean: true,
          default: true,
          describe: 'Write result.json, runs.jsonl and index.html (--no-report writes no files)',
        },
        ...PAGE_OPTION,
        charts: { string: true, describe: `Also write each chart as ${CHART_FORMATS.join(', ')} (comma-separated)` },
        ...TRACE_OPTIONS,
        'timeline-seed': {
          string: true,
          describe: 'Seed of the run that the timeline and --trace show [the first seed]',
        },
        ...PLUGIN_OPTION,
        skip: {
          boolean: true,
          default: true,
          describe: 'Skip idle time and extrapolate steady periods (--no-skip simulates every second)',
        },
        ...FAST_FORWARD_OPTION,
        resume: {
          boolean: true,
          default: false,
          describe: 'Reuse the finished runs of an earlier or interrupted command',
        },
        ...SHARD_OPTION,
        ...QUEUE_OPTION,
        'verify-determinism': {
          boolean: true,
          default: false,
          describe: 'Run every seed twice and report the first difference; exit code 70 if there is one',
        },
        json: {
          boolean: true,
          default: false,
          describe: 'Print result.json to standard output (an array for several files)',
        },
        force: { boolean: true, default: false, describe: 'Run even if the estimated run time exceeds the limit' },
      })
      .example('$0 run scenarios/five-nines.yaml', 'Simulate a scenario and write a report')
      .example(
        '$0 run a.yaml --runs 100 --set services.store.options.preVote=false',
        'Override the number of runs and one option',
      )
      .example("$0 run a.yaml --json | jq '.summary.availability.time'", 'Read one metric in a script') as never,
  handler: run,
};

async function run(args: RunArguments): Promise<void> {
  const signal = interruptSignal();
  const runs = wholeNumber('runs', last(args.runs), 1, RUNS_MAX);
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER - RUNS_MAX);
  const jobs = wholeNumber('jobs', last(args.jobs), 1, JOBS_MAX) ?? availableParallelism();
  const chosenSeed = wholeNumber('timeline-seed', last(args.timelineSeed), 0, Number.MAX_SAFE_INTEGER);
  const formats = choices('charts', last(args.charts), CHART_FORMATS);
  const out = last(args.out);
  const trace = readTraceOptions(args);
  const cycles = wholeNumber('rare-events', last(args.rareEvents), 1, CYCLES_MAX);
  const overrides = overridesOf(args);
  if (cycles !== undefined) overrides.push(['rareEvents.cycles', String(cycles)]);
  if (out === '') throw new UsageError('--out takes a folder name');
  if (args.resume && !args.report)
    throw new UsageError('--resume cannot be combined with --no-report, which disables the run journal');
  if (formats.length > 0 && !args.report)
    throw new UsageError('--charts cannot be combined with --no-report, which writes no files');
  if (args.resume && args.verifyDeterminism) {
    throw new UsageError('--verify-determinism cannot be combined with --resume: it runs every seed twice');
  }
  const precision = readPrecision(args, runs, {
    '--shard': args.shard !== undefined,
    '--queue': args.queue !== undefined,
    '--verify-determinism': args.verifyDeterminism,
  });
  const shard = readShard(args, {
    'several scenarios: shard one at a time': args.files.length > 1,
    'a scenario from standard input: merge has to read the file again': args.files.includes(STANDARD_INPUT),
    '--no-report: merge needs the finished runs': !args.report,
    '--trace: trace the seed in a separate run': trace !== undefined,
    '--verify-determinism': args.verifyDeterminism,
    '--json: pass it to merge instead': args.json,
  });
  const queue = readQueue(args, {
    '--shard: the queue already distributes the work': shard !== undefined,
    '--no-report: finished runs must be saved': !args.report,
    '--trace: trace the seed in a separate run': trace !== undefined,
  });
  if (trace !== undefined && args.files.length > 1) throw new UsageError('--trace takes one scenario at a time');
  const plugins = await loadNamedPlugins(args);
  // As they are now: somebody may go on writing them.
  const used = usedPlugins(args.plugin);

  // All files are read before the first one runs: a typo in the last should not cost an hour.
  const numbers: [string, string][] = [];
  if (runs !== undefined) numbers.push(['runs', String(runs)]);
  if (seed !== undefined) numbers.push(['seed', String(seed)]);
  const options = { overrides: [...overrides, ...numbers], force: args.force };
  const labels = labelFiles(args.files);
  const loaded = args.files.map((file, i) => ({ label: labels[i], loaded: loadScenario(file, options) }));
  const wrong = loaded.flatMap((each) => (each.loaded.ok ? [] : [each.loaded]));
  if (wrong.length > 0) {
    wrong.forEach(reportProblems);
    process.exitCode = EXIT.usage;
    return;
  }
  for (const { loaded: each } of loaded) if (each.ok) reportWarnings(each.warnings);

  const jobsToDo = loaded.flatMap(({ label, loaded: each }): Job[] => {
    if (!each.ok) return [];
    const { scenario, source } = each;
    if (trace !== undefined) checkWindow(trace, scenario);
    if (precision !== undefined && scenario.clients.length === 0) {
      throw new UsageError(`--precision needs an availability, and ${label} has no client: add a probe`);
    }
    const timelineSeed = chosenSeed ?? scenario.seed;
    if (timelineSeed < scenario.seed || timelineSeed >= scenario.seed + scenario.runs) {
      const range = `${scenario.seed} to ${scenario.seed + scenario.runs - 1}`;
      throw new UsageError(`--timeline-seed ${timelineSeed} is outside the seed range, ${range}`);
    }
    const usual = shardFolder(join('reports', label), shard);
    const folder = out === undefined ? usual : args.files.length > 1 ? join(out, label) : out;
    const values = options.overrides.map(([path, value]) => `${path}=${value}`);
    return [
      {
        ...{ scenario, source, label, folder, timelineSeed, jobs, plugins, used, overrides, values },
        ...{ trace, args, formats, signal, shard, precision },
      },
    ];
  });
  const results: Result[] = [];
  let exit: ExitCode = EXIT.ok;
  const release = await holdFolders(args.report ? jobsToDo.map(({ folder }) => folder) : [], signal);
  let connection: QueueConnection | undefined;
  try {
    if (queue !== undefined) connection = await openQueue(queue);
    for (const [i, job] of jobsToDo.entries()) {
      if (i > 0 && signal.aborted) break;
      const outcome = await runOne(job, connection);
      if (outcome.result !== undefined) results.push(outcome.result);
      exit = worse(exit, outcome.exit);
    }
  } finally {
    release();
    connection?.close();
  }
  if (args.json && results.length > 0) await printParts(resultToJson(args.files.length > 1 ? results : results[0]));
  process.exitCode = signal.aborted ? EXIT.interrupted : exit;
}

interface Job {
  readonly scenario: Scenario;
  readonly source: ScenarioSource;
  readonly label: string;
  readonly folder: string;
  readonly timelineSeed: number;
  readonly jobs: number;
  readonly plugins: readonly string[];
  readonly used: ReturnType<typeof usedPlugins>;
  /** Of the command line; `values` as `path=value`, those that say which seeds included. */
  readonly overrides: readonly Override[];
  readonly values: readonly string[];
  readonly trace: TraceRequest | undefined;
  readonly args: RunArguments;
  readonly formats: ReturnType<typeof choices<(typeof CHART_FORMATS)[number]>>;
  readonly signal: AbortSignal;
  readonly shard: Shard | undefined;
  readonly precision: PrecisionGoal | undefined;
}

/** `connection`: to those who make the runs, if it is not this machine. */
async function runOne(job: Job, connection?: QueueConnection): Promise<{ result?: Result; exit: ExitCode }> {
  const { scenario, args, folder, timelineSeed, shard } = job;
  const { merging } = args;
  const build = currentBuild();
  const seeds = seedsOf(scenario).filter((_, i) => isOwn(shard, i));
  const say = (text: string) => (args.json ? process.stderr : process.stdout).write(text);
  const passes = args.verifyDeterminism && connection === undefined ? 2 : 1;
  let progress = createProgress(job.label, seeds.length * passes);
  const warn = (text: string) => {
    progress.end();
    process.stderr.write(`${job.label}: ${text}\n`);
  };
  const notice =
    merging === undefined ? longRunNotice([{ ...scenario, runs: seeds.length * passes }], args.skip) : undefined;
  if (notice !== undefined) process.stderr.write(`${job.label}: ${notice}\n`);
  let traced: TraceOutcome | undefined;
  try {
    const keys = scenarioKeys([scenario], { ...build, plugins: job.plugins, skip: args.skip });
    if (shard !== undefined) noteShard(folder, shard, { command: 'run', keys, args });
    if (merging !== undefined) checkMerging(merging, args.files[0], keys, folder);
    const shards = merging?.shards.map((each) => join(each.folder, 'runs.jsonl'));
    const possibleSeeds = job.precision ? seedsOf({ ...scenario, runs: job.precision.maxRuns }) : seeds;
    const journal = args.report
      ? openRunJournal({ ...job, ...build, skip: args.skip, resume: args.resume, seeds: possibleSeeds, shards })
      : undefined;
    if (merging !== undefined) {
      const missing = seeds.flatMap((seed, i) => (journal?.known.has(seed) ? [] : [i]));
      checkFinished(merging, missing, 'runs');
    } else if (journal !== undefined)
      reportJournaledRuns({ ...journal, wanted: Math.max(seeds.length, journal.there) }, build, args.resume);
    const options: SimulateOptions = {
      seeds,
      jobs: job.jobs,
      plugins: job.plugins,
      skip: args.skip,
      timelineSeed,
      trace: job.trace && { ...job.trace, seed: timelineSeed },
      onTraceFilling: (fullAt) => job.trace && warn(sayFilling(job.trace, fullAt)),
      onTraced: (outcome) => {
        traced = outcome;
      },
      onStandstill: (standstill) => warn(sayStandstill(standstill)),
      known: journal?.known,
      onRun: (run) => journal?.append(run),
      onProgress: (share, finished) => progress.update(share / passes, finished),
      signal: job.signal,
    };
    const campaign =
      connection &&
      tellCampaign(
        { of: 'run', scenarios: [scenario], skip: args.skip },
        {
          ...{ ...job, connection, resume: args.resume, twice: args.verifyDeterminism, wanted: seeds.length },
          commandOf: ({ by }) => commandOfRun('seed' in by ? by.seed : scenario.seed),
          line: () => progress,
        },
      );
    const onLook: PrecisionGoal['onLook'] = (made, achieved, next) => {
      warn(sayLook(made, achieved, next));
      progress = createProgress(job.label, next);
    };
    const simulated: Simulated & Partial<PreciseRuns> = campaign
      ? await followed(campaign, collectRuns(scenario, options, campaign))
      : await (job.precision
          ? simulateToPrecision(scenario, options, { ...job.precision, onLook })
          : simulateAll(scenario, options));
    const { runs, interrupted, planned = scenario.runs } = simulated;
    await campaign?.page.end(interrupted ? 'interrupted' : 'finished');
    const determinism =
      args.verifyDeterminism && !interrupted && campaign === undefined
        ? await verifyDeterminism(scenario, runs, {
            ...options,
            onProgress: (share, finished) => progress.update((1 + share) / passes, runs.length + finished),
          })
        : undefined;
    progress.end();
    if (determinism?.verdict === 'differs') {
      const names = scenario.topology.nodes.map(({ name }) => name);
      process.stderr.write(formatDifference(job.label, determinism, names));
      return { exit: EXIT.internal };
    }
    if (campaign !== undefined && campaign.repeats.differing.length > 0) return { exit: EXIT.internal };
    if (shard !== undefined)
      return { exit: tellShard(folder, shard, { runs: runs.length, of: seeds.length, interrupted }) };
    if (runs.length === 0) {
      process.stderr.write(`${job.label}: interrupted before the first of ${scenario.runs} runs was finished\n`);
      return { exit: EXIT.interrupted };
    }
    const result = await resultOf(job, simulated, build);
    if (!args.json) say(renderSummary(result, { color: colorWanted(process.stdout), width: widthOf(process.stdout) }));
    if (args.report) {
      const report = await writeReport(
        folder,
        result,
        runs.map((run) => run.result),
        { command: merging?.command ?? commandLine(), formats: job.formats, page: args.page, play: playable(job) },
      );
      if (!args.json) say(`\nReport    ${report}\n`);
    }
    if (!args.json && determinism?.verdict === 'repeats') {
      say(`Repeated  ${determinism.runs} runs in other threads: same fingerprints, same results\n`);
    }
    if (!args.json && args.verifyDeterminism && campaign !== undefined) {
      say(`Repeated  ${campaign.repeats.same} runs on workers: same fingerprints, same results\n`);
    }
    if (job.trace !== undefined && traced !== undefined) {
      const note = sayOutcome(job.trace, traced);
      if (!args.json) say(`Trace     ${last(args.trace)}${note === undefined ? '' : ` ${note}`}\n`);
      else if (note !== undefined) warn(`the trace ${note}`);
    }
    if (determinism?.verdict === 'interrupted') {
      process.stderr.write('interrupted while the runs were repeated: determinism is not verified\n');
      return { result, exit: EXIT.interrupted };
    }
    if (interrupted) {
      const hint = args.report ? '; repeat the command with --resume to continue' : '';
      process.stderr.write(`interrupted: kept ${runs.length} of ${planned} runs${hint}\n`);
      return { result, exit: EXIT.interrupted };
    }
    const verdict = verdictOf(result);
    const open = verdict === 'undecided' || undecidedHistories(result).length > 0;
    return { result, exit: verdict === 'failed' ? EXIT.found : open ? EXIT.undecided : EXIT.ok };
  } catch (error) {
    progress.end();
    throw explainFailure(error, args.report ? folder : undefined);
  }
}

/** The result of the runs, with a rare-event estimate if they missed a dominant outage state and one can be made cheaply. */
async function resultOf(job: Job, simulated: Simulated & Partial<PreciseRuns>, build: Build): Promise<Result> {
  const { scenario, args, jobs, plugins, signal } = job;
  const { runs, interrupted, precision, planned = scenario.runs } = simulated;
  const overrides = precision
    ? [...job.values.filter((value) => !value.startsWith('runs=')), `runs=${planned}`]
    : job.values;
  const context = { ...build, interrupted, text: job.source.text, overrides, plugins: job.used };
  const assemble = (finished: readonly FinishedRun[]): Result => ({
    ...assembleResult({ ...scenario, runs: planned }, finished, context),
    ...(precision && { precision }),
  });
  const result = assemble(runs);
  const plan = args.autoRareEvents !== false && args.skip && !interrupted ? planCycles(scenario, result) : undefined;
  if (plan === undefined) return result;
  const progress = createProgress(`${job.label}, rare events`, plan.seeds.length);
  const options = { jobs, plugins, signal, onProgress: progress.update };
  return assemble(await addRareEvents(runs, scenario, plan, options).finally(progress.end));
}

/** This call, for one of its runs. */
const commandOfRun = (seed: number): string => {
  const options = { queue: true, seed: true, runs: true, jobs: true, out: true, resume: false };
  return commandText([...wordsWithout(process.argv.slice(2), options), '--seed', String(seed), '--runs', '1']);
};

/** What a page can run by itself: the file, or how it was understood where the command line has changed it. */
function playable({ scenario, source, overrides, plugins, timelineSeed }: Job): ReportOptions['play'] {
  if (plugins.length > 0) return undefined;
  const text = overrides.length === 0 ? source.text : printScenario(scenario);
  return { source: { ...source, text }, seed: timelineSeed };
}

/** Of two exit codes the one that matters more. */
const worse = (a: ExitCode, b: ExitCode): ExitCode => (SEVERITY.indexOf(b) > SEVERITY.indexOf(a) ? b : a);

const SEVERITY: readonly ExitCode[] = [
  EXIT.ok,
  EXIT.undecided,
  EXIT.found,
  EXIT.usage,
  EXIT.internal,
  EXIT.interrupted,
];
