/**
 * Streams, as in TCP between two processes: in order, exactly once, until the connection breaks; then the messages in
 * flight are lost, both sides are notified (each at its own time), and the next message opens a new connection.
 *
 * Recovery is go-back-N: a message that is lost (by chance, by a partition, at a machine without power) holds up those
 * behind it; a retransmission carries all of them, with the loss probability of one packet. Timeouts double from try to
 * try (RFC 6298 §5). Before the first timeout, the next messages can reveal the loss within a round trip (fast retransmit).
 *
 * Not modelled: the handshake (a connection opens with its first message), windows, congestion, bandwidth of retransmissions.
 */

import { type Micros, wholeMicros } from '../../../core/time.ts';
import type { HandlerId, Kernel } from '../../kernel/kernel.ts';
import type { EventHandle } from '../../kernel/queue/event-queue.ts';
import type { Correspondent, Receiver } from './endpoint.ts';
import type { Impairments } from './impairments.ts';
import type { MessageObserver } from './message-observer.ts';
import { FAST_RETRANSMIT_ROUND_TRIPS, PACKETS_BEHIND_LOSS } from './retransmission.ts';
import { StreamBreaks } from './stream-breaks.ts';
import { StreamLatencies } from './stream-latencies.ts';
import { StreamTimers } from './stream-timers.ts';
import { CLOSED, type ConnectionTable, ESTABLISHED, OPEN } from './tables/connection-table.ts';
import { type FlowNumber, type FlowTable, reverseOf } from './tables/flow-table.ts';
import type { TransportParts } from './transport-parts.ts';

export class StreamTransport {
  readonly breaks: StreamBreaks;
  private readonly kernel: Kernel;
  private readonly table: FlowTable;
  private readonly flows: FlowTable['flows'];
  private readonly ends: ConnectionTable;
  private readonly incarnations: readonly (Correspondent | undefined)[];
  private readonly impairments: Impairments;
  private readonly observer: MessageObserver;
  private readonly receiver: Receiver;
  private readonly timers: StreamTimers;
  private readonly latencies: StreamLatencies;
  private readonly fastRetry: HandlerId;
  private readonly arrival: HandlerId;
  /** See `cutOff`. */
  private readonly cutOffs = new Map<FlowNumber, { readonly generation: number; readonly after: Micros }>();

  constructor(parts: TransportParts) {
    const { kernel, table, incarnations, impairments, observer, receiver } = parts;
    this.kernel = kernel;
    this.table = table;
    this.flows = table.flows;
    this.ends = table.ends;
    this.incarnations = incarnations;
    this.impairments = impairments;
    this.observer = observer;
    this.receiver = receiver;
    this.latencies = new StreamLatencies(table, impairments);
    const receiverOf = (flow: FlowNumber): number => table.flows[flow].to.plan.id;
    const senderOf = (flow: FlowNumber): number => table.flows[flow].from.plan.id;
    this.arrival = kernel.register(
      (flow, generation) => this.arrive(flow, generation),
      { name: 'message', node: receiverOf },
      (arriving, count) => table.prefetchArrivals(arriving, count, incarnations),
    );
    const retry = kernel.register((flow) => this.retryTimerFires(flow), { name: 'retransmission', node: senderOf });
    this.fastRetry = kernel.register((flow, _b, timer) => this.retransmitFast(flow, timer as EventHandle), {
      name: 'fast retransmit',
      node: senderOf,
    });
    this.timers = new StreamTimers(parts, retry);
    this.breaks = new StreamBreaks(parts, this.timers);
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
      if (ends.retry(flow) === 0) this.breaks.leaveUnaware(flow, this.isReachable(flow));
      return;
    }
    if (ends.connection(flow) <= CLOSED) {
      // This also drops the messages that a previous incarnation of this process left on the wire.
      this.breaks.dropUndelivered(flow, 'connection broken');
      ends.setConnection(flow, OPEN);
    }
    ends.push(flow, payload);
    if (ends.length(flow) === 1) ends.setWaitingSince(flow, kernel.machineNow);
    else if (ends.length(flow) - 1 > ends.inFlight(flow)) {
      this.revealLoss(flow);
      return;
    }
    const time = ends.length(flow) === 1 && !ends.busy(flow) ? table.travel(flow) : -1;
    if (time >= 0) {
      this.launch(flow, time);
      return;
    }
    const { link } = this.flows[flow];
    if (link.loses()) this.stall(flow);
    else this.launchFor(flow, this.latencies.arrival(flow, link, kernel.machineNow, bytes));
  }

  /** Puts the oldest waiting message on the wire, behind all that are in flight. */
  private launch(flow: FlowNumber, transit: number): void {
    this.launchFor(flow, Math.max(this.kernel.machineNow + Math.round(transit), this.ends.lastArrival(flow)));
  }

  private launchFor(flow: FlowNumber, arrives: Micros): void {
    this.kernel.postAt(arrives, this.arrival, flow, this.ends.launch(flow, arrives));
  }

  /** In a large cluster each object costs a cache miss, so a `Flow` is read only if the message is impaired. */
  private arriveInGeneral(flow: FlowNumber, generation: number): void {
    const { kernel, table, flows, ends } = this;
    if (generation !== ends.generation(flow)) return;
    const cutOff = this.cutOffs.size === 0 ? undefined : this.cutOffs.get(flow);
    if (cutOff?.generation === generation && ends.orphan(flow) && kernel.machineNow > cutOff.after) {
      this.cutOffs.delete(flow);
      this.breaks.dropUndelivered(flow, 'lost in the crash');
      return;
    }
    // A running process implies a machine with power.
    let to = this.incarnations[table.receiver(flow)];
    if (
      (this.impairments.active.length > 0 && flows[flow].link.blocked()) ||
      (to === undefined && flows[flow].to.dead)
    ) {
      if (ends.orphan(flow)) {
        this.breaks.dropUndelivered(flow, flows[flow].to.dead ? 'node down' : 'partition');
        return;
      }
      ends.takeBack(flow, kernel.machineNow);
      this.stall(flow);
      return;
    }
    if (to === undefined) {
      this.breaks.refuse(flow);
      return;
    }
    const back = table.back(flow);
    if (!ends.orphan(flow)) {
      if (back !== flow && ends.unaware(back)) {
        this.breaks.notifyDisconnected(back);
        // The notification may make the receiver halt, or bring its node down.
        to = this.incarnations[table.receiver(flow)];
        if (generation !== ends.generation(flow) || to === undefined) return;
      }
      ends.setConnection(flow, ESTABLISHED);
    }
    if (ends.length(flow) === ends.inFlight(flow)) this.timers.stop(flow);
    else ends.forgetRetries(flow);
    const payload = ends.arrive(flow);
    if (ends.length(flow) > 0) ends.setWaitingSince(flow, kernel.machineNow);
    to.answer = back;
    this.receiver.message(to, table.sender(flow), payload);
  }

  private stall(flow: FlowNumber): void {
    if (this.ends.retry(flow) === 0) this.timers.arm(flow);
  }

  /** The newest message follows a lost one. If it arrives, its acknowledgement shows the gap. */
  private revealLoss(flow: FlowNumber): void {
    const { ends, flows } = this;
    const behind = ends.length(flow) - ends.inFlight(flow) - 1;
    if (behind > PACKETS_BEHIND_LOSS || ends.retries(flow) > 0) return;
    const { link, to } = flows[flow];
    const back = flows[reverseOf(flow)].link;
    if (to.dead || link.loses() || back.loses()) return;
    const roundTrip = link.roundTrip + link.drawExtra() + back.drawExtra();
    this.kernel.post(FAST_RETRANSMIT_ROUND_TRIPS * roundTrip, this.fastRetry, flow, 0, ends.retry(flow));
  }

  /** `timer`: the retransmission timer of the loss that was revealed. */
  private retransmitFast(flow: FlowNumber, timer: EventHandle): void {
    if (this.ends.retry(flow) === timer && this.retransmit(flow)) this.timers.cancel(flow);
  }

  /** Sends all waiting messages, and returns whether they get on their way. */
  private retransmit(flow: FlowNumber): boolean {
    const { link } = this.flows[flow];
    if (!this.isReachable(flow) || link.drawLoss()) return false;
    const transit = link.travel();
    while (this.ends.length(flow) > this.ends.inFlight(flow)) this.launch(flow, transit);
    return true;
  }

  private isReachable(flow: FlowNumber): boolean {
    const { link, to } = this.flows[flow];
    return !link.blocked() && !to.dead;
  }

  private retryTimerFires(flow: FlowNumber): void {
    const { ends } = this;
    ends.setRetry(flow, 0);
    const overdue = this.timers.timeLeft(flow) <= 0;
    if (ends.unaware(flow)) {
      if (overdue) this.breaks.notifyDisconnected(flow);
      else if (this.isReachable(flow)) this.breaks.sendReset(flow);
      else this.timers.backOff(flow);
    } else if (ends.length(flow) > ends.inFlight(flow)) {
      if (overdue) this.breaks.timeOut(flow);
      else if (!this.retransmit(flow)) this.timers.backOff(flow);
    }
  }

  /** The sender has died. Its messages that would leave the link's queue after `time` are lost. */
  cutOff(flow: FlowNumber, time: Micros): void {
    if (!this.ends.orphan(flow)) return;
    this.cutOffs.set(flow, { generation: this.ends.generation(flow), after: time + this.flows[flow].link.travel() });
  }

  /** A caller has opened another connection. It takes the same stream, but must not inherit the back-off of the old one. */
  reconnect(flow: FlowNumber): void {
    const { ends } = this;
    for (const end of [flow, reverseOf(flow)]) {
      const isBackingOff = ends.retries(end) > 0;
      if (ends.unaware(end) && (isBackingOff || ends.retry(end) === 0))
        this.breaks.dropUndelivered(end, 'connection broken');
      else if (isBackingOff) {
        this.timers.cancel(end);
        ends.forgetRetries(end);
        if (!this.retransmit(end)) this.timers.arm(end);
      }
    }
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
    this.latencies.forget(flow);
    for (let sent = 1; sent <= count; sent++) this.launch(flow, travel + (backlog * sent) / count);
  }
}
