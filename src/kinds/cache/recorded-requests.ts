/** The operations and TTLs of a recording, in the order of its keys (`workload/keys/recorded-keys.ts`). */
import type { KeySpec } from '../../workload/client.ts';
import type { ClientLoadShare } from '../../workload/client-load-share.ts';
import { hasRecordedRequests } from '../../workload/keys/recorded-keys.ts';
import { sequentialKeys } from '../../workload/keys/sequential-keys.ts';
import type { RecordedRequest } from './cache-messages.ts';

const WRITES = { read: undefined, write: undefined, set: 'through', delete: 'invalidate' } as const;

/** Returns the next request of one machine. `isWrite` is undefined if only TTLs were recorded. */
export function recordedRequests(
  keys: KeySpec,
  machine: ClientLoadShare,
): (() => RecordedRequest & { readonly isWrite: boolean | undefined }) | undefined {
  if (keys.kind !== 'recorded' || !hasRecordedRequests(keys)) return undefined;
  const next = sequentialKeys(keys.sequence.length, machine);
  return () => {
    const request = next();
    const operation = keys.operations?.[request];
    const isWrite = operation === undefined ? undefined : operation !== 'read';
    return { isWrite, writes: operation && WRITES[operation], ttl: keys.ttls?.[request] || undefined };
  };
}
