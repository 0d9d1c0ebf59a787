/** Judges the goal for the trials of a search, which differ in their seeds and may be estimates. */

import { isAmount, isMaximum } from '../../../../engine/measure/combine/combining-rules.ts';
import { splitPercentile, valuesNeededFor } from '../../../../engine/measure/percentiles.ts';
import type { Expectation, Scenario } from '../../../../scenario/scenario.ts';
import { evaluateExpectation } from '../../../expectation.ts';
import { availabilitiesOf, rareFaultsIn } from '../../availability-intervals.ts';
import { isComparedByIncidents } from '../../estimated-runs.ts';
import { goalFromParts, goalOf, type JudgedGoal, judgeGoal, limitOf } from '../../goal/goal.ts';
import { UNBROKEN } from '../../judge-expectations.ts';
import { LEVEL, levelOf } from '../../rank.ts';
import { GAIN_MIN, measureGain, PAIRS_MIN } from '../judge-trial.ts';
import type { CandidateTrial, TrialEvidence } from '../search.ts';

type JudgedPart = JudgedGoal['parts'][number];

/** The latencies of an estimate have no interval. One is undecided within this factor of its limit. */
const LATENCY_MARGIN = 1.25;

export const goalOfScenario = (scenario: Scenario): Expectation[] => goalOf(scenario.expect, [scenario]);

/** The samples of an estimate have too few requests for percentiles beyond the p1 and the p99. */
function isEstimatedLatency(metric: string): boolean {
  const { percentile } = splitPercentile(metric) ?? {};
  const isSampled = percentile ? valuesNeededFor(percentile) <= valuesNeededFor('p99') : metric.endsWith('.mean');
  return metric.startsWith('latency.') && isSampled;
}

const undecided = (part: JudgedPart): JudgedPart => ({ ...part, verdict: 'undecided' });

function partOfEstimate(part: Expectation, { runs, availabilities, outcomes }: Required<TrialEvidence>): JudgedPart {
  if (isComparedByIncidents(part.metric)) return judgeGoal([part], { runs, availabilities }, LEVEL).parts[0];
  const { value = null, pass = false, censored } = outcomes.find((each) => each.expression === part.expression) ?? {};
  const isSure =
    value !== null &&
    isEstimatedLatency(part.metric) &&
    [value / LATENCY_MARGIN, value * LATENCY_MARGIN]
      .map((end) => evaluateExpectation(part, () => end, censored))
      .every((outcome) => outcome.pass === pass && !outcome.undecided);
  return { verdict: isSure ? (pass ? 'met' : 'missed') : 'undecided', isMetByMean: pass };
}

/** For the unchanged scenario, or for a changed one without regard to it. */
export function judgeAlone(goal: readonly Expectation[], scenario: Scenario, evidence: TrialEvidence): JudgedGoal {
  const { outcomes, availabilities = availabilitiesOf(scenario, evidence.runs) } = evidence;
  const partOfRuns = (part: Expectation): JudgedPart => {
    // Each further run is another chance to miss a limit on a maximum, or one of 0 on an amount. The file says how many runs must meet it.
    const growsWithRuns = isMaximum(part.metric) || (part !== UNBROKEN && part.value === 0 && isAmount(part.metric));
    const runs = growsWithRuns && part.value !== 0 ? evidence.runs.slice(0, scenario.runs) : evidence.runs;
    const rareFaults = rareFaultsIn(scenario, runs);
    const at = (level: number): JudgedPart => judgeGoal([part], { runs, availabilities, rareFaults }, level).parts[0];
    const judged = at(LEVEL);
    const lacksSeeds = runs.length < (growsWithRuns ? scenario.runs : PAIRS_MIN);
    if (judged.verdict !== 'met')
      return growsWithRuns && lacksSeeds && part.operator.startsWith('>') ? undecided(judged) : judged;
    // The search adds seeds until a change meets the goal, and each look is another chance for a false success.
    return lacksSeeds ? undecided(judged) : at(levelOf({ isStaged: true }));
  };
  return goalFromParts(
    goal.map((part) => (outcomes ? partOfEstimate(part, { ...evidence, availabilities, outcomes }) : partOfRuns(part))),
  );
}

/**
 * A trial may have fewer seeds than the unchanged scenario. If it gains nothing on its seeds, it shares a miss of that scenario, and
 * seeds that happen to be easy do not make it meet the goal.
 */
export function judgeBeside(
  goal: readonly Expectation[],
  baseline: TrialEvidence & { readonly goal: JudgedGoal },
  trial: CandidateTrial,
): JudgedGoal {
  const alone = judgeAlone(goal, trial.candidate.scenario, trial);
  if (trial.runs.length >= baseline.runs.length) return alone;
  const parts = alone.parts.map((own, i): JudgedPart => {
    const unchanged = baseline.goal.parts[i];
    if (unchanged.verdict === 'met' || own.verdict === 'missed') return own;
    const measured = measureGain(limitOf(goal[i]).metric, baseline.runs, trial.runs);
    if (measured === undefined || measured.gain.mean > GAIN_MIN * measured.loss) return own;
    return own.isMetByMean ? undecided(unchanged) : { ...own, verdict: unchanged.verdict };
  });
  return goalFromParts(parts);
}
