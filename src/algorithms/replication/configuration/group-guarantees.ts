/** What every scheme that uses `group.ts` guarantees about its members. */
import type { ParameterValues } from '../../../core/parameters.ts';
import type { CommonOptions } from '../common-options.ts';
import type { Guarantees } from '../replication.ts';
import { EVICTION_SHARE } from './group-view.ts';

export function groupGuarantees(values: ParameterValues): Pick<Guarantees, 'evictsAfter' | 'beaconInterval'> {
  const { failureTimeout, heartbeatInterval } = values as unknown as CommonOptions;
  return { evictsAfter: EVICTION_SHARE * failureTimeout, beaconInterval: heartbeatInterval };
}
