/** SIGKILL, or the kernel's out-of-memory killer: the processes die without warning, and their machine keeps running. */

import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';

export const kill: FaultKind = {
  name: 'kill',
  knownAs: 'pod-kill kill-pod pod-delete container-kill oom oom-kill sigkill terminate',
  summary: 'SIGKILL: connections are reset and new ones are refused; written data survives; restarts when healed',
  example: '{kill: n2, at: 1h, for: 30s}',
  effects: { processes: 'killed' },
  huntedByDefault: true,
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  endedBySupervisor: true,
  toldByEffect: true,
  simpler: 'crash',
  obscurity: 5,
  parameters: {},
  inject: ({ servers, holds }) => applyToEach(servers, (node) => holds.down(node, 'kill')),
  describe: ([nodes]) => `kill of ${nodes}`,
};
