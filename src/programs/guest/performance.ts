/** `performance`, with marks and measures. Observers are not simulated. */
import type * as PerfHooks from 'node:perf_hooks';
import { timeOrigin, uptime } from './clocks.ts';
import { hostModule, resets } from './host.ts';
import { withRefusals } from './refusals.ts';

interface Entry {
  readonly name: string;
  readonly entryType: string;
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
}

type Moment = string | number | undefined;
type Span = { start?: Moment; end?: Moment; duration?: number; detail?: unknown };

let entries: Entry[] = [];
resets.push(() => entries.splice(0));

const now = (): number => uptime() / 1000;

function timeOf(moment: Moment): number | undefined {
  if (typeof moment !== 'string') return moment;
  const mark = entries.findLast(({ name, entryType }) => name === moment && entryType === 'mark');
  if (mark === undefined) throw new DOMException(`The "${moment}" performance mark has not been set`, 'SyntaxError');
  return mark.startTime;
}

const add = (entry: Entry): Entry => entries[entries.push(entry) - 1];
const getEntries = (): Entry[] => [...entries].sort((a, b) => a.startTime - b.startTime);

const clear = (type: string) => (only?: string) => {
  entries = entries.filter(({ name, entryType }) => entryType !== type || (only !== undefined && name !== only));
};

function measure(name: string, first?: string | Span, endMark?: string): Entry {
  const { start, end = endMark, duration, detail = null }: Span = typeof first === 'object' ? first : { start: first };
  const from = timeOf(start);
  const to = timeOf(end);
  const endTime = to ?? (from !== undefined && duration !== undefined ? from + duration : now());
  const startTime = from ?? (duration === undefined ? 0 : endTime - duration);
  return add({ name, entryType: 'measure', startTime, duration: endTime - startTime, detail });
}

const own = {
  get timeOrigin() {
    return timeOrigin;
  },
  now,
  measure,
  getEntries,
  clearMarks: clear('mark'),
  clearMeasures: clear('measure'),
  mark: (name: string, { startTime = now(), detail = null }: Partial<Entry> = {}) =>
    add({ name, entryType: 'mark', startTime, duration: 0, detail }),
  getEntriesByType: (type: string) => getEntries().filter(({ entryType }) => entryType === type),
  getEntriesByName: (wanted: string, type?: string) =>
    getEntries().filter(({ name, entryType }) => name === wanted && entryType === (type ?? entryType)),
  // Code takes no time.
  eventLoopUtilization: () => ({ idle: now(), active: 0, utilization: 0 }),
  markResourceTiming(): void {},
};

export const performance = withRefusals(own, hostModule<typeof PerfHooks>('perf_hooks').performance, 'performance');
