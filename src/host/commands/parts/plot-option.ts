/** `--plot X,Y` of `compare` and `report`. */

import { knownName } from '../../../engine/measure/combine/other-percentiles.ts';
import type { MetricPlot } from '../../../report/comparison/metric-plots.ts';
import { messages } from '../../../simulation/compare/messages.ts';
import { withoutNines } from '../../../simulation/compare/nines.ts';
import { checkMetrics } from '../../../simulation/compare/parse-options.ts';
import { UsageError } from '../../process/usage-error.ts';

export const PLOT_OPTION = {
  plot: {
    array: true,
    string: true,
    nargs: 1,
    describe: 'X,Y: also draw metric Y against metric X, such as cost.perYear,availability.time.nines; repeatable',
  },
} as const;

/** `known`: the names of the metrics, without other percentiles than the usual ones. Throws a UsageError. */
export function readPlots(texts: readonly string[] | undefined, known: readonly string[]): MetricPlot[] {
  return (texts ?? []).map((text) => {
    const names = text.split(',').map((name) => name.trim());
    if (names.length !== 2 || names.includes('')) {
      throw new UsageError(`--plot takes two metrics, such as cost.perYear,availability.time.nines, not "${text}"`);
    }
    const unfit = checkMetrics(names.map(withoutNines), known);
    if (unfit !== undefined) throw new UsageError(`--plot: ${unfit}`);
    const [x, y] = names.map((name) => knownName(name, new Set(known)) ?? name);
    return [x, y];
  });
}

/** The same for a stored comparison, which has only the percentiles that were named when it was made. */
export function readStoredPlots(texts: readonly string[] | undefined, stored: readonly string[]): MetricPlot[] {
  const plots = readPlots(texts, stored);
  const missing = plots.flat().find((name) => !stored.includes(withoutNines(name)));
  if (missing !== undefined) throw new UsageError(`--plot: ${messages.percentileNotStored(missing)}`);
  return plots;
}
