/** Warns about alerts and analyses whose window is too short to hold the two samples that a rate needs. */

import type { Micros } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import { queriesOf } from '../../engine/service-runtime/monitoring/alert-queries.ts';
import type { AlertSpec } from '../../engine/service-runtime/monitoring/monitoring.ts';
import { kindOf } from '../../engine/service-runtime/registry.ts';
import type { Sentence } from '../problems/problem.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import { entryOf, type TreeNode } from '../yaml/tree.ts';

export function checkAlertWindows(
  { monitoring, services, configChanges = [] }: Scenario,
  tree: TreeNode,
  reporter: Reporter,
): void {
  const warn = (path: readonly string[], sentence: Sentence): void => {
    // The alerts of a preset are not in the file, so the warning goes to the nearest key that is.
    const node = path.reduce((at, key) => (at.type === 'map' ? entryOf(at, key)?.value : undefined) ?? at, tree);
    reporter.warn(node.key ?? node, sentence);
  };
  if (monitoring !== undefined) {
    const { alerts, objective, scrapeInterval } = monitoring;
    for (const alert of alerts) {
      const window = shortestRateWindow(alert, objective);
      if (window < 2 * scrapeInterval) warn(['alerts', alert.name], tooShort(alert.name, window, scrapeInterval));
    }
  }
  const analyses = [
    ...services.flatMap((spec) =>
      (kindOf(spec).analyses?.(spec) ?? []).map((analysis) => ({
        ...analysis,
        path: ['services', spec.name, 'releases'],
      })),
    ),
    ...configChanges.flatMap(({ name, analysis }) =>
      analysis ? { ...analysis, path: ['configChanges', name, 'analysis'] } : [],
    ),
  ];
  for (const { alerts, objective, every, path } of analyses) {
    for (const alert of alerts) {
      // An analysis evaluates its rules at the moment of a sample, so any longer window holds two.
      const window = shortestRateWindow(alert, objective);
      if (window <= every) warn(path, tooShort(alert.name, window, every));
    }
  }
}

function tooShort(alert: string, window: Micros, interval: Micros): Sentence {
  const [effect, holds] =
    window <= interval ? ['can never fire', 'never holds'] : ['may miss incidents', 'does not always hold'];
  return {
    code: 'questionable',
    message: `${alert} ${effect}: a rate needs two samples, and a window of ${formatDuration(window)} ${holds} two that are ${formatDuration(interval)} apart`,
    expected: `a window of at least ${formatDuration(2 * interval)}`,
  };
}

/** Infinity if the rule uses no rate. */
function shortestRateWindow(alert: AlertSpec, objective: number): Micros {
  const rates = queriesOf(alert, objective).filter(({ metric, window }) => window > 0 && metric !== 'queue');
  return Math.min(...rates.map(({ window }) => window));
}
