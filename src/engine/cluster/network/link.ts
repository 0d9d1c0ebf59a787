/**
 * A link is the one-way path from one machine to another. It decides a packet's latency, its time in the queue, and whether it is
 * lost, duplicated or reordered. Latencies have a random stream of their own, created at the first draw, so that they depend neither
 * on other links nor on those faults. The loopback, from a machine to itself, is never impaired.
 */

import type { Distribution } from '../../../core/distributions/distribution.ts';
import type { Micros } from '../../../core/time.ts';
import { SECOND } from '../../../core/time.ts';
import type { LinkPlan, LinkSpec, NodePlan } from '../topology.ts';
import type { ClusterTransfers } from '../transfers/cluster-transfers.ts';
import type { Impairments } from './impairments.ts';
import { PacketFaults } from './packet-faults.ts';
import { type LinkStreams, linkName } from './tables/link-streams.ts';

export type LinkTransfers = Pick<ClusterTransfers, 'occupyLink' | 'occupyPort'>;

export class Link {
  // In this order, so that what every packet needs shares a cache line.
  private readonly impairments: Impairments | undefined;
  private version = 0;
  private clear: boolean;
  /** The latency if it is always the same, else -1. */
  private readonly fixedLatency: number;
  /** Number of the stream that latencies draw from; -1 before the first draw. */
  private latencies = -1;
  private faults: PacketFaults | undefined;
  readonly latency: Distribution;
  private readonly streams: LinkStreams;

  private readonly seed: number;
  private readonly from: NodePlan;
  private readonly to: NodePlan;
  private readonly spec: LinkSpec;
  private readonly transfers: LinkTransfers | undefined;

  /** `streams` are the network's, of the same seed; `impairments` is undefined for a loopback. */
  constructor(
    seed: number,
    streams: LinkStreams,
    from: NodePlan,
    to: NodePlan,
    spec: LinkSpec,
    latency: Distribution,
    impairments: Impairments | undefined,
    transfers?: LinkTransfers,
  ) {
    this.transfers = transfers;
    this.seed = seed;
    this.streams = streams;
    this.from = from;
    this.to = to;
    this.spec = spec;
    this.latency = latency;
    this.impairments = impairments;
    this.fixedLatency = latency.standardDeviation === 0 ? latency.mean : -1;
    this.clear = onlyTakesTime(spec);
    if (!this.clear) this.createFaults();
  }

  /** Round-trip time to reckon retransmissions with: twice the mean latency, or twice the median if it has no mean. */
  get roundTrip(): Micros {
    const { mean } = this.latency;
    return 2 * (mean < Number.POSITIVE_INFINITY ? mean : this.latency.quantile(0.5));
  }

  /** The number of the latency's random stream if packets are not otherwise impaired; else -1. */
  clearStream(): number {
    this.refresh();
    return this.clear && !this.faults?.addsLatency() ? this.openLatencies() : -1;
  }

  blocked(): boolean {
    this.refresh();
    return !this.clear && (this.faults?.blocked ?? false);
  }

  /** Time until a packet of `bytes`, handed over now, has arrived: waiting for the line, sending, travelling. */
  transit(now: Micros, bytes: number): number {
    return this.sending(now, bytes) + this.travel();
  }

  /** The part of `transit` that waits for the line and sends. */
  sending(now: Micros, bytes: number): number {
    this.refresh();
    return this.faults?.sending(now, bytes) ?? 0;
  }

  /** As `sending`, for a message that must follow one which is on the line at `previousAt`. */
  sendingAfter(previousAt: Micros, now: Micros, bytes: number): number {
    const sending = this.sending(now, bytes);
    if (sending === 0 || previousAt <= now) return sending;
    const inTurn = previousAt - now + (bytes * SECOND) / this.faults!.bandwidth;
    // The queue may have drained sooner, if the bandwidth has risen.
    return Math.max(sending, Math.min(inTurn, this.backlog(now)));
  }

  /** How far the p99 of the latency lies above its median, with what impairments add. */
  jitter(): Micros {
    this.refresh();
    const parts = [this.latency, ...(this.faults?.extras ?? [])];
    return parts.reduce((sum, part) => sum + part.quantile(0.99) - part.quantile(0.5), 0);
  }

  /** One draw of the latency that impairments add. */
  drawExtra(): Micros {
    return this.faults?.drawExtra(0) ?? 0;
  }

  /** Time that the queued bytes need at the present bandwidth. */
  backlog(now: Micros): number {
    this.refresh();
    return this.faults?.backlog(now) ?? 0;
  }

  clearQueue(): void {
    this.faults?.clearQueue();
  }

  /** One draw of the latency, with what impairments add. */
  travel(): number {
    let time = this.fixedLatency;
    if (time < 0) time = this.latency.sample(this.streams.bank.stream(this.openLatencies()));
    return this.faults === undefined ? time : this.faults.drawExtra(time);
  }

  /** Whether it loses some packets by chance, but not all. */
  isLossy(): boolean {
    this.refresh();
    const loss = this.faults?.loss ?? 0;
    return loss > 0 && loss < 1;
  }

  /** Whether a packet that is sent now is lost, to a partition or by chance. */
  loses(): boolean {
    this.refresh();
    return !this.clear && this.faults !== undefined && (this.faults.blocked || this.faults.drawLoss());
  }

  drawLoss(): boolean {
    this.refresh();
    return this.faults?.drawLoss() ?? false;
  }

  drawDuplicate(): boolean {
    return this.faults?.drawDuplicate() ?? false;
  }

  drawReorder(): boolean {
    return this.faults?.drawReorder() ?? false;
  }

  private openLatencies(): number {
    if (this.latencies < 0) this.latencies = this.streams.of(this.from, this.to);
    return this.latencies;
  }

  private refresh(): void {
    const { impairments } = this;
    if (impairments === undefined || impairments.version === this.version) return;
    this.version = impairments.version;
    const faults = this.faults ?? this.createFaults();
    faults.refresh(impairments.active, this.from.id, this.to.id);
    this.clear = faults.isNone();
  }

  private createFaults(): PacketFaults {
    const share = (time: number): number => this.transfers?.occupyLink(this.from.id, this.to.id, time) ?? 1;
    this.faults = new PacketFaults(this.spec, this.seed, linkName(this.from, this.to), share);
    return this.faults;
  }
}

/** Whether packets on such a link have nothing but their latency, unless it is impaired. */
export const onlyTakesTime = ({ loss, duplicate, reorder, bandwidth }: LinkSpec): boolean =>
  !(loss > 0 || duplicate > 0 || reorder > 0) && bandwidth === Number.POSITIVE_INFINITY;

/** Which of the topology's links joins two machines: the nearest common place decides. */
export function linkBetween(links: LinkPlan, from: NodePlan, to: NodePlan): LinkSpec {
  if (from.id === to.id) return links.sameNode;
  if (from.region !== to.region) return links.regionPairs[`${from.region}→${to.region}`] ?? links.crossRegion;
  if (from.zone !== to.zone) return links.crossZone;
  return from.rack === to.rack ? links.sameRack : links.sameZone;
}
