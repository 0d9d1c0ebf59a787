/** Power failure. The pages that were not synced are gone, as in a kernel panic; the orderly counterpart is `stop`. */

import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

export const crash: FaultKind = {
  name: 'crash',
  knownAs: 'fail failure down node-failure node-down power-off reboot pod-failure',
  summary: 'power failure: volatile state and unsynced data are lost; restarts when healed',
  example: '{crash: each node, mtbf: {exponential: 30d}, repair: {lognormal: {median: 5min, p99: 1h}}}',
  effects: { processes: 'killed' },
  huntedByDefault: true,
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  toldByEffect: true,
  crashesClients: true,
  obscurity: 0,
  parameters: {
    torn: {
      type: 'boolean',
      doc: 'a torn write: the first unsynced write is left half written on the disk',
      default: false,
    },
  },
  inject: ({ servers, holds, parameters }) =>
    applyToEach(servers, (node) => holds.down(node, read.boolean(parameters, 'torn') ? 'torn' : 'crash')),
  describe: ([nodes]) => `crash of ${nodes}`,
};
