/** A replica's state machine, with the updates applied so far. */
import type { LogPosition } from '../consensus/consensus.ts';
import type { KeyValueResponse } from '../state-machine/key-value-command.ts';
import type { Cell } from '../state-machine/state-machine.ts';
import type { StoreAnswer } from './client-request.ts';
import type { ReplicationConfig } from './replication.ts';
import type { Copy, Update } from './update-log.ts';

export interface AppliedState {
  /** The last applied update. */
  readonly position: LogPosition;
  /** Applies the next update, and returns the response for its client. */
  apply(update: Update): StoreAnswer;
  read(key: string): Cell | undefined;
  copy(): Copy;
  /** Replaces the state with `copy`. */
  restore(copy: Copy): void;
}

export function createAppliedState({
  machine,
  machineOptions,
}: Pick<ReplicationConfig, 'machine' | 'machineOptions'>): AppliedState {
  let state = machine.create(machineOptions);
  const applied = {
    position: { index: 0, term: 0 },
    apply({ index, term, request }: Update) {
      applied.position = { index, term };
      return answerOf(machine.apply(state, request.command), applied.position);
    },
    read: (key: string) => machine.read(state, key),
    copy: (): Copy => ({ position: applied.position, ...machine.snapshot(state) }),
    restore(copy: Copy) {
      applied.position = copy.position;
      state = copy.data === undefined ? machine.create(machineOptions) : machine.restore(copy.data);
    },
  };
  return applied;
}

function answerOf(response: KeyValueResponse, position: LogPosition): StoreAnswer {
  switch (response.status) {
    case 'stale':
      return { status: 'unknown', leader: undefined };
    case 'expired':
      return response;
    default:
      return { status: response.status, value: response.value, position };
  }
}
