/** How long jobs of each batch cluster wait for their first task, over the simulated time of one run. */
import type { ChartMaker } from '../../../report/chart.ts';
import { chosenRun, LOG_SECONDS_LABEL, logSecondsAxis } from '../../../report/charts/layout.ts';
import { panelsOf, serviceLines } from '../../../report/charts/service-lines.ts';

const orNull = (seconds: number): number | null => (seconds > 0 ? seconds : null);

export const batchWaitChart: ChartMaker = (_result, runs) => {
  const run = chosenRun(runs);
  if (run?.batches === undefined) return undefined;
  const { panels, cut } = panelsOf(run.batches, 'clusters');
  return serviceLines(run, panels, {
    name: 'batch-wait',
    title: 'Waiting for the first task',
    caption: `The time from a job's submission until its first task starts, in the run with seed ${run.seed}: the median, the 99th percentile and the maximum of each window. If the median is close to the maximum, all jobs are waiting behind the same burst.${cut}`,
    measures: [
      { name: 'p50', colour: 0, value: ({ p50 }) => orNull(p50) },
      { name: 'p99', colour: 4, value: ({ p99 }) => orNull(p99) },
      { name: 'max', colour: 1, value: ({ max }) => orNull(max) },
    ],
    dashes: true,
    yTitle: 'waiting time',
    axis: (values) => {
      const { domain, ticks } = logSecondsAxis(values);
      return { scale: { type: 'log', domain, nice: false }, axis: { labelExpr: LOG_SECONDS_LABEL, values: ticks } };
    },
  });
};
