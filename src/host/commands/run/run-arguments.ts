/** The command line of `fivenines run`. */

import { CYCLES_MAX } from '../../../scenario/format/rare-events-shape.ts';
import { RUNS_MAX } from '../../../scenario/format/scenario-shape.ts';
import { STANDARD_INPUT } from '../../files/input.ts';
import { CHART_FORMATS } from '../../files/write-charts.ts';
import { UsageError } from '../../process/usage-error.ts';
import { METHOD_OPTION } from '../parts/method-option.ts';
import type { ArgumentsOf } from '../parts/options.ts';
import {
  choices,
  flag,
  jobsOption,
  last,
  overridesOf,
  PAGE_OPTION,
  PLUGIN_OPTION,
  SET_OPTION,
  SKIP_OPTIONS,
  secondsOption,
  wholeNumber,
} from '../parts/options.ts';
import { PRECISION_OPTIONS, readPrecision } from '../parts/precision-options.ts';
import { QUEUE_OPTION, readQueue } from '../parts/queueing.ts';
import { RECORD_OPTIONS, readRecords } from '../parts/record-options.ts';
import { readShard, SHARD_OPTION, type ShardArguments } from '../parts/sharding.ts';
import { readTraceOptions, TRACE_OPTIONS } from '../parts/trace-options.ts';

export interface RunArguments extends ArgumentsOf<typeof RUN_OPTIONS>, ShardArguments {
  files: string[];
}

const CAUSE_BUDGET_MAX = 1000;

export const RUN_OPTIONS = {
  runs: { string: true, describe: 'Number of independent runs, one seed each [from the scenario]' },
  seed: {
    string: true,
    describe:
      'Seed of the first run. Further runs count up from it, so the commands with --seed 1 and --seed 2 have all runs but one in common [from the scenario]',
  },
  ...METHOD_OPTION,
  ...PRECISION_OPTIONS,
  time: {
    string: true,
    describe:
      'Wall-clock time limit for each scenario, such as 2min. It ends the work as Ctrl-C does, with the best answer so far [none]',
  },
  'rare-events': {
    string: true,
    describe:
      'Estimate outages too rare for ordinary runs: each run also simulates this many failure cycles (from a first failure until all nodes are up again) with importance sampling',
  },
  // Absent in the shards of earlier releases.
  'auto-rare-events': {
    boolean: true,
    default: true,
    describe:
      'If a rare overlap of faults would dominate the downtime but occurred in no run, also estimate it by importance sampling (disable with --no-auto-rare-events)',
  },
  'cause-budget': {
    string: true,
    describe:
      'A factor for the work of the experiments that find the sources and settings behind losses, and the deciding defaults. 0 makes none [1]',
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
  ...RECORD_OPTIONS,
  ...TRACE_OPTIONS,
  'timeline-seed': {
    string: true,
    describe: "Seed of the run that is shown in the report's timeline and written by --trace [the first seed]",
  },
  ...PLUGIN_OPTION,
  ...SKIP_OPTIONS,
  resume: flag('Reuse the finished runs of an earlier or interrupted command'),
  ...SHARD_OPTION,
  ...QUEUE_OPTION,
  'verify-determinism': flag(
    'Run every seed twice and report the first difference in events, messages or results; exit code 70 if there is one',
  ),
  full: { boolean: true, describe: 'Print every table and note of the summary, instead of about 30 lines' },
  json: flag('Print result.json to standard output (an array for several files)'),
  force: flag('Run a scenario that would otherwise be refused as too expensive to simulate'),
} as const;

export type RunRequest = ReturnType<typeof readRunRequest>;

/** The values of the options. Throws a UsageError for a bad value, and for options that exclude each other. */
export function readRunRequest(args: RunArguments) {
  const runs = wholeNumber('runs', last(args.runs), 1, RUNS_MAX);
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER - RUNS_MAX);
  const jobs = jobsOption(args.jobs);
  const chosenSeed = wholeNumber('timeline-seed', last(args.timelineSeed), 0, Number.MAX_SAFE_INTEGER);
  const formats = choices('charts', last(args.charts), CHART_FORMATS);
  const seconds = secondsOption('time', args.time);
  const out = last(args.out);
  const trace = readTraceOptions(args);
  const cycles = wholeNumber('rare-events', last(args.rareEvents), 1, CYCLES_MAX);
  const causeBudget = wholeNumber('cause-budget', last(args.causeBudget), 0, CAUSE_BUDGET_MAX);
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
  return {
    runs,
    seed,
    jobs,
    chosenSeed,
    formats,
    out,
    trace,
    records: readRecords(args),
    overrides,
    precision,
    shard,
    queue,
    seconds,
    causeBudget,
  };
}
