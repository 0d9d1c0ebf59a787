/** Ignores urgency. It shows what `most-urgent-first` is worth. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { BlockRepair } from './block-repair.ts';

export const oldestFirst: BuiltIn<BlockRepair> = {
  name: 'oldest-first',
  summary: 'repairs blocks in the order in which their damage was found',
  source: 'a baseline for comparisons',
  memory: 0,
  options: {},
  priority: () => 0,
};
