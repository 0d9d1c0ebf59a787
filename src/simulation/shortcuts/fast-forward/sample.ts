/**
 * The steady windows that were simulated in one regime at about one load.
 *
 * A part of them is the *pilot*. Only its failures decide how large the sample grows, and they are not in the estimate. If the same
 * failures did both, a sample without any would be used at once and one with a failure would be diluted first, so that rare failure rates
 * would come out too low.
 */
import { ln } from '../../../core/maths/ln.ts';
import { NO_PRESSURE, type Pressure } from '../../../engine/service-runtime/extrapolation/extrapolator.ts';
import { addTally, emptyTallyLike, type Tally } from '../../../engine/service-runtime/extrapolation/tally.ts';
import { ClientTally } from './client-tally.ts';
import { isCollapsed } from './collapse-test.ts';

export interface SampledWindow {
  readonly seconds: number;
  /** The expected requests per second. */
  readonly rate: number;
  readonly clients: ClientTally;
  /** One for each meter. */
  readonly tallies: readonly Tally[];
}

/** The pressure of the service that is closest to saturation. `waiting`, `amplifies`, `cycle` and `allEjected` are those of any service. */
export interface PressedService extends Pressure {
  readonly service: string;
}

/** A sample is valid for loads up to this far from its own, as a logarithm, and for less under pressure. */
const RADIUS = { max: 0.3, min: 0.02, ofHeadroom: 0.12, unknownLimit: 0.05 };

/** The size of the pilot relative to the rest. Windows that were tested for steadiness make it grow up to the larger value. */
const PILOT = { usual: 1 / 5, tested: 1 / 2 };

/** Fewer requests might all fail by chance. */
const OUTAGE_REQUESTS = 25;

export class RegimeSample implements SampledWindow {
  seconds = 0;
  rate = 0;
  /** The requests behind `tallies`. */
  readonly clients: ClientTally;
  /** The same and the extra requests: what the outcomes of the clients' requests are estimated from. */
  outcomes: ClientTally;
  readonly pilot: ClientTally;
  /** The pilot without the extra requests. */
  readonly pilotWindows: ClientTally;
  readonly tallies: readonly Tally[];
  bottleneck: PressedService = { ...NO_PRESSURE, service: '' };
  /** By client: see `Participants.skews`. */
  skews: readonly number[];
  /** The requests that were extrapolated from it. */
  extrapolated = 0;
  /** The same by client. */
  readonly extrapolatedOf: number[];
  /** The clients' requests that were simulated beside its extra requests. */
  besideExtras = 0;
  /** In `pilotWindows`, as `ChangeWatch.failedOrOverdue` counts them. */
  pilotFailedAttempts = 0;
  private pilotSeconds = 0;
  private readonly extras: number[];

  constructor(first: SampledWindow) {
    this.clients = new ClientTally(first.clients.ended.length);
    this.outcomes = this.clients;
    this.pilot = new ClientTally(first.clients.ended.length);
    this.pilotWindows = new ClientTally(first.clients.ended.length);
    this.skews = first.clients.ended.map(() => Number.POSITIVE_INFINITY);
    this.tallies = first.tallies.map(emptyTallyLike);
    this.rate = first.rate;
    this.extrapolatedOf = first.clients.ended.map(() => 0);
    this.extras = first.clients.ended.map(() => 0);
  }

  /** Whether the next window belongs to the pilot. One that had to pass a test of steadiness has fewer bursts than others. */
  wantsPilot(isTested: boolean): boolean {
    return this.pilotSeconds <= this.seconds * (isTested ? PILOT.tested : PILOT.usual);
  }

  addPilot({ seconds, clients }: SampledWindow, failedAttempts = 0): void {
    this.pilotFailedAttempts += failedAttempts;
    this.pilotSeconds += seconds;
    this.pilot.add(clients);
    this.pilotWindows.add(clients);
  }

  /** The tally that is to count the client's next extra request. */
  tallyOfExtra(client: number): ClientTally {
    if (this.extras[client]++ % (1 + 1 / PILOT.usual) === 0) return this.pilot;
    if (this.outcomes === this.clients) {
      this.outcomes = new ClientTally(this.extras.length);
      this.outcomes.add(this.clients);
    }
    return this.outcomes;
  }

  add({ seconds, rate, clients, tallies }: SampledWindow): void {
    this.rate += ((rate - this.rate) * seconds) / (this.seconds + seconds);
    this.seconds += seconds;
    this.clients.add(clients);
    if (this.outcomes !== this.clients) this.outcomes.add(clients);
    tallies.forEach((tally, i) => {
      addTally(this.tallies[i], tally);
    });
  }

  /** How far `rate` is from the sample's own, in units of the distance up to which the sample is valid. */
  distanceTo(rate: number): number {
    if (rate === this.rate) return 0;
    if (rate === 0 || this.rate === 0) return Number.POSITIVE_INFINITY;
    const { peak, hasUnknownLimit } = this.bottleneck;
    const max = hasUnknownLimit ? RADIUS.unknownLimit : RADIUS.max;
    const radius = peak === 0 ? max : (RADIUS.ofHeadroom * (1 - peak)) / peak;
    return Math.abs(ln(rate / this.rate)) / Math.max(RADIUS.min, Math.min(max, radius));
  }
}

/** Successive requests in a queue are correlated. This many of them, at most 25, are as informative as one independent request. */
export function correlationOf(sample: RegimeSample): number {
  const free = isCollapsed(sample) ? 1 : 1 - sample.bottleneck.waiting;
  return Math.min(25, 1 / (free * free));
}

/** The factor by which failures that come together add to the variance of their count, if their bursts have geometric sizes. */
export const burstOf = ({ bottleneck }: RegimeSample): number => 2 * (bottleneck.cycle?.burst ?? 1) - 1;

/** Whether every request of the pilot has failed, and every client has made some. */
export const isTotalOutage = ({ pilot }: RegimeSample): boolean =>
  pilot.failures === pilot.requests && pilot.requests >= OUTAGE_REQUESTS && pilot.ended.every((count) => count > 0);

/** A sample and its weight in an estimate. The weights add up to 1. */
export interface WeightedSample {
  readonly sample: RegimeSample;
  readonly weight: number;
}
