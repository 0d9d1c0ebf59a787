/** How recorded files are read, described once: for the scenario schema, `fivenines list recordings` and `fivenines load`. */
import type { Parameters } from '../../core/parameters.ts';
import { DATE_ORDERS, DECIMAL_MARKS, SEPARATORS, TIME_UNITS, VALUE_MEANINGS } from './recording-options.ts';

/** Of any recording. `arrivals: {timestamps: FILE}` is short for a file that needs none of them. */
export const RECORDING_PARAMETERS = {
  time: {
    type: 'text',
    doc: 'column of the times, by its name or number (default: found from the format, the header and the values); date+time joins two columns. Dates and Unix times count from the first row, other times from the end of the warm-up',
    optional: true,
  },
  unit: {
    type: { oneOf: TIME_UNITS },
    doc: 'of times without a unit (default s; Unix times are told by their size)',
    optional: true,
  },
  dates: {
    type: { oneOf: DATE_ORDERS },
    doc: 'how 03/02/2026 is meant; dates that can be read in one way only need no word',
    optional: true,
  },
  where: {
    type: 'text',
    doc: 'rows that count, by column: {status: 200}, {method: [GET, HEAD]}, {priority: ">= 9"}, {user: "!= probe"}',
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
    doc: 'resolution of the clock of the file: the requests of each such interval are spread over it (default 1s if the clock counts whole seconds and several requests share one; 0s turns it off)',
    optional: true,
    min: 0,
  },
  share: { type: 'share', doc: 'how much of the load is taken (default all)', optional: true, min: 0, max: 1 },
  separator: {
    type: { oneOf: SEPARATORS },
    doc: 'between columns (default: what the first rows have)',
    optional: true,
  },
  decimal: {
    type: { oneOf: DECIMAL_MARKS },
    doc: 'what stands before decimals, where 1.250 could be 1250 as well',
    optional: true,
  },
} as const satisfies Parameters;

/** Of `rates`. */
export const RATE_PARAMETERS = {
  rate: {
    type: 'text',
    doc: 'column of the rates or counts, by its name or number; a+b and 2..5 add columns up (default: found from the format, the header and the values)',
    optional: true,
  },
  values: {
    type: { oneOf: VALUE_MEANINGS },
    doc: 'what the numbers are: a rate holds until the next row; a count is the requests of one interval, and a missing row had none; a counter grows by the requests between two rows; cumulative is a counter that began at 0 with the recording (default: found from the format and the header)',
    optional: true,
  },
  per: {
    type: 'duration',
    doc: 'what rates without a unit and counts are counted over (default 1s for rates, and the step between the rows for counts)',
    optional: true,
    min: 1,
  },
  counts: {
    type: 'text',
    doc: 'columns with the requests of one stretch of `per` each, such as 1..1440: instead of time and rate. Rows add up',
    optional: true,
  },
  sum: {
    type: 'boolean',
    doc: 'rates of rows with the same time add up (default false: they are an error)',
    optional: true,
  },
} as const satisfies Parameters;

/** Of `timestamps` of jobs. */
export const JOB_PARAMETERS = {
  runtime: {
    type: 'text',
    doc: 'of jobs: column of how long their tasks run, instead of runtime in the class',
    optional: true,
  },
  runtimeUnit: {
    type: { oneOf: TIME_UNITS },
    doc: 'of runtimes without a unit (default: as of the times)',
    optional: true,
  },
  end: { type: 'text', doc: 'of jobs: column of the times at which they ended, instead of a runtime', optional: true },
  tasks: {
    type: 'text',
    doc: 'of jobs: column of how many tasks they have, instead of tasks in the class',
    optional: true,
  },
} as const satisfies Parameters;
