/** The command line of `fivenines explore`. */

import { parseSize } from '../../core/units/parse-quantity.ts';
import type { Transport } from '../../engine/cluster/topology.ts';
import { type ExplorationLimits, WIDENING_SECONDS } from '../../host/campaigns/explore/run-exploration.ts';
import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import {
  flag,
  last,
  PLUGIN_OPTION,
  quantityOption,
  secondsOption,
  wholeNumber,
} from '../../host/commands/parts/options.ts';
import { STANDARD_INPUT } from '../../host/files/input.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { BOUND_RANGES, type ExplorationBounds } from '../../search/explore/bounds.ts';

export type ExploreArguments = ArgumentsOf<typeof EXPLORE_OPTIONS> & { file: string };

export const EXPLORE_OPTIONS = {
  replicas: {
    string: true,
    describe: 'Number of replicas [the voters of the scenario, or the nodes of its protocol definition]',
  },
  terms: {
    string: true,
    describe: 'Highest Raft term or Paxos round that the search may reach [as high as --timeouts allows]',
  },
  timeouts: {
    string: true,
    describe:
      'How many timers, such as election timeouts, may fire on replicas that do not lead [the value of --terms, but at least 2]',
  },
  heartbeats: { string: true, describe: 'How many timers, such as heartbeats, may fire on leaders [0]' },
  writes: {
    string: true,
    describe: 'How many operations clients may send [1; for a replication scheme or a protocol definition, 2]',
  },
  operations: { string: true, describe: 'Another name for --writes' },
  crashes: {
    string: true,
    describe: 'How many crashes may happen. Each is followed by a restart, and may interrupt a disk sync [0]',
  },
  'slow-syncs': {
    string: true,
    describe:
      'How many disk syncs may be slow, so that other events happen before they complete; "all" allows it for every sync [0]',
  },
  disconnects: { string: true, describe: 'How many connections may break without a crash [0]' },
  duplicates: { string: true, describe: 'How many datagrams may arrive twice [0]' },
  transport: { string: true, describe: 'stream (in order) or datagram (in any order) [as in the scenario]' },
  protocol: { string: true, describe: 'Explore this protocol instead of the one in the scenario' },
  ...PLUGIN_OPTION,
  time: {
    string: true,
    describe: `Wall-clock time limit [none if you give a bound; otherwise ${WIDENING_SECONDS}s, in which larger and larger bounds are tried]`,
  },
  memory: {
    string: true,
    describe: "Memory limit of the process [4GiB, or half of the machine's memory if that is less]",
  },
  out: { string: true, describe: 'Output folder [reports/explorations/<file name>]' },
  replay: {
    string: true,
    describe: 'Instead of searching, replay a counterexample from this file, which an earlier search has written',
  },
  json: flag('Print explore.json to standard output'),
} as const;

export interface ExploreOptionValues {
  readonly bounds: Partial<ExplorationBounds>;
  readonly transport: Transport | undefined;
  readonly limits: ExplorationLimits;
  readonly out: string | undefined;
  readonly replay: string | undefined;
}

const BOUND_NAMES = Object.keys(BOUND_RANGES) as (keyof ExplorationBounds)[];
const flagOf = (name: string): string => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Throws a UsageError for a bad value, and for options that exclude each other. */
export function readExploreOptions(args: ExploreArguments): ExploreOptionValues {
  if (args.file === STANDARD_INPUT)
    throw new UsageError('explore needs a scenario file and cannot read standard input');
  const bounds = BOUND_NAMES.flatMap((name) => {
    const given = name === 'writes' && args.operations !== undefined ? 'operations' : name;
    const text = last(args[given]);
    if (text === undefined) return [];
    return [
      [name, name === 'slowSyncs' && text === 'all' ? text : wholeNumber(flagOf(given), text, ...BOUND_RANGES[name])],
    ];
  });
  const transport = last(args.transport);
  const out = last(args.out);
  const replay = last(args.replay);
  if (transport !== undefined && transport !== 'stream' && transport !== 'datagram')
    throw new UsageError(`--transport takes stream or datagram, not "${transport}"`);
  if (out === '') throw new UsageError('--out takes a folder name');
  if (replay === '') throw new UsageError('--replay takes the name of a .transcript file');
  const ofSearch = [...BOUND_NAMES, 'operations', 'transport', 'time', 'memory', 'out'] as const;
  const needless = replay === undefined ? undefined : ofSearch.find((name) => args[name] !== undefined);
  if (needless !== undefined) throw new UsageError(`--replay does not search, so it takes no --${flagOf(needless)}`);
  const limits = {
    seconds: secondsOption('time', args.time),
    memoryBytes: quantityOption('memory', args.memory, parseSize),
  };
  return { bounds: Object.fromEntries(bounds), transport, limits, out, replay };
}
