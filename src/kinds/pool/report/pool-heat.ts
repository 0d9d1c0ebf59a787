/** Heat maps: how busy each server is, and how long its queue, over the simulated time of one run. */

import type { RunResult } from '../../../measure/result.ts';
import type { ChartMaker } from '../../../report/chart.ts';
import { type HeatLane, heatMap } from '../../../report/charts/heat-map.ts';
import { chosenRun } from '../../../report/charts/layout.ts';
import type { PoolHeat } from '../measure/pool-result.ts';

const heatChart =
  (series: keyof PoolHeat, options: Parameters<typeof heatMap>[2]): ChartMaker =>
  (_result, runs) => {
    const run = chosenRun(runs);
    const chart = run && heatMap(run, lanesOf(run, series), options);
    return chart && { ...chart, section: 'Load' };
  };

export const poolBusyChart = heatChart('busy', {
  name: 'pool-busy',
  title: 'CPU utilisation by server',
  caption:
    'The CPU utilisation of each server; blank while its machine is off. A stripe is a server whose load ' +
    'differs from that of the others.',
  domain: () => [0, 0.5, 0.8, 1],
  legend: { format: '.0%' },
});

export const poolQueuesChart = heatChart('queued', {
  name: 'pool-queues',
  title: 'Queue length by server',
  caption:
    'The mean number of queued requests. The colour scale is a square root, so that short queues stay visible ' +
    'beside long ones.',
  domain: (most) => [0, most / 16, most / 4, most],
  legend: { format: '.2~r' },
});

const lanesOf = ({ pools = {} }: RunResult, series: keyof PoolHeat): HeatLane[] =>
  Object.entries(pools).flatMap(([name, { nodes, windows, heat }], _, all) =>
    (heat?.[series] ?? []).map((values, i) => ({
      lane: all.length > 1 ? `${name} ${nodes[i]}` : nodes[i],
      windows,
      values: values.map((value, window) => (heat !== undefined && heat.busy[i][window] < 0 ? null : value)),
    })),
  );
