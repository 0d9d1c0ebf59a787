/** Sets up the repair of machines by automation and by people. `repair-controller.ts` describes the behaviour. */

import type { World } from '../../cluster/cluster.ts';
import type { RepairWorld } from './actions.ts';
import type { RepairRule } from './repair.ts';
import { RepairController } from './repair-controller.ts';
import { createRepairPolicy } from './repair-policy.ts';

/** Call after the faults are scheduled and before `cluster.boot`. Throws a RangeError for an unknown action. */
export function installRepair(
  { cluster, kernel, trace }: World,
  rules: readonly RepairRule[],
  world: RepairWorld,
  seed: number,
): void {
  const policies = rules.map((rule) => createRepairPolicy(rule, cluster.topology, seed));
  const controller = new RepairController(cluster, kernel, trace, policies, world);
  trace.subscribe('maintenance', ({ node, change }) => {
    if (change === 'off') controller.maintenanceBegan(node);
    else if (change === 'on') controller.maintenanceEnded(node);
  });
  trace.subscribe('node', ({ node, change }) => {
    if (node === world.controlPlane.node && (change === 'restart' || change === 'resume')) controller.reviewBlocked();
  });
}
