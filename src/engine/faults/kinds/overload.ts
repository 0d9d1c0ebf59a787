/**
 * A neighbour takes the CPU: a backup, a compaction, a runaway job. What is left for the services is `1 - share`.
 * More load from clients is the business of their arrivals, not of a fault.
 */
import { formatShare } from '../../../core/units/format-quantity.ts';
import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

export const overload: FaultKind = {
  name: 'overload',
  knownAs: 'cpu-stress cpu-hog stress stress-chaos noisy-neighbour noisy-neighbor',
  summary: 'another program takes a share of the CPU',
  caveat:
    "Utilization, as alerts and autoscalers see it, leaves out the other program: it is the busy share of the CPU that is left. With `share: 80%`, a service at 10 % shows 50 %, where the machine's own CPU metric would show 90 %.",
  example: '{overload: each node in zone a, share: 90%, every: {exponential: 7d}, for: 10min}',
  effects: { cpu: 'slowed' },
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  audible: true,
  simpler: 'pause',
  parameters: {
    share: {
      type: 'share',
      knownAs: 'load cpu percent percentage',
      doc: 'share of the CPU that is taken',
      default: 0.8,
      min: 0,
      max: 0.999,
    },
  },
  neutral: { share: 0 },
  inject: ({ servers, cluster, parameters }) =>
    applyToEach(servers, (node) => cluster.slowCpu(node, 1 - read.number(parameters, 'share'))),
  describe: ([nodes], parameters) => `${formatShare(read.number(parameters, 'share'))} extra CPU load on ${nodes}`,
};
