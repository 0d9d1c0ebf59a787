/**
 * Streams, as in TCP between two processes: in order, exactly once, until the connection breaks; then the messages in
 * flight are lost, both sides are notified (each at its own time), and the next message opens a new connection.
 *
 * Recovery is go-back-N: a message that is lost (by chance, by a partition, at a machine without power) holds up those
 * behind it; a retransmission carries all of them, with the loss probability of one packet. Timeouts double from try to
 * try (RFC 6298 §5).
 *
 * How a side learns of a break:
 * - its own timeout: nothing got through for `userTimeout`;
 * - the peer's operating system says so: at once if only the process ended (stop, halt), or when a machine that lost its
 *   power is back and gets a packet of a connection that it does not know (RFC 9293 §3.10.7.1: reset);
 * - the peer opens a new connection, or a fault resets it;
 * - keep-alive: a side that was idle learns within `userTimeout` as well.
 *
 * What a dead process left on the wire still arrives, before its peer hears of the end. Not modelled: the handshake
 * (a connection opens with its first message), windows, congestion, fast retransmit, bandwidth of retransmissions.
 */

import { MILLISECOND, type Micros, SECOND, wholeMicros } from '../../../core/time.ts';
import type { HandlerId, Kernel } from '../../kernel/kernel.ts';
import type { Correspondent, Endpoint, Receiver } from './endpoint.ts';
import type { Impairments } from './impairments.ts';
import type { DropReason, MessageObserver } from './message-observer.ts';
import { CLOSED, type ConnectionTable, ESTABLISHED, NONE, OPEN } from './tables/connection-table.ts';
import { type FlowNumber, type FlowTable, reverseOf } from './tables/flow-table.ts';

export class StreamTransport {
  private readonly kernel: Kernel;
  private readonly table: FlowTable;
  private readonly flows: FlowTable['flows'];
  private readonly ends: ConnectionTable;
  private readonly incarnations: readonly (Correspondent | undefined)[];
  private readonly impairments: Impairments;
  private readonly observer: MessageObserver;
  private readonly receiver: Receiver;
  private readonly options: StreamOptions;
  private readonly arrival: HandlerId;
  private readonly retry: HandlerId;
  private readonly reset: HandlerId;

  constructor(
    kernel: Kernel,
    table: FlowTable,
    incarnations: readonly (Correspondent | undefined)[],
    impairments: Impairments,
    observer: MessageObserver,
    receiver: Receiver,
    options: StreamOptions,
  ) {
    this.kernel = kernel;
    this.table = table;
    this.flows = table.flows;
    this.ends = table.ends;
    this.incarnations = incarnations;
    this.impairments = impairments;
    this.observer = observer;
    this.receiver = receiver;
    this.options = options;
    const receiverOf = (flow: FlowNumber): number => table.flows[flow].to.plan.id;
    const senderOf = (flow: FlowNumber): number => table.flows[flow].from.plan.id;
    this.arrival = kernel.register(
      (flow, generation) => this.arrive(flow, generation),
      { name: 'message', node: receiverOf },
      (arriving, count) => table.prefetchArrivals(arriving, count, incarnations),
    );
    this.retry = kernel.register((flow) => this.retryTimerFires(flow), { name: 'retransmission', node: senderOf });
    this.reset = kernel.register((flow) => this.resetArrives(flow), { name: 'reset', node: senderOf });
  }

  /** This and `arrive` are the fast path, for a message that is alone on a healthy connection. The rules are in the `…InGeneral` methods. */
  send(flow: FlowNumber, payload: unknown, bytes: number): void {
    const { kernel, ends } = this;
    const time = ends.isIdle(flow) ? this.table.travel(flow) : -1;
    if (time < 0) this.sendInGeneral(flow, payload, bytes);
    else {
      const arrives = ends.launchAlone(flow, payload, kernel.machineNow, wholeMicros(time));
      kernel.postAt(arrives, this.arrival, flow, ends.generation(flow));
    }
  }

  private arrive(flow: FlowNumber, generation: number): void {
    const { table, ends } = this;
    const to = this.incarnations[table.receiver(flow)];
    if (to === undefined || this.impairments.active.length > 0 || !ends.isAlone(flow, generation)) {
      this.arriveInGeneral(flow, generation);
      return;
    }
    const from = table.sender(flow);
    to.answer = from === to.self ? flow : reverseOf(flow);
    this.receiver.message(to, from, ends.arriveAlone(flow));
  }

  private sendInGeneral(flow: FlowNumber, payload: unknown, bytes: number): void {
    const { kernel, table, ends } = this;
    if (ends.unaware(flow)) {
      this.observer.dropped(table.receiver(flow), payload, 'connection broken');
      return;
    }
    if (ends.connection(flow) <= CLOSED) {
      // This also drops the messages that a previous incarnation of this process left on the wire.
      this.dropUndelivered(flow, 'connection broken');
      ends.setConnection(flow, OPEN);
    }
    ends.push(flow, payload);
    if (ends.length(flow) === 1) ends.setWaitingSince(flow, kernel.machineNow);
    else if (ends.length(flow) - 1 > ends.inFlight(flow)) return;
    const time = table.travel(flow);
    if (time >= 0) {
      this.launch(flow, time);
      return;
    }
    const { link } = this.flows[flow];
    if (link.blocked() || link.drawLoss()) this.stall(flow);
    else this.launch(flow, link.transit(kernel.machineNow, bytes));
  }

  /** Puts the oldest waiting message on the wire. */
  private launch(flow: FlowNumber, transit: number): void {
    const { kernel, ends } = this;
    const now = kernel.machineNow;
    const arrives = Math.max(now + Math.round(transit), ends.lastArrival(flow));
    ends.launch(flow, arrives);
    kernel.postAt(arrives, this.arrival, flow, ends.generation(flow));
  }

  /** In a large cluster each object costs a cache miss, so a `Flow` is read only if the message is impaired. */
  private arriveInGeneral(flow: FlowNumber, generation: number): void {
    const { kernel, table, flows, ends } = this;
    if (generation !== ends.generation(flow)) return;
    // A running process implies a machine with power.
    let to = this.incarnations[table.receiver(flow)];
    if (
      (this.impairments.active.length > 0 && flows[flow].link.blocked()) ||
      (to === undefined && flows[flow].to.dead)
    ) {
      if (ends.orphan(flow)) {
        this.dropUndelivered(flow, flows[flow].to.dead ? 'node down' : 'partition');
        return;
      }
      ends.takeBack(flow, kernel.machineNow);
      this.stall(flow);
      return;
    }
    if (to === undefined) {
      this.refuse(flow);
      return;
    }
    const back = table.back(flow);
    if (!ends.orphan(flow)) {
      if (back !== flow && ends.unaware(back)) {
        this.notifyDisconnected(back);
        // The notification may make the receiver halt, or bring its node down.
        to = this.incarnations[table.receiver(flow)];
        if (generation !== ends.generation(flow) || to === undefined) return;
      }
      ends.setConnection(flow, ESTABLISHED);
    }
    if (ends.length(flow) === ends.inFlight(flow)) this.stopRetransmitting(flow);
    else ends.forgetRetries(flow);
    const payload = ends.arrive(flow);
    if (ends.length(flow) > 0) ends.setWaitingSince(flow, kernel.machineNow);
    to.answer = back;
    this.receiver.message(to, table.sender(flow), payload);
  }

  private stall(flow: FlowNumber): void {
    if (this.ends.retry(flow) === 0) this.armRetry(flow);
  }

  private armRetry(flow: FlowNumber): void {
    const { kernel, ends } = this;
    const timeout = retransmissionTimeout(this.options, this.flows[flow].link.roundTrip, ends.retries(flow));
    const left = ends.waitingSince(flow) + this.options.userTimeout - kernel.machineNow;
    const delay = Math.min(timeout, left);
    ends.setRetry(flow, kernel.after(delay, this.retry, flow, ends.generation(flow)));
  }

  private retryTimerFires(flow: FlowNumber): void {
    const { ends } = this;
    ends.setRetry(flow, 0);
    const { link, to } = this.flows[flow];
    const overdue = this.kernel.machineNow - ends.waitingSince(flow) >= this.options.userTimeout;
    if (ends.unaware(flow)) {
      if (overdue) this.notifyDisconnected(flow);
      else if (!link.blocked() && !to.dead) this.sendReset(flow);
      else this.backOff(flow);
    } else if (ends.length(flow) > ends.inFlight(flow)) {
      if (overdue) this.timeOut(flow);
      else if (link.blocked() || to.dead || link.drawLoss()) this.backOff(flow);
      else {
        const transit = link.travel();
        while (ends.length(flow) > ends.inFlight(flow)) this.launch(flow, transit);
      }
    }
  }

  private backOff(flow: FlowNumber): void {
    this.ends.countRetry(flow);
    this.armRetry(flow);
  }

  /** The peer's machine is up, but the process is not running. */
  private refuse(flow: FlowNumber): void {
    this.breakBoth(flow, 'node down');
    if (this.flows[flow].from.alive) this.leaveUnaware(flow, true);
  }

  private timeOut(flow: FlowNumber): void {
    const { ends } = this;
    const back = this.table.back(flow);
    const known = ends.connection(flow) === ESTABLISHED || ends.length(back) > 0;
    const peerMustLearn = back !== flow && !ends.unaware(back) && known;
    this.breakBoth(flow, 'connection broken');
    if (peerMustLearn && this.flows[back].from.alive) this.leaveUnaware(back, false);
    this.notifyDisconnected(flow);
  }

  /**
   * A bandwidth cap or a delay on the flow's link has ended. Its messages in flight are sent again at the link's present speed, if
   * that saves more than `slack`; otherwise they would hold up all later messages. Their sizes are taken to be equal.
   */
  resendInFlight(flow: FlowNumber, slack: Micros): void {
    const { ends } = this;
    const now = this.kernel.machineNow;
    const count = ends.inFlight(flow);
    const spare = ends.lastArrival(flow) - now - slack;
    if (count === 0 || spare <= 0) return;
    const { link } = this.flows[flow];
    const backlog = link.backlog(now);
    const travel = link.travel();
    if (backlog + travel >= spare) return;
    ends.takeBack(flow, now);
    for (let sent = 1; sent <= count; sent++) this.launch(flow, travel + (backlog * sent) / count);
  }

  /** Breaks a connection from outside. Returns false if there is none. */
  cut(flow: FlowNumber): boolean {
    if (this.ends.connection(flow) <= CLOSED) return false;
    this.breakBoth(flow, 'connection broken');
    this.notifyDisconnected(flow);
    this.notifyDisconnected(reverseOf(flow));
    return true;
  }

  /** Ends the connections of a process that has died. `silently`: its machine has no power to say so. */
  ended(endpoint: Endpoint, silently: boolean): void {
    const { table, ends } = this;
    for (const flow of table.of(endpoint.id)) {
      const connection = ends.connection(flow);
      if (connection === NONE) continue;
      const back = table.back(flow);
      if (ends.orphan(back)) this.dropUndelivered(back, 'node down');
      if (back === flow) {
        this.breakBoth(flow, 'lost in the crash');
      } else if (connection === CLOSED) {
        this.dropUndelivered(flow, 'lost in the crash');
      } else if (connection === ESTABLISHED) {
        ends.setConnection(flow, CLOSED);
        this.abandon(flow);
        this.dropUndelivered(back, 'node down');
        if (this.flows[back].from.alive) this.leaveUnaware(back, !silently);
      } else {
        // The peer may still be connecting: it goes on, and gets through once the process is back.
        this.dropUndelivered(flow, 'lost in the crash');
        ends.setConnection(flow, ends.length(back) > 0 ? OPEN : CLOSED);
      }
    }
  }

  /** A dead process retransmits nothing, but its messages on the wire arrive if its peer is running. */
  private abandon(flow: FlowNumber): void {
    const { ends } = this;
    const { to } = this.flows[flow];
    if (ends.inFlight(flow) === 0 || !to.alive) {
      this.dropUndelivered(flow, 'lost in the crash');
      return;
    }
    while (ends.length(flow) > ends.inFlight(flow)) this.observer.dropped(to.id, ends.pop(flow), 'lost in the crash');
    this.stopRetransmitting(flow);
    ends.setUnaware(flow, false);
    ends.setOrphan(flow, true);
  }

  /** This side's connection is gone; it will find out. `resetSent`: the peer's machine tells it right now. */
  private leaveUnaware(flow: FlowNumber, resetSent: boolean): void {
    const { ends } = this;
    ends.setUnaware(flow, true);
    ends.forgetRetries(flow);
    ends.setWaitingSince(flow, this.kernel.machineNow);
    if (resetSent) this.sendReset(flow);
    else this.armRetry(flow);
  }

  /** The peer's machine sends a reset, behind everything that is still on the wire. */
  private sendReset(flow: FlowNumber): void {
    const { kernel, ends } = this;
    const back = this.table.back(flow);
    const { link } = this.flows[back];
    if (link.blocked()) {
      this.backOff(flow);
      return;
    }
    const now = kernel.machineNow;
    const arrives = Math.max(now + Math.round(link.travel()), ends.lastArrival(back));
    ends.setRetry(flow, kernel.after(arrives - now, this.reset, flow, ends.generation(flow)));
  }

  private resetArrives(flow: FlowNumber): void {
    this.ends.setRetry(flow, 0);
    if (this.flows[this.table.back(flow)].link.blocked()) this.backOff(flow);
    else this.notifyDisconnected(flow);
  }

  /** The sender of the flow learns that its connection is broken. */
  private notifyDisconnected(flow: FlowNumber): void {
    const { ends } = this;
    this.stopRetransmitting(flow);
    ends.setUnaware(flow, false);
    const back = this.table.back(flow);
    if (ends.orphan(back)) this.dropUndelivered(back, 'connection broken');
    const { from, to } = this.flows[flow];
    if (from.life !== undefined) this.receiver.disconnected(from.life, to.id);
  }

  private breakBoth(flow: FlowNumber, reason: DropReason): void {
    const { ends } = this;
    ends.setConnection(flow, CLOSED);
    this.dropUndelivered(flow, reason);
    const back = this.table.back(flow);
    // A side that has yet to learn of an earlier break has nothing in flight, and keeps its deadline.
    if (back !== flow && !ends.unaware(back)) this.dropUndelivered(back, reason);
  }

  /** Drops every message that was sent and not delivered. */
  private dropUndelivered(flow: FlowNumber, reason: DropReason): void {
    const { ends } = this;
    ends.takeBack(flow, this.kernel.machineNow);
    while (ends.length(flow) > 0) this.observer.dropped(this.table.receiver(flow), ends.shift(flow), reason);
    this.stopRetransmitting(flow);
    ends.setUnaware(flow, false);
    ends.setOrphan(flow, false);
  }

  private stopRetransmitting(flow: FlowNumber): void {
    const { ends } = this;
    if (ends.retry(flow) !== 0) {
      this.kernel.cancel(ends.retry(flow));
      ends.setRetry(flow, 0);
    }
    ends.forgetRetries(flow);
    ends.setWaitingSince(flow, -1);
  }
}

/** How streams recover from loss and when they give up: constants of TCP and of its users, in microseconds. */
export interface StreamOptions {
  /** Shortest retransmission timeout. Linux: TCP_RTO_MIN = 200 ms (RFC 6298 §2.4 would have 1 s). */
  readonly retransmitMin: Micros;
  /** Longest, as it doubles with every try (RFC 6298 §5.5). Linux: TCP_RTO_MAX = 120 s. */
  readonly retransmitMax: Micros;
  /** The timeout in round-trip times, where that is longer: stands for SRTT + 4·RTTVAR (RFC 6298 §2.3). */
  readonly roundTrips: number;
  /** A connection on which nothing gets through for so long is broken: etcd's rafthttp, ConnRead/WriteTimeout = 5 s. */
  readonly userTimeout: Micros;
}

/** The wait for the next retransmission, after `retries` that were lost. */
export function retransmissionTimeout(options: StreamOptions, roundTrip: Micros, retries: number): Micros {
  let timeout = Math.max(options.retransmitMin, options.roundTrips * roundTrip);
  for (let i = 0; i < retries && timeout < options.retransmitMax; i++) timeout *= 2;
  return Math.min(timeout, options.retransmitMax);
}

export const STREAM_OPTIONS: StreamOptions = {
  retransmitMin: 200 * MILLISECOND,
  retransmitMax: 120 * SECOND,
  roundTrips: 2,
  userTimeout: 5 * SECOND,
};
