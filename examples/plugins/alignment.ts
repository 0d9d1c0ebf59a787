/**
 * A scheduler that packs by alignment: a task goes to the machine whose free resources best match its demands, measured
 * by their dot product (Grandl et al., "Multi-Resource Packing for Cluster Schedulers", SIGCOMM 2014).
 */
import type { Plugin } from 'fivenines';
import { composeScheduler, type SchedulingAlgorithm } from 'fivenines/algorithms';

export const alignment: SchedulingAlgorithm = {
  name: 'alignment',
  summary: 'the machine whose free resources are most like what the task needs',
  source: 'Grandl et al., SIGCOMM 2014',
  options: {},
  create: ({ machines }) =>
    composeScheduler(machines, {
      // Submission order.
      order: { compare: () => 0 },
      score: (capacity, free, demand) =>
        demand.reduce((sum, amount, kind) => sum + (amount / capacity[kind]) * (free[kind] / capacity[kind]), 0),
      preemption: false,
      backfill: 'reserve',
    }),
};

export default (({ registerScheduling }) => registerScheduling(alignment)) satisfies Plugin;
