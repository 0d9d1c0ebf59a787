/**
 * The displayed content of a run, as plain data. A *trace segment* is a self-contained range of events: the state at
 * its start, and every later change with its event number. The page caches a few segments and can seek forwards or
 * backwards to any event in them. Other segments are recorded again from the start of the run, with the same result
 * each time.
 */

import type { Micros } from '../../core/time.ts';
import type { ServiceStatus } from '../../services/service-status.ts';

/** Events of a segment; the last of a run may have fewer. Few, since the first picture waits for the first segment. */
export const SEGMENT_EVENTS = 2000;

/** Who is there, the same all through a run. */
export interface RunLayout {
  readonly machines: readonly ShownMachine[];
  /** Machines that are there as well and are not shown: a picture of thousands shows nobody. */
  readonly unseen: number;
  /** Stores that take calls. */
  readonly stores: readonly string[];
  /** Calendar times; before 0 the cluster warms up. */
  readonly start: Micros;
  readonly end: Micros;
}

/** A machine. Its place in `RunLayout.machines` names it everywhere else. */
export interface ShownMachine {
  readonly name: string;
  readonly zone: string;
  readonly isServer: boolean;
}

/** How a machine stands between two of its events. */
export interface MachineView {
  /** `off`: nobody wants it now, as a server that an autoscaler has sent away. */
  readonly power: 'up' | 'down' | 'paused' | 'off';
  readonly parts: readonly ServiceStatus[];
}

/** A message. Events count from 1; `sent` and `ended` are calendar times. */
export interface SentMessage {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  /** Its fields, for people. */
  readonly text: string;
  readonly sent: Micros;
  readonly sentBy: number;
  /** Messages of its kind that its link had taken in the same microsecond, before it. */
  readonly before: number;
  /** Absent while it is under way at the end of the segment; the next one knows. */
  ended?: Micros;
  endedBy?: number;
  /** When it gets on, if something holds it up where it was sent; see `markDelayedMessages`. */
  leaves?: Micros;
  /** Why it was lost. */
  lost?: string;
}

/** A call of a client. */
export interface ShownCall {
  readonly id: string;
  readonly from: number;
  /** `write of 3 to k1`. */
  readonly text: string;
  readonly madeBy: number;
  endedBy?: number;
  endedAt?: Micros;
  outcome?: 'ok' | 'fail' | 'info';
  /** What was read, or why it failed. */
  answer?: string;
}

/** The faults that are active, and who cannot reach whom because of them. */
export interface FaultState {
  readonly faults: readonly {
    readonly name: string;
    readonly kind: string;
    readonly text: string;
    readonly at: readonly number[];
  }[];
  /** Pairs of servers that both run. */
  readonly cut: readonly (readonly [number, number])[];
}

/** Something that holds from an event on. */
export interface Since<T> {
  readonly event: number;
  readonly value: T;
}

export interface TraceSegment {
  readonly number: number;
  /** Events before it. */
  readonly first: number;
  /** `times[i]` is the calendar time after `first + i` events. */
  readonly times: Float64Array;
  /** `fingerprints[i]`: of the run up to there. */
  readonly fingerprints: readonly string[];
  /** By machine, ascending; the first holds when the segment opens. */
  readonly views: readonly (readonly Since<MachineView>[])[];
  readonly faultState: readonly Since<FaultState>[];
  /** By `sentBy`; those under way when it opens come first. */
  readonly flights: readonly SentMessage[];
  readonly calls: readonly ShownCall[];
  /** The run ends with it. */
  readonly isLast: boolean;
}
