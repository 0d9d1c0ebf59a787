/** Goodput, failures and retries of each pool over the simulated time of one run. */
import type { ChartMaker } from '../../../report/chart.ts';
import { chosenRun } from '../../../report/charts/layout.ts';
import { panelsOf, serviceLines } from '../../../report/charts/service-lines.ts';

export const poolGoodputChart: ChartMaker = (_result, runs) => {
  const run = chosenRun(runs);
  if (run?.pools === undefined) return undefined;
  const { panels, cut } = panelsOf(run.pools, 'pools');
  return serviceLines(run, panels, {
    name: 'pool-goodput',
    title: 'Goodput, failures and retries',
    caption: `Rates per second in the run with seed ${run.seed}: calls that succeeded in time, failed attempts, and retries. If the servers work on requests that have already timed out, goodput stays low after the trigger has gone.${cut}`,
    measures: [
      { name: 'good', colour: 2, value: ({ goodput }) => goodput },
      { name: 'failed', colour: 1, value: ({ failures }) => failures },
      { name: 'retries', colour: 4, value: ({ retries }) => retries },
    ],
    yTitle: 'calls per second',
    axis: () => ({ axis: { tickCount: 4, format: '~s' } }),
  });
};
