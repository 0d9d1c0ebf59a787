/**
 * The causes that a search finds agree with a brute-force run of all subsets of the sources. The causes predict the loss of every subset:
 * it has the share of each cause of which it has a whole set, and that of the design.
 */
import { sum } from '../../../src/engine/measure/aggregate-runs.ts';
import { availabilityOfMeasure, type MeasuredCauses } from '../../../src/engine/measure/causes/measured-causes.ts';
import { CauseSearch } from '../../../src/simulation/causes/cause-search.ts';
import {
  examinedPartOf,
  type LossRecord,
  lossRecordOf,
  lostAtTrafficOf,
} from '../../../src/simulation/causes/loss-record.ts';
import { lossSourcesOf } from '../../../src/simulation/causes/loss-sources.ts';
import { type ExperimentOutcome, runExperiment } from '../../../src/simulation/causes/run-experiment.ts';
import { TRAFFIC } from '../../../src/simulation/causes/traffic-sources.ts';
import type { Outcome } from '../simulate.ts';
import { type Finding, unless } from './finding.ts';

/** A prediction may miss by this share of the loss, or by this many standard deviations of a Poisson count of it. */
const TOLERANCE = { share: 0.2, deviations: 3 };

/** `losses`: by subset, whose bit i says that it has source i. `unit`: the smallest loss. */
export function agreesWithSubsets(
  { sources, causes, others }: MeasuredCauses,
  losses: readonly number[],
  unit: number,
): Finding[] {
  const total = losses[losses.length - 1];
  const has = (subset: number, source: number): boolean => ((subset >> source) & 1) === 1;
  const textOf = (subset: number): string => `{${sources.flatMap(({ label }, i) => (has(subset, i) ? label : []))}}`;
  const measured = causes.filter(({ form }) => form !== 'during');
  const open = 1 - sum(measured.map(({ share }) => share));
  const helpers = others.flatMap(({ form, source }) => (form === 'helped' ? source : []));
  const tolerance = Math.max(TOLERANCE.share * total, TOLERANCE.deviations * Math.sqrt(unit * total));
  const wrong = losses.flatMap((loss, subset) => {
    const present = measured.filter(
      ({ sets }) => sets.length === 0 || sets.some((set) => set.every((each) => has(subset, each))),
    );
    const predicted = total * sum(present.map(({ share }) => share));
    // Only the loss that occurred is explained, and the causes say nothing about a run without a source that helped.
    const isRight = Math.abs(predicted - Math.min(total, loss)) <= tolerance;
    return isRight || helpers.some((source) => !has(subset, source))
      ? []
      : `${textOf(subset)} loses ${loss}, not ${predicted}`;
  });
  const idle = [...new Set(measured.flatMap(({ sets }) => sets.flat()))].filter((source) =>
    losses.every((loss, subset) => loss === losses[subset | (1 << source)]),
  );
  const unhelpful = helpers.filter((source) => losses[(losses.length - 1) ^ (1 << source)] <= total);
  return [
    ...unless(
      idle.length === 0,
      'a cause changes the loss of some subset',
      () => `${sources[idle[0]].label} changes none`,
    ),
    ...unless(unhelpful.length === 0, 'more is lost without a source that helped', () => sources[unhelpful[0]].label),
    ...unless(open * total <= tolerance, 'the causes are measured', () => `${open} of the loss has none`),
    ...unless(
      wrong.length === 0,
      'the causes predict the loss of every subset',
      () => `of ${total}: ${wrong.join('; ')}`,
    ),
  ];
}

/** Whether the run has a loss, and two to four sources. */
export const hasSeveralSources = ({ result: { causes } }: Outcome): boolean =>
  causes !== undefined && causes.sources.length >= 2 && causes.sources.length <= 4;

export function findsItsCauses(outcome: Outcome): Finding[] {
  const { scenario, run, result } = outcome;
  if (result.causes === undefined || !hasSeveralSources(outcome)) return [];
  const { measure } = result.causes;
  const labels = result.causes.sources.map(({ label }) => label);
  const sources = lossSourcesOf(scenario).filter(({ label }) => labels.includes(label));
  const examined = examinedPartOf(run, measure, scenario.expect);
  const baseline = lossRecordOf(examined, measure) as LossRecord;
  // The search takes its whole runs of this seed from those of the subsets.
  const made = new Map<string, ExperimentOutcome>();
  const losses = Array.from({ length: 1 << sources.length }, (_, subset) => {
    const removed = sources.flatMap((__, i) => ((subset >> i) & 1 ? [] : i));
    if (removed.length === 0) return sum(baseline.lost);
    const without = removed.reduce((each, i) => sources[i].without(each), scenario);
    const ran = runExperiment({ scenario: without, seed: run.seed, measure, eventsMax: Infinity });
    const record = ran.record as LossRecord;
    made.set(`${run.seed} ${removed}`, ran);
    return sum(removed.some((i) => sources[i].kind === TRAFFIC) ? lostAtTrafficOf(baseline, record) : record.lost);
  });
  const search = new CauseSearch(scenario, [examined], measure, { thins: true });
  for (const round of search.rounds())
    for (const each of round) {
      const known = each.thinned === undefined ? made.get(`${each.seed} ${each.removed}`) : undefined;
      search.record(each, known ?? runExperiment(each));
    }
  const found = search.causes() as MeasuredCauses;
  const probe = scenario.clients.find((client) => client.kind === 'probe');
  return agreesWithSubsets(found, losses, availabilityOfMeasure(measure) === 'time' && probe ? probe.every / 1e6 : 1);
}
