/** The steady windows that were simulated in one regime at about one load. */
import { ln } from '../../core/maths/ln.ts';
import { NO_PRESSURE, type Pressure } from '../../services/extrapolation/extrapolator.ts';
import { addTally, emptyTallyLike, type Tally } from '../../services/extrapolation/tally.ts';
import { ClientTally } from './client-tally.ts';

export interface SampledWindow {
  readonly seconds: number;
  /** The expected requests per second. */
  readonly rate: number;
  readonly clients: ClientTally;
  /** One for each meter. */
  readonly tallies: readonly Tally[];
}

/** The pressure of the service that is closest to saturation. `waiting` and `amplifies` are those of any service. */
export interface PressedService extends Pressure {
  readonly service: string;
}

/** A sample is valid for loads up to this far from its own, as a logarithm, and for less under pressure. */
const RADIUS = { max: 0.3, min: 0.02, ofHeadroom: 0.12 };

export class RegimeSample implements SampledWindow {
  seconds = 0;
  rate = 0;
  readonly clients: ClientTally;
  readonly tallies: readonly Tally[];
  bottleneck: PressedService = { ...NO_PRESSURE, service: '' };
  /** The requests that were extrapolated from it. */
  extrapolated = 0;

  constructor(first: SampledWindow) {
    this.clients = new ClientTally(first.clients.ended.length);
    this.tallies = first.tallies.map(emptyTallyLike);
  }

  add({ seconds, rate, clients, tallies }: SampledWindow): void {
    this.rate += ((rate - this.rate) * seconds) / (this.seconds + seconds);
    this.seconds += seconds;
    this.clients.add(clients);
    tallies.forEach((tally, i) => {
      addTally(this.tallies[i], tally);
    });
  }

  /** How far `rate` is from the sample's own, in units of the distance up to which the sample is valid. */
  distanceTo(rate: number): number {
    if (rate === this.rate) return 0;
    if (rate === 0 || this.rate === 0) return Number.POSITIVE_INFINITY;
    const { peak } = this.bottleneck;
    const radius = peak === 0 ? RADIUS.max : (RADIUS.ofHeadroom * (1 - peak)) / peak;
    return Math.abs(ln(rate / this.rate)) / Math.max(RADIUS.min, Math.min(RADIUS.max, radius));
  }
}

/** A sample and its weight in an estimate. The weights add up to 1. */
export interface WeightedSample {
  readonly sample: RegimeSample;
  readonly weight: number;
}
