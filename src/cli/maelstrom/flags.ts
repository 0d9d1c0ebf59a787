/** The flags of `maelstrom test`: those of Maelstrom itself with their defaults, and a few of our own. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { extname, resolve } from 'node:path';
import { nameHint } from '../../core/nearest-name.ts';
import { MILLISECOND, SECOND } from '../../core/time.ts';
import { DEFAULT_ISOLATION_MODEL } from '../../engine/verify/isolation/models.ts';
import { STEPS_MAX } from '../../engine/verify/isolation/read-transactions.ts';
import { choices, flag, isolationModelsOf, last, wholeNumber } from '../../host/commands/parts/options.ts';
import { explain } from '../../host/files/input.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { isGo } from '../../programs/load-executable.ts';
import { LATENCY_DISTRIBUTIONS, NEMESES, type TestOptions } from '../../runners/maelstrom/test-plan.ts';
import { TOPOLOGIES, type TopologyName } from '../../runners/maelstrom/topologies.ts';
import { WORKLOADS, type WorkloadName } from '../../runners/maelstrom/workloads/registry.ts';

const WORKLOAD_NAMES = Object.keys(WORKLOADS) as WorkloadName[];
const TOPOLOGY_NAMES = Object.keys(TOPOLOGIES) as TopologyName[];
const NODES_MAX = 200;
const CLIENTS_MAX = 10_000;
const SECONDS_MAX = 86_400;

const text = (describe: string, fallback?: string) => ({ string: true, describe, default: fallback }) as const;

export const MAELSTROM_FLAGS = {
  workload: { ...text(WORKLOAD_NAMES.join(', '), 'lin-kv'), alias: 'w' },
  bin: text("The node: a JavaScript or TypeScript file, a Go package's folder or its .wasm file (executes its code)"),
  'node-count': text(`Number of nodes, up to ${NODES_MAX}`, '5'),
  'time-limit': text('For how many simulated seconds requests and faults are generated', '60'),
  rate: text('Requests per second, of all clients together', '5'),
  concurrency: text('Number of clients; 2n means two for each node', '1n'),
  latency: text('Mean delay between servers, in milliseconds', '0'),
  'latency-dist': text(LATENCY_DISTRIBUTIONS.join(', '), 'constant'),
  nemesis: text(`Faults, separated by commas: ${NEMESES.join(', ')}`),
  'nemesis-interval': text('Mean length of a fault, and of the pause before the next one, in seconds', '10'),
  topology: text(`Neighbours for broadcast: ${TOPOLOGY_NAMES.join(', ')}`, 'grid'),
  availability: text('The share of operations that must succeed, from 0 to 1; total means all of them'),
  'key-count': text('Keys in use at a time [1 for lin-kv, 10 for kafka and transactions]'),
  'max-writes-per-key': text(
    'In the kafka and transaction workloads: how often a key is written before clients move on to a new key',
    '16',
  ),
  'max-txn-length': text('The most reads and writes in a transaction', '4'),
  'consistency-models': text(
    'Isolation levels that transactions must satisfy, named as in `fivenines isolation --model`, separated by commas',
    DEFAULT_ISOLATION_MODEL,
  ),
  'log-stderr': flag("Print the nodes' standard error"),
  'log-net-send': flag('Print messages as they are sent'),
  'log-net-recv': flag('Print messages as they are received'),
  'test-count': text('Number of seeds to run; stops at the first that fails', '1'),
  seed: text('The first seed', '1'),
  jobs: text('Threads [number of cores]'),
  out: text('Output folder [reports/maelstrom-WORKLOAD]'),
  json: flag('Print the results as JSON to standard output'),
} as const;

export type MaelstromArguments = { readonly action: string; readonly args: readonly string[] } & {
  readonly [Name in keyof typeof MAELSTROM_FLAGS]: (typeof MAELSTROM_FLAGS)[Name] extends { boolean: true }
    ? boolean
    : string | string[] | undefined;
};

export function testOptionsOf(flags: MaelstromArguments): TestOptions {
  const workload = oneOf('workload', last(flags.workload), WORKLOAD_NAMES);
  const nodeCount = wholeNumber('node-count', last(flags['node-count']), 1, NODES_MAX) as number;
  const seconds = decimal('time-limit', last(flags['time-limit']), 0.001, SECONDS_MAX);
  const rate = decimal('rate', last(flags.rate), 0.001, 100_000);
  const { requestsMax, keyCount = 1 } = WORKLOADS[workload];
  if (rate * seconds > requestsMax) {
    const [wanted, most] = [rate * seconds, requestsMax].map((count) => Math.round(count).toLocaleString('en-US'));
    throw new UsageError(
      `--rate times --time-limit is ${wanted} requests, and ${workload} allows ${most}: lower one, and use --test-count for more`,
    );
  }
  const stepsMax = Math.floor(STEPS_MAX / Math.max(1000, rate * seconds));
  const availability = last(flags.availability) ?? '0';
  return {
    workload,
    nodeCount,
    rate,
    bin: entryFile(last(flags.bin)),
    args: flags.args.map(String),
    concurrency: concurrencyOf(last(flags.concurrency) ?? '', nodeCount),
    timeLimit: Math.round(seconds * SECOND),
    latency: Math.round(decimal('latency', last(flags.latency), 0, 60_000) * MILLISECOND),
    latencyDistribution: oneOf('latency-dist', last(flags['latency-dist']), LATENCY_DISTRIBUTIONS),
    nemeses: [...new Set(choices('nemesis', last(flags.nemesis), NEMESES))],
    nemesisInterval: Math.round(
      decimal('nemesis-interval', last(flags['nemesis-interval']), 0.1, SECONDS_MAX) * SECOND,
    ),
    topology: oneOf('topology', last(flags.topology), TOPOLOGY_NAMES),
    keyCount: wholeNumber('key-count', last(flags['key-count']), 1, 10_000) ?? keyCount,
    maxWritesPerKey: wholeNumber('max-writes-per-key', last(flags['max-writes-per-key']), 1, 2 ** 31) as number,
    maxTxnLength: wholeNumber('max-txn-length', last(flags['max-txn-length']), 1, stepsMax) as number,
    consistencyModels: isolationModelsOf('consistency-models', flags['consistency-models'] ?? DEFAULT_ISOLATION_MODEL),
    availability: availability === 'total' ? 1 : decimal('availability', availability, 0, 1),
  };
}

function decimal(option: string, given: string | undefined, min: number, max: number): number {
  const value = /^(\d+\.?\d*|\.\d+)$/.test(given ?? '') ? Number(given) : Number.NaN;
  if (value >= min && value <= max) return value;
  throw new UsageError(`--${option} takes a number from ${min} to ${max}, not "${given}"`);
}

function oneOf<T extends string>(option: string, given: string | undefined, known: readonly T[]): T {
  const choice = known.find((name) => name === given);
  if (choice !== undefined) return choice;
  throw new UsageError(`unknown --${option} "${given}": ${nameHint(given ?? '', known, 'it takes one of')}`);
}

function concurrencyOf(given: string, nodeCount: number): number {
  const [, count, perNode] = /^(\d+)(n?)$/.exec(given) ?? [];
  const clients = Number(count) * (perNode === 'n' ? nodeCount : 1);
  if (clients >= 1 && clients <= CLIENTS_MAX) return clients;
  throw new UsageError(`--concurrency takes 1 to ${CLIENTS_MAX} clients, as in 10 or 2n, not "${given}"`);
}

function entryFile(given: string | undefined): string {
  if (given === undefined || given === '') throw new UsageError("maelstrom test needs the node's file: --bin node.js");
  const file = resolve(given);
  if (isGo(file)) return file;
  const firstLine = firstLineOf(file, given);
  if (/^\.[cm]?[jt]s$/.test(extname(file)) || /^#!.*\b(node|nodejs|tsx|ts-node)\b/.test(firstLine)) return file;
  const [, runtime] = /^#!.*\b(deno|bun)\b/.exec(firstLine) ?? [];
  if (runtime !== undefined)
    throw new UsageError(
      `--bin ${given} starts ${runtime}, and only Node.js is simulated: pass a .js or .ts file that uses Node's modules, such as node:readline`,
    );
  throw new UsageError(
    `--bin ${given} is not JavaScript or TypeScript for Node.js. Native binaries use real timers and threads, so they cannot run on ` +
      "a virtual clock. For Go, pass the package's folder; for a wrapper script, the file that it starts; for other languages, use Maelstrom itself",
  );
}

function firstLineOf(file: string, given: string): string {
  try {
    if (!statSync(file).isFile()) throw new UsageError('it is neither a file nor a folder with Go files');
    const descriptor = openSync(file, 'r');
    const start = Buffer.alloc(200);
    const length = readSync(descriptor, start);
    closeSync(descriptor);
    return start.toString('latin1', 0, length).split('\n')[0];
  } catch (error) {
    throw new UsageError(`cannot read --bin ${given}: ${explain(error)}`);
  }
}
