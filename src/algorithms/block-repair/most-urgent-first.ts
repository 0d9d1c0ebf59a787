/** Repairs first the blocks that the fewest further failures would lose. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { BlockRepair } from './block-repair.ts';

export const mostUrgentFirst: BuiltIn<BlockRepair> = {
  name: 'most-urgent-first',
  summary: 'repairs first the blocks that are closest to being lost',
  source: 'Ghemawat et al., "The Google File System", SOSP 2003',
  memory: 0,
  options: {},
  priority: ({ fragments, needed }) => Math.max(0, fragments - needed),
};
