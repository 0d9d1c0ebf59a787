/** A dying or contended disk: it works, but late. What "gray failure" (Huang et al., HotOS 2017) is mostly about. */

import { formatDuration } from '../../../core/units/format-quantity.ts';
import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

export const slowDisk: FaultKind = {
  name: 'slow-disk',
  knownAs: 'io-delay io-latency disk-latency',
  summary: 'every disk operation takes `factor` times as long, plus `stall`',
  example: '{slow-disk: leader of store, factor: 50, at: 1min, for: 30s}',
  effects: { disk: 'slowed' },
  serverMark: (parameters) => (read.number(parameters, 'stall') > 0 ? 'stalled disk' : 'slow disk'),
  huntedByDefault: true,
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  audible: true,
  strains: { what: 'disk', parameter: 'factor' },
  needs: 'disk',
  parameters: {
    factor: {
      type: 'number',
      knownAs: 'slowdown multiplier by',
      title: 'slowdown factor',
      doc: 'how many times as long an operation takes',
      default: 10,
      min: 1,
      max: 1_000_000,
    },
    stall: {
      type: 'duration',
      title: 'disk stall',
      doc: 'a delay that is added to every disk operation',
      default: 0,
      min: 0,
    },
  },
  neutral: { factor: 1, stall: 0 },
  inject: ({ servers, cluster, parameters }) =>
    applyToEach(servers, (node) =>
      cluster.faultDisk(node, {
        type: 'slow',
        factor: read.number(parameters, 'factor'),
        stall: read.number(parameters, 'stall'),
      }),
    ),
  describe([nodes], parameters) {
    const stall = read.number(parameters, 'stall');
    const factor = read.number(parameters, 'factor');
    if (factor === 1 && stall > 0) return `disk stalls of ${formatDuration(stall)} on ${nodes}`;
    return `${factor}× slower disk${stall > 0 ? ` with stalls of ${formatDuration(stall)}` : ''} on ${nodes}`;
  },
};
