/** Computes the frame to draw at one moment of a trace segment. */

import { lastIndex } from '../core/first-index.ts';
import type { Micros } from '../core/time.ts';
import type { FaultState, MachineView, SentMessage, ShownCall, Since, TraceSegment } from './engine/trace-segment.ts';

/** A position in a run: a number of events, and a simulated time, which also advances between events. */
export interface Moment {
  readonly event: number;
  readonly time: Micros;
}

/** A message in flight. */
export interface VisibleMessage {
  readonly flight: SentMessage;
  /** 0 at the sender, 1 at the receiver. */
  readonly share: number;
  /** Something holds it up at its sender. */
  readonly isHeld?: true;
  /** 1 as it gets lost, down to 0 as it is forgotten; absent while it flies. */
  readonly fading?: number;
  /** See `Hop`. Only clips have these two. */
  readonly turn?: number;
  readonly isRepeated?: boolean;
}

export interface Frame {
  readonly time: Micros;
  /** By machine of the layout. */
  readonly views: readonly MachineView[];
  readonly faultState: FaultState;
  readonly flights: readonly VisibleMessage[];
  /** Those that wait, and those answered a moment ago. */
  readonly calls: readonly ShownCall[];
}

/** What is lost at once is seen to get as far as this. */
const HALF_WAY = 0.55;
/** An answer is shown for this multiple of a message's flight time. */
const ANSWER_STAYS = 3;

/** `usual`: the typical message latency. A message that was lost at once is shown leaving for that long. */
export function frameAt(segment: TraceSegment, { event, time }: Moment, usual: Micros): Frame {
  return {
    time,
    views: segment.views.map((changes) => valueAt(changes, event)),
    faultState: valueAt(segment.faultState, event),
    flights: segment.flights.flatMap((flight) => seenAt(flight, event, time, usual) ?? []),
    calls: segment.calls.flatMap((call) => {
      const { madeBy, endedBy = Infinity, endedAt = Infinity } = call;
      if (madeBy > event) return [];
      // At this point of the run, the call has no outcome yet.
      if (endedBy > event) return { id: call.id, from: call.from, text: call.text, madeBy };
      return time < endedAt + ANSWER_STAYS * usual ? call : [];
    }),
  };
}

/** The value that holds after `event` events. The first holds from the beginning. */
export function valueAt<T>(changes: readonly Since<T>[], event: number): T {
  return changes[lastIndex(changes, (change) => change.event <= event)].value;
}

function seenAt(flight: SentMessage, event: number, time: Micros, usual: Micros): VisibleMessage | undefined {
  const { sent, sentBy, leaves = sent, ended = leaves + usual, endedBy = Infinity, lost } = flight;
  if (sentBy > event) return undefined;
  const arrives = ended > sent;
  if (endedBy > event && time < leaves) return { flight, share: 0, isHeld: true };
  if (endedBy > event) return { flight, share: arrives ? Math.min((time - leaves) / (ended - leaves), 1) : 0 };
  if (lost === undefined) return undefined;
  // What is lost as it is sent is still seen to leave.
  const lostAt = arrives ? ended : sent + usual * HALF_WAY;
  if (time < lostAt) return { flight, share: Math.max(time - sent, 0) / usual };
  const fading = 1 - (time - lostAt) / usual;
  const share = !arrives ? HALF_WAY : leaves > sent ? 0 : 1;
  return fading > 0 ? { flight, share, fading } : undefined;
}
