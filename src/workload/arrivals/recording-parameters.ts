/** How recorded files are read, described once: for the scenario schema, `fivenines list recordings` and `fivenines load`. */
import type { Parameters } from '../../core/parameters.ts';
import { DATE_ORDERS, DECIMAL_MARKS, SEPARATORS, TIME_UNITS, VALUE_MEANINGS } from './recording-options.ts';

/** The parameters of any recording. `arrivals: {timestamps: FILE}` is short for a file that needs none of them. */
export const RECORDING_PARAMETERS = {
  time: {
    type: 'text',
    doc: 'column of the times, by its name or number (default: found from the format, the header and the values); date+time joins two columns. Dates and Unix times count from the first row, other times from the end of the warm-up',
    optional: true,
  },
  unit: {
    type: { oneOf: TIME_UNITS },
    doc: 'the unit of times that have none (default s; Unix times are recognised by their magnitude)',
    optional: true,
  },
  dates: {
    type: { oneOf: DATE_ORDERS },
    doc: 'how to read a date such as 03/02/2026; not needed if the dates are unambiguous',
    optional: true,
  },
  where: {
    type: 'text',
    doc: 'a filter on rows, by column: {status: 200}, {method: [GET, HEAD]}, {priority: ">= 9"}, {user: "!= probe"}',
    optional: true,
  },
  start: {
    type: 'duration',
    doc: 'how far into the recording the run begins (default at its first row)',
    optional: true,
    min: 0,
  },
  spread: {
    type: 'duration',
    doc: 'the resolution of the timestamps in the file. Requests with the same timestamp are spread over an interval of this length (default 1s if the clock counts whole seconds and several requests share one; 0s turns it off)',
    optional: true,
    min: 0,
  },
  share: {
    type: 'share',
    doc: 'the share of the recorded load that is used (default all)',
    optional: true,
    min: 0,
    max: 1,
  },
  sampling: {
    type: 'share',
    doc: 'for distributed traces: the share of the requests that were traced (default: what the spans say, or all)',
    optional: true,
    min: 0.000001,
    max: 1,
  },
  separator: {
    type: { oneOf: SEPARATORS },
    doc: 'the column separator (default: detected from the first rows)',
    optional: true,
  },
  decimal: {
    type: { oneOf: DECIMAL_MARKS },
    doc: 'the decimal mark, needed if 1.250 could also mean 1250',
    optional: true,
  },
} as const satisfies Parameters;

/** The parameters for `rates`. */
export const RATE_PARAMETERS = {
  rate: {
    type: 'text',
    doc: 'column of the rates or counts, by its name or number; a+b and 2..5 add columns up (default: found from the format, the header and the values)',
    optional: true,
  },
  values: {
    type: { oneOf: VALUE_MEANINGS },
    doc: 'what the numbers in the file mean: a rate holds until the next row; a count is the requests of one interval, and a missing row had none; a counter grows by the requests between two rows; cumulative is a counter that began at 0 with the recording (default: found from the format and the header)',
    optional: true,
  },
  per: {
    type: 'duration',
    doc:
      'the interval that counts, and rates without a unit, refer to (default 1s for rates, and the step between ' +
      'rows for counts)',
    optional: true,
    min: 1,
  },
  counts: {
    type: 'text',
    doc:
      'a range of columns such as 1..1440, each with the requests of one interval of length `per`; replaces time ' +
      'and rate. The rows are summed',
    optional: true,
  },
  sum: {
    type: 'boolean',
    doc: 'rates of rows with the same time add up (default false: they are an error)',
    optional: true,
  },
} as const satisfies Parameters;

/** The parameters for `timestamps` of clients. */
export const KEY_PARAMETERS = {
  key: {
    type: 'text',
    doc: 'for clients of pools and caches: the column with the key of each request; it replaces the `keys` of the client',
    optional: true,
  },
  size: {
    type: 'text',
    doc: 'with key: the column with the size of its value in bytes, instead of entrySize of a cache',
    optional: true,
  },
  operation: {
    type: 'text',
    doc: 'with key, for clients of caches: the column with the operation, such as get, set, delete or an HTTP method; it replaces the `mix` of the client',
    optional: true,
  },
  ttl: {
    type: 'text',
    doc: 'with key, for clients of caches: the column with the TTL in whole seconds, instead of ttl of the cache; 0 if a row has none',
    optional: true,
  },
} as const satisfies Parameters;

/** The parameters for `timestamps` of jobs. */
export const JOB_PARAMETERS = {
  runtime: {
    type: 'text',
    doc: 'for jobs: the column with the runtime of their tasks, instead of runtime in the class',
    optional: true,
  },
  runtimeUnit: {
    type: { oneOf: TIME_UNITS },
    doc: 'the unit of runtimes that have none (default: the unit of the times)',
    optional: true,
  },
  end: { type: 'text', doc: 'for jobs: the column with their end times, instead of a runtime', optional: true },
  tasks: {
    type: 'text',
    doc: 'for jobs: the column with their number of tasks, instead of tasks in the class',
    optional: true,
  },
} as const satisfies Parameters;
