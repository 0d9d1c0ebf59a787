/** The options of `run` that say what a trace has, and what is said of it. */
import { extname, resolve } from 'node:path';
import type { Micros } from '../../../core/time.ts';
import { formatBytes, formatDuration } from '../../../core/units/format-quantity.ts';
import { parseSignedDuration } from '../../../core/units/parse-duration.ts';
import { parseSize } from '../../../core/units/parse-quantity.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { BROWSER_LIMIT, type TraceOutcome, type TraceRequest } from '../../files/trace-file.ts';
import { UsageError } from '../../process/usage-error.ts';
import type { ArgumentsOf } from './options.ts';
import { last, quantityOption } from './options.ts';

export type TraceArguments = ArgumentsOf<typeof TRACE_OPTIONS>;

export const TRACE_OPTIONS = {
  trace: {
    string: true,
    describe: 'Write the trace of one run: .jsonl for JSON Lines, .json for ui.perfetto.dev',
  },
  'trace-from': {
    string: true,
    describe: 'Start the trace at this simulated time, such as 3h12min [the start of the warm-up]',
  },
  'trace-to': { string: true, describe: 'End the trace at this simulated time [the end of the run]' },
  'trace-limit': {
    string: true,
    describe: `Maximum size of the trace file, or "unlimited" [${formatBytes(BROWSER_LIMIT)}, the most that a browser can open]`,
  },
} as const;

/** Throws a UsageError for what cannot be. */
export function readTraceOptions(args: TraceArguments): TraceRequest | undefined {
  const file = last(args.trace);
  const from = quantityOption('trace-from', args.traceFrom, parseSignedDuration);
  const to = quantityOption('trace-to', args.traceTo, parseSignedDuration);
  const size = last(args.traceLimit);
  const limit = size === 'unlimited' ? Infinity : quantityOption('trace-limit', size, parseSize);
  if (file === undefined) {
    if (from !== undefined || to !== undefined || size !== undefined)
      throw new UsageError('--trace-from, --trace-to and --trace-limit require --trace FILE');
    return undefined;
  }
  if (!['.json', '.jsonl'].includes(extname(file)))
    throw new UsageError(`--trace takes a file that ends in .jsonl (JSON Lines) or .json (Perfetto), not "${file}"`);
  if (to !== undefined && from !== undefined && to <= from)
    throw new UsageError(`--trace-to ${say(to)} is not after --trace-from ${say(from)}`);
  if (limit !== undefined && limit < LEAST_LIMIT)
    throw new UsageError(`--trace-limit takes at least ${formatBytes(LEAST_LIMIT)}, not "${size}"`);
  return { file: resolve(file), window: { from, to }, limit };
}

const LEAST_LIMIT = 64 * 1024;

/** Exact, so that it can be given back. */
const say = (time: Micros): string => printQuantity('duration', time);

/** Throws a UsageError if the run has nothing of the window. */
export function checkWindow({ window = {} }: TraceRequest, { warmup, duration }: Scenario): void {
  const { from = -warmup, to = duration } = window;
  if (from >= duration) throw new UsageError(`--trace-from ${say(from)}: the run ends at ${say(duration)}`);
  if (to <= -warmup) throw new UsageError(`--trace-to ${say(to)}: the run begins at ${say(-warmup)}`);
}

const sizeOf = ({ limit = BROWSER_LIMIT }: TraceRequest): string => formatBytes(limit);

/** The warning during the run. `fullAt` is the approximate simulated time at which the trace will be full. */
export const sayFilling = (request: TraceRequest, fullAt: Micros): string =>
  `the trace will reach its limit of ${sizeOf(request)} at about ${formatDuration(fullAt)} of simulated time and end there; ` +
  'select a time range with --trace-from and --trace-to, or raise --trace-limit';

/** What there is to know of a trace that is not all that was asked for. */
export function sayOutcome(request: TraceRequest, { fullAt, isSkipped }: TraceOutcome): string | undefined {
  if (fullAt !== undefined)
    return `ends at ${formatDuration(fullAt)}, at its size limit of ${sizeOf(request)}; --trace-from=${say(fullAt)} traces the rest`;
  if (isSkipped) return 'covers only fast-forwarded time, because the cluster was idle; --no-skip simulates it';
  return undefined;
}
