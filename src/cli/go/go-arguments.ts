/** The flags of `fivenines go test`, checked. */
import { join } from 'node:path';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { isOwn, type Shard } from '../../host/campaigns/shards/shard.ts';
import { type ArgumentsOf, flag, jobsOption, last, wholeNumber } from '../../host/commands/parts/options.ts';
import { readShard, SHARD_OPTION, type ShardArguments, shardFolder } from '../../host/commands/parts/sharding.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import type { BuildOptions } from '../../runners/go-test/build-tests.ts';
import { goTestMessages } from '../../runners/go-test/messages.ts';
import type { TestSettings } from '../../runners/go-test/run-test.ts';
import { splitPattern } from '../../runners/go-test/split-pattern.ts';
import { argumentOf } from './go-words.ts';

export const GO_OPTIONS = {
  seeds: { string: true, alias: 'count', describe: 'Number of seeds for each test [100, or 1 with --seed]' },
  seed: { string: true, describe: 'The first seed; without --seeds, the only one [1]' },
  run: { string: true, describe: 'Run only the tests and subtests that match, as in go test' },
  skip: { string: true, describe: 'Leave out the tests that match; it cannot name subtests' },
  v: flag('Print the whole output of each test: of its first failure, or else of its first seed'),
  timeout: { string: true, describe: 'Fail a test after this much virtual time, such as 2m; 0 for never [10m]' },
  short: flag('Make testing.Short() true'),
  tags: { string: true, describe: 'Build tags, separated by commas' },
  failfast: flag('Start no further run after the first failure'),
  'fail-on-leak': flag('Fail a test that leaves goroutines blocked forever'),
  'keep-files': flag("Save the files that each test's first failure has written, beside its output"),
  'instant-computation': flag('Let computation take no virtual time'),
  args: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe: 'Pass the rest of the command line to the tests, as in go test',
  },
  parallel: { string: true, describe: 'Number of subtests with t.Parallel() that run at once [8]' },
  env: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe: 'Set an environment variable for the tests, as NAME=value; repeatable',
  },
  race: { boolean: true, hidden: true },
  steps: {
    string: true,
    describe: 'Calls and loop iterations without a wait that count as an endless loop [1000000000]',
  },
  jobs: { string: true, describe: 'Number of worker threads [all cores]' },
  out: { string: true, describe: 'Folder for the output of failed tests and for the journal [reports/go-test]' },
  resume: flag('Reuse the finished runs of the same code in the output folder'),
  json: flag('Print the result as JSON to standard output'),
  ...SHARD_OPTION,
} as const;

export type GoArguments = ArgumentsOf<typeof GO_OPTIONS> & ShardArguments & { action: string; packages: string[] };

export interface GoRequest {
  readonly patterns: readonly string[];
  readonly run: string;
  readonly skip: string;
  readonly build: BuildOptions;
  readonly settings: TestSettings;
  /** Ascending. Of a shard: its own. */
  readonly seeds: readonly number[];
  readonly threads: number;
  readonly shard: Shard | undefined;
  readonly folder: OutputFolder;
}

const DEFAULTS = { seeds: 100, timeout: '10m', parallel: 8, steps: 1_000_000_000 };
const UNITS: Readonly<Record<string, Micros>> = {
  us: 1,
  µs: 1,
  ms: MILLISECOND,
  s: SECOND,
  m: 60 * SECOND,
  h: 3600 * SECOND,
};
const TIMEOUT_MAX = 100_000 * UNITS.h;

/** Throws a UsageError. */
export function readGoRequest(args: GoArguments): GoRequest {
  if (args.action !== 'test')
    throw new UsageError(`go ${args.action} is not supported: use fivenines go test ./package`);
  if (args.race) throw new UsageError(goTestMessages.race);
  const file = args.packages.find((word) => word.endsWith('.go'));
  if (file !== undefined)
    throw new UsageError(`${file} is a file: name its package's folder, and select tests with -run`);
  const skip = last(args.skip) ?? '';
  if (splitPattern(skip).some(({ subtests }) => subtests !== ''))
    throw new UsageError(
      `-skip ${skip} names subtests, but only whole tests can be left out: select subtests with -run`,
    );
  const first = wholeNumber('seed', last(args.seed), 0, 2 ** 31);
  const count = wholeNumber('seeds', last(args.seeds), 1, 1_000_000) ?? (first === undefined ? DEFAULTS.seeds : 1);
  const shard = readShard(args, { '-failfast': args.failfast, '--json': args.json });
  // A replay has its own folder, so that it can run while the search goes on.
  const whole = join('reports', first !== undefined && count === 1 ? 'go-test-replay' : 'go-test');
  return {
    patterns: args.packages.length > 0 ? args.packages : ['.'],
    run: last(args.run) ?? '',
    skip,
    build: { tags: last(args.tags) ?? '', isTimed: !args.instantComputation },
    settings: {
      timeout: goDuration(last(args.timeout) ?? DEFAULTS.timeout),
      short: args.short,
      env: Object.fromEntries(args.env.map(variableOf)),
      parallel: wholeNumber('parallel', last(args.parallel), 1, 1_000_000) ?? DEFAULTS.parallel,
      steps: wholeNumber('steps', last(args.steps), 1_000_000, 10 ** 15) ?? DEFAULTS.steps,
      isVerbose: args.v,
      args: args.args.map(argumentOf),
      failsOnLeak: args.failOnLeak,
    },
    seeds: Array.from({ length: count }, (_, i) => (first ?? 1) + i).filter((_, i) => isOwn(shard, i)),
    threads: jobsOption(args.jobs),
    shard,
    folder: new OutputFolder(last(args.out) || shardFolder(whole, shard)),
  };
}

function variableOf(text: string): [name: string, value: string] {
  const [, name, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (name === undefined) throw new UsageError(`--env takes NAME=value, such as DEBUG=1, not "${text}"`);
  return [name, value];
}

function goDuration(text: string): Micros {
  const parts = [...text.matchAll(/(\d+\.?\d*|\.\d+)([uµm]s|s|m|h)/g)];
  const micros = parts.reduce((sum, [, number, unit]) => sum + Number(number) * UNITS[unit], 0);
  if (text !== '0' && (text === '' || parts.map(([part]) => part).join('') !== text || micros > TIMEOUT_MAX))
    throw new UsageError(`-timeout takes a duration as Go writes it, such as 30s or 1h30m, not "${text}"`);
  return Math.ceil(micros);
}

/** The flags that a replay must repeat. */
export function settingWords(args: GoArguments): string[] {
  const valued = { '-tags': args.tags, '-timeout': args.timeout, '-parallel': args.parallel, '--steps': args.steps };
  const words = Object.entries(valued).flatMap(([name, value]) => (value ? [name, last(value) as string] : []));
  const flags = {
    '-short': args.short,
    '-v': args.v,
    '--fail-on-leak': args.failOnLeak,
    '--instant-computation': args.instantComputation,
  };
  return [
    ...words,
    ...Object.entries(flags).flatMap(([name, isSet]) => (isSet ? name : [])),
    ...args.env.flatMap((text) => ['--env', text]),
    ...(args.args.length > 0 ? ['-args', ...args.args.map(argumentOf)] : []),
  ];
}
