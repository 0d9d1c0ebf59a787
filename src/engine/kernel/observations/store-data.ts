/** What the observer of lost writes and stale reads needs, beside the operations of clients. */

import type { SkippedKeyWrite } from '../../../algorithms/replication/replication.ts';
import type { Micros } from '../../../core/time.ts';
import type { OfService, OperationObservation } from '../observation.ts';

/** A write that a server makes to a store for one of its requests. Unlike an `operation`, it is in no history and no availability. */
export interface ServerWriteObservation
  extends Pick<
    OperationObservation,
    'time' | 'id' | 'type' | 'service' | 'f' | 'key' | 'value' | 'invokedAt' | 'position'
  > {
  readonly kind: 'server-write';
  /** The server's service. */
  readonly caller?: string;
}

/** A successful read that a server has made from a store. */
export interface ServerReadObservation
  extends Pick<OperationObservation, 'time' | 'service' | 'key' | 'value' | 'invokedAt'> {
  readonly kind: 'server-read';
  /** The server's service. */
  readonly caller?: string;
}

/** Reads of a store by their staleness: one that the observer of stores has judged, or those of fast-forwarded time. */
export interface StoreReadsObservation<Kind> extends OfService {
  readonly kind: Kind;
  readonly reads: number;
  readonly stale: number;
  /** The stale reads that were further behind than the delay of replication explains. */
  readonly farBehind: number;
}

/** A store has got lost data back from a backup, which has the writes up to `point`. */
export interface DataRestoredObservation extends OfService {
  readonly kind: 'data-restored';
  readonly point: Micros;
}

/** Writes to a store or shard that were acknowledged in skipped time. */
export interface SkippedWritesObservation extends OfService {
  readonly kind: 'skipped-writes';
  /** They follow the log entry at this index; 0 without a log. */
  readonly index: number;
  /** Need not be a whole number. */
  readonly count: number;
  /** Where copies are kept by key: the writes that the replicas were given. */
  readonly keys: readonly SkippedKeyWrite[];
}

/** By kind. */
export interface StoreDataObservations {
  'server-write': ServerWriteObservation;
  'server-read': ServerReadObservation;
  'judged-read': StoreReadsObservation<'judged-read'>;
  'extrapolated-reads': StoreReadsObservation<'extrapolated-reads'> & { readonly from: Micros };
  'data-restored': DataRestoredObservation;
  'skipped-writes': SkippedWritesObservation;
}
