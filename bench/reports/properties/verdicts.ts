/** A verdict follows from the value that is printed beside it, and that value is the same in `run` and in `compare`. */
import { combiningRuleOf } from '../../../src/engine/measure/combine/combining-rules.ts';
import type { Result } from '../../../src/engine/measure/result.ts';
import { chartData } from '../../../src/report/comparison/chart-data.ts';
import { tablePicture } from '../../../src/report/comparison/metric-picture.ts';
import { viewOfShape } from '../../../src/report/comparison/picture-view.ts';
import type { Comparison } from '../../../src/simulation/compare/comparison.ts';
import { type Finding, unless } from '../../combinations/properties/finding.ts';
import { expectationOn, rowsOf, summaryOf } from '../make-reports.ts';
import { holds, readExpectation, readNumber, reads } from '../printed.ts';

const PROPERTY = 'a verdict follows from its value';
/** Limits as multiples of the value. The near ones round to the same digits as the value. */
const FACTORS = [0.6, 0.9999, 1.0001, 1.5];
/** The summary cuts a longer expression short. */
const EXPRESSION_MAX = 48;

/** Limits around the values of the first variant: on two amounts, an availability and one other metric, which `turn` chooses. */
export function limitsNear({ metrics, variants }: Comparison, turn: number): string[] {
  const measured = metrics.flatMap(({ name, unit, better }, i) => {
    const value = variants[0].means[i]?.mean ?? 0;
    const isWritable = value > 1e-3 && (unit === 'count' || unit === 'seconds' || (unit === 'share' && value < 1));
    // The window of a whole run is measured, but an expectation cannot name it.
    return isWritable && !name.startsWith('windowedUserUptime.') && better !== 'neither'
      ? { name, unit, better, value }
      : [];
  });
  const amounts = measured.filter(({ name }) => combiningRuleOf(name).over === 'sum');
  const availabilities = measured.filter(({ name }) => /^availability\.\w+$/.test(name));
  return [amounts, amounts.toReversed(), availabilities, measured]
    .flatMap((some, i) => {
      if (some.length === 0) return [];
      const { name, unit, better, value } = some[turn % some.length];
      const factor = FACTORS[(turn + i) % FACTORS.length];
      const isLoss = unit === 'share' && better === 'higher';
      const limit = isLoss ? 1 - (1 - value) * factor : value * factor;
      return limit < 0 || (unit === 'share' && limit > 1)
        ? []
        : expectationOn(name, better === 'lower' ? '<' : '>=', limit);
    })
    .filter(({ length }) => length <= EXPRESSION_MAX);
}

/** `comparison` has this expectation alone. */
export function runFollowsValue(result: Result, expression: string, comparison: Comparison): Finding[] {
  const summary = summaryOf(result);
  const line = readExpectation(summary, expression);
  if (line?.mark === '?') return [];
  const printed = line && readNumber(line.measured);
  if (line === undefined || printed === undefined)
    return [{ property: PROPERTY, detail: `${expression} has no value` }];
  const describe = (): string => `${line.mark} ${expression}  ${line.measured}`;
  const compared = comparison.variants[0].means[0]?.mean ?? Number.NaN;
  // A released file whose limit is for the total passes with a warning, which says so.
  const isByTotal = result.warnings?.some((warning) => warning.includes(expression)) && /total/.test(line.measured);
  return [
    ...unless(holds(expression, printed.value) === (line.mark === '✓'), PROPERTY, describe),
    ...unless(
      reads(printed, isByTotal ? compared * result.runs.length : compared),
      'one title means one number',
      () => `${describe()}, and ${compared} in compare`,
    ),
  ];
}

/** `comparison` has this expectation alone, so its table shows that metric. */
export function compareFollowsValue(comparison: Comparison, expression: string): Finding[] {
  const data = chartData(comparison);
  const { groups } = tablePicture(data, viewOfShape(data, 0, 'table'), Infinity);
  const { missedBy = [], undecidedBy = [] } =
    comparison.expectations.find((each) => each.expression === expression) ?? {};
  return groups
    .flatMap(({ bars }) => bars)
    .flatMap(({ variant, text }) => {
      const printed = readNumber(text);
      if (printed === undefined || undecidedBy.includes(variant)) return [];
      const isMet = holds(expression, printed.value);
      const goal = comparison.goal?.variants[variant]?.parts[0].verdict;
      return unless(
        isMet !== missedBy.includes(variant) && goal !== (isMet ? 'missed' : 'met'),
        PROPERTY,
        () => `compare prints ${text} for ${expression}, with the goal ${goal}, and missed by [${missedBy}]`,
      );
    });
}

/** A missed objective has more misses than it allows, and a budget that is not used up says of which objective it is. */
export function objectivesFollowValues(result: Result): Finding[] {
  return rowsOf(result).flatMap(({ label, value, note = '' }) => {
    const [measured, stated] = [value, note].map((text) => readNumber(text)?.value ?? Number.NaN);
    const describe = (): string => `${label}: ${value} (${note})`;
    if (label.startsWith('Missed objective')) return unless(measured > stated, PROPERTY, describe);
    if (!label.startsWith('Error budget')) return [];
    return [
      ...unless(measured <= 1, PROPERTY, describe),
      ...unless(stated > 0, 'a budget names its objective', describe),
    ];
  });
}
