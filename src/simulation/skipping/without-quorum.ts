/**
 * Where most voters are down, a store can agree on nothing until a fault ends. Whatever its replicas do meanwhile is in vain,
 * so the calendar between two requests may be skipped; the requests are made, and fail as they do.
 */

import type { Membership } from '../../algorithms/protocol-event.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { Micros } from '../../core/time.ts';
import type { ReplicatedStore } from '../../services/replicated-store/replicated-store.ts';
import { votesAmong } from '../../verify/quorums.ts';
import type { Simulation } from '../build-simulation.ts';
import { storesOf } from '../groups.ts';

/** By then replicas have given up on their leader, and streams on those that are down. Machine time. */
const SETTLING: Micros = 15_000_000;

/** Answers which replicas run, as the name of that state, while no store has a quorum and no request is under way. */
export function watchQuorums({
  kernel,
  trace,
  cluster,
  faults,
  clients,
  controlPlane,
  services,
}: Simulation): () => string | undefined {
  const stores = storesOf(services);
  let stirred: Micros = kernel.machineNow;
  const stir = (): void => {
    stirred = kernel.machineNow;
  };
  trace.subscribe('node', stir);
  trace.subscribe('fault', stir);

  const isPowerless = (store: ReplicatedStore): boolean => {
    // A replication scheme needs no majority: any running replica may still serve some keys, or hand hints over.
    if (replicationSchemes.has(store.spec.consensus) && store.replicas().some((node) => cluster.isRunning(node)))
      return false;
    const statuses = store.replicas().flatMap((node) => store.status(node) ?? []);
    const running = store
      .replicas()
      .filter((node) => cluster.isRunning(node))
      .map(store.processOn);
    const isMinority = (membership: Membership, half: Membership['voters']): boolean => {
      const votes = votesAmong(
        membership,
        half.filter((member) => running.includes(member)),
      );
      return 2 * votes <= votesAmong(membership, half);
    };
    return statuses.every(
      ({ leader, role, membership }) =>
        leader === undefined &&
        role !== 'leader' &&
        isMinority(membership, membership.voters) &&
        isMinority(membership, membership.outgoing),
    );
  };
  return () => {
    if (kernel.machineNow - stirred < SETTLING || !faults.inert() || cluster.lateMessages() > 0) return undefined;
    if (controlPlane?.settled() === false) return undefined;
    if (clients.some((client) => client.pending() > 0) || !stores.every(isPowerless)) return undefined;
    const running = stores.flatMap((store) => store.replicas().filter((node) => cluster.isRunning(node)));
    return `no quorum of ${running.join()}`;
  };
}
