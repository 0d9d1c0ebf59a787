/** An upper bound on what a replica keeps on its disk. */
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { allCallsOf } from '../../engine/service-runtime/registry.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import { calledValueBytes } from './store-egress.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

/** More than any protocol adds to a value: its key, session, index and term. */
export const RECORD_BYTES = 256;
/** A record can be in the log, in a snapshot, and in the snapshot that replaces it. */
export const COPIES = 3;

export const largestValue = (store: string, system: SystemSpec): number =>
  Math.max(calledValueBytes(store, system), ...system.clients.map(({ valueBytes }) => valueBytes));

/** See `ServiceKind.mostDiskBytes`. A leader's log is compacted. Without a leader, a replica may keep every write for one that is down. */
export function mostDiskBytes(spec: ReplicatedStoreSpec, system: SystemSpec, calls: number): number {
  const { snapshotEvery, snapshotKeep = 0, logKept = 0 } = spec.options;
  const isCompacted = snapshotEvery !== undefined && replicationSchemes.get(spec.consensus)?.configured !== false;
  const all = system.services.flatMap((service) => allCallsOf(service));
  // Each calling service, and each branch of a fan-out, has keys of its own.
  const callers = 1 + all.filter(({ target }) => target === spec.name).length;
  const spaces = all.reduce((product, { fanOut }) => product * (fanOut?.count ?? 1), callers);
  const keys = spaces * system.clients.reduce((sum, client) => sum + client.keys.count + client.users, 0);
  const logs = (spec.shards ?? 1) * (Number(snapshotEvery) + Number(snapshotKeep) + Number(logKept));
  return (
    COPIES * (isCompacted ? Math.min(keys, calls) + logs : calls) * (largestValue(spec.name, system) + RECORD_BYTES)
  );
}
