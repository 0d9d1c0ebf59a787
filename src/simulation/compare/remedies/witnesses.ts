/**
 * A cheap test that a part of a combination has a gain. A *witness* is one incident that loses much more without the part than with it.
 * It costs two samples, and an estimate without the part about a hundred. A part without a witness may still have a gain.
 */
import type { Scenario } from '../../../scenario/scenario.ts';
import { endsByItself } from '../../shortcuts/incidents/sample/chain.ts';
import { IncidentSampler, type Sampling, unlessTooCostly } from '../../shortcuts/incidents/sample/incident-sampler.ts';
import type { Estimation, FinishedSample } from '../../shortcuts/incidents/summarize/estimation.ts';

/** The amount of a sample that each metric counts. Other metrics have no witnesses. */
const AMOUNTS: Readonly<Record<string, string>> = {
  'availability.time': 'down',
  'availability.requests': 'lost',
  'objective.attained': 'bad',
};
const TRIES = 3;
/** A difference may be chance, unless the loss grows by this factor. One incident suffices if it regains that share of its first loss. */
const CLEAR = { factor: 2.5, alone: 0.5 };

export class GainWitnesses {
  private readonly baseline: Estimation;
  private readonly amount: string;
  /** The costliest sample of each stratum of the unchanged scenario, with the stratum's share of the loss; the largest share first. */
  private readonly incidents: readonly { readonly reference: FinishedSample; readonly share: number }[];
  private readonly losses = new Map<Scenario, Map<FinishedSample, number>>();

  constructor(baseline: Estimation, metric: string) {
    const amount = AMOUNTS[metric] ?? '';
    const canRepeat = ({ drawn }: FinishedSample): boolean =>
      endsByItself(drawn, baseline.scenario.duration) && drawn.disturbances.every(({ type }) => !type.isImmovable);
    this.baseline = baseline;
    this.amount = amount;
    this.incidents = baseline.strata
      .filter(({ order }) => order === 1 && amount !== '')
      .flatMap((stratum) => {
        const [reference] = stratum.samples
          .filter(canRepeat)
          .sort((a, b) => baseline.excess(b, amount) - baseline.excess(a, amount));
        const share = baseline.sumOver([stratum], amount) / baseline.total(amount);
        return reference !== undefined && share > 0 && baseline.excess(reference, amount) > 0
          ? { reference, share }
          : [];
      })
      .sort((a, b) => b.share - a.share);
  }

  /** Whether incidents that hit the service show that `whole` removes at least `shareMin` more of the loss than `reduced`. */
  *showGain(service: string, whole: Scenario, reduced: Scenario, shareMin: number): Sampling<boolean> {
    return (yield* unlessTooCostly(this.compareLosses(service, whole, reduced, shareMin))) === true;
  }

  private *compareLosses(service: string, whole: Scenario, reduced: Scenario, shareMin: number): Sampling<boolean> {
    const own = this.incidents.filter(({ reference }) => reference.task.disturbed?.includes(service));
    // Both in shares of all loss of the unchanged scenario.
    let withPart = 0;
    let withoutPart = 0;
    const isClear = (): boolean => withoutPart > CLEAR.factor * withPart && withoutPart - withPart > shareMin;
    for (const { reference, share } of own.slice(0, TRIES)) {
      const usual = this.baseline.excess(reference, this.amount);
      const regained = Math.min(1, (yield* this.lossOf(reduced, reference)) / usual);
      withPart += share * Math.min(1, (yield* this.lossOf(whole, reference)) / usual);
      withoutPart += share * regained;
      if (regained > CLEAR.alone && isClear()) return true;
    }
    return isClear();
  }

  private *lossOf(scenario: Scenario, reference: FinishedSample): Sampling<number> {
    const known = this.losses.get(scenario) ?? new Map<FinishedSample, number>();
    this.losses.set(scenario, known);
    if (!known.has(reference)) {
      const sampler = new IncidentSampler(scenario);
      sampler.pilot = this.baseline.steady.map(({ samples }) => samples[0].outcome);
      const [[phase]] = yield* sampler.sampleChains([{ references: [reference], seed: 0 }]);
      known.set(reference, phase?.outcome.amounts[this.amount] ?? 0);
    }
    return known.get(reference) ?? 0;
  }
}
