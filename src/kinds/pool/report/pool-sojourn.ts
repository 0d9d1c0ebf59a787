/** Time at the servers of each pool over the simulated time of one run. */
import type { ChartMaker } from '../../../report/chart.ts';
import { chosenRun, LOG_SECONDS_LABEL, logSecondsAxis } from '../../../report/charts/layout.ts';
import { panelsOf, serviceLines } from '../../../report/charts/service-lines.ts';

const orNull = (seconds: number): number | null => (seconds > 0 ? seconds : null);

export const poolSojournChart: ChartMaker = (_result, runs) => {
  const run = chosenRun(runs);
  if (run?.pools === undefined) return undefined;
  const { panels, cut } = panelsOf(run.pools, 'pools');
  return serviceLines(run, panels, {
    name: 'pool-sojourn',
    title: 'Time at the server',
    caption: `Queueing plus service time of successful attempts in the run with seed ${run.seed}: the median, the 99th percentile and the maximum of each window. The clients’ latency also includes the network and retries.${cut}`,
    measures: [
      { name: 'p50', colour: 0, value: ({ p50 }) => orNull(p50) },
      { name: 'p99', colour: 4, value: ({ p99 }) => orNull(p99) },
      { name: 'max', colour: 1, value: ({ max }) => orNull(max) },
    ],
    dashes: true,
    yTitle: 'time at the server',
    axis: (values) => {
      const { domain, ticks } = logSecondsAxis(values);
      return { scale: { type: 'log', domain, nice: false }, axis: { labelExpr: LOG_SECONDS_LABEL, values: ticks } };
    },
  });
};
