/** The metrics of services and endpoints that follow from sums, which an estimate has as it has lost requests. */

import { meanOverRuns } from '../../../../engine/measure/aggregate-runs.ts';
import { metricFamilies } from '../../../../engine/measure/metric-families.ts';
import { type MetricFamily, type Sums, WITHOUT_TOTALS } from '../../../../engine/measure/metric-family.ts';
import { policyMetricNames } from '../../../../scenario/compile/policy-metrics.ts';
import { wholeOf } from '../sample/sample-amounts.ts';
import type { Estimation } from './estimation.ts';

export interface EstimatedService {
  readonly family: MetricFamily;
  readonly service: string;
  /** The expected sums of a run. */
  readonly sums: Sums;
  /** The name of a sum among the amounts of the samples. */
  amountOf(sum: string): string;
  /** Each metric is a linear function of one sum, given the others. */
  readonly metrics: readonly { readonly name: string; readonly sum: string; of(sums: Sums): number }[];
}

export function estimatedServices(estimation: Estimation): EstimatedService[] {
  const amounts = estimation.amountNames().map((amount) => amount.split('\n'));
  return [...metricFamilies.values()].flatMap((family) => {
    const own = amounts.filter(([section, , sum]) => section === family.section && sum !== undefined);
    return [...new Set(own.map(([, service]) => service))].sort().map((service): EstimatedService => {
      const named = own.filter(([, each]) => each === service);
      const sums = Object.fromEntries(named.map((all) => [all.slice(2).join('\n'), estimation.total(all.join('\n'))]));
      const metrics = Object.entries(family.metrics).flatMap(([name, { estimated }]) => {
        if (estimated === undefined || !(estimated.sum in sums)) return [];
        const { sum } = estimated;
        const of = (given: Sums): number => estimated.of?.(given[sum], given) ?? given[sum];
        return Number.isFinite(of(sums)) ? [{ name, sum, of }] : [];
      });
      return { family, service, sums, metrics, amountOf: (sum) => `${family.section}\n${service}\n${sum}` };
    });
  });
}

/** Only a loss has an assumed variance (`spread.ts`), so the error of another amount is unknown if steady time has one sample of it. */
const restsOnOneSample = (estimation: Estimation, amount: string): boolean =>
  wholeOf(amount) === undefined &&
  estimation.steady.some((level) => level.samples.length === 1 && estimation.mean(level, amount) !== 0);

/** The families' sections of the summary. */
export function familySections(estimation: Estimation): Record<string, Record<string, unknown>> {
  const sections: Record<string, Record<string, unknown>> = {};
  for (const { family, service, sums, metrics, amountOf } of estimatedServices(estimation)) {
    const values = metrics.map(({ name, sum, of }) => {
      const { low, high } = estimation.interval(amountOf(sum));
      const ends = [low, high].map((end) => Math.max(0, of({ ...sums, [sum]: end }))).sort((a, b) => a - b);
      // Samples that are all alike, or without the event, say nothing about the error.
      const hasInterval = high > low && !restsOnOneSample(estimation, amountOf(sum));
      return [name, { mean: Math.max(0, of(sums)), ci95: hasInterval ? ends : null }];
    });
    const summary = {
      ...Object.fromEntries(values),
      ...(family.describeSums?.(sums, estimation.scenario.runs) as object),
    };
    sections[family.section] = { ...sections[family.section], [service]: summary };
  }
  // The metrics that algorithms record are not estimated. The mark makes reports say so.
  for (const name of policyMetricNames(estimation.scenario)) {
    const [section, owner] = name.split('.');
    sections[section] = { ...sections[section], [owner]: { [WITHOUT_TOTALS]: meanOverRuns([1]) } };
  }
  return sections;
}
