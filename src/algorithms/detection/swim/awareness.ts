/**
 * Lifeguard's Local Health Multiplier: a member's estimate of its own health. Missed responses and accusations against
 * the member raise it, and each successful probe lowers it.
 *
 * Source: Dadgar et al. 2018; hashicorp/memberlist, awareness.go.
 */
export class Awareness {
  private readonly max: number;
  private score = 0;

  /** `max`: the greatest `factor`; with 1 it always is 1. */
  constructor(max: number) {
    this.max = max;
  }

  /** The factor by which this member's periods are longer than a healthy member's. */
  get factor(): number {
    return this.score + 1;
  }

  /** A positive `by` means worse health. */
  change(by: number): void {
    this.score = Math.min(Math.max(this.score + by, 0), this.max - 1);
  }
}
