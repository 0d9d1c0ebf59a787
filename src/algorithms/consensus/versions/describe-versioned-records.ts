/** What records hold, for people, whichever version of a protocol has written them. */
import type { ConsensusProtocol } from '../consensus.ts';
import { isVersionedRecord } from './mixed-versions.ts';

/** `protocol`: whose records those without a signature are. Undefined where it does not describe its own. */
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
