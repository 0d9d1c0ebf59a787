/** A limping machine: throttled, overheated, a bad stepping. Everything on its CPU takes longer. */

import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

export const slowCpu: FaultKind = {
  name: 'slow-cpu',
  knownAs: 'slow slowdown throttle cpu-throttle degrade',
  summary: 'everything on the CPU takes `factor` times as long',
  example: '{slow-cpu: n1, factor: 10, at: 30s, for: 2min}',
  effects: { cpu: 'slowed' },
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  audible: true,
  simpler: 'pause',
  parameters: {
    factor: {
      type: 'number',
      knownAs: 'slowdown multiplier by',
      title: 'slowdown factor',
      doc: 'how many times as long work takes',
      default: 10,
      min: 1,
      max: 1_000_000,
    },
  },
  neutral: { factor: 1 },
  inject: ({ servers, cluster, parameters }) =>
    applyToEach(servers, (node) => cluster.slowCpu(node, 1 / read.number(parameters, 'factor'))),
  describe: ([nodes], parameters) => `${read.number(parameters, 'factor')}× slower CPU on ${nodes}`,
};
