/**
 * The messages from one process to another: their endpoints and their link. It is read only when something happens to a
 * message.
 */
import type { Micros } from '../../../core/time.ts';
import { type ConnectionPlan, connectionsBetween, type Endpoint } from './endpoint.ts';
import type { Link } from './link.ts';
import type { NetworkLinks } from './network-links.ts';

/** The messages of one incarnation in the queue of a link. */
export interface FlowQueue {
  /** When the last one leaves. */
  sentAt: Micros;
  /** The sender has died, and the messages that would leave after this time are lost. */
  cutAt: Micros;
}

export class Flow {
  readonly from: Endpoint;
  readonly to: Endpoint;
  private readonly links: NetworkLinks;
  private known: Link | undefined = undefined;
  /** Defined once the sender's present incarnation has used a link with a bandwidth. */
  queue: FlowQueue | undefined = undefined;

  constructor(from: Endpoint, to: Endpoint, links: NetworkLinks) {
    this.from = from;
    this.to = to;
    this.links = links;
  }

  get connections(): ConnectionPlan | undefined {
    return connectionsBetween(this.from, this.to);
  }

  get link(): Link {
    this.known ??= this.links.between(this.from.plan, this.to.plan);
    return this.known;
  }

  /** As `Link.transit`, but a small datagram does not pass a large one of the same flow in the link's queue. */
  datagramTransit(now: Micros, bytes: number): number {
    const { link } = this;
    const sending = link.sendingAfter(this.queue?.sentAt ?? now, now, bytes);
    if (sending > 0) this.noteQueued(now + sending);
    return sending + link.travel();
  }

  noteQueued(sentAt: Micros): void {
    this.queue ??= { sentAt, cutAt: Number.POSITIVE_INFINITY };
    this.queue.sentAt = sentAt;
  }

  /** As `Link.clearStream`, but makes no link that only takes time. */
  clearStream(): number {
    const { links, from, to } = this;
    return links.isUntouched(from.plan, to.plan) ? links.streams.of(from.plan, to.plan) : this.link.clearStream();
  }
}
