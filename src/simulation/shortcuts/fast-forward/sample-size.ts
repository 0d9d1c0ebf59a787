/**
 * How many requests a sample may stand for. The error of a run's totals is least if every sampled request stands for equally many
 * extrapolated ones, so samples grow in proportion to their use. Queueing, failures and small clients call for more.
 */

import { pow } from '../../../core/maths/pow.ts';
import { toSeconds } from '../../../core/time.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import type { ClientLoad } from './client-load.ts';
import type { ClientTraffic } from './client-traffic.ts';
import { isCollapsed } from './collapse-test.ts';
import type { Coverage } from './fault-coverage.ts';
import { CHECK_REQUESTS } from './first-attempts.ts';
import type { Oversampler } from './oversampler.ts';
import type { PartialOutages } from './partial-outages.ts';
import { burstOf, correlationOf, isTotalOutage, type RegimeSample } from './sample.ts';

export const SAMPLE_MIN = 2000;
/** A sample of a fixed size has this many windows. */
export const FIXED_WINDOWS = 4;
/** A sample spans at least this many cycles of routine activity. */
const CYCLES_MIN = 20;
/** The requests that a run samples in all: at least `least`, and `factor` times the cube root of all its requests. */
const BUDGET = { least: 100_000, factor: 300 };
/** Extrapolated failures are to be as precise as a count of this many: a standard error of 5 %. */
const FAILURES_WANTED = 400;
/**
 * Failures below this share are too rare for that. A sample of `size` requests then grows `growth` times as fast as others. For the
 * frequent failures of a client with few requests it grows `ofSmallClient` times as fast at most.
 */
const RARE = { share: 0.01, size: 50_000, growth: 4, ofSmallClient: 16 };
/** While users fail and probes have not yet, a sample stands for at most this many times its size. */
const UNPROBED_RATIO = 10;
/**
 * A small client is oversampled to this share of the run's `budget`, and at most to 1 / `ratio` times its own requests. That may cost
 * `effort` times as many simulated requests as the usual samples.
 */
const SMALL = { budget: 0.2, ratio: 0.5, effort: 3 };

/** The requests that a run samples apart from disturbances, if nothing queues or fails. */
export const sampleBudget = (requests: number): number => Math.max(BUDGET.least, BUDGET.factor * pow(requests, 1 / 3));

/** How many requests a sampled one then stands for. Without the minimum, a short run would extrapolate next to nothing. */
export const sampleRatio = (requests: number): number => Math.max(UNPROBED_RATIO, requests / sampleBudget(requests));

export interface Allowance {
  /** How many more requests may be extrapolated. */
  readonly requests: number;
  /** The same if small clients had enough extra requests. */
  readonly ofWindows: number;
  /** Whether failures are what limits it. */
  readonly awaitsFailures: boolean;
  /** The oversampled clients, each with the requests that it allows. */
  readonly ofSmallClients: ReadonlyMap<number, number>;
}

/** In a sample of an estimate by incidents. */
export interface FixedSize {
  /** The requests of a sample, however many it stands for. */
  readonly requests: number;
  /** Whether the present regime is known to lose nothing. */
  isKnown(): boolean;
  /** Absent in a sample of steady time. */
  readonly outages?: PartialOutages;
}

const NO_CLIENTS: ReadonlyMap<number, number> = new Map();
const only = (requests: number): Allowance => ({
  requests,
  ofWindows: requests,
  awaitsFailures: false,
  ofSmallClients: NO_CLIENTS,
});

export class SampleAllowance {
  private readonly clients: readonly ClientSpec[];
  private readonly traffic: ClientTraffic;
  private readonly extras: Oversampler;
  private readonly coverageOf: (client: number) => Coverage | undefined;
  private readonly ratio: number;
  /** By client: how many of its requests a sampled one may stand for. */
  private readonly ownRatios: readonly number[];
  readonly fixed: FixedSize | undefined;
  /** The samples of regimes that are known to lose nothing. */
  private readonly known = new WeakSet<RegimeSample>();

  constructor(
    clients: readonly ClientSpec[],
    traffic: ClientTraffic,
    extras: Oversampler,
    offered: ClientLoad,
    fixed?: FixedSize,
    coverageOf: (client: number) => Coverage | undefined = () => undefined,
  ) {
    this.coverageOf = coverageOf;
    this.fixed = fixed;
    const requests = offered.total();
    this.clients = clients;
    this.traffic = traffic;
    this.extras = extras;
    this.ratio = sampleRatio(requests);
    this.ownRatios = offered.curves.map((curve, client) =>
      Math.max(
        SMALL.ratio,
        extras.leastRatios[client],
        offered.totalOf(curve) / (SMALL.budget * sampleBudget(requests)),
      ),
    );
  }

  /** To be called before a sample gets its first counted window, whose failures must not decide its size. */
  begin(sample: RegimeSample): void {
    if (this.fixed?.isKnown() === true) this.known.add(sample);
  }

  /** `least`: the fewest requests that the services want in a sample. */
  allowance(sample: RegimeSample, least: number): Allowance {
    if (this.clients.length === 0) return only(Number.POSITIVE_INFINITY);
    const usual =
      this.fixed === undefined ? this.growingAllowance(sample, least) : this.fixedAllowance(sample, this.fixed);
    return usual.requests <= 0 || isTotalOutage(sample) || isCollapsed(sample)
      ? usual
      : this.duringFaults(sample, usual);
  }

  /** Lowers an allowance for the clients that an active fault reaches: see `fault-coverage.ts` and `partial-outages.ts`. */
  private duringFaults(sample: RegimeSample, usual: Allowance): Allowance {
    if (this.fixed?.outages?.wantsPilot(sample)) return only(0);
    const ofSmallClients = new Map(usual.ofSmallClients);
    let { ofWindows } = usual;
    for (const client of this.clients.keys()) {
      const allowed = this.fixed?.outages?.lacksRequests(sample, client) ? 0 : this.forCoverage(sample, client);
      if (allowed === Infinity) continue;
      if (this.extras.rateOf(client, sample) === 0) ofWindows = Math.min(ofWindows, allowed);
      else ofSmallClients.set(client, Math.min(allowed, ofSmallClients.get(client) ?? Infinity));
    }
    return { ...usual, requests: Math.min(ofWindows, ...ofSmallClients.values()), ofWindows, ofSmallClients };
  }

  private forCoverage(sample: RegimeSample, client: number): number {
    const coverage = this.coverageOf(client);
    const sampled = sample.outcomes.ended[client];
    if (coverage === undefined || sampled >= coverage.requests || this.traffic.isStoodInFor(sample, client))
      return Infinity;
    const share = this.traffic.shareOf(client, sample);
    return share === 0 ? Infinity : (coverage.ratio * sampled) / share - sample.extrapolated;
  }

  private growingAllowance(sample: RegimeSample, least: number): Allowance {
    const { requests } = sample.clients;
    const correlation = correlationOf(sample);
    if (requests < Math.max(SAMPLE_MIN, least) * correlation || !this.traffic.covers(sample)) return only(0);
    if (sample.seconds < CYCLES_MIN * toSeconds(sample.bottleneck.cycle?.length ?? 0)) return only(0);
    const usual = this.ratio / correlation;
    const affordable = Math.max(UNPROBED_RATIO, usual / SMALL.effort);
    const ofSmallClients = new Map<number, number>();
    let forFailures = Number.POSITIVE_INFINITY;
    this.clients.forEach((_, client) => {
      const share = this.traffic.shareOf(client, sample);
      if (share === 0) return;
      const precise = this.forFailures(sample, client, usual, share);
      const further = this.traffic.firstAttempts.expected(sample, client);
      const effort = sample.besideExtras + this.effortFor(sample, client, further);
      const wanted = Math.max(this.forOwnSample(sample, client, further) / share, affordable * effort);
      if (Math.min(precise, wanted) >= usual * requests) return;
      if (!isCollapsed(sample) && this.extras.rateOf(client, sample) > 0) {
        const least = (Math.max(SMALL.ratio, this.extras.leastRatios[client]) * sample.outcomes.ended[client]) / share;
        ofSmallClients.set(client, Math.min(Math.max(precise, least), wanted) - sample.extrapolated);
      } else forFailures = Math.min(forFailures, precise);
    });
    const ofWindows = Math.min(usual * requests, forFailures) - sample.extrapolated;
    return {
      requests: Math.min(ofWindows, ...ofSmallClients.values()),
      ofWindows,
      awaitsFailures: forFailures < usual * requests,
      ofSmallClients,
    };
  }

  /**
   * The estimate stays unbiased with a small sample, and its error shows in the differences between runs. Where requests fail, and in
   * large samples, small clients make extra requests until they have half as many as the sample. One window is enough where all requests
   * fail, or none does.
   */
  private fixedAllowance(sample: RegimeSample, { requests: size }: FixedSize): Allowance {
    if (sample.clients.requests === 0 || !this.traffic.covers(sample)) return only(0);
    if (isTotalOutage(sample) || (this.known.has(sample) && sample.pilot.failures === 0))
      return only(Number.POSITIVE_INFINITY);
    if (sample.clients.requests < size * correlationOf(sample)) return only(0);
    const wantsExtras =
      (sample.pilot.failures > 0 || size >= SAMPLE_MIN) &&
      !isCollapsed(sample) &&
      sample.besideExtras < SMALL.effort * size;
    const lagging = [...this.clients.keys()].filter(
      (client) =>
        wantsExtras &&
        2 * sample.outcomes.ended[client] < size &&
        !this.traffic.isStoodInFor(sample, client) &&
        this.extras.rateOf(client, sample) > 0,
    );
    const ofSmallClients = new Map(lagging.map((client) => [client, 0]));
    return { ...only(Number.POSITIVE_INFINITY), ...(lagging.length > 0 && { requests: 0, ofSmallClients }) };
  }

  /** The requests of all clients that would be simulated while the client makes this many extra ones. */
  private effortFor(sample: RegimeSample, client: number, extras: number): number {
    const perSecond = extras > 0 ? this.extras.rateOf(client, sample) : 0;
    return perSecond > 0 ? (sample.rate * extras) / perSecond : 0;
  }

  /** How many of the client's requests its own sampled ones may stand for, with `further` ones from the first attempts of users. */
  private forOwnSample(sample: RegimeSample, client: number, further: number): number {
    const sampled = sample.outcomes.ended[client];
    if (!this.traffic.isStoodInFor(sample, client)) return this.ownRatios[client] * (sampled + further);
    return sampled < CHECK_REQUESTS ? 0 : Number.POSITIVE_INFINITY;
  }

  /**
   * The requests of all clients that the sample may stand for, given the failures of one that has `ofLoad` of them. It depends on the
   * failures of the pilot alone.
   */
  private forFailures(sample: RegimeSample, client: number, usual: number, ofLoad: number): number {
    const { ended, failed, callers, requests, failures } = sample.pilot;
    const sampled = sample.outcomes.ended[client];
    const standsFor = (ratio: number): number => (ratio * Math.max(1, sampled)) / ofLoad;
    if (failed[client] === 0) {
      const share = failures / requests;
      const isUnprobed = this.clients[client].kind === 'probe' && share >= RARE.share / 2 && ended[client] * share < 3;
      return isUnprobed ? standsFor(UNPROBED_RATIO) : Number.POSITIVE_INFINITY;
    }
    if (this.traffic.standIn(sample, client) !== undefined) return Number.POSITIVE_INFINITY;
    // The variance of the count. A caller that always fails, as in a zone that is cut off, adds next to nothing.
    let variance = 0;
    for (const [known, own] of callers)
      if (known.client === client) variance += own.failed * (1 - own.failed / (own.ended + 1));
    // The variance that the extrapolated failures add must stay in proportion to all of the client's failures, these included.
    const share = failed[client] / ended[client];
    const missing = (FAILURES_WANTED * variance * burstOf(sample)) / failed[client] - share * sampled;
    if (missing <= 0) return Number.POSITIVE_INFINITY;
    const precise = standsFor(this.traffic.pilotFailuresOf(client) / missing);
    const simulated = sample.clients.requests + sample.besideExtras;
    if (simulated < RARE.size) return precise;
    return Math.max(precise, (simulated * usual) / (share < RARE.share ? RARE.growth : RARE.ofSmallClient));
  }
}
