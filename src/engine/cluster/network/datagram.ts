/**
 * Datagrams, as in UDP: each is lost, duplicated or reordered independently, according to its link. They are sent to an
 * address and not to an incarnation, so one that arrives after the receiver's restart reaches the new process, as on a
 * real port.
 */

import type { Micros } from '../../../core/time.ts';
import type { HandlerId, Kernel } from '../../kernel/kernel.ts';
import type { Correspondent, Receiver } from './endpoint.ts';
import type { FlowQueue } from './flow.ts';
import type { Impairments } from './impairments.ts';
import type { MessageObserver } from './message-observer.ts';
import { type FlowNumber, type FlowTable, reverseOf } from './tables/flow-table.ts';

export interface DatagramTransport {
  send(flow: FlowNumber, payload: unknown, bytes: number): void;
  /**
   * Sends a datagram that arrives `by` later than it would have, or `by` from now. The link's random faults do not
   * apply.
   */
  sendTampered(flow: FlowNumber, payload: unknown, bytes: number, by: Micros, from: 'arrival' | 'now'): void;
  /** The number of delayed or duplicated datagrams in flight that a fault has tampered with. */
  late(): number;
}

/** Marks the arrival of a tampered datagram. 0 marks an ordinary one, and 1 a duplicate made by the link. */
const LATE = 2;
/** Marks one that has waited for a link's bandwidth. Its event carries a `QueuedDatagram`. */
const QUEUED = 3;

interface QueuedDatagram {
  readonly payload: unknown;
  readonly sentAt: Micros;
  readonly queue: FlowQueue;
}

export function createDatagramTransport(
  kernel: Kernel,
  table: FlowTable,
  incarnations: readonly (Correspondent | undefined)[],
  impairments: Impairments,
  observer: MessageObserver,
  receiver: Receiver,
): DatagramTransport {
  const { flows } = table;
  let late = 0;
  const arrival: HandlerId = kernel.register(
    (flow, copy, carried) => {
      const queued = copy === QUEUED ? (carried as QueuedDatagram) : undefined;
      const payload = queued === undefined ? carried : queued.payload;
      if (queued !== undefined && queued.sentAt > queued.queue.cutAt)
        return observer.dropped(table.receiver(flow), payload, 'lost in the crash');
      if (copy === LATE) late--;
      const to = incarnations[table.receiver(flow)];
      if (impairments.active.length > 0 && flows[flow].link.blocked()) {
        observer.dropped(table.receiver(flow), payload, 'partition');
      } else if (to === undefined) observer.dropped(table.receiver(flow), payload, 'node down');
      else {
        to.answer = reverseOf(flow);
        receiver.message(to, table.sender(flow), payload);
      }
    },
    { name: 'datagram', node: (flow) => flows[flow].to.plan.id },
    (arriving, count) => table.prefetchArrivals(arriving, count, incarnations),
  );

  const post = (transit: number, flow: FlowNumber, copy: number, payload: unknown): void => {
    const { queue } = flows[flow];
    if (queue === undefined || queue.sentAt <= kernel.machineNow) kernel.post(transit, arrival, flow, copy, payload);
    else kernel.post(transit, arrival, flow, QUEUED, { payload, sentAt: queue.sentAt, queue });
  };

  return {
    send(flow, payload, bytes) {
      const time = table.travel(flow);
      if (time >= 0) {
        kernel.post(time, arrival, flow, 0, payload);
        return;
      }
      const { link } = flows[flow];
      if (link.blocked()) return observer.dropped(table.receiver(flow), payload, 'partition');
      if (link.drawLoss()) return observer.dropped(table.receiver(flow), payload, 'loss');
      let transit = flows[flow].datagramTransit(kernel.machineNow, bytes);
      if (link.drawReorder()) transit += link.travel();
      post(transit, flow, 0, payload);
      if (link.drawDuplicate()) post(flows[flow].datagramTransit(kernel.machineNow, bytes), flow, 1, payload);
    },
    sendTampered(flow, payload, bytes, by, from) {
      const { link } = flows[flow];
      if (link.blocked()) observer.dropped(table.receiver(flow), payload, 'partition');
      else {
        late++;
        // Drawn in any case, so that later messages take as long as they would have.
        const transit = flows[flow].datagramTransit(kernel.machineNow, bytes);
        kernel.post(from === 'now' ? by : transit + by, arrival, flow, LATE, payload);
      }
    },
    late: () => late,
  };
}
