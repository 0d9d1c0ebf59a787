/** Typed access to the services of a simulation, for code that is about one kind by nature. */

import { membershipKind } from '../kinds/membership/kind.ts';
import type { Pool } from '../kinds/pool/install-pool.ts';
import { poolKind } from '../kinds/pool/kind.ts';
import { storeKind } from '../kinds/replicated-store/kind.ts';
import type { ReplicatedStore } from '../kinds/replicated-store/replicated-store.ts';
import type { WorkerGroup } from '../kinds/worker-group/install-worker-group.ts';
import { workerGroupKind } from '../kinds/worker-group/kind.ts';
import type { ControlPlane } from '../services/control-plane/install-control-plane.ts';
import type { MembershipGroup } from '../services/detection/member-group.ts';
import type { Services } from '../services/service.ts';
import { groupsOf } from '../services/service.ts';

/** Each shard is a store of its own. */
export const storesOf = (services: Services): ReplicatedStore[] => groupsOf(storeKind, services.values());

export const poolsOf = (services: Services): Pool[] => groupsOf(poolKind, services.values());

export const workerGroupsOf = (services: Services): WorkerGroup[] => groupsOf(workerGroupKind, services.values());

/** Includes the control plane and its machines, if it uses a failure detector. */
export function membershipsOf(services: Services, controlPlane?: ControlPlane): MembershipGroup[] {
  const groups = groupsOf(membershipKind, services.values());
  return controlPlane?.members === undefined ? groups : [...groups, controlPlane.members];
}
