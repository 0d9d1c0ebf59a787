/** Describes disk records for users, for any version of a protocol. */
import type { ConsensusProtocol } from '../consensus.ts';
import { isVersionedRecord } from './mixed-versions.ts';

/** `protocol` describes the records that have no version tag. Returns undefined if it has no `describeRecord`. */
export function describeVersionedRecords(
  protocol: ConsensusProtocol | undefined,
  protocols: ReadonlyMap<string, ConsensusProtocol>,
): ConsensusProtocol['describeRecord'] {
  const describe = protocol?.describeRecord;
  if (describe === undefined) return undefined;
  return (record, name) => {
    if (!isVersionedRecord(record)) return describe(record, name);
    const { writtenBy, record: own } = record;
    return protocols.get(writtenBy)?.describeRecord?.(own, name) ?? `a record of ${writtenBy}`;
  };
}
