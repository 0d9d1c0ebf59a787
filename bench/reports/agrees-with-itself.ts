/** The first general test: a report agrees with itself. `properties/` has its checks. */
import type { Finding } from '../combinations/properties/finding.ts';
import { type Subject, smallSubject, wholeSubject } from './generate.ts';
import { makeRuns, prepareComparison, resultOf, scenarioWith, type UserRequest } from './make-reports.ts';
import { binsAddUp, causesFitPeriods, duringMeansActive } from './properties/harms.ts';
import { failuresFitIncidents, peaksAreMaxima } from './properties/incidents.ts';
import { filesAgree, rowsAgreeWithTitles, titlesAreUnique } from './properties/titles.ts';
import { compareFollowsValue, limitsNear, objectivesFollowValues, runFollowsValue } from './properties/verdicts.ts';

const RUNS = 3;

export const subjectOfReport = (number: number): Subject => (number % 3 === 0 ? wholeSubject : smallSubject)(number);

/** The checks of the run that is drawn. `number` chooses whether it is fast-forwarded. `causeBudget`: as `--cause-budget`. */
export function drawnRunAgrees({ source }: Subject, number: number, causeBudget = 1): Finding[] {
  const scenario = scenarioWith(source, { runs: 1, fastForward: number % 3 === 1 ? 'always' : 'never' });
  const requests: UserRequest[] = [];
  const runs = makeRuns(scenario, true, requests);
  const result = resultOf(scenario, runs, causeBudget);
  const hasAllRequests = runs[0].skippedSeconds === 0 && !runs[0].fastForward?.extrapolatedSeconds;
  return [
    ...(hasAllRequests ? failuresFitIncidents(result, requests) : []),
    ...peaksAreMaxima(result),
    ...binsAddUp(result, runs[0]),
    ...causesFitPeriods(result),
    ...duringMeansActive(resultOf(scenario, runs)),
  ];
}

function commandsAgree(subject: Subject, turn: number): Finding[] {
  const scenarioExpecting = (expect: readonly string[]) => scenarioWith(subject.source, { runs: RUNS, expect });
  const runs = makeRuns(scenarioExpecting([]));
  const result = resultOf(scenarioExpecting([]), runs);
  const compareUnder = prepareComparison(subject, RUNS);
  const comparison = compareUnder([]);
  return [
    ...titlesAreUnique(comparison),
    ...rowsAgreeWithTitles(result, comparison),
    ...filesAgree(result, comparison),
    ...objectivesFollowValues(result),
    ...limitsNear(comparison, turn).flatMap((expression) => {
      const limited = compareUnder([expression]);
      return [
        ...runFollowsValue(resultOf(scenarioExpecting([expression]), runs), expression, limited),
        ...compareFollowsValue(limited, expression),
      ];
    }),
  ];
}

/** `number` also chooses the limits, and whether the run that is drawn is fast-forwarded. */
export const agreesWithItself = (subject: Subject, number: number): Finding[] => [
  ...drawnRunAgrees(subject, number),
  ...commandsAgree(subject, number),
];
