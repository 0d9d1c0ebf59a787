/** The steady state of a store without a leader, whose replicas form a ring. */

import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { CORRECTED_DRIFT_MAX } from '../../cluster/clock.ts';
import type { InstallContext } from '../service-kind.ts';
import type { IdleServers, IdleState } from '../steady-state.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { costsOf, runningOf } from './server-costs.ts';
import { mayWriteKeys, schemeReplicasOf } from './skipped-writes.ts';

export function idleRing(context: InstallContext, store: ReplicatedStore): IdleState | undefined {
  const { cluster } = context;
  const running = runningOf(cluster, store);
  const quiescences = running.map(store.quiescence);
  const [first] = quiescences;
  if (first === undefined || quiescences.includes(undefined) || cannotExtrapolate(context, store)) return undefined;
  const scheme = replicationSchemes.get(store.spec.consensus);
  const spareVoters = scheme?.spareCopies?.(schemeReplicasOf(cluster, store), true);
  if (spareVoters === undefined) return undefined;
  const runningVoters = Math.min(running.length, scheme?.copies?.(store.spec.options) ?? running.length);
  const { deadline, period } = first;
  const servers: IdleServers = { ...costsOf(store), running, runningVoters, spareVoters, syncs: 'writes', deadline };
  return { name: running.join(), periods: [period], servers: [servers] };
}

export function convergedRing(context: InstallContext, store: ReplicatedStore): string | undefined {
  const { cluster } = context;
  const spare = replicationSchemes.get(store.spec.consensus)?.spareCopies?.(schemeReplicasOf(cluster, store), false);
  return spare === undefined || cannotExtrapolate(context, store) ? undefined : runningOf(cluster, store).join();
}

export function ringObstacle(context: InstallContext, store: ReplicatedStore): string | undefined {
  const reason = cannotExtrapolate(context, store);
  if (reason !== undefined || idleRing(context, store) !== undefined) return reason;
  return convergedRing(context, store) === undefined
    ? `some keys of ${store.name} have too few running copies, or hints for a replica that runs`
    : `the copies of ${store.name} differ, or always have requests in flight`;
}

/** Why skipped requests would not have the effect of simulated ones. Probes do not read, and overwrite their own keys. */
function cannotExtrapolate(context: InstallContext, store: ReplicatedStore): string | undefined {
  const { cluster, system } = context;
  const { name, spec } = store;
  if (system.clients.every(({ kind }) => kind === 'probe')) return undefined;
  const drifts = spec.voters.some((node) => cluster.topology.nodes[node].machine.clock.drift > CORRECTED_DRIFT_MAX);
  if (drifts && replicationSchemes.get(spec.consensus)?.ordersByClock?.(spec.options))
    return `${name} orders writes by wall clocks that drift apart`;
  if (!mayWriteKeys(context) && !spec.voters.every((node) => cluster.isRunning(node)))
    return `a replica of ${name} is down, and verify needs every write that it misses`;
  return undefined;
}
