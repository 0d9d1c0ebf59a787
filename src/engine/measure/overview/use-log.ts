/**
 * The counters of every server of a service in *segments*: equal windows, which are cut further at events. The log asks for a look only
 * at planned changes, since each look ends a segment of a fast-forward. It spreads what was counted between two readings evenly.
 */

import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Period } from '../measured-requests.ts';
import { type Windows, windowsOf } from '../windows.ts';
import type { ObservedServers, ServerCounters } from './observed-servers.ts';

export type Total = keyof ServerCounters;

export interface UseSegment {
  readonly start: Micros;
  end: Micros;
  readonly window: number;
  /** It begins at a fault, a planned change, or a change of the ready servers or the leader. */
  followsEvent: boolean;
  /** By server and column: what was counted in it. For `leads`, the integral. */
  readonly values: Float64Array;
}

const WINDOWS = { most: 100, least: 10 };
/** A service with more servers gets fewer windows, so that its log stays this small. */
const CELLS_MAX = 100_000;
/** The same for the cuts at each kind of event. Later events of that kind are resolved only to a window. */
const CUTS = { cells: 10_000, least: 10 };
/** One skip can cover many windows, so a run with skips is read this often in a window. Little is then spread over skipped time. */
const READINGS_WITH_SKIPS = 16;

const TOTALS: readonly Total[] = [
  'leads',
  'busy',
  'available',
  'slotsTaken',
  'slotsAvailable',
  'diskBusy',
  'onTime',
  'waited',
  'queued',
  'requests',
  'arrived',
];

/** The estimate for skipped requests is revised with later samples, so a reading may fall a little. */
function addGrowth(values: Float64Array, before: Float64Array, readings: Float64Array, share: number): void {
  for (let i = 0; i < values.length; i++) values[i] += share * Math.max(0, readings[i] - before[i]);
}

function keepLargest(before: Float64Array, readings: Float64Array): void {
  for (let i = 0; i < before.length; i++) before[i] = Math.max(before[i], readings[i]);
}

export class UseLog {
  readonly service: ObservedServers;
  readonly windows: Windows;
  /** The first columns. Those of the service's `connections` follow. */
  readonly totals: readonly Total[];
  readonly columns: number;
  /** They tile the measured period once it has ended. */
  readonly segments: UseSegment[] = [];
  private readonly served: (node: NodeId) => number;
  private readonly step: Micros;
  /** Those still to come, the latest first. */
  private readonly plannedTimes: Micros[];
  private readonly cutsLeft: Record<'fault' | 'servers', number>;
  /** By server and column: the largest of the earlier readings, and the last one. */
  private readonly before: Float64Array;
  private readonly readings: Float64Array;
  private readAt: Micros | undefined = undefined;
  private nextReading = Number.NEGATIVE_INFINITY;

  /** `served`: the requests that a node has had so far. The log is also cut at the `plannedTimes`. */
  constructor(
    service: ObservedServers,
    period: Period,
    served: (node: NodeId) => number,
    hasSkips: boolean,
    plannedTimes: readonly Micros[] = [],
  ) {
    const { nodes, hasBandwidth, holdsData, connections = [] } = service;
    const count = [WINDOWS.most, 50, 20].find((each) => each * nodes.length <= CELLS_MAX) ?? WINDOWS.least;
    const cuts = nodes.length === 0 ? 0 : Math.max(CUTS.least, Math.floor(CUTS.cells / nodes.length));
    this.service = service;
    this.served = served;
    this.windows = windowsOf(period, count);
    this.step = hasSkips ? (period.end - period.start) / count / READINGS_WITH_SKIPS : Number.POSITIVE_INFINITY;
    this.totals = TOTALS.concat(
      hasBandwidth ? ['sending', 'receiving'] : [],
      holdsData ? ['diskOccupied', 'thread'] : [],
    );
    this.columns = this.totals.length + connections.length;
    this.plannedTimes = [...new Set(plannedTimes.map(Math.round))]
      .filter((time) => time > period.start && time < period.end)
      .sort((a, b) => a - b)
      .slice(0, cuts)
      .reverse();
    this.cutsLeft = { fault: cuts, servers: cuts };
    this.before = new Float64Array(nodes.length * this.columns);
    this.readings = new Float64Array(this.before.length);
    this.open(period.start, false);
  }

  get nextLook(): Micros {
    return this.plannedTimes[this.plannedTimes.length - 1] ?? Number.POSITIVE_INFINITY;
  }

  look(now: Micros): void {
    if (now >= this.nextReading) this.read(now);
  }

  /** To be called within the event, whose time is `now`. */
  cut(now: Micros, kind: 'fault' | 'servers'): void {
    if (this.readAt === undefined || now < this.readAt || now >= this.windows.end || this.cutsLeft[kind] === 0) return;
    if (now > this.readAt) this.read(now);
    const last = this.segments[this.segments.length - 1];
    if (last.start === now) last.followsEvent = true;
    else {
      last.end = now;
      this.open(now, true);
      this.cutsLeft[kind]--;
    }
  }

  private open(start: Micros, isAtEvent: boolean): void {
    const { windows, plannedTimes } = this;
    const isPlanned = plannedTimes[plannedTimes.length - 1] === start;
    if (isPlanned) plannedTimes.pop();
    const window = windows.at(start);
    this.segments.push({
      start,
      end: Math.min(windows.bound(window + 1), plannedTimes[plannedTimes.length - 1] ?? windows.end),
      window,
      followsEvent: isAtEvent || isPlanned,
      values: new Float64Array(this.before.length),
    });
  }

  private read(now: Micros): void {
    const { segments, before, readings, windows } = this;
    const since = this.readAt ?? now;
    this.readCounters(now - since);
    for (let from = since; from < Math.min(now, windows.end); ) {
      const { end, values } = segments[segments.length - 1];
      // The last segment takes what was counted after the period.
      const until = end >= windows.end ? now : Math.min(now, end);
      const share = (until - from) / (now - since);
      addGrowth(values, before, readings, share);
      from = until;
      if (until === end && end < windows.end) this.open(end, false);
    }
    keepLargest(before, readings);
    this.readAt = now;
    const next = Math.min(segments[segments.length - 1].end, now + this.step);
    this.nextReading = now >= windows.end ? Number.POSITIVE_INFINITY : next;
  }

  private readCounters(elapsed: Micros): void {
    const { service, readings, totals, columns } = this;
    for (let server = 0, at = 0; server < service.nodes.length; server++) {
      const counters = service.counters(server);
      // In the order of `totals`. A look-up by a computed name would allocate each number.
      readings[at++] += counters.leads * elapsed;
      readings[at++] = counters.busy;
      readings[at++] = counters.available;
      readings[at++] = counters.slotsTaken;
      readings[at++] = counters.slotsAvailable;
      readings[at++] = counters.diskBusy;
      readings[at++] = counters.onTime;
      readings[at++] = counters.waited;
      readings[at++] = counters.queued;
      readings[at++] = counters.requests ?? this.served(service.nodes[server]);
      readings[at++] = counters.arrived;
      for (let i = TOTALS.length; i < totals.length; i++) readings[at++] = counters[totals[i]] ?? 0;
      for (let i = totals.length; i < columns; i++)
        readings[at++] = service.connections?.[i - totals.length].heldTime(server) ?? 0;
    }
  }
}
