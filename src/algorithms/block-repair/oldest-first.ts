/** Ignores urgency. It shows what `most-urgent-first` is worth. */
import type { BlockRepair } from './block-repair.ts';

export const oldestFirst: BlockRepair = {
  name: 'oldest-first',
  summary: 'repairs blocks in the order in which their damage was found',
  source: 'a baseline for comparisons',
  options: {},
  priority: () => 0,
};
