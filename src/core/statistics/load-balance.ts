/**
 * How evenly a load is spread over nodes, by the measures in use.
 * Sources: Jain, Chiu, Hawe, "A Quantitative Measure of Fairness", DEC TR-301 (1984); C. Gini (1912), as the mean
 * absolute difference over twice the mean.
 */

export interface LoadBalance {
  readonly mean: number;
  /** The population standard deviation (divided by n), not a sample estimate. */
  readonly stddev: number;
  /** stddev / mean. 0 is even. */
  readonly cv: number;
  /** Largest / mean. 1 is even. */
  readonly peakToMean: number;
  /** (Σx)² / (n Σx²), from 1/n (one node has all) to 1 (even). */
  readonly jain: number;
  /** From 0 (even) to 1 − 1/n (one node has all). */
  readonly gini: number;
}

/** Takes one non-negative load per node. No nodes, or no load at all, count as perfectly even. */
export function loadBalance(loads: readonly number[]): LoadBalance {
  const n = loads.length;
  const total = loads.reduce((sum, load) => sum + load, 0);
  if (total === 0) return { mean: 0, stddev: 0, cv: 0, peakToMean: 1, jain: 1, gini: 0 };

  const mean = total / n;
  const squares = loads.reduce((sum, load) => sum + load * load, 0);
  const variance = loads.reduce((sum, load) => sum + (load - mean) * (load - mean), 0) / n;
  // With loads ascending, Σᵢ Σⱼ |xᵢ − xⱼ| = 2 Σᵢ (2i − n + 1) xᵢ, i from 0.
  const ascending = [...loads].sort((a, b) => a - b);
  const differences = ascending.reduce((sum, load, i) => sum + (2 * i - n + 1) * load, 0);
  const stddev = Math.sqrt(variance);
  return {
    mean,
    stddev,
    cv: stddev / mean,
    peakToMean: ascending[n - 1] / mean,
    jain: (total * total) / (n * squares),
    gini: differences / (n * total),
  };
}

/**
 * The Lorenz curve: which share of the load the least loaded x of the nodes carry (M. O. Lorenz, "Methods of Measuring the
 * Concentration of Wealth", 1905). The diagonal is even; Gini is twice the area between the two. At 0, 1/(points − 1), …,
 * 1: piecewise linear between the nodes. No nodes, or no load at all, count as even.
 */
export function lorenzCurve(loads: readonly number[], points: number): number[] {
  const ascending = [...loads].sort((a, b) => a - b);
  const cumulative = [0];
  for (const load of ascending) cumulative.push(cumulative[cumulative.length - 1] + load);
  const n = ascending.length;
  const total = cumulative[n];
  return Array.from({ length: points }, (_, i) => {
    if (total === 0 || i === 0 || i === points - 1) return i / (points - 1);
    const at = (i * n) / (points - 1);
    const below = Math.floor(at);
    const between = below < n ? (at - below) * ascending[below] : 0;
    return (cumulative[below] + between) / total;
  });
}
