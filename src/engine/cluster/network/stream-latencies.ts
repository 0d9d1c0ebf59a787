/**
 * The arrival times of messages that follow each other closely on one stream. If each drew its own latency and waited for the slowest
 * before it, the latency would grow with the rate. Two rules keep it as stated:
 *
 * - Arrival events may overtake each other, and each delivers the oldest message. That keeps the order and the mean.
 * - A *train* of consecutive messages shares one draw, as packets that meet the same queues do. That keeps the percentiles, which the first
 *   rule alone would pull towards the mean. Its length is a count that is fixed before the draw. With a fixed duration, a closed loop
 *   would put more messages into the fast trains.
 */
import { type Micros, wholeMicros } from '../../../core/time.ts';
import type { Impairments } from './impairments.ts';
import type { Link } from './link.ts';
import type { FlowNumber, FlowTable } from './tables/flow-table.ts';

/** A train is planned to last this many times `Link.jitter`, so that even at the p99 most of it has arrived before the next one can overtake. */
const TRAIN_JITTERS = 4;
/** A train ends early after this many times its planned duration, because the rate has dropped. */
const OVERRUN_MAX = 8;

class Train {
  latency = 0;
  length = 0;
  sent = 0;
  startedAt: Micros = 0;
  duration: Micros = 0;
  /** The version of the impairments that `duration` and `latency` include. */
  version = -1;
  /** On a link with a bandwidth: when the stream's last message is on the line. */
  onLineAt = 0;
}

export class StreamLatencies {
  private readonly table: FlowTable;
  private readonly impairments: Impairments;
  /** The latest train of each flow that has needed one. */
  private readonly trains = new Map<FlowNumber, Train>();

  constructor(table: FlowTable, impairments: Impairments) {
    this.table = table;
    this.impairments = impairments;
  }

  /** The machine time of the arrival event for a message that is handed to `link` now. */
  arrival(flow: FlowNumber, link: Link, now: Micros, bytes: number): Micros {
    const train = this.trains.get(flow) ?? this.add(flow);
    const isBehind = train.onLineAt > now && this.table.ends.inFlight(flow) > 0;
    const sending = isBehind ? link.sendingAfter(train.onLineAt, now, bytes) : link.sending(now, bytes);
    train.onLineAt = isBehind && sending > 0 ? Math.max(train.onLineAt, now + sending) : now + sending;
    if (sending > 0) this.table.flows[flow].noteQueued(train.onLineAt);
    const isOver = train.sent === train.length || now - train.startedAt > OVERRUN_MAX * train.duration;
    if (isOver || train.version !== this.impairments.version) this.startNext(flow, link, train, now);
    train.sent++;
    // A rare delay that outlasts a train is a stall, and holds up the messages behind it.
    return Math.max(wholeMicros(train.onLineAt + train.latency), this.table.ends.lastArrival(flow) - train.duration);
  }

  /** Forgets the messages in flight, whose arrivals have been scheduled anew. */
  forget(flow: FlowNumber): void {
    this.trains.delete(flow);
  }

  private add(flow: FlowNumber): Train {
    const train = new Train();
    this.trains.set(flow, train);
    return train;
  }

  /** The length follows from the rate of the last train. It at most doubles, because a burst says little about the rate. */
  private startNext(flow: FlowNumber, link: Link, train: Train, now: Micros): void {
    const { version } = this.impairments;
    const { ends } = this.table;
    if (train.version !== version) train.duration = wholeMicros(TRAIN_JITTERS * link.jitter());
    const atLastRate = Math.floor((train.sent * train.duration) / Math.max(1, now - train.startedAt));
    const isBusy = ends.inFlight(flow) > 0 || (ends.busy(flow) && atLastRate > 1);
    ends.setBusy(flow, isBusy);
    train.length = isBusy ? Math.max(1, Math.min(atLastRate, 2 * train.sent)) : 1;
    train.sent = 0;
    train.startedAt = now;
    train.version = version;
    train.latency = link.travel();
  }
}
