/** A replicated store in the statistical fast-forward. */
import {
  type SteadyService,
  type SteadyWorld,
  steadyStateExtrapolator,
} from '../extrapolation/steady-state-extrapolator.ts';
import type { Service } from '../service.ts';
import type { SystemSpec } from '../service-kind.ts';
import type { SteadyState } from '../steady-state.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { type ReplicatedStoreSpec, replicaNodes } from './store-spec.ts';

/** Bytes in a value that another service writes. */
const CALL_VALUE_BYTES = 100;

export function storeExtrapolator(
  spec: ReplicatedStoreSpec,
  shards: readonly ReplicatedStore[],
  steadyState: SteadyState,
  world: SteadyWorld & { readonly system: SystemSpec },
): NonNullable<Service['extrapolator']> {
  const logEnds = (shard: ReplicatedStore): number[] =>
    shard.replicas().flatMap((node) => shard.status(node)?.lastIndex ?? []);
  const members = (shard: ReplicatedStore): number[] =>
    shard.replicas().flatMap((node) => {
      const status = shard.status(node);
      return status?.membership.voters.includes(shard.processOn(node)) === true ? status.lastIndex : [];
    });
  const sum = (of: (shard: ReplicatedStore) => number): number => shards.reduce((total, shard) => total + of(shard), 0);
  const lagOf = (shard: ReplicatedStore): number => {
    const ends = shard.leader() === undefined ? [] : members(shard);
    return ends.length === 0 ? 0 : Math.max(...ends) - Math.min(...ends);
  };
  const client = world.system.clients.find(({ target, kind }) => target === spec.name && kind !== 'probe');
  const service: SteadyService = {
    name: spec.name,
    nodes: replicaNodes(spec),
    steadyState,
    servesAs: shards.map(({ name }) => name),
    writes: {
      count: () => sum((shard) => Math.max(0, ...logEnds(shard))),
      valueBytes: client?.valueBytes ?? CALL_VALUE_BYTES,
    },
    backlog: () => sum((shard) => shard.pending() + lagOf(shard)),
  };
  return (context) => steadyStateExtrapolator(service, world, context);
}
