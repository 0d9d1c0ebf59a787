/** Who leads by one metric, with which value, and how sure that is. */

import type { Comparison } from '../../simulation/compare/comparison.ts';
import { choiceKey, widestCondition } from '../../simulation/compare/findings/findings.ts';
import {
  type ConditionStandings,
  leadersOf,
  possibleBest,
  variantsWith,
} from '../../simulation/compare/findings/standings.ts';
import type { DecidingMetric } from '../../simulation/compare/findings/telling-metric.ts';
import { isLeading, type VariantVerdict } from '../../simulation/compare/findings/verdicts.ts';
import { axisNames, conditionAxes, rangeOf, titleOf } from './answer-words.ts';
import { commonChoice, groupName, inSentence, sharedChoice } from './choice-names.ts';
import { lowerCased } from './picture-view.ts';
import { againstText, courseText, endsText, isPluralTitle, lineOf, whereText } from './value-phrases.ts';

type Standings = readonly ConditionStandings[];

/** The variants of one condition that are measured and meet the requirements. */
export const contenders = ({ order }: ConditionStandings): number[] =>
  order.flatMap(({ variant, verdict }) => (verdict === 'ruled out' || verdict === 'not measured' ? [] : variant));

export const losslessText = ({ metrics }: Comparison, metric: number): string =>
  metrics[metric].better === 'higher' ? '100 % in all runs' : 'none in any run';

/** The conditions that have leaders, with the keys of the choices that may be their best. */
export const ledConditions = (
  comparison: Comparison,
  standings: Standings,
): (ConditionStandings & { keys: string[] })[] =>
  standings
    .map((each) => ({
      ...each,
      keys: possibleBest(each).map((variant) => choiceKey(comparison, each, variant)),
    }))
    .filter((each) => leadersOf(each).length > 0);

/** The verdicts of a variant's choice in all conditions that have a leader. */
const verdictsOfChoice = (comparison: Comparison, standings: Standings, variant: number): VariantVerdict[] =>
  standings.flatMap((each) => {
    const key = choiceKey(comparison, each, variant);
    const own = each.order.find((row) => choiceKey(comparison, each, row.variant) === key);
    return own === undefined || !isLeading(each.order[0].verdict) ? [] : own.verdict;
  });

/** The choices that are worse in no condition and lead in most, as their variants in the widest condition. */
export function overallLeaders(comparison: Comparison, standings: Standings): number[] {
  const widest = widestCondition(standings);
  const led = ledConditions(comparison, standings);
  const neverWorse = possibleBest(widest).filter((variant) =>
    led.every(({ keys }) => keys.includes(choiceKey(comparison, widest, variant))),
  );
  const leadsOf = (variant: number): number =>
    verdictsOfChoice(comparison, standings, variant).filter(isLeading).length;
  const most = Math.max(...neverWorse.map(leadsOf));
  return neverWorse.filter((variant) => leadsOf(variant) === most);
}

/** `the lowest mean latency`. `scope` follows the title, if only some variants were ranked by the metric. */
function superlative(comparison: Comparison, { metric, standings }: DecidingMetric, scope: string): string {
  const title = titleOf(comparison, metric);
  const [low, high] = isPluralTitle(title) && !title.includes('÷') ? ['fewest', 'most'] : ['lowest', 'highest'];
  const extreme = comparison.metrics[metric].better === 'higher' ? high : low;
  const rulesOut = standings.some((each) => variantsWith(each, 'ruled out').length > 0);
  return `the ${extreme} ${lowerCased(title)}${rulesOut ? ' within the requirements' : scope}`;
}

/** The conditions along which the winner changes. */
function decisiveAxes(comparison: Comparison, standings: Standings): number[] {
  const conditions = conditionAxes(comparison);
  const led = ledConditions(comparison, standings);
  const flipsAlong = (axis: number): boolean =>
    led.some((a) =>
      led.some(
        (b) =>
          conditions.every((other) => other === axis || a.at[other] === b.at[other]) &&
          !a.keys.some((key) => b.keys.includes(key)),
      ),
    );
  return conditions.some(flipsAlong) ? conditions.filter(flipsAlong) : conditions;
}

/** For choices of which each is worse somewhere. It gives the widest condition, and the widest in which its leader loses. */
export function dependsSentence(comparison: Comparison, deciding: DecidingMetric, scope: string): string {
  const { metric, standings } = deciding;
  const led = ledConditions(comparison, standings);
  const widest = widestCondition(standings);
  const keyOfLeader = (each: ConditionStandings): string => choiceKey(comparison, each, each.order[0].variant);
  const opposite = widestCondition(led.filter(({ keys }) => !keys.includes(keyOfLeader(widest))));
  const placeOf = ({ at }: ConditionStandings): number => standings.findIndex((each) => each.at === at);
  const [first, second] = [widest, opposite]
    .sort((a, b) => placeOf(a) - placeOf(b))
    .map((each, i, both) => {
      const [{ variant }] = each.order;
      const isOtherLeader = (rival: number): boolean => choiceKey(comparison, each, rival) === keyOfLeader(both[1 - i]);
      const rivals = contenders(each).filter(isOtherLeader);
      const against = rivals.length > 0 ? ` against ${rangeOf(comparison, metric, rivals)}` : '';
      const where = whereText(comparison, variant, conditionAxes(comparison), true);
      return {
        ...groupName(comparison, [variant]),
        values: `${where} (${rangeOf(comparison, metric, [variant])}${against})`,
      };
    });
  const claim = `${inSentence(first.text)} ${first.isPlural ? 'have' : 'has'} ${superlative(comparison, deciding, scope)}`;
  const axes = axisNames(comparison, decisiveAxes(comparison, standings));
  return `The best choice depends on the ${axes}: ${claim} ${first.values}, and ${inSentence(second.text)} ${second.values}.`;
}

/** The undecided rivals of a single condition, if others are known to be worse. They must not share one verdict with those. */
function closeRivals({ standings }: DecidingMetric, leaders: readonly number[]): number[] {
  const [only, other] = standings;
  if (other !== undefined || variantsWith(only, 'worse').length === 0) return [];
  return variantsWith(only, 'undecided').filter((variant) => !leaders.includes(variant));
}

/** ` Maglev may be as good, with 105 ms.` Empty without `closeRivals`. */
export function closeRivalsSentence(
  comparison: Comparison,
  deciding: DecidingMetric,
  leaders: readonly number[],
): string {
  const close = closeRivals(deciding, leaders);
  if (close.length === 0) return '';
  const names = groupName(comparison, close).text;
  return ` ${names} may be as good, with ${rangeOf(comparison, deciding.metric, close)}.`;
}

/** `leaders`: see `overallLeaders`. It has no values and no full stop. */
export function verdictClause(
  comparison: Comparison,
  deciding: DecidingMetric,
  leaders: readonly number[],
  scope: string,
): string {
  const { standings } = deciding;
  const widest = widestCondition(standings);
  const led = ledConditions(comparison, standings);
  const all = standings.flatMap(({ order }) => order.map(({ verdict }) => verdict));
  const common = commonChoice(comparison, leaders, widest);
  const { text: names, isPlural } = common ?? groupName(comparison, leaders, widest);
  const has = `${names} ${isPlural ? 'have' : 'has'}`;
  const best = superlative(comparison, deciding, scope);
  if (standings.length === 1 && all.length > 1 && all.slice(1).every((verdict) => verdict === 'ruled out'))
    return `Only ${inSentence(names)} ${isPlural ? 'meet' : 'meets'} the requirements, with this ${lowerCased(titleOf(comparison, deciding.metric))}`;

  const everywhere =
    standings.length === 1 ? '' : led.length < standings.length ? ' wherever there is a winner' : ' in every case';
  const own = leaders.flatMap((variant) => verdictsOfChoice(comparison, standings, variant));
  const isOnly = (...some: readonly VariantVerdict[]): boolean => own.every((verdict) => some.includes(verdict));
  const isOneChoice = common !== undefined && led.every(({ keys }) => keys.length === leaders.length);
  if (isOnly('best') || (isOnly('tie', 'no loss') && isOneChoice && !all.includes('not measured')))
    return `${has} ${best}${everywhere}`;
  if (isOnly('best', 'tie', 'no loss'))
    return common
      ? `${has} or ${isPlural ? 'share' : 'shares'} ${best}${everywhere}`
      : `${names} ${isOnly('no loss') ? 'share' : 'tie for'} ${best}${everywhere}`;
  if (closeRivals(deciding, leaders).length > 0) return `${has} ${best}`;
  if (!all.includes('undecided')) return `${has} ${best} among those measured`;
  const wins = own.filter((verdict) => verdict === 'best').length;
  if (wins > 0) return `${has} ${best} in ${wins} of ${standings.length} cases, and may have it in the rest`;
  const shared = new Set(led.map((each) => sharedChoice(comparison, possibleBest(each))));
  const [only] = shared;
  if (shared.size === 1 && only !== '') return `${only} gives ${best}${everywhere}`;
  const leads = verdictsOfChoice(comparison, standings, leaders[0]).filter(isLeading).length;
  return `${has} ${best}${leads < led.length ? ` in ${leads} of ${standings.length} cases` : ''}, but that may be chance`;
}

/** The values of the leaders against their rivals: at both ends of a sweep of the condition, or else in the widest condition. */
export function valuesPhrase(comparison: Comparison, deciding: DecidingMetric, leaders: readonly number[]): string {
  const { metric, standings } = deciding;
  const widest = widestCondition(standings);
  const close = closeRivals(deciding, leaders);
  const rivals = contenders(widest).filter((variant) => !leaders.includes(variant) && !close.includes(variant));
  const conditions = standings.length > 1 ? conditionAxes(comparison) : [];
  const own = leaders.flatMap((variant) => verdictsOfChoice(comparison, standings, variant));
  const isLossless = own.every((verdict) => verdict === 'no loss');
  const line = conditions.length === 1 && !isLossless ? lineOf(comparison, metric, leaders[0], conditions[0]) : [];
  if (line.length === 0) {
    const value = isLossless ? losslessText(comparison, metric) : rangeOf(comparison, metric, leaders);
    const needsPlace = conditions.length > 0 && (rivals.length > 0 || !isLossless);
    const where = needsPlace ? ` ${whereText(comparison, leaders[0], conditions)}` : '';
    const against = againstText(comparison, metric, rivals, close.length === 0);
    return isLossless ? `${value}${against}${where}` : `${value}${where}${against}`;
  }
  const nameOf = (variant: number): string => inSentence(groupName(comparison, [variant]).text);
  const lines = leaders.map((variant) => lineOf(comparison, metric, variant, conditions[0]));
  const areWhole = lines.every(({ length }) => length === standings.length);
  const owner = leaders.length > 1 && !areWhole ? ` for ${nameOf(leaders[0])}` : '';
  const course = `${courseText(comparison, metric, areWhole ? lines : [line], conditions[0])}${owner}`;
  const [next] = [...variantsWith(widest, 'worse'), ...rivals].filter((variant) => rivals.includes(variant));
  const other = next === undefined ? [] : lineOf(comparison, metric, next, conditions[0]);
  if (other.length !== standings.length || line.length !== standings.length) return course;
  return `${course}, against ${endsText(comparison, metric, other)} for ${nameOf(next)}`;
}
