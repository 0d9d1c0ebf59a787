/** The placement policies of sharded stores by name. Plug-ins add theirs before a scenario is read. */

import { builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics } from '../metric-registry.ts';
import { byCount } from './by-count.ts';
import { byLoad } from './by-load.ts';
import { random } from './random.ts';
import type { RangePlacement } from './range-placement.ts';

const policies = builtInsByName<RangePlacement>([byCount, byLoad, random]);

export const rangePlacements: ReadonlyMap<string, RangePlacement> = policies;

/** Makes `policy` known by its name. Throws if the name is taken, or if a member is missing. */
export const registerRangePlacement = (policy: RangePlacement): void =>
  addWithMetrics(policies, policy, { called: 'a range placement', needs: ['options', 'create(options)'] });
