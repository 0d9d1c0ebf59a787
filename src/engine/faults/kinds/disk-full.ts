/** Writes fail. A process that gave up over it is started again when there is room: what an operator would do. */

import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';

export const diskFull: FaultKind = {
  name: 'disk-full',
  knownAs: 'disk-fill disk-pressure',
  summary: 'writes to the disk fail; when the fault heals, a process that halted because of it is restarted',
  example: '{disk-full: n3, at: 10min, for: 5min}',
  effects: { disk: 'full' },
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  audible: true,
  needs: 'disk',
  parameters: {},
  inject: ({ servers, cluster, holds }) =>
    applyToEach(servers, (node) => {
      const free = cluster.faultDisk(node, { type: 'full' });
      return () => {
        free();
        holds.revive(node);
      };
    }),
  describe: ([nodes]) => `full disk of ${nodes}`,
};
