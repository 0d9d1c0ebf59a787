/** What the manual shows of the validation: the summary with the misses as Markdown, and all rows as a data file. */
import type { Check, Figure, Tolerance } from './check.ts';
import { formatValue } from './format-value.ts';
import { markdownTable } from './markdown-table.ts';
import { tabSeparated } from './tab-separated.ts';
import type { Outcome, Verdict } from './verdict.ts';

export interface CheckResult {
  readonly check: Check;
  readonly verdicts: readonly Verdict[];
}

const LABELS: Readonly<Record<Outcome, string>> = {
  pass: 'pass',
  'known miss': 'miss',
  'new miss': 'miss',
  uninformative: 'uninformative',
};

const numbers = ({ figure, simulated, allowed }: Verdict): string[] => [
  formatExpected(figure),
  formatValue(simulated.value),
  formatTolerance(figure.tolerance, allowed),
];

/** A row whose tolerance is too wide is in neither count. */
export function headline(results: readonly CheckResult[]): string {
  const [external, internal] = [false, true].map((wanted) => {
    const counted = results
      .flatMap(({ check, verdicts }) => ((check.internal ?? false) === wanted ? verdicts : []))
      .filter(({ outcome }) => outcome !== 'uninformative');
    return { all: counted.length, passed: counted.filter(({ pass }) => pass).length };
  });
  return (
    `${external.passed} of ${external.all} values are within their tolerance, and ${external.all - external.passed} are missed. ` +
    `Of ${internal.all} internal comparisons, which are counted separately, ${internal.passed} agree.`
  );
}

/** `notYet`: what no scenario can express. */
export function summary(results: readonly CheckResult[], notYet: readonly string[]): string {
  const misses = results.flatMap(({ check, verdicts }) => {
    const missed = verdicts.filter(({ pass }) => !pass);
    if (missed.length === 0) return [];
    const reasons = missed.map(({ figure, outcome }) =>
      outcome === 'known miss' ? figure.knownMiss?.reason : 'A miss has not been examined yet.',
    );
    return [
      `### ${check.title}`,
      `Source: ${check.source}. ${[...new Set(reasons)].join(' ')}`,
      markdownTable(
        ['Metric', 'Expected', 'Simulated', 'Tolerance'],
        missed.map((each) => [each.figure.quantity, ...numbers(each)]),
      ),
    ];
  });
  return [
    `**${headline(results)}**`,
    '## Misses',
    ...misses,
    '## Not expressible yet',
    notYet.map((item) => `- ${item}`).join('\n'),
  ].join('\n\n');
}

const CHECK_COLUMNS = ['Title', 'Check', 'Comparison', 'Source', 'Exercised', 'Null model'];
const VALUE_COLUMNS = ['Metric', 'Expected', 'Simulated', 'Tolerance', 'Null value', 'Verdict'];

/** The data file with a row for each value. The site shows the columns of a check once, above its values. */
export function allRows(results: readonly CheckResult[]): string {
  const rows = results.flatMap(({ check: { title, name, internal, source, exercised, nullModel }, verdicts }) =>
    verdicts.map((each) => [
      ...[title, name, internal ? 'internal' : 'external', source, exercised, nullModel],
      ...[each.figure.quantity, ...numbers(each), formatValue(each.figure.nullValue), LABELS[each.outcome]],
    ]),
  );
  return tabSeparated([[...CHECK_COLUMNS, ...VALUE_COLUMNS], ...rows]);
}

const formatExpected = ({ expected, tolerance }: Figure): string =>
  tolerance.kind === 'below' ? `< ${tolerance.by}` : formatValue(expected);

/** `allowed`: how far the value may be off, in the figure's unit. */
function formatTolerance(tolerance: Tolerance, allowed: number): string {
  if (tolerance.kind === 'band') {
    return `−${formatValue(tolerance.below * 100)}…+${formatValue(tolerance.above * 100)} %`;
  }
  const { kind, by } = tolerance;
  switch (kind) {
    case 'relative':
      return by < 1e-6 ? 'exact' : `±${formatValue(by * 100)} %`;
    case 'absolute':
      return by < 1e-6 ? 'exact' : `±${formatValue(by)}`;
    case 'factor':
      return `a factor of ${by}`;
    case 'sigma':
      return `±${by}σ = ${formatValue(allowed)}`;
    case 'below':
      return 'below';
  }
}
