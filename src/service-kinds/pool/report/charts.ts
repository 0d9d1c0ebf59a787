/** The charts of pools over the simulated time of one run. */

import type { RunResult } from '../../../engine/measure/result.ts';
import type { ChartMaker } from '../../../report/chart.ts';
import { type HeatLane, heatMap } from '../../../report/charts/heat-map.ts';
import { chosenRun } from '../../../report/charts/layout.ts';
import { serviceChart, TIME_DASHES } from '../../../report/charts/service-lines.ts';
import { INK } from '../../../report/theme.ts';
import type { PoolHeat, RunPool } from '../measure/pool-result.ts';

const poolsOf = ({ pools }: RunResult) => pools;

export const poolGoodputChart = serviceChart('pools', poolsOf, (seed, shown) => ({
  name: 'pool-goodput',
  isFileOnly: shown.every(({ windows }) => windows.every(({ failures, retries }) => failures + retries === 0)),
  title: 'Goodput, failures and retries',
  caption: `Rates per second in the run with seed ${seed}: calls that succeeded in time, calls that did not, attempts that a server failed, and retries. If the servers work on requests that have already timed out, goodput stays low after the trigger has gone.`,
  measures: [
    { name: 'good', colour: 0, value: ({ goodput }) => goodput },
    { name: 'failed', colour: 1, value: ({ failures }) => failures },
    // Runs of earlier releases lack the calls. Unlike failed attempts, this includes the calls that went to a dead server.
    {
      name: 'lost',
      colour: 'loss',
      value: ({ calls, goodput }) => (calls === undefined ? null : Math.max(0, calls - goodput)),
    },
    { name: 'retries', colour: 2, value: ({ retries }) => retries },
  ],
  yTitle: 'calls per second',
  axis: () => ({ axis: { tickCount: 4, format: '~s' } }),
}));

export const poolSojournChart = serviceChart('pools', poolsOf, (seed, shown) => ({
  name: 'pool-sojourn',
  // With one pool, it repeats the latency of the clients.
  isFileOnly: shown.length === 1,
  title: 'Time at the server',
  caption: `Queueing plus service time of successful attempts in the run with seed ${seed}: the median, the 99th percentile and the maximum of each window. The clients’ latency also includes the network and retries.`,
  yTitle: 'time at the server',
  ...TIME_DASHES,
}));

const MAX_DECISIONS = 100;
const FIRST_DECISIONS = ` The first ${MAX_DECISIONS} decisions of each pool are marked.`;

/** Nothing to see where the same servers are ready all the time. */
const changes = ({ windows, decisionCount }: RunPool): boolean =>
  decisionCount > 0 || windows.some(({ ready, wanted }) => ready !== windows[0].ready || ready !== wanted);

export const poolServersChart = serviceChart(
  'pools',
  poolsOf,
  (seed, shown) => ({
    name: 'pool-servers',
    // Without an autoscaler, it repeats the states of the servers in the overview.
    isFileOnly: shown.every(({ decisionCount }) => decisionCount === 0),
    title: 'Ready and desired servers',
    caption: `The servers that were ready, and those that were wanted, in the run with seed ${seed}. Each mark is a decision of the autoscaler; point at it to see the reason.${shown.some((pool) => pool.decisionCount > MAX_DECISIONS) ? FIRST_DECISIONS : ''}`,
    measures: [
      { name: 'wanted', colour: 1, value: ({ wanted }) => wanted },
      { name: 'ready', colour: 0, value: ({ ready }) => ready },
    ],
    yTitle: 'servers',
    axis: () => ({ scale: { zero: true }, axis: { tickCount: 4, format: '~s' } }),
    more: ({ decisions }) =>
      decisions.slice(0, MAX_DECISIONS).map(({ atSeconds, from, to, request, reason }) => ({
        seconds: atSeconds,
        measure: 'decision',
        value: to,
        text: `${from} → ${to}${request === undefined ? '' : `, ${request} cores each`}: ${reason}`,
      })),
    layers: [
      {
        transform: [{ filter: { field: 'measure', equal: 'decision' } }],
        mark: { type: 'point', filled: true, size: 22, opacity: 0.8, color: INK },
      },
    ],
  }),
  changes,
);

const heatChart =
  (series: keyof PoolHeat, options: Parameters<typeof heatMap>[2]): ChartMaker =>
  (_, runs) => {
    const run = chosenRun(runs);
    const chart = run && heatMap(run, lanesOf(run, series), options);
    return chart && { ...chart, section: 'Load', isFileOnly: true };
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
      lane: all.length > 1 && !nodes[i].startsWith(`${name}-`) ? `${name} ${nodes[i]}` : nodes[i],
      windows,
      values: values.map((value, window) => (heat !== undefined && heat.busy[i][window] < 0 ? null : value)),
    })),
  );
