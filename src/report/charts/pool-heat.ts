/** Heat maps: how busy each server is, and how long its queue, over the calendar of one run. */

import type { PoolHeat } from '../../measure/pools/pool-result.ts';
import type { RunResult } from '../../measure/result.ts';
import type { ChartMaker } from '../chart.ts';
import { type HeatLane, heatMap } from './heat-map.ts';
import { chosenRun } from './layout.ts';

export const poolBusyChart: ChartMaker = (_result, runs) => {
  const run = chosenRun(runs);
  return (
    run &&
    heatMap(run, lanesOf(run, 'busy'), {
      name: 'pool-busy',
      title: 'Busy cores, server by server',
      caption:
        'Share of the core time in use; blank while the machine is off. Stripes are servers that others do not share their load with.',
      domain: () => [0, 0.5, 0.8, 1],
      legend: { format: '.0%' },
    })
  );
};

export const poolQueuesChart: ChartMaker = (_result, runs) => {
  const run = chosenRun(runs);
  return (
    run &&
    heatMap(run, lanesOf(run, 'queued'), {
      name: 'pool-queues',
      title: 'Queues, server by server',
      caption:
        'Mean number of requests that wait; colours follow the square root, so that short queues show beside long ones.',
      domain: (most) => [0, most / 16, most / 4, most],
      legend: { format: '.2~r' },
    })
  );
};

const lanesOf = ({ pools = {} }: RunResult, series: keyof PoolHeat): HeatLane[] =>
  Object.entries(pools).flatMap(([name, { nodes, windows, heat }], _, all) =>
    (heat?.[series] ?? []).map((values, i) => ({
      lane: all.length > 1 ? `${name} ${nodes[i]}` : nodes[i],
      windows,
      values: values.map((value, window) => (heat !== undefined && heat.busy[i][window] < 0 ? null : value)),
    })),
  );
