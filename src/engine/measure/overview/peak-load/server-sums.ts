/** The use, the requests and the ready time of each server over any range of segments. Only time in which a server was ready counts. */

import type { Micros } from '../../../../core/time.ts';
import type { Period } from '../../measured-requests.ts';
import { READY_MIN, type WindowRange } from '../server-peers.ts';
import { isServing, type PhaseSpan } from '../server-states.ts';
import type { Total, UseLog } from '../use-log.ts';
import type { PeakResource } from './peak-load-result.ts';

/** The segments from `from` up to, but without, `to`. */
export type SegmentRange = WindowRange;

/** Work without requests, such as a backup, counts as this many samples in each window. */
const SAMPLES_PER_WINDOW = 10;

/** Running totals with a row for each server, and a last row for all servers together. */
export class RunningTotals {
  readonly values: Float64Array;
  readonly rowLength: number;

  constructor(servers: number, segments: number) {
    this.rowLength = segments + 1;
    this.values = new Float64Array((servers + 1) * this.rowLength);
  }

  over(row: number, { from, to }: SegmentRange): number {
    return this.values[row * this.rowLength + to] - this.values[row * this.rowLength + from];
  }

  /** Appends the `amounts` of all servers in a segment. The segments must come in order. */
  add(segment: number, amounts: Float64Array): void {
    const { values, rowLength } = this;
    let at = segment;
    let all = 0;
    for (let server = 0; server < amounts.length; server++, at += rowLength) {
      values[at + 1] = values[at] + amounts[server];
      all += amounts[server];
    }
    values[at + 1] = values[at] + all;
  }
}

/** Where the counters of a segment are: the number of its columns, and the positions of some. A `capacity` of −1 is the time. */
interface Columns {
  readonly count: number;
  readonly counters: readonly number[];
  readonly capacity: number;
}

/**
 * Sets each server's amount in a segment: the largest of its counters, as a share of its capacity, times its `ready` time. Like the
 * other loops over all servers, it is a small function of its own, which V8 optimizes early in a short run (`npm run bench -- work`).
 */
function setAmounts(amounts: Float64Array, values: Float64Array, ready: Float64Array, columns: Columns): void {
  const { count, counters, capacity } = columns;
  for (let server = 0, at = 0; server < amounts.length; server++, at += count) {
    let most = 0;
    for (let i = 0; i < counters.length; i++) most = Math.max(most, values[at + counters[i]]);
    const available = capacity < 0 ? ready[server] : values[at + capacity];
    amounts[server] = available > 0 ? (most * ready[server]) / available : 0;
  }
}

/** Sets each server's time in a segment to its length if it is nearly all in the server's `spans`, and else to 0. `first`: by server, the spans that have ended. */
function setTimes(
  times: Float64Array,
  { start, end }: Period,
  spans: readonly (readonly Period[])[],
  first: number[],
): void {
  for (let server = 0; server < times.length; server++) {
    const own = spans[server];
    let time = 0;
    while (first[server] < own.length && own[first[server]].end <= start) first[server]++;
    for (let i = first[server]; i < own.length && own[i].start < end; i++)
      time += Math.min(end, own[i].end) - Math.max(start, own[i].start);
    times[server] = time >= READY_MIN * (end - start) ? end - start : 0;
  }
}

/** `amounts`: the use times the time. For `requests`, their number. */
export interface ResourceSums extends PeakResource {
  readonly amounts: RunningTotals;
}

/** The estimate for a saturated server may exceed its cores a little. */
const OVERBOOKED = 1.1;

export class ServerSums {
  readonly log: UseLog;
  /** The number of servers, which is also the row of all of them. */
  readonly all: number;
  readonly whole: SegmentRange;
  readonly ready: RunningTotals;
  readonly requests: RunningTotals;
  readonly cpu: RunningTotals;
  /** The requests that arrived or were served, whichever is more. An overloaded replica serves few. */
  readonly offered: RunningTotals;
  private readonly readyTimes: readonly Float64Array[];

  /** `spans`: the states of each server. */
  constructor(log: UseLog, spans: readonly (readonly PhaseSpan[])[]) {
    this.log = log;
    this.all = spans.length;
    this.whole = { from: 0, to: log.segments.length };
    this.readyTimes = this.timesIn(spans);
    // In skipped time, a machine whose use is not known yet has no `onTime`. This share of itself is then 0, and otherwise 1.
    this.ready = this.totalsOf(['onTime'], 'onTime');
    this.requests = this.totalsOf(['requests']);
    this.offered = log.service.holdsData ? this.totalsOf(['requests', 'arrived']) : this.requests;
    this.cpu = this.totalsOf(['busy'], 'available');
  }

  /** Those that were used at all, with the requests last. */
  resources(): ResourceSums[] {
    const { service, totals } = this.log;
    const { holdsData, hasBandwidth, slotsAre, connections = [] } = service;
    const ofDisk: Total[] = ['diskBusy', 'diskOccupied', ...(slotsAre === 'disk' ? (['slotsTaken'] as const) : [])];
    const all: (ResourceSums | false | undefined)[] = [
      { resource: 'CPU', amounts: this.cpu },
      holdsData && { resource: 'thread', amounts: this.totalsOf(['thread'], 'onTime') },
      holdsData && { resource: 'disk', amounts: this.totalsOf(ofDisk, 'onTime') },
      hasBandwidth && { resource: 'bandwidth', amounts: this.totalsOf(['sending', 'receiving'], 'onTime') },
      !slotsAre && !holdsData && { resource: 'slots', amounts: this.totalsOf(['slotsTaken'], 'slotsAvailable') },
      ...connections.map(({ heldTime: _, ...ends }, i) => ({
        resource: 'connections' as const,
        ...ends,
        amounts: this.totalsOfColumns([totals.length + i], -1),
      })),
      { resource: 'requests', amounts: this.requests },
    ];
    return all.flatMap((each) => (each && each.amounts.over(this.all, this.whole) > 0 ? each : []));
  }

  start({ from }: SegmentRange): Micros {
    return this.log.segments[from].start;
  }

  end({ to }: SegmentRange): Micros {
    return this.log.segments[to - 1].end;
  }

  length(range: SegmentRange): Micros {
    return this.end(range) - this.start(range);
  }

  /** The mean number of requests that waited at a server. */
  waiting(server: number, range: SegmentRange): number {
    return this.counted('waited', server, range) / this.length(range);
  }

  /** Extrapolated work is booked in portions, so a short period can get more than its cores could do. Its use is then unknown. */
  isOverbooked(server: number, range: SegmentRange): boolean {
    return this.counted('busy', server, range) > OVERBOOKED * this.counted('available', server, range);
  }

  private counted(total: Total, server: number, range: SegmentRange): number {
    const { segments, columns, totals } = this.log;
    const at = server * columns + totals.indexOf(total);
    let sum = 0;
    for (let k = range.from; k < range.to; k++) sum += segments[k].values[at];
    return sum;
  }

  /** The mean while the server was ready; 0 if it never was. */
  meanOf(totals: RunningTotals, row: number, range: SegmentRange): number {
    const ready = this.ready.over(row, range);
    return ready > 0 ? totals.over(row, range) / ready : 0;
  }

  isReady(server: number, range: SegmentRange): boolean {
    return 2 * this.ready.over(server, range) > this.length(range);
  }

  /** The servers that were ready for most of the range. */
  readyIn(range: SegmentRange): number[] {
    const servers: number[] = [];
    const half = this.length(range) / 2;
    for (let server = 0; server < this.all; server++) if (this.ready.over(server, range) > half) servers.push(server);
    return servers;
  }

  /** The requests of a ready server on average. */
  meanRequests(range: SegmentRange): number {
    return this.meanOf(this.offered, this.all, range) * this.length(range);
  }

  /** How many independent samples the use of a row rests on. Its relative error falls with their square root. */
  samples(row: number, range: SegmentRange): number {
    const { start, end, count } = this.log.windows;
    const windows = (count * this.length(range)) / (end - start);
    return Math.max(this.offered.over(row, range), this.meanRequests(range), SAMPLES_PER_WINDOW * windows);
  }

  /** The ready time by segment and server. A segment counts whole or not at all. */
  private timesIn(spans: readonly (readonly PhaseSpan[])[]): Float64Array[] {
    const accepted = spans.map((own) => own.filter(({ state }) => isServing(state)));
    const first = accepted.map(() => 0);
    const all = new Float64Array(this.log.segments.length * this.all);
    return this.log.segments.map((segment, k) => {
      const times = all.subarray(k * this.all, (k + 1) * this.all);
      setTimes(times, segment, accepted, first);
      return times;
    });
  }

  /** With a `capacity`, the counters are taken as a share of it, times the ready time. */
  private totalsOf(counters: readonly Total[], capacity?: Total): RunningTotals {
    const { totals } = this.log;
    return this.totalsOfColumns(
      counters.map((counter) => totals.indexOf(counter)),
      capacity === undefined ? -1 : totals.indexOf(capacity),
    );
  }

  private totalsOfColumns(counters: readonly number[], capacity: number): RunningTotals {
    const { segments, columns: count } = this.log;
    const columns = { count, counters, capacity };
    const sums = new RunningTotals(this.all, segments.length);
    const amounts = new Float64Array(this.all);
    for (let k = 0; k < segments.length; k++) {
      setAmounts(amounts, segments[k].values, this.readyTimes[k], columns);
      sums.add(k, amounts);
    }
    return sums;
  }
}
