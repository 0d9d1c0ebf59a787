/** The kind `membership`: members that monitor each other with a failure detector. */

import { detectionFamily } from '../../measure/detection/detection-metrics.ts';
import type { ObservedMembership } from '../../measure/detection/watch-detection.ts';
import { watchDetection } from '../../measure/detection/watch-detection.ts';
import type { MembershipGroup } from '../../services/detection/member-group.ts';
import { membershipSteadyState } from '../../services/detection/steady-state.ts';
import type { ServiceKind } from '../../services/service-kind.ts';
import { installMembership } from './install-membership.ts';
import type { MembershipSpec } from './membership.ts';

export const membershipKind: ServiceKind<MembershipSpec, MembershipGroup> = {
  name: 'membership',
  detectsFailures: true,
  // Members choose at random whom to probe.
  idle: { isPeriodic: () => false },
  metrics: detectionFamily,
  nodes: ({ nodes }) => nodes,
  install(spec, { cluster, kernel, trace, seed }) {
    const group = installMembership(cluster, kernel, trace, spec, seed);
    return { spec, groups: [group], view: group, members: group, steadyState: membershipSteadyState(cluster, group) };
  },
  observe(groups, { trace, controlPlane, isIdle, ...context }) {
    const observed: ObservedMembership[] = groups.map(({ name, replicas }) => ({ name, nodes: replicas(), isIdle }));
    const all = [...groups];
    // A control plane that uses a failure detector is measured like a service of this kind.
    if (controlPlane?.members !== undefined) {
      observed.push({
        name: controlPlane.members.name,
        nodes: controlPlane.machines,
        watcher: controlPlane.node,
        isIdle,
      });
      all.push(controlPlane.members);
    }
    return watchDetection(trace, {
      ...context,
      groups: observed,
      watchTraffic: (name, sent) => all.find((group) => group.name === name)?.watchTraffic(sent),
    });
  },
};
