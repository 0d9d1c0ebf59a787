/**
 * Partial outages in a sample of an incident. Its usual 150 requests and one probe cannot show a loss of a few percent: most samples
 * would lose nothing, and agree on that. The pilot therefore looks for failed attempts. If it has more than steady time does, each
 * client is sampled until its own loss can show. Only the pilot decides, so the estimate stays unbiased.
 */

import { type Micros, toSeconds } from '../../../core/time.ts';
import type { Simulation } from '../../build-simulation.ts';
import type { ClientTraffic } from './client-traffic.ts';
import type { Oversampler } from './oversampler.ts';
import { isTotalOutage, type RegimeSample } from './sample.ts';

/** A period in which a disturbance may fail a part of the calls to one service. */
export interface Exposure {
  readonly from: Micros;
  readonly to: Micros;
  /** The least share of those calls that it fails, if it fails any. */
  readonly share: number;
  /** The calls to the service for each request of any client, at most 1. */
  readonly calls: number;
}

export interface OutageHints {
  readonly exposures: readonly Exposure[];
  /** The failed attempts for each request in steady time. */
  readonly background: number;
}

/** With three expected failures, a pilot has at least one with a chance of 95 %. */
const PILOT = { failures: 3, requestsMax: 2000 };
/** A client needs at most the requests that expect three failures at a loss of 0.5 %, or its part of that many requests of all clients. */
const REQUESTS_MAX = { ofClient: 600, ofAll: 5000 };
/**
 * A client is sampled until that many `failures` are expected, or until a sampled request stands for only `ratio` extrapolated ones. Extra
 * requests cost little beside the rest of a sample. Without them, each request costs the whole load since the last.
 */
const EFFORT = { oversampled: { failures: 20, ratio: 0.5 }, other: { failures: 5, ratio: 4 } };
/** A count exceeds the background if it is this many standard deviations above it. */
const DEVIATIONS = 3;

export class PartialOutages {
  private readonly simulation: Simulation;
  private readonly hints: OutageHints;
  private readonly traffic: ClientTraffic;
  private readonly extras: Oversampler;
  /** The samples whose pilot has shown an outage. */
  private readonly failing = new Set<RegimeSample>();

  constructor(simulation: Simulation, hints: OutageHints, traffic: ClientTraffic, extras: Oversampler) {
    this.simulation = simulation;
    this.hints = hints;
    this.traffic = traffic;
    this.extras = extras;
  }

  /** Whether the pilot is still too small to rule out an outage. */
  wantsPilot(sample: RegimeSample): boolean {
    const isMissed = (each: Exposure): boolean =>
      this.showsInPilot(each) && sample.pilotWindows.requests * each.calls * each.share < PILOT.failures;
    return !this.isFailing(sample) && this.exposures().some(isMissed);
  }

  /** Whether the sample has too few of the client's requests to be extrapolated. */
  lacksRequests(sample: RegimeSample, client: number): boolean {
    const { kernel, end } = this.simulation;
    const loss = this.leastLossOf(sample, client);
    const ofLoad = loss < 1 ? this.traffic.shareOf(client, sample) : 0;
    if (ofLoad === 0 || this.traffic.isStoodInFor(sample, client)) return false;
    const { failures, ratio } = EFFORT[this.extras.rateOf(client, sample) > 0 ? 'oversampled' : 'other'];
    const seconds = toSeconds(Math.min(kernel.nextPlanned, end) - kernel.now);
    const standsFor = sample.extrapolatedOf[client] + seconds * this.traffic.rateOf(client, kernel.now, sample);
    const most = Math.max(REQUESTS_MAX.ofClient, REQUESTS_MAX.ofAll * ofLoad);
    return sample.outcomes.ended[client] < Math.min(most, standsFor / ratio, (failures * (1 - loss)) / loss);
  }

  /** See `SampledOutages.weights`. */
  weights(): number[] {
    const partial = [...this.failing].filter((sample) => !isTotalOutage(sample));
    return this.simulation.clients.map((_, client) => {
      const weightIn = (sample: RegimeSample): number =>
        sample.extrapolatedOf[client] / Math.max(1, sample.outcomes.ended[this.traffic.sourceOf(sample, client)]);
      return Math.max(0, ...partial.map(weightIn));
    });
  }

  /** The least share of its requests that the client loses, if it loses any. */
  private leastLossOf(sample: RegimeSample, client: number): number {
    const hidden = this.exposures().filter((each) => !this.showsInPilot(each));
    const possible = this.isFailing(sample) ? 0 : Math.min(1, ...hidden.map(({ share }) => share));
    // One failure says too little about their share.
    return Math.max(possible, (sample.pilot.failed[client] - 1) / Math.max(1, sample.pilot.ended[client]));
  }

  private isFailing(sample: RegimeSample): boolean {
    const expected = this.hints.background * sample.pilotWindows.requests;
    if (sample.pilotFailedAttempts > expected + DEVIATIONS * Math.sqrt(expected)) this.failing.add(sample);
    return this.failing.has(sample);
  }

  /** False if other requests or the background hide it. Each client is then sampled as if the outage were there. */
  private showsInPilot({ calls, share }: Exposure): boolean {
    return calls * share >= Math.max(PILOT.failures / PILOT.requestsMax, DEVIATIONS * this.hints.background);
  }

  private exposures(): Exposure[] {
    const { now } = this.simulation.kernel;
    return this.hints.exposures.filter(({ from, to }) => from <= now && now < to);
  }
}
