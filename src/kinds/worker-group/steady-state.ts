/** When a worker group is idle: exactly one worker leads, and the store has answered every running worker since the last disturbance. */

import { electionRecipes } from '../../algorithms/election/registry.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { SECOND } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { IdleState, SteadyState } from '../../services/steady-state.ts';
import type { WorkerGroup } from './install-worker-group.ts';

export function workerSteadyState(cluster: Cluster, group: WorkerGroup): SteadyState {
  const { name, nodes, store, election, options } = group.spec;
  const renewals = electionRecipes.get(election)?.renewals?.(options);
  const running = (): NodeId[] => nodes.filter((node) => cluster.isRunning(node));
  const leaders = (): NodeId[] => running().filter(group.leads);

  function converged(): IdleState | undefined {
    const [leader, other] = leaders();
    if (renewals === undefined || leader === undefined || other !== undefined) return undefined;
    const workers = running();
    if (!workers.every(group.isAnswered)) return undefined;
    const { timeout, every, standby } = renewals;
    const calls = workers.map((node) => ({
      ...{ target: store, node, timeout },
      perSecond: SECOND / (node === leader ? every : standby.every),
      readShare: node === leader || standby.writes ? 0 : 1,
    }));
    // The time of a takeover depends on when the lease was last renewed, so that phase must be as random as without skipping.
    return { name: `${leader} of ${workers.join()}`, periods: [Math.round(every)], calls };
  }

  return {
    // A call in flight keeps the store from being idle.
    idle: converged,
    obstacle() {
      const { length } = leaders();
      return length === 1 ? undefined : `${name} has ${length === 0 ? 'no leader' : 'several leaders'}`;
    },
  };
}
