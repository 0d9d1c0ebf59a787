/** The section on the objective and its error budget. */

import { formatShare } from '../../core/units/format-quantity.ts';
import { isUndecided, type ObjectiveSummary } from '../../engine/measure/objective/objective.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { objectiveRequests } from '../findings/harm-messages.ts';
import { formatAvailability, formatCount, formatSeconds, formatWhole } from '../format.ts';
import { note, type ReportSection, type TableColumn, tableOf } from '../table.ts';
import { formatChance } from './estimate.ts';

const NEGLIGIBLE = 0.05;

/** With the digits that the scenario gives. */
export const formatTarget = (share: number): string => `${Number((share * 100).toPrecision(12))} %`;

export const objectiveSection: ReportSection = {
  heading: 'Error budget',
  topic: 'Availability',
  blocks(result, medium) {
    const ofRun = result.summary.objective;
    if (ofRun === undefined) return [];
    const { scaleMean, per } = downtimeBasis(result);
    const objective = {
      ...ofRun,
      budgetRequests: scaleMean(ofRun.budgetRequests),
      unanswered: scaleMean(ofRun.unanswered),
      slow: scaleMean(ofRun.slow),
    };
    const { share, withinSeconds, runs, runsMet } = objective;
    const target = `${formatTarget(share)} ${withinSeconds === undefined ? 'answered' : `within ${formatSeconds(withinSeconds)}`}`;
    const columns: TableColumn<ObjectiveSummary>[] = [
      ['Objective', 'objective', () => target],
      ['attained', 'attained', ({ attained }) => formatAvailability(attained)],
      ['budget', 'budget', ({ budgetRequests }) => medium.rate(budgetRequests)],
      ['bad requests', 'bad requests', ({ unanswered, slow }) => medium.count(unanswered + slow)],
      ['budget used', 'budget used', ({ budgetUsed }) => formatShare(budgetUsed)],
    ];
    return [
      tableOf(medium, [objective], columns),
      result.scenario.objectiveScope && note(`The objective covers only the ${objectiveRequests(result)}.`),
      // An objective that is missed on the whole is among the findings.
      note(
        objectiveSentence(objective),
        runsMet < runs && objective.budgetUsed <= 1 ? 'warning' : isUndecided(objective) ? 'notice' : undefined,
      ),
      medium.isPage &&
        note(
          `The budget is the number of requests that may be bad ${per}. Skipped and extrapolated requests count.`,
          'quiet',
        ),
    ];
  },
};

export const objectiveSentence = (objective: ObjectiveSummary): string =>
  [verdictSentence(objective), ...estimateSentence(objective)].join(' ');

/** Empty if every request was simulated, or if the error of the sample is a negligible part of the budget. */
function estimateSentence(objective: ObjectiveSummary): string[] {
  if (objective.estimate === undefined) return [];
  const {
    sampled,
    budgetUsed: [low, high],
  } = objective.estimate;
  const estimate = `The estimate rests on ${formatCount(sampled)} simulated requests, which allow ${formatShare(low)} to ${formatShare(high)} of the budget.`;
  if (isUndecided(objective))
    return [
      estimate,
      `That leaves open whether the objective is met; use ${objective.isExpected ? 'a smaller --precision' : 'more runs, or --no-skip'}.`,
    ];
  return high - low < NEGLIGIBLE ? [] : [estimate];
}

function verdictSentence(objective: ObjectiveSummary): string {
  const { runs, runsMet, worstBudgetUsed, withinSeconds, unanswered, slow } = objective;
  const verdict = objective.isExpected
    ? `The chance that a run meets the objective is ${formatChance(runsMet / runs)}.`
    : runs === 1
      ? `The objective was ${runsMet === 1 ? 'met' : 'missed'}.`
      : `The objective was met in ${runsMet} of ${runs} runs; the worst used ${formatShare(worstBudgetUsed)} of its budget.`;
  if (withinSeconds === undefined || unanswered + slow === 0) return verdict;
  return `${verdict} Of the bad requests, ${formatWhole(unanswered)} were not answered and ${formatWhole(slow)} were too slow.`;
}
