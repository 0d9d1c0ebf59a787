/**
 * The messages from one process to another: their endpoints and their link. It is read only when something happens to a
 * message.
 */
import type { Micros } from '../../../core/time.ts';
import { type ConnectionPlan, connectionsBetween, type Endpoint } from './endpoint.ts';
import type { Link } from './link.ts';
import type { NetworkLinks } from './network-links.ts';

export class Flow {
  readonly from: Endpoint;
  readonly to: Endpoint;
  private readonly links: NetworkLinks;
  private known: Link | undefined = undefined;
  /** When its last datagram has left the queue of a link with a bandwidth. */
  private sentAt: Micros = Number.NEGATIVE_INFINITY;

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
    let sending = link.sending(now, bytes);
    if (sending > 0) {
      // The queue may have drained sooner, if the bandwidth has risen.
      sending = Math.max(sending, Math.min(this.sentAt - now, link.backlog(now)));
      this.sentAt = now + sending;
    }
    return sending + link.travel();
  }

  /** As `Link.clearStream`, but makes no link that only takes time. */
  clearStream(): number {
    const { links, from, to } = this;
    return links.isUntouched(from.plan, to.plan) ? links.streams.of(from.plan, to.plan) : this.link.clearStream();
  }
}
