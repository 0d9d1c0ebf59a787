/** Summarizes how a recorded file was parsed: its columns, its clock, and which rows were omitted and why. */
import { DAY, type Micros, SECOND } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import { dateFromDays } from '../../scenario/files/recording/parse-date.ts';
import type { Recording, Understood } from '../../scenario/files/recording/read-recording.ts';
import { formatCount } from '../format.ts';

const count = (value: number): string => formatCount(value);
const two = (value: number): string => String(value).padStart(2, '0');

/** `2026-03-02 09:30:00`. */
export const formatClock = (time: Micros): string => {
  const days = Math.floor(time / DAY);
  const { year, month, day } = dateFromDays(days);
  return `${year}-${two(month)}-${two(day)} ${formatTimeOfDay(time - days * DAY)}`;
};

const formatTimeOfDay = (time: Micros): string => {
  const seconds = Math.floor(time / SECOND);
  return [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60].map(two).join(':');
};

/** `"timestamp"`, or `column 2` where there are no names. */
const nameOf = (at: number, { names }: Understood): string => (names?.[at] ? `"${names[at]}"` : `column ${at + 1}`);

const LISTED_MAX = 6;

const listed = (names: readonly string[], separator: string): string =>
  [...names.slice(0, LISTED_MAX), ...(names.length > LISTED_MAX ? [`${names.length - LISTED_MAX} more`] : [])].join(
    separator,
  );

const UNITS = {
  ns: 'nanoseconds',
  us: 'microseconds',
  ms: 'milliseconds',
  s: 'seconds',
  min: 'minutes',
  h: 'hours',
  d: 'days',
} as const;

const timeWords = (understood: Understood): string => {
  const { columns, clock, origin } = understood;
  if (columns.counts !== undefined) return `${columns.counts.length} columns, one after the other`;
  const name = columns.time.map((at) => nameOf(at, understood)).join(' and ');
  switch (clock?.clock) {
    case 'unix':
      return `${name}, Unix time in ${UNITS[clock.unit ?? 's']}, from ${formatClock(origin)} UTC`;
    case 'date':
      return `${name}, dates, from ${formatClock(origin)}`;
    case 'day':
      return `${name}, time of day, from ${formatTimeOfDay(origin)}`;
    default:
      return `${name}, ${UNITS[clock?.unit ?? 's']} from the start, where no unit is given`;
  }
};

/** The reasons for which rows were omitted, with their counts. */
export const omittedRowReasons = ({
  understood,
  reading: { where = {} },
}: Recording): readonly { readonly rows: number; readonly why: string }[] => {
  const { columns, omitted, beforeStart, notInShare } = understood;
  return [
    ...omitted,
    ...columns.filters.map(({ column, left }) => ({
      rows: left,
      why: `${column} is not ${(where[column] ?? []).join(' or ')}`,
    })),
    { rows: beforeStart, why: 'before the start' },
    { rows: notInShare, why: 'not in the share' },
  ].filter(({ rows }) => rows > 0);
};

const rateWords = ({ understood, reading: { values, per } }: Recording): string => {
  const names = listed(
    understood.columns.rates.map((at) => nameOf(at, understood)),
    ' + ',
  );
  if (values === 'counter' || values === 'cumulative') return `${names}, a running total of requests`;
  if (values === 'count') return `${names}, the requests of ${formatDuration(per ?? SECOND)} each`;
  return `${names}, requests per ${per === undefined ? 'second' : formatDuration(per)}, where no unit is given`;
};

/** Pairs of a label and its text. */
export const parseSummaryLines = (recording: Recording): readonly (readonly [string, string])[] => {
  const { understood, jobs, reading } = recording;
  const { columns, rows, disordered, gaps, emptyCells, unusedColumns } = understood;
  const left = omittedRowReasons(recording);
  const inGaps = reading.values === 'count' ? 'without requests' : 'at the previous rate';
  return [
    ['Time', timeWords(understood)],
    ...(columns.rates.length > 0 ? [['Rate', rateWords(recording)] as const] : []),
    ...(jobs?.tasks === undefined ? [] : [['Tasks', nameOf(columns.tasks, understood)] as const]),
    ...(jobs?.runtimes === undefined
      ? []
      : [
          [
            'Runtime',
            columns.end === -1 ? nameOf(columns.runtime, understood) : `until ${nameOf(columns.end, understood)}`,
          ] as const,
        ]),
    ['Rows', `${count(rows)}${disordered > 0 ? `, ${count(disordered)} of them out of order and sorted` : ''}`],
    ...left.map(({ rows: number, why }, index) => [index === 0 ? 'Left out' : '', `${count(number)}: ${why}`] as const),
    ...(gaps === undefined
      ? []
      : [['Gaps', `${count(gaps.count)}, ${formatDuration(gaps.length)} in all, ${inGaps}`] as const]),
    ...(emptyCells === 0 ? [] : [['Empty', `${count(emptyCells)} ${emptyCells === 1 ? 'cell' : 'cells'}`] as const]),
    ...(unusedColumns.length === 0
      ? []
      : [
          [
            'Unused',
            listed(
              unusedColumns.map((name) => `"${name}"`),
              ', ',
            ),
          ] as const,
        ]),
  ];
};
