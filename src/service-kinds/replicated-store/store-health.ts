/** The health of a store, or of one of its shards: from its leadership, or from its write quorums if it has no leader. */
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { Micros } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { HealthContext, HealthLog } from '../../engine/measure/incidents/health.ts';
import { watchLeaderless } from '../../engine/measure/incidents/leaderless.ts';
import { watchLeadership } from '../../engine/measure/incidents/leadership.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { needsOf, sentinelNeedsOf } from './store-needs.ts';

/** `storeOf` finds the store that keeps its configuration. The inner stores of queues and file systems have none. */
export function watchStoreHealth(
  { name: service, spec, votes }: ReplicatedStore,
  cluster: Cluster,
  bootedAt: Micros,
  { trace, faults, machines }: HealthContext,
  storeOf?: (name: string) => ReplicatedStore,
): HealthLog {
  const { voters, consensus, options } = spec;
  const common = { service, voters, machines, bootedAt, connected: cluster.connected.bind(cluster) };
  const scheme = replicationSchemes.get(consensus);
  if (scheme === undefined) return watchLeadership(trace, { ...common, faults, votes });
  const needs = needsOf(spec, cluster.topology.nodes);
  const needed = scheme.writesNeed?.(options, voters.length);
  const keeper = spec.configuration === undefined ? undefined : storeOf?.(spec.configuration);
  const configuration = keeper && { service: keeper.name, voters: keeper.spec.voters };
  const sentinels = sentinelNeedsOf(spec);
  if (needed === undefined)
    return watchLeadership(trace, { ...common, ...needs, faults, configuration, sentinels, waitsForEach: true });
  return watchLeaderless(trace, { ...common, ...needs, needed });
}
