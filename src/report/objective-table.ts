/** The objective and its error budget, the same in the terminal and on the page. */
import { formatShare } from '../core/units/format-quantity.ts';
import type { ObjectiveSummary } from '../measure/objective/objective.ts';
import { formatAvailability, formatRate, formatSeconds } from './format.ts';

export const OBJECTIVE_COLUMNS = ['attained', 'budget', 'bad requests', 'budget used'] as const;

/** With the digits that the scenario gives. */
const formatTarget = (share: number): string => `${Number((share * 100).toPrecision(12))} %`;

/** The objective, followed by `OBJECTIVE_COLUMNS`. */
export function objectiveRow(objective: ObjectiveSummary, separator?: string): string[] {
  const { share, withinSeconds, attained, budgetRequests, unanswered, slow, budgetUsed } = objective;
  return [
    `${formatTarget(share)} ${withinSeconds === undefined ? 'answered' : `within ${formatSeconds(withinSeconds)}`}`,
    formatAvailability(attained),
    formatRate(budgetRequests, separator),
    formatRate(unanswered + slow, separator),
    formatShare(budgetUsed),
  ];
}

export function objectiveSentence(objective: ObjectiveSummary, separator?: string): string {
  const { runs, runsMet, worstBudgetUsed, withinSeconds, unanswered, slow } = objective;
  const verdict =
    runs === 1
      ? `The objective was ${runsMet === 1 ? 'met' : 'missed'}.`
      : `The objective was met in ${runsMet} of ${runs} runs; the worst used ${formatShare(worstBudgetUsed)} of its budget. Requests are means per run.`;
  if (withinSeconds === undefined || unanswered + slow === 0) return verdict;
  return `${verdict} Of the bad requests, ${formatRate(unanswered, separator)} were not answered and ${formatRate(slow, separator)} were too slow.`;
}
