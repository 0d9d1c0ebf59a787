/** A heat map: the cores of each machine of batch clusters that tasks hold, over the simulated time of one run. */
import type { ChartMaker } from '../../../report/chart.ts';
import { heatMap } from '../../../report/charts/heat-map.ts';
import { chosenRun } from '../../../report/charts/layout.ts';

export const batchHeatChart: ChartMaker = (_result, runs) => {
  const run = chosenRun(runs);
  const clusters = Object.entries(run?.batches ?? {});
  const lanes = clusters.flatMap(([name, { nodes, windows, heat = [] }]) =>
    heat.map((values, i) => ({ lane: clusters.length > 1 ? `${name} ${nodes[i]}` : nodes[i], windows, values })),
  );
  return (
    run &&
    heatMap(run, lanes, {
      name: 'batch-held',
      title: 'Allocated cores by node',
      caption:
        "The share of each node's cores that is allocated to tasks. A packing scheduler leaves some nodes empty, " +
        'and a spreading one leaves a little free on each. Cores that are reserved for a gang stay pale.',
      domain: () => [0, 0.5, 0.8, 1],
      legend: { format: '.0%' },
    })
  );
};
