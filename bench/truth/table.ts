/** The table source / expected / simulated / tolerance / verdict, as Markdown. */
import type { Check, Figure, Tolerance } from './check.ts';
import { formatValue } from './format-value.ts';
import type { Verdict } from './verdict.ts';

export interface CheckResult {
  readonly check: Check;
  readonly verdicts: readonly Verdict[];
  readonly wallSeconds: number;
}

const HEAD = ['What', 'Metric', 'Source', 'Expected', 'Simulated', 'Tolerance', 'Verdict', 'Exercised'];

const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;

/** The rows of `page` that belong to none of the checks in `results`. */
export const otherRows = (page: string, results: readonly CheckResult[]): string[] =>
  page
    .split('\n')
    .filter((text) => / \| (pass|\*\*FAIL\*\*) \| /.test(text))
    .filter((text) => !results.some(({ check }) => text.startsWith(`| ${check.title} | `)));

/** `notYet`: what cannot be checked, listed below. `kept`: rows of an earlier table, which come first. */
export function markdownTable(
  results: readonly CheckResult[],
  notYet: readonly string[],
  kept: readonly string[] = [],
): string {
  const rows = [
    ...kept,
    ...results.flatMap(({ check, verdicts }) => verdicts.map((verdict) => line(row(check, verdict)))),
  ];
  const passed = rows.filter((text) => text.includes(' | pass | ')).length;
  return [
    `${passed} of ${rows.length} values are within their tolerance.`,
    '',
    ...[line(HEAD), line(HEAD.map(() => '---')), ...rows],
    '',
    'Missed, or not expressible yet:',
    '',
    ...notYet.map((item) => `- ${item}`),
  ].join('\n');
}

const row = (check: Check, { figure, simulated, allowed, pass }: Verdict): string[] => [
  check.title,
  figure.quantity,
  check.source,
  formatExpected(figure),
  formatValue(simulated.value),
  formatTolerance(figure.tolerance, allowed),
  pass ? 'pass' : '**FAIL**',
  check.exercised,
];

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
    case 'sigma':
      return `±${by}σ = ${formatValue(allowed)}`;
    case 'below':
      return 'below';
  }
}
