/**
 * The samples of one scenario, and the stratified estimator over them:
 *
 *     amount in a run = steady rate × duration + Σ over classes: expected incidents × mean excess of one incident
 *
 * The excess of a sample is its amount less what the steady state has in the same time. That of an overlap is what it adds to its parts.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import { exp } from '../../core/maths/exp.ts';
import { log10 } from '../../core/maths/log10.ts';
import { studentTQuantile } from '../../core/maths/student-t-quantile.ts';
import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { kindOf, nodesOf } from '../../services/registry.ts';
import { type DrawnSample, probeInterval } from './draw-sample.ts';
import type { OverlapClass } from './overlap-classes.ts';
import { reducibleShare } from './reduce-load.ts';
import type { SampleOutcome, SampleTask } from './run-sample.ts';
import { type SingleClass, sampledClasses } from './single-classes.ts';
import { meanOf, sumOf } from './sums.ts';

export interface FinishedSample {
  readonly drawn: DrawnSample;
  readonly weight: number;
  /** The run with all disturbances comes first. An overlap may have further ones with some of them, which are added or subtracted. */
  readonly runs: readonly { readonly sign: number; readonly task: SampleTask; readonly outcome: SampleOutcome }[];
  readonly parts: readonly SingleClass[];
  /** Whether the means of the parts are subtracted, in place of further runs. */
  readonly subtractsMeans: boolean;
}

export interface Stratum {
  readonly key: string;
  readonly name: string;
  /** The expected incidents of a run. For the steady state, whose samples count per second, the seconds of a run. */
  readonly count: number;
  /** Neither: the steady state. */
  readonly single?: SingleClass;
  readonly overlap?: OverlapClass;
  readonly samples: FinishedSample[];
  atPeak?: FinishedSample;
  /** If it was checked: the onset of an incident in a reduced sample and in the whole system. */
  onsets?: readonly SampleOutcome[];
}

/** A total over a run, with its 95 % interval. */
export interface EstimatedTotal {
  readonly mean: number;
  readonly low: number;
  readonly high: number;
  /** The part of the interval that is sampling error, and the quantile of Student's distribution behind it. */
  readonly margin: number;
  readonly quantile: number;
}

/** A loss that the samples must measure precisely: the headline, or the misses of a service's objective. */
export interface WatchedLoss {
  readonly amount: string;
  /** All of the amount of which it is the lost part, and how much of that an objective allows to be lost. */
  readonly whole: number;
  readonly budget: number;
  /** The share that may be lost in the steady state, although its samples lose nothing. */
  readonly unseenShare: number;
}

const CLEAN_SAMPLES = 4;
/** Without a failure among n events, their share is below 3 / n with 95 % confidence. */
export const RULE_OF_THREE = 3;

const squaresAround = (values: readonly number[], centre: number): number =>
  sumOf(values, (value) => (value - centre) * (value - centre));

export class Estimation {
  readonly scenario: Scenario;
  readonly singles: readonly SingleClass[];
  /** The estimation that this one is compared with, if only their difference is of interest. */
  readonly baseline: Estimation | undefined;
  readonly steady: Stratum;
  /** By key: the single classes by role, and the overlaps that are simulated. */
  readonly classes = new Map<string, Stratum>();
  /** The share of the time in the overlaps that are not simulated. */
  unsimulatedExposure = 0;
  /** The share of the requests that may time out in the steady state, although its samples have no failure. */
  unseenShare = 0;
  /** Whether samples may have a part of the load. */
  isReducible: boolean;
  private readonly peers = new Map<string, Stratum[]>();
  private readonly means = new Map<string, number>();

  constructor(scenario: Scenario, singles: readonly SingleClass[], baseline?: Estimation) {
    this.baseline = baseline;
    this.scenario = scenario;
    this.singles = singles;
    this.isReducible = reducibleShare(scenario) < 1;
    this.steady = { key: 'steady', name: 'steady', count: toSeconds(scenario.duration), samples: [] };
    const sorts = new Map(
      scenario.services.map((spec) => [
        spec.name,
        `${kindOf(spec).label?.(spec) ?? spec.kind} ${nodesOf(spec).length}`,
      ]),
    );
    const bySort = new Map<string, Stratum[]>();
    for (const single of sampledClasses(singles)) {
      const { key, name, count, type, services } = single;
      const stratum = { key, name, count, single, samples: [] };
      const peers = getOrCreate(bySort, [type, ...services.map((each) => sorts.get(each))].join(), (): Stratum[] => []);
      peers.push(stratum);
      this.peers.set(key, peers);
      this.classes.set(key, stratum);
    }
  }

  /** The classes of its type in services of the same kind and size, with itself. */
  peersOf(stratum: Stratum): readonly Stratum[] {
    return this.peers.get(stratum.key) ?? [stratum];
  }

  /** The amount whose precision is wanted: downtime, or lost requests if there is no probe. */
  get headline(): 'down' | 'lost' {
    return probeInterval(this.scenario) > 0 ? 'down' : 'lost';
  }

  /** Whether the first steady samples lose nothing, from the boot on. Later ones must not change how a class is sampled. */
  get isClean(): boolean {
    const first = this.steady.samples.slice(0, CLEAN_SAMPLES);
    return first.length > 0 && first.every(({ runs }) => runs[0].outcome.isClean);
  }

  /** The headline comes first. */
  get losses(): WatchedLoss[] {
    const { headline, steady, unseenShare } = this;
    const amounts = steady.samples.map(({ runs }) => runs[0].outcome.amounts);
    const missed = Object.keys(amounts[0] ?? {}).filter((name) => /^[^\n]*\n[^\n]*\nmissed$/.test(name));
    const ofServices = missed.map((amount): WatchedLoss => {
      const beside = (sum: string): string => amount.replace(/missed$/, sum);
      const simulated = sumOf(amounts, (each) => each[beside('simulated')]);
      return {
        ...{ amount, whole: this.total(beside('judged')), budget: this.total(beside('budget')) },
        unseenShare: this.mean(steady, amount) > 0 ? 0 : Math.min(1, RULE_OF_THREE / simulated),
      };
    });
    return [
      { amount: headline, whole: this.whole(headline), budget: 0, unseenShare },
      ...ofServices.filter(({ whole }) => whole > 0),
    ];
  }

  /** Those that any sample has. */
  amountNames(): string[] {
    const runs = this.strata.flatMap(({ samples }) => samples.flatMap((sample) => sample.runs));
    return [...new Set(runs.flatMap(({ outcome }) => Object.keys(outcome.amounts)))];
  }

  get strata(): Stratum[] {
    return [this.steady, ...this.classes.values()];
  }

  /** To be called after samples were added or removed. */
  changed(): void {
    this.means.clear();
  }

  /** The excess of one sample, without its weight. */
  excess({ runs, parts, subtractsMeans }: FinishedSample, amount: string): number {
    if (parts.length === 0) return (runs[0].outcome.amounts[amount] ?? 0) / runs[0].outcome.seconds;
    const rate = this.mean(this.steady, amount);
    const own = sumOf(runs, ({ sign, outcome }) => sign * ((outcome.amounts[amount] ?? 0) - rate * outcome.seconds));
    return subtractsMeans ? own - sumOf(parts, (part) => this.meanOfClass(part, amount)) : own;
  }

  values({ samples }: Stratum, amount: string): number[] {
    return samples.map((sample) => sample.weight * this.excess(sample, amount));
  }

  mean(stratum: Stratum, amount: string): number {
    const key = `${stratum.key}\n${amount}`;
    const mean = this.means.get(key) ?? meanOf(this.values(stratum, amount), (value) => value);
    this.means.set(key, mean);
    return mean;
  }

  strataOf(single: SingleClass): Stratum[] {
    return (single.roles ?? [single]).map(({ key }) => this.classes.get(key) as Stratum);
  }

  private meanOfClass(single: SingleClass, amount: string): number {
    const roles = single.roles ?? [single];
    return sumOf(this.strataOf(single), (stratum, i) => roles[i].count * this.mean(stratum, amount)) / single.count;
  }

  /** The mean length of an incident: as set, or as measured. */
  lengthOf(single: SingleClass): Micros {
    if (single.hasSetLength) return single.lengths.mean;
    const samples = this.strataOf(single).flatMap((stratum) => stratum.samples);
    return meanOf(samples, ({ runs }) => runs[0].outcome.lengthSeconds) * SECOND;
  }

  total(amount: string): number {
    return Math.max(
      0,
      sumOf(this.strata, (stratum) => stratum.count * this.mean(stratum, amount)),
    );
  }

  /**
   * The variance of one sample. A few equal values do not show that it is 0, so further terms count as one more sample: the sample at the
   * peak of the load, the resolution of the measurement, and the mean of an overlap, whose length varies
   * as much as that. A class with one sample takes the variance among its peers.
   */
  variance(stratum: Stratum, amount: string): number {
    const { samples, atPeak } = stratum;
    const values = this.values(stratum, amount);
    const mean = this.mean(stratum, amount);
    const further = [
      ...(atPeak ? [this.excess(atPeak, amount) * atPeak.weight - mean] : []),
      ...this.unseenFailure(stratum, amount),
      ...(stratum.overlap ? [mean] : []),
    ];
    const own =
      (squaresAround(values, mean) + squaresAround(further, 0)) / Math.max(1, samples.length - (atPeak ? 0 : 1));
    if (samples.length > 1) return own;
    const all = this.peersOf(stratum).flatMap((peer) => this.values(peer, amount));
    const centre = meanOf(all, (value) => value);
    return Math.max(own, squaresAround(all, centre) / Math.max(1, all.length - 1));
  }

  /** Where users have lost requests, or only probes could tell, another sample may have one more failure. */
  private unseenFailure({ samples, atPeak }: Stratum, amount: string): number[] {
    if (amount !== 'down' && amount !== 'lost') return [];
    const [{ runs, parts }] = samples;
    const all = [...samples, ...(atPeak ? [atPeak] : [])].map((sample) => sample.runs[0].outcome.amounts);
    const lost = meanOf(all, (amounts) => amounts.lost ?? 0);
    if (parts.length === 0) return [amount === 'down' ? lost / meanOf(all, (amounts) => amounts.requests ?? 1) : 0];
    const { scenario, loadShare } = runs[0].task;
    const isUnseen = lost === 0 && all.every(({ down = 0 }) => down === 0);
    if (isUnseen && scenario.clients.some(({ kind }) => kind !== 'probe')) return [];
    if (amount === 'lost') return [1 / loadShare];
    // In extrapolated time, a few sampled probes stand for many, and all of them may have missed what users have lost.
    const asTime = all.some(({ down }) => down) ? 0 : lost / this.mean(this.steady, 'requests') || 0;
    return [Math.max(toSeconds(probeInterval(scenario)) / 2, asTime)];
  }

  /** All of the amount of which `amount` is the lost part. */
  whole(amount: 'down' | 'lost'): number {
    return amount === 'down' ? this.steady.count : this.total('requests');
  }

  /** The interval is symmetric in nines, with Satterthwaite's degrees of freedom. Its upper end includes what was not measured. */
  interval(amount: string): EstimatedTotal {
    const terms = this.strata.map((stratum) => {
      const n = stratum.samples.length;
      return {
        variance: (stratum.count * stratum.count * this.variance(stratum, amount)) / n,
        freedom: Math.max(1, n - 1),
      };
    });
    const variance = sumOf(terms, (term) => term.variance);
    const spread = sumOf(terms, (term) => (term.variance * term.variance) / term.freedom);
    const quantile = studentTQuantile(0.975, spread > 0 ? Math.max(1, Math.round((variance * variance) / spread)) : 1);
    const mean = this.total(amount);
    const margin = quantile * Math.sqrt(variance);
    const factor = mean > 0 ? exp(Math.min(1, margin / mean)) : 1;
    const loss =
      amount === 'down' || amount === 'lost'
        ? { whole: this.whole(amount), unseenShare: this.unseenShare }
        : this.losses.find((each) => each.amount === amount);
    const sampled = Math.max(mean * factor, mean + margin);
    const high = loss
      ? Math.min(loss.whole, sampled + (this.unsimulatedExposure + loss.unseenShare) * loss.whole)
      : sampled;
    return { mean, low: margin < mean ? mean / factor : 0, high, margin, quantile };
  }

  /** In nines: the larger distance from the headline to an end of its interval. Null if the interval includes no loss. */
  precision(): number | null {
    const { mean, low, high } = this.interval(this.headline);
    return low > 0 ? log10(Math.max(high / mean, mean / low)) : null;
  }
}
