/** The process stands still and does not know it: a stop-the-world collection, a live migration, SIGSTOP. */

import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';

export const pause: FaultKind = {
  name: 'pause',
  knownAs: 'freeze hang gc gc-pause sigstop',
  summary:
    'the process is frozen, as in garbage collection or a VM migration, and resumes without noticing when healed',
  example: '{pause: leader of store, every: {exponential: 10d}, for: 4s}',
  effects: { processes: 'paused' },
  huntedByDefault: true,
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  toldByEffect: true,
  obscurity: 1,
  parameters: {},
  inject: ({ servers, holds }) => applyToEach(servers, (node) => holds.pause(node)),
  describe: ([nodes]) => `pause of ${nodes}`,
};
