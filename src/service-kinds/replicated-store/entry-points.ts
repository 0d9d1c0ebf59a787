import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { EntryPoints } from '../../algorithms/replication/replication.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

/** Which replicas of a store take which operations, as its protocol or scheme declares. */
export function entryPointsOf({ consensus, options }: ReplicatedStoreSpec): EntryPoints {
  if (consensusProtocols.get(consensus)?.readsAnywhere?.(options)) return 'any-read';
  return replicationSchemes.get(consensus)?.entryPoints(options) ?? 'one';
}

/** Whether a read can be stale without any fault, because any replica answers it from what it has. */
export const mayReadStale = (spec: Parameters<typeof entryPointsOf>[0]): boolean =>
  !['one', 'ends'].includes(entryPointsOf(spec)) &&
  replicationSchemes.get(spec.consensus)?.guarantees(spec.options).linearizable !== true;

/** Whether one replica at a time answers the reads, and has every acknowledged write even after a failover. */
export const hasOneCurrentCopy = (spec: ReplicatedStoreSpec): boolean =>
  ['one', 'ends'].includes(entryPointsOf(spec)) &&
  (replicationSchemes.get(spec.consensus)?.guarantees(spec.options).linearizable ?? true);
