/** The block placement policies by name. Plug-ins add theirs before a scenario is read. */

import { builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics } from '../metric-registry.ts';
import type { BlockPlacement } from './block-placement.ts';
import { copysets } from './copysets.ts';
import { rackAware } from './rack-aware.ts';
import { randomPlacement } from './random.ts';
import { twoRacks } from './two-racks.ts';

const policies = builtInsByName<BlockPlacement>([rackAware, randomPlacement, copysets, twoRacks]);

export const blockPlacements: ReadonlyMap<string, BlockPlacement> = policies;

/** Registers `policy` under its name. Throws if the name is taken or a required member is missing. */
export const registerBlockPlacement = (policy: BlockPlacement): void =>
  addWithMetrics(policies, policy, { called: 'a block placement', needs: ['options', 'create(layout, options)'] });
