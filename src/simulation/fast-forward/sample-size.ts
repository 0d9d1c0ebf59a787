/**
 * How many requests a sample may stand for. The error of a run's totals is least if every sampled request stands for equally many
 * extrapolated ones, so samples grow in proportion to their use. Queueing and failures call for more.
 */

import { pow } from '../../core/maths/pow.ts';
import type { ClientSpec } from '../../workload/client.ts';
import type { ClientTraffic } from './client-traffic.ts';
import { isCollapsed } from './collapse-test.ts';
import type { RegimeSample } from './sample.ts';

export const SAMPLE_MIN = 2000;
/** The requests that a run samples in all: at least `least`, and `factor` times the cube root of all its requests. */
const BUDGET = { least: 100_000, factor: 300 };
/** Successive requests in a queue are correlated. That multiplies the sample size by at most this. */
const CORRELATION_MAX = 25;
/** Extrapolated failures are to be as precise as a count of this many: a standard error of 5 %. */
const FAILURES_WANTED = 400;
/** Failures below this share are too rare for that. A sample of `size` requests then grows `growth` times as fast as others. */
const RARE = { share: 0.01, size: 50_000, growth: 4 };
/** While users fail and probes have not yet, a sample stands for at most this many times its size. */
const UNPROBED_RATIO = 10;

/** The requests that a run samples apart from disturbances, if nothing queues or fails. */
export const sampleBudget = (requests: number): number => Math.max(BUDGET.least, BUDGET.factor * pow(requests, 1 / 3));

export interface Allowance {
  /** How many more requests may be extrapolated. */
  readonly requests: number;
  /** Whether failures are what limits it. */
  readonly awaitsFailures: boolean;
}

export class SampleAllowance {
  private readonly clients: readonly ClientSpec[];
  private readonly traffic: ClientTraffic;
  private readonly ratio: number;

  /** `requests`: of the whole run. */
  constructor(clients: readonly ClientSpec[], traffic: ClientTraffic, requests: number) {
    this.clients = clients;
    this.traffic = traffic;
    // A short run that is fast-forwarded by force would otherwise extrapolate next to nothing.
    this.ratio = Math.max(UNPROBED_RATIO, requests / sampleBudget(requests));
  }

  /** `least`: the fewest requests that the services want in a sample. */
  allowance(sample: RegimeSample, least: number): Allowance {
    if (this.clients.length === 0) return { requests: Number.POSITIVE_INFINITY, awaitsFailures: false };
    const { requests } = sample.clients;
    const free = isCollapsed(sample) ? 1 : 1 - sample.bottleneck.waiting;
    const correlation = Math.min(CORRELATION_MAX, 1 / (free * free));
    if (requests < Math.max(SAMPLE_MIN, least) * correlation || !this.traffic.covers(sample)) {
      return { requests: 0, awaitsFailures: false };
    }
    const usual = this.ratio / correlation;
    const forFailures = sample.clients.failures === 0 ? Infinity : this.ratioForFailures(sample, usual);
    return {
      requests: Math.min(usual, forFailures) * requests - sample.extrapolated,
      awaitsFailures: forFailures < usual,
    };
  }

  private ratioForFailures(sample: RegimeSample, usual: number): number {
    const { ended, failed, callers, requests, failures } = sample.clients;
    const floor = requests >= RARE.size ? usual / RARE.growth : 0;
    let ratio = Number.POSITIVE_INFINITY;
    this.clients.forEach(({ kind }, client) => {
      if (failed[client] === 0) {
        const share = failures / requests;
        if (kind === 'probe' && share >= RARE.share / 2 && ended[client] * share < 3)
          ratio = Math.min(ratio, UNPROBED_RATIO);
        return;
      }
      if (this.traffic.standIn(sample, client) !== undefined) return;
      // The variance of the count. A caller that always fails, as in a zone that is cut off, adds next to nothing.
      let variance = 0;
      for (const [known, own] of callers)
        if (known.client === client) variance += own.failed * (1 - own.failed / (own.ended + 1));
      // The variance that the extrapolated failures add must stay in proportion to all of the client's failures, these included.
      const missing = (FAILURES_WANTED * variance) / failed[client] - failed[client];
      if (missing <= 0) return;
      const precise = this.traffic.failuresOf(client) / missing;
      ratio = Math.min(ratio, failed[client] < RARE.share * ended[client] ? Math.max(precise, floor) : precise);
    });
    return ratio;
  }
}
