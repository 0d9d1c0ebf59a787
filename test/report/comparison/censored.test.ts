import { expect, it } from 'vitest';
import { comparisonCharts } from '../../../src/report/comparison/comparison-charts.ts';
import { assembleComparison } from '../../../src/simulation/compare/assemble-comparison.ts';

it.each([
  [['raft', 'multi-paxos'], true],
  [['1s', '2s'], true],
  [['1s', '2s'], false],
])('marks a duration over %j with ≥ in every chart if it is censored: %s', (values, isCensored) => {
  const runs = [0, 1].flatMap((variant) =>
    [1, 2, 3].map((seed) => ({
      variant,
      seed,
      metrics: { 'failover.max': seed + 20 * variant, 'cost.perYear': 9 - variant },
      censored: isCensored && variant === 1 ? ['failover.max'] : [],
    })),
  );
  const comparison = assembleComparison(runs, {
    version: '0',
    scenario: { name: 'a', description: '', sha256: '', text: '', overrides: [] },
    text: '',
    axes: [{ path: 'services.store.setting', values }],
    metrics: ['failover.max'],
    interrupted: false,
  });
  for (const chart of comparisonCharts(comparison))
    expect([chart.name, chart.draw!().includes('≥')]).toEqual([chart.name, isCensored]);
});
