/** FLUSHALL, or a release that changes every key: caches lose their entries, and their servers keep running. */
import type { FaultKind } from '../fault-kind.ts';

export const flush: FaultKind = {
  name: 'flush',
  summary: 'empties the caches on the nodes at once; their servers keep running and keep their connections',
  example: '{flush: zone a, at: 10min}',
  effects: { data: 'cache-flushed' },
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: false,
  audible: true,
  needs: 'cache',
  parameters: {},
  inject({ flushCaches }) {
    flushCaches?.();
    return undefined;
  },
  describe: ([nodes]) => `cache flush on ${nodes}`,
};
