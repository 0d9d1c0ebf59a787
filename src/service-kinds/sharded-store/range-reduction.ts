/** A sharded store under a part of its load, in a reduced sample of an estimate by incidents. It keeps all its ranges. */

import type { Range } from '../../core/parameters.ts';
import { toSeconds } from '../../core/time.ts';
import type { LoadReduction } from '../../engine/service-runtime/failure-model.ts';
import { offered, requestRate } from '../../scenario/offered-load.ts';
import { storeReduction } from '../replicated-store/store-failures.ts';
import { isPlacedByLoad, SPLIT_LOAD_MIN } from './settings.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';
import { ELECTION } from './sharded-store.ts';

/**
 * The requests that each range keeps in its shortest election timeout. A request wakes a range whose leader has failed, so n of them make a
 * failover about 1 / (2 n) too costly. An overlap is rare, and matters by its longer outages.
 */
const RANGE_REQUESTS_MIN = { alone: 15, inOverlap: 4 };

export const rangeReduction: LoadReduction<ShardedStoreSpec> = {
  countsRequests: ({ scaling, placement }) =>
    scaling !== undefined ? 'autoscaler' : isPlacedByLoad(placement) ? 'placement' : undefined,
  leastShare(spec, involvement, { services, clients }) {
    const { name, ranges, split, options } = spec;
    const ofSettings = Math.max(SPLIT_LOAD_MIN / split.load, storeReduction.leastShare(spec, involvement));
    if (!involvement.isDisturbed) return ofSettings;
    const perRange = (offered(services, clients, requestRate).get(name) ?? 0) / ranges;
    const least = RANGE_REQUESTS_MIN[involvement.isInOverlap ? 'inOverlap' : 'alone'];
    return Math.max(ofSettings, least / (perRange * toSeconds(((options.electionTimeout ?? ELECTION) as Range).min)));
  },
  reduce: (spec, share, involvement) => ({
    ...storeReduction.reduce(spec, share, involvement),
    split: { ...spec.split, load: Math.ceil(spec.split.load * share) },
  }),
};
