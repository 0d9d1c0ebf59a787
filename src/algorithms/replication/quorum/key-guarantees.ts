/** What a quorum store guarantees with its options. Source: Dynamo §4.5 and §4.6. */
import type { ParameterValues } from '../../../core/parameters.ts';
import type { KeyGuarantees } from '../replication.ts';
import { readOptions } from './options.ts';

/** Replica timeouts in which a coordinator notices the first silent replica, and syncs its last hint. */
const TIMEOUTS_TO_HINT = 3;

export function keyGuarantees(values: ParameterValues, replicas: number): KeyGuarantees {
  const options = readOptions(values);
  const { copies, readQuorum, writeQuorum, handoff } = options;
  const standIns = handoff === 'sloppy' ? replicas - copies : 0;
  const freshReads = standIns === 0 && readQuorum + writeQuorum > copies;
  const triesStandInsFor = standIns * options.replicaTimeout;
  const hintsAll = handoff !== 'off' && options.hintWindow === 0 && triesStandInsFor < options.requestTimeout;
  return {
    // A slow home and its own stand-in can both count towards W, and the handoff merges their copies.
    copiesWritten: standIns === 0 ? writeQuorum : 1,
    freshReads,
    monotonicReads: freshReads && options.blockingReadRepair && 2 * readQuorum > copies,
    grace: options.tombstoneGrace,
    reliesOnHints: standIns > 0,
    ...(hintsAll ? { hintedWithin: triesStandInsFor + TIMEOUTS_TO_HINT * options.replicaTimeout } : {}),
  };
}
