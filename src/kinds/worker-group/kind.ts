/** The kind `worker-group`: workers that elect a leader through a lock in a replicated store. */
import { electionRecipes } from '../../algorithms/election/registry.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { groupOf } from '../../services/service.ts';
import type { ServiceKind } from '../../services/service-kind.ts';
import { storeKind } from '../replicated-store/kind.ts';
import type { WorkerGroup } from './install-worker-group.ts';
import { installWorkerGroup } from './install-worker-group.ts';
import { electionFamily } from './measure/election-metrics.ts';
import { watchElections } from './measure/watch-elections.ts';
import { workerSteadyState } from './steady-state.ts';
import type { WorkerGroupSpec } from './worker-group.ts';

export const workerGroupKind: ServiceKind<WorkerGroupSpec, WorkerGroup> = {
  name: 'worker-group',
  hasLeader: true,
  idle: {
    obstacle: ({ name, election }) =>
      electionRecipes.get(election)?.renewals === undefined
        ? `the election recipe of ${name} does not declare its renewals`
        : undefined,
    isPeriodic: () => false,
  },
  metrics: electionFamily,
  nodes: ({ nodes }) => nodes,
  auxiliaryMachine: ({ name, nodes }) => ({ name: `${name}/storage`, nodes }),
  install(spec, { cluster, kernel, trace, seed, auxiliaryNode, service }) {
    const store = groupOf(storeKind, service(spec.store));
    const group = installWorkerGroup(cluster, kernel, trace, spec, {
      store,
      storageNode: auxiliaryNode(spec) as NodeId,
      seed,
    });
    return {
      spec,
      groups: [group],
      view: group,
      steadyState: workerSteadyState(cluster, group),
      statusOn(node, observed) {
        const reported = observed.role(spec.name, node);
        return [{ service: spec.name, state: reported?.role ?? 'follower', term: reported?.term ?? 0 }];
      },
    };
  },
  observe: (groups, { trace, names, period, timeline, skipped }) => {
    const observed = groups.map(({ spec }) => ({ ...spec, writeInterval: createDistribution(spec.writeEvery).mean }));
    return watchElections(trace, { groups: observed, names, period, timeline, skipped });
  },
};
