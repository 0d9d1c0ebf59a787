/** The block repair policies by name. Plug-ins add theirs before a scenario is read. */

import { addToRegistry } from '../../core/add-to-registry.ts';
import { builtInsByName } from '../../core/parameters.ts';
import type { BlockRepair } from './block-repair.ts';
import { mostUrgentFirst } from './most-urgent-first.ts';
import { oldestFirst } from './oldest-first.ts';

const policies = builtInsByName<BlockRepair>([mostUrgentFirst, oldestFirst]);

export const blockRepairs: ReadonlyMap<string, BlockRepair> = policies;

/** Registers `policy` under its name. Throws if the name is taken or a required member is missing. */
export const registerBlockRepair = (policy: BlockRepair): void =>
  addToRegistry(policies, policy, { called: 'a block repair policy', needs: ['options', 'priority(block, options)'] });
