/** Orderly shutdown: what is pending is synced first. */

import { applyToEach } from '../apply-to-each.ts';
import type { FaultKind } from '../fault-kind.ts';

export const stop: FaultKind = {
  name: 'stop',
  knownAs: 'shutdown sigterm drain evict',
  summary: 'orderly stop, with everything synced; restarts when healed',
  example: '{stop: n2, at: 1h, for: 10min}',
  effects: { processes: 'stopped' },
  huntedByDefault: true,
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  toldByEffect: true,
  simpler: 'crash',
  obscurity: 5,
  parameters: {},
  inject: ({ servers, holds }) => applyToEach(servers, (node) => holds.down(node, 'stop')),
  describe: ([nodes]) => `stop of ${nodes}`,
};
