/** The requests of clients to a replicated store, and the responses. */
import type { LogPosition } from '../consensus/consensus.ts';
import type { ProcessId } from '../environment.ts';
import type { KeyValueCommand, Value } from '../state-machine/key-value-command.ts';

/** Plain data, so that a replica can forward it to the replica that answers it. */
export interface ClientRequest {
  readonly from: ProcessId;
  /** Numbers the operations of the client process: the same in every attempt. */
  readonly operation: number;
  /** The attempt number, from 1. */
  readonly attempt: number;
  readonly command: KeyValueCommand;
  /** The size on the wire and in a log. */
  readonly bytes: number;
}

/** The command was carried out. `position`: the log entry that holds it; absent for reads and where there is no log. */
export interface StoreResult {
  readonly status: 'ok' | 'mismatch';
  readonly value: Value;
  readonly position?: LogPosition;
}

export type StoreRefusal =
  /**
   * No effect. `leader`: the replica to ask instead, if this one knows it. `servesReads`: this replica leads as far as it knows, but has
   * too few backups for a write.
   */
  | { readonly status: 'not-leader'; readonly leader: ProcessId | undefined; readonly servesReads?: true }
  /** No effect: the protocol answered `busy`, or the CPU queue is full. */
  | { readonly status: 'overload' }
  /** No effect: the replica cannot serve the request, as during a restore. `denied`: the caller lacks the permission. */
  | { readonly status: 'error'; readonly denied?: true }
  /** Leadership was lost while the command was in flight. It may or may not take effect, now or later. */
  | { readonly status: 'unknown'; readonly leader: ProcessId | undefined }
  /** The session has expired. This attempt had no effect, but earlier ones may have had one. */
  | { readonly status: 'expired' };

export type StoreAnswer = StoreResult | StoreRefusal;
