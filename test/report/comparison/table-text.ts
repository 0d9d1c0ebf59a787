import { renderComparison } from '../../../src/report/text/comparison.ts';
import type { Comparison } from '../../../src/simulation/compare/comparison.ts';

/** The tables of a comparison in a wide terminal: a row a line, with ` | ` between the cells that are not empty. */
export const tableText = (comparison: Comparison, { isBrief = true } = {}): string =>
  renderComparison(comparison, { color: false, width: 200, isBrief })
    .split('\n')
    .filter((line) => line.startsWith('  '))
    .map((line) => line.trim().replace(/ {2,}/g, ' | '))
    .join('\n');
