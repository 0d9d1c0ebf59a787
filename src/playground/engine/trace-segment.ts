/**
 * The displayed content of a run, as plain data. A *trace segment* is a self-contained range of events: the state at
 * its start, and every later change with its event number. The page caches a few segments and can seek forwards or
 * backwards to any event in them. Other segments are recorded again from the start of the run, with the same result
 * each time.
 */

import type { Micros } from '../../core/time.ts';
import type { FaultEffects } from '../../engine/kernel/observations/fault-effects.ts';
import type { ServiceStatus } from '../../engine/service-runtime/service-status.ts';

/**
 * The number of events in a segment; the last of a run may have fewer. It is small because the first frame waits for
 * the first segment.
 */
export const SEGMENT_EVENTS = 2000;

/** The machines of a run, which do not change during it. */
export interface RunLayout {
  readonly machines: readonly ShownMachine[];
  /** The number of further machines that are not shown, because a picture of thousands would be unreadable. */
  readonly unseen: number;
  /** In the order of the rows; every machine is in one. Empty unless several services run on different nodes. */
  readonly tiers: readonly ShownTier[];
  /** Stores that take calls. */
  readonly stores: readonly string[];
  /** Simulated times. The warm-up lies before 0. */
  readonly start: Micros;
  readonly end: Micros;
  /** Present if the only service is a pool. */
  readonly pool?: ShownPool;
  readonly ring?: ShownRing;
}

export interface ShownPool {
  readonly balancer: string;
  /** The requests that a server can hold, queued or in progress. */
  readonly capacity: number;
  /** The places of its servers and of its clients, without those of other machines such as the control plane. */
  readonly places: readonly number[];
}

/** A hash ring. Positions are shares of a full turn. */
export interface ShownRing {
  /** Ascending, each with the place of its server. */
  readonly points: readonly { readonly turn: number; readonly place: number }[];
  /** By the number of the key. */
  readonly keys: readonly number[];
}

/** The machines that run the same services, or the clients. */
export interface ShownTier {
  readonly title: string;
  readonly services: readonly string[];
  /** The kinds of its services, and the services that it calls. */
  readonly kind: string;
  readonly calls: readonly string[];
  /** 0 for clients, 1 for the services that only clients call, and so on. */
  readonly depth: number;
  readonly places: readonly number[];
  /** The number of its machines that are not shown. */
  readonly unseen: number;
}

/** A machine. Its place in `RunLayout.machines` names it everywhere else. */
export interface ShownMachine {
  readonly name: string;
  readonly zone: string;
  readonly isServer: boolean;
}

/** The state of a machine between two of its events. */
export interface MachineView {
  /** `off`: the machine is not needed now, like a server that an autoscaler has stopped. */
  readonly power: 'up' | 'down' | 'paused' | 'off';
  readonly parts: readonly ServiceStatus[];
}

/** A message. Events count from 1; `sent` and `ended` are simulated times. */
export interface SentMessage {
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly kind: string;
  /** Its fields, as readable text. */
  readonly text: string;
  readonly sent: Micros;
  readonly sentBy: number;
  /** Messages of its kind that its link had taken in the same microsecond, before it. */
  readonly before: number;
  /** Absent if the message is still in flight at the end of the segment. A later segment has the time. */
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

/** The active faults, and the pairs of machines that they disconnect. */
export interface FaultState {
  readonly faults: readonly {
    readonly name: string;
    readonly kind: string;
    readonly effects?: FaultEffects;
    readonly text: string;
    readonly at: readonly number[];
  }[];
  /** Pairs of servers that both run. */
  readonly cut: readonly (readonly [number, number])[];
}

/** A value that applies from an event onwards. */
export interface Since<T> {
  readonly event: number;
  readonly value: T;
}

export interface TraceSegment {
  readonly number: number;
  /** Events before it. */
  readonly first: number;
  /** `times[i]` is the simulated time after `first + i` events. */
  readonly times: Float64Array;
  /** `fingerprints[i]`: of the run up to there. */
  readonly fingerprints: readonly string[];
  /** By machine, ascending; the first holds when the segment opens. */
  readonly views: readonly (readonly Since<MachineView>[])[];
  readonly faultState: readonly Since<FaultState>[];
  /** Ordered by `sentBy`. Messages that are in flight when the segment begins come first. */
  readonly flights: readonly SentMessage[];
  readonly calls: readonly ShownCall[];
  /** The run ends with it. */
  readonly isLast: boolean;
}
