/** The percentiles of a summary with their intervals. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import type { IntervalContext } from '../intervals/fault-survey.ts';
import { metricsOf } from '../metrics.ts';
import { isPercentile } from '../percentiles.ts';
import type { CombinedValue, RunResult, Summary } from '../result.ts';
import { combineRuns } from './combine-runs.ts';
import { combiningRuleOf, isTimeOfRequests } from './combining-rules.ts';
import { rareFaultsOf } from './rare-faults.ts';
import { timesOfRun } from './run-parts.ts';
import type { TimesByRun } from './run-times.ts';

/** `summary`: its other sections. */
export function summarizePercentiles(
  runs: readonly RunResult[],
  summary: Summary,
  context: IntervalContext,
): Pick<Summary, 'percentiles'> {
  if (runs.length < 2) return {};
  const all = runs.map(timesOfRun);
  const rareFaults = rareFaultsOf(
    context,
    runs.map(({ seed }) => seed),
  );
  const lists = new Map<string, TimesByRun>();
  const percentiles: Record<string, CombinedValue> = {};
  for (const [name, value] of metricsOf(summary)) {
    const { over, times: key } = combiningRuleOf(name);
    if (key === undefined || !isPercentile(over)) continue;
    const times = getOrCreate(lists, key, () => all.map((run) => run.get(key) ?? null));
    const values = times.map((run) => run && value);
    const combined = combineRuns({ over, values, times }, isTimeOfRequests(name) ? rareFaults : []);
    if (combined) percentiles[name] = combined;
  }
  return { percentiles };
}
