/**
 * The faults that a packet may suffer besides latency: the link's own probabilities combined with the active
 * impairments. Each kind of fault has its own random stream, created at its first draw. Only links that need this state
 * have it.
 */
import type { Distribution } from '../../../core/distributions/distribution.ts';
import { type RandomStream, randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { type LinkTouch, noteTouch } from '../link-touch.ts';
import type { LinkSpec } from '../topology.ts';
import type { ActiveImpairment } from './impairments.ts';
import { Line } from './line.ts';

/** Takes the time of a packet on the idle line, and returns the factor by which transfers on the same link slow it. */
export type LineSharing = (time: number) => number;

export class PacketFaults {
  private readonly spec: LinkSpec;
  private readonly seed: number;
  private readonly name: string;
  private readonly share: LineSharing;
  blocked = false;
  loss: number;
  private duplicate: number;
  private reorder: number;
  bandwidth: number;
  /** The latencies that impairments add. */
  extras: Distribution[] = [];
  /** The next datagram touches these. */
  private datagramTouches: LinkTouch[] | undefined;
  private line: Line | undefined;

  private losses: RandomStream | undefined;
  private duplicates: RandomStream | undefined;
  private reorders: RandomStream | undefined;
  private extraLatencies: RandomStream | undefined;

  /** Streams are named after the link: `network/from→to/loss`. */
  constructor(spec: LinkSpec, seed: number, name: string, share: LineSharing) {
    this.share = share;
    this.spec = spec;
    this.seed = seed;
    this.name = name;
    this.loss = spec.loss;
    this.duplicate = spec.duplicate;
    this.reorder = spec.reorder;
    this.bandwidth = spec.bandwidth;
  }

  /** Reckons with these impairments from now on, as far as they concern the way from one node to the other. */
  refresh(active: readonly ActiveImpairment[], from: NodeId, to: NodeId): void {
    const { spec } = this;
    let kept = 1 - spec.loss;
    let single = 1 - spec.duplicate;
    let ordered = 1 - spec.reorder;
    this.blocked = false;
    this.bandwidth = spec.bandwidth;
    if (this.extras.length > 0) this.extras = [];
    this.datagramTouches = undefined;
    for (let i = 0; i < active.length; i++) {
      const impairment = active[i];
      if (!impairment.from.has(from) || !impairment.to.has(to)) continue;
      // A link is refreshed only when it is used.
      noteTouch(impairment.touch);
      if (impairment.datagramTouch?.isTouched === false)
        this.datagramTouches = [...(this.datagramTouches ?? []), impairment.datagramTouch];
      this.blocked ||= impairment.blocked;
      kept *= 1 - impairment.loss;
      single *= 1 - impairment.duplicate;
      ordered *= 1 - impairment.reorder;
      this.bandwidth = Math.min(this.bandwidth, impairment.bandwidth);
      if (impairment.extraLatency !== undefined) this.extras.push(impairment.extraLatency);
    }
    // Exact again when nothing is in force: 1 − (1 − p) may differ from p in the last bit.
    this.loss = kept === 1 - spec.loss ? spec.loss : 1 - kept;
    this.duplicate = single === 1 - spec.duplicate ? spec.duplicate : 1 - single;
    this.reorder = ordered === 1 - spec.reorder ? spec.reorder : 1 - ordered;
  }

  /** Nothing but time, perhaps more of it than usual. */
  isNone(): boolean {
    const chance = this.loss > 0 || this.duplicate > 0 || this.reorder > 0;
    return !this.blocked && !chance && this.bandwidth === Number.POSITIVE_INFINITY;
  }

  addsLatency(): boolean {
    return this.extras.length > 0;
  }

  /** Time until a packet of `bytes`, handed over now, is on the line: waiting for it and sending. */
  sending(now: Micros, bytes: number): number {
    if (this.bandwidth === Number.POSITIVE_INFINITY) return 0;
    const time = (bytes / this.bandwidth) * 1e6;
    this.line ??= new Line();
    return this.line.add(now, this.bandwidth, bytes, time * this.share(time));
  }

  clearQueue(): void {
    this.line = undefined;
  }

  /** Time that the queued bytes need at the present bandwidth. Call it when the bandwidth has changed. */
  backlog(now: Micros): number {
    return this.line?.backlog(now, this.bandwidth) ?? 0;
  }

  /** One draw of what impairments add to the latency. */
  drawExtra(time: number): number {
    let sum = time;
    for (let i = 0; i < this.extras.length; i++) {
      if (this.extraLatencies === undefined) this.extraLatencies = randomStream(this.seed, `${this.name}/extra`);
      sum += this.extras[i].sample(this.extraLatencies);
    }
    return sum;
  }

  drawLoss(): boolean {
    if (this.loss <= 0) return false;
    if (this.losses === undefined) this.losses = randomStream(this.seed, `${this.name}/loss`);
    return this.losses() < this.loss;
  }

  drawDuplicate(): boolean {
    if (this.duplicate <= 0) return false;
    if (this.duplicates === undefined) this.duplicates = randomStream(this.seed, `${this.name}/duplicate`);
    return this.duplicates() < this.duplicate;
  }

  /** Called once for each datagram. */
  drawReorder(): boolean {
    this.datagramTouches?.forEach(noteTouch);
    this.datagramTouches = undefined;
    if (this.reorder <= 0) return false;
    if (this.reorders === undefined) this.reorders = randomStream(this.seed, `${this.name}/reorder`);
    return this.reorders() < this.reorder;
  }
}
