/**
 * The lengths of incidents, as a table of quantiles. Long incidents cost the most, so samples draw them more often than they occur, and
 * carry a weight of at most 2 (defensive importance sampling). That keeps the variance finite for heavy tails.
 */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { firstIndex } from '../../core/first-index.ts';
import type { Micros } from '../../core/time.ts';

export interface Lengths {
  readonly mean: Micros;
  readonly isConstant: boolean;
  /** The length at the quantile `u` of the sampling distribution, and the weight that makes up for that distribution. */
  draw(u: number): { readonly length: Micros; readonly weight: number };
  /** The same for the incident that is active at a random moment, which needs no weight. Each lasts `extra` longer. */
  drawActive(u: number, extra: Micros): Micros;
}

const CELLS = 1024;

export const constantLengths = (length: Micros): Lengths => ({
  mean: length,
  isConstant: true,
  draw: () => ({ length, weight: 1 }),
  drawActive: () => length,
});

export function lengthsOf(spec: DistributionSpec): Lengths {
  if (spec.kind === 'constant') return constantLengths(Math.round(spec.value));
  const distribution = createDistribution(spec);
  // The cells get narrower towards the tail.
  const tail = (cell: number): number => {
    const rest = 1 - cell / CELLS;
    return rest * rest * rest;
  };
  const cells = Array.from({ length: CELLS }, (_, i) => ({
    chance: tail(i) - tail(i + 1),
    length: Math.max(0, Math.round(distribution.quantile(1 - tail(i + 0.5)))),
  }));
  const mean = cells.reduce((sum, { chance, length }) => sum + chance * length, 0);
  const drawBy = (u: number, extra: Micros): Micros => {
    let sum = 0;
    const sums = cells.map(({ chance, length }) => {
      sum += chance * (length + extra);
      return sum;
    });
    const cell = firstIndex(sums, (upTo) => upTo > u * sum);
    return cells[Math.min(CELLS - 1, cell)].length;
  };
  return {
    mean,
    isConstant: false,
    draw(u) {
      const length = drawBy(u, mean);
      return { length, weight: mean > 0 ? (2 * mean) / (length + mean) : 1 };
    },
    drawActive: drawBy,
  };
}
