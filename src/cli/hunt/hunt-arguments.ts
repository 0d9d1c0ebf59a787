/** The command line of `fivenines hunt`. */

import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import {
  flag,
  jobsOption,
  last,
  PLUGIN_OPTION,
  secondsOption,
  wholeNumber,
} from '../../host/commands/parts/options.ts';
import { QUEUE_OPTION, readQueue } from '../../host/commands/parts/queueing.ts';
import { readShard, SHARD_OPTION, type ShardArguments } from '../../host/commands/parts/sharding.ts';
import { STANDARD_INPUT } from '../../host/files/input.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { RESTRICTION_OPTIONS } from '../hunt-restrictions.ts';

export interface HuntArguments extends ArgumentsOf<typeof HUNT_OPTIONS>, ShardArguments {
  file: string;
}

const RUNS_MAX = 1e9;
const USUAL_TIME = '60s';

export const HUNT_OPTIONS = {
  runs: { string: true, describe: 'Number of runs; the same seed always generates the same runs' },
  time: { string: true, describe: `Wall-clock time limit [${USUAL_TIME}; none with --runs]` },
  jobs: {
    string: true,
    describe: 'Number of worker threads; does not affect which runs are generated [all cores]',
  },
  seed: { string: true, default: '1', describe: 'Seed from which all runs are generated' },
  protocol: { string: true, describe: 'Test this protocol instead of the one in the scenario' },
  upgrade: {
    string: true,
    describe: 'Upgrade and roll back nodes between two protocol versions in every run, such as raft..raft-2',
  },
  ...PLUGIN_OPTION,
  out: { string: true, describe: 'Output folder [reports/hunts/<file name>]' },
  'stop-after': { string: true, describe: 'Stop after this many distinct bugs' },
  'shrink-time': {
    string: true,
    describe:
      'Wall-clock time limit for shrinking each finding, besides the fixed limit on its work; 0s turns shrinking off [none]',
  },
  ...RESTRICTION_OPTIONS,
  beyond: flag('Also inject lost fsyncs, bit rot and disk wipes (outside the fault model)'),
  resume: flag('Continue an earlier hunt with the same seed'),
  ...SHARD_OPTION,
  ...QUEUE_OPTION,
  json: flag('Print hunt.json to standard output'),
} as const;

export type HuntRequest = ReturnType<typeof readHuntRequest>;

/** The values of the options. Throws a UsageError for a bad value, and for options that exclude each other. */
export function readHuntRequest(args: HuntArguments) {
  const runs = wholeNumber('runs', last(args.runs), 1, RUNS_MAX);
  const seconds = secondsOption('time', last(args.time) ?? (runs === undefined ? USUAL_TIME : undefined));
  const shrinkSeconds = secondsOption('shrink-time', last(args.shrinkTime));
  const jobs = jobsOption(args.jobs);
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER) ?? 1;
  const stopAfter = wholeNumber('stop-after', last(args.stopAfter), 1, RUNS_MAX);
  const out = last(args.out);
  if (out === '') throw new UsageError('--out takes a folder name');
  if (args.file === STANDARD_INPUT) throw new UsageError('hunt needs a scenario file and cannot read standard input');
  const shard = readShard(args, {
    '--stop-after: a shard cannot see the findings of other shards': stopAfter !== undefined,
    '--json: pass it to merge instead': args.json,
  });
  const queue = readQueue(args, {
    '--shard: the queue already distributes the work': shard !== undefined,
    '--stop-after: findings are deduplicated only after all runs have finished': stopAfter !== undefined,
  });
  return { runs, seconds, shrinkSeconds, jobs, seed, stopAfter, out, shard, queue };
}
