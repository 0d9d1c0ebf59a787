/** The order and the groups in which `--help` lists commands and options, and what it calls the values of options. */

/** By title: names, separated by spaces. */
type Groups = Readonly<Record<string, string>>;

export const COMMAND_GROUPS: Groups = {
  'Start here': 'init run compare hunt play',
  'Write scenarios': 'validate list load schema eject',
  'Test protocols, programs and histories': 'explore maelstrom go linearizable isolation grade',
  'Work with results and with several machines': 'report merge worker',
};

/** A command with few options has no entry. Options that no group names are listed last. */
export const OPTION_GROUPS: Readonly<Record<string, Groups>> = {
  run: {
    'Common options': 'set runs seed time out full json',
    'Precision and method':
      'precision max-runs method rare-events auto-rare-events cause-budget skip fast-forward force',
    'Files to write': 'report page charts records records-only records-limit timeline-seed',
    Traces: 'trace trace-from trace-to trace-limit',
    'Long and distributed work': 'jobs resume shard queue',
  },
  compare: {
    'Common options': 'vary change metrics set runs out full json',
    'Precision and method': 'until max-runs precision method budget seed skip fast-forward force',
    'Files and tables to write': 'report page charts plot csv records records-only records-limit',
    'Long and distributed work': 'jobs resume shard queue',
  },
  hunt: {
    'Common options': 'runs time seed protocol plugin stop-after out json',
    'What the runs contain': 'faults exclude-faults beyond voters spares transport admin-operations upgrade',
    Findings: 'properties ignore shrink-time',
    'Long and distributed work': 'jobs resume shard queue',
  },
  explore: {
    'Common options': 'protocol plugin time replay out json',
    'Bounds of the search':
      'replicas terms timeouts heartbeats writes operations crashes slow-syncs disconnects duplicates transport memory',
  },
  maelstrom: {
    'Common options': 'workload bin node-count time-limit test-count seed out json',
    Load: 'rate concurrency key-count max-writes-per-key max-txn-length',
    'Network and faults': 'latency latency-dist topology nemesis nemesis-interval',
    Checks: 'availability consistency-models',
    Logs: 'log-stderr log-net-send log-net-recv',
  },
  go: {
    'Common options': 'seeds seed run v out json',
    'As in go test': 'skip timeout short tags failfast parallel args',
    Simulation: 'env fail-on-leak keep-files instant-computation steps',
    'Long and distributed work': 'jobs resume shard',
  },
  load: {
    'Common options': 'kind time where start share json',
    'Format of the file': 'unit dates separator decimal spread sampling',
    Rates: 'rate values per counts sum',
    Jobs: 'runtime runtimeUnit end tasks',
    Incidents: 'length lengthUnit since until',
  },
};

/** `command.option` holds for one command, and comes before the option's name alone. */
const VALUES: Groups = {
  N: 'runs seed max-runs rare-events cause-budget budget jobs timeline-seed stop-after voters spares replicas terms timeouts heartbeats writes operations crashes slow-syncs disconnects duplicates node-count rate concurrency key-count max-writes-per-key max-txn-length test-count seeds parallel steps',
  DURATION: 'time trace-from trace-to shrink-time timeout at idle time-budget start spread per',
  SECONDS: 'time-limit nemesis-interval',
  MILLISECONDS: 'latency',
  SIZE: 'trace-limit records-limit memory',
  SHARE: 'sampling share availability',
  NINES: 'precision',
  DATE: 'since load.until',
  FILE: 'from trace plugin replay bin html',
  FOLDER: 'out algorithms',
  URL: 'queue',
  NAME: 'method protocol transport workload latency-dist topology model format nil kind separator decimal values dates',
  NAMES:
    'keep drop entry charts records-only metrics faults exclude-faults properties ignore nemesis consistency-models tags isolation.model',
  UNIT: 'unit runtimeUnit lengthUnit',
  COLUMN: 'load.time load.rate runtime end tasks length',
  COLUMNS: 'counts',
  PATTERN: 'run skip',
  CONDITION: 'where until',
  'PATH=VALUE': 'set change',
  'PATH=VALUES': 'vary',
  'NAME=VALUE': 'env',
  'I/N': 'shard',
  'X,Y': 'plot',
  'OLD..NEW': 'upgrade',
  ARGUMENTS: 'args',
  VALUE: 'initial',
};

/** Undefined for an option that has no entry yet. */
export const valueNameOf = (command: string, option: string): string | undefined =>
  [`${command}.${option}`, option]
    .map((key) => Object.keys(VALUES).find((value) => VALUES[value].split(' ').includes(key)))
    .find((value) => value !== undefined);
