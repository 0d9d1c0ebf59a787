/** `--records` of `run` and `compare`: its options, the check of its size, and what is said of the folder. */

import { formatBytes, formatCount } from '../../../core/units/format-quantity.ts';
import { parseSize } from '../../../core/units/parse-quantity.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { predictSize } from '../../../simulation/records/predict-size.ts';
import { TABLE_NAMES } from '../../../simulation/records/tables.ts';
import {
  bytesOf,
  type IndexedRun,
  RecordFolder,
  type RecordsRequest,
  type ReportedRuns,
} from '../../campaigns/records/record-folder.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { sayAside } from '../../process/line-aside.ts';
import { UsageError } from '../../process/usage-error.ts';
import { type ArgumentsOf, choices, last, quantityOption } from './options.ts';
import type { ShardArguments } from './sharding.ts';

/** About a hundred million requests, which is more than pandas reads on most machines. */
const USUAL_LIMIT = 10 * 2 ** 30;

export const RECORD_OPTIONS = {
  records: {
    boolean: true,
    describe:
      'Write the rows behind the metrics to records/ as CSV: requests, jobs, failovers, scaling and recorded values. No time is skipped',
  },
  'records-only': { string: true, describe: `Like --records, for some of ${TABLE_NAMES.join(', ')} (comma-separated)` },
  'records-limit': {
    string: true,
    describe: `Maximum size of the records of all runs, or "unlimited" [${formatBytes(USUAL_LIMIT)}]`,
  },
} as const;

type RecordArguments = ArgumentsOf<typeof RECORD_OPTIONS>;

const wantsRecords = ({ records, recordsOnly }: RecordArguments): boolean => records ?? recordsOnly !== undefined;

/** Skipped time has no rows, so a command with records works as with `--no-skip`. */
export const withoutSkippingForRecords = <Arguments extends RecordArguments>(args: Arguments): Arguments =>
  wantsRecords(args) ? { ...args, skip: false } : args;

/** Undefined without records. Throws a UsageError. `refused`: by option or method, whether it is given. */
export function readRecords(
  args: RecordArguments & { readonly report: boolean; readonly queue?: unknown; readonly fastForward?: boolean },
  refused: Readonly<Record<string, boolean>> = {},
): RecordsRequest | undefined {
  const size = last(args.recordsLimit);
  const only = choices('records-only', last(args.recordsOnly), TABLE_NAMES);
  if (args.recordsOnly !== undefined && only.length === 0)
    throw new UsageError(`--records-only takes any of ${TABLE_NAMES.join(', ')}`);
  if (!wantsRecords(args)) {
    if (size !== undefined) throw new UsageError('--records-limit requires --records');
    return undefined;
  }
  const obstacles: Record<string, boolean> = {
    '--no-report, which writes no files': !args.report,
    '--queue, whose workers return only metrics: use --shard': args.queue !== undefined,
    '--fast-forward: extrapolated time has no rows': args.fastForward === true,
    ...refused,
  };
  const obstacle = Object.keys(obstacles).find((name) => obstacles[name]);
  if (obstacle !== undefined) throw new UsageError(`--records cannot be combined with ${obstacle}`);
  return {
    tables: TABLE_NAMES.filter((table) => only.length === 0 || only.includes(table)),
    limit: size === 'unlimited' ? Infinity : (quantityOption('records-limit', size, parseSize) ?? USUAL_LIMIT),
  };
}

/** Throws a UsageError if the records would exceed their limit. `shards`: the number of commands that share the runs. */
export function checkSizeOfRecords(
  { tables, limit }: RecordsRequest,
  variants: readonly { readonly name: string; readonly scenario: Scenario }[],
  shards = 1,
): void {
  const total = variants.reduce(
    (sum, { name, scenario }) => sum + scenario.runs * predictSize(scenario, tables, name),
    0,
  );
  const bytes = total / shards;
  if (bytes <= limit) return;
  const isClosed = variants.some(({ scenario }) => scenario.clients.some(({ kind }) => kind === 'closed'));
  const others = tables.filter((table) => table !== 'requests' && table !== 'jobs').join(',');
  const unit = 1024 ** Math.floor(Math.log2(bytes) / 10);
  const size = `${isClosed ? 'up to' : 'about'} ${formatBytes(Number((bytes / unit).toPrecision(2)) * unit)}`;
  throw new UsageError(
    `the records would take ${size}, and their limit is ${formatBytes(limit)}. ` +
      `Narrow them with --runs, --set duration=…${others && ` or --records-only ${others}`}, or allow them with --records-limit unlimited`,
  );
}

export interface RecordingCall {
  readonly label: string;
  readonly folder: OutputFolder;
  readonly args: ShardArguments & { readonly resume: boolean };
  readonly request: RecordsRequest | undefined;
  /** By variant. */
  readonly names: readonly string[];
  readonly keys: readonly string[];
}

/** Does the work with the folder of records, if the command has any, and says what the folder holds afterwards. */
export async function withRecords<Outcome>(
  { label, folder, args, request, names, keys }: RecordingCall,
  work: (records: RecordFolder | undefined) => Promise<Outcome>,
  reportedOf: (outcome: Outcome) => ReportedRuns,
): Promise<Outcome> {
  if (request === undefined) return work(undefined);
  const records = new RecordFolder({
    ...request,
    folder,
    variants: names.map((name, variant) => ({ name, key: keys[variant] })),
    resume: args.resume,
    shards: args.merging?.shards.map((shard) => shard.folder),
  });
  const outcome = await work(records).catch((error) => {
    records.close();
    throw error;
  });
  sayAside(`${label}: ${records.path} has ${describeRuns(records.close(reportedOf(outcome)), request)}`);
  return outcome;
}

function describeRuns(runs: readonly IndexedRun[], { tables }: RecordsRequest): string {
  const counts = tables.flatMap((table) => {
    const rows = runs.reduce((sum, run) => sum + (run.tables[table]?.rows ?? 0), 0);
    return rows === 0 ? [] : `${table} ${formatCount(rows)}`;
  });
  if (counts.length === 0) return 'no rows';
  const bytes = formatBytes(runs.reduce((sum, run) => sum + bytesOf(run), 0));
  return `the rows of ${runs.length === 1 ? 'one run' : `${formatCount(runs.length)} runs`}, in ${bytes}: ${counts.join(', ')}`;
}
