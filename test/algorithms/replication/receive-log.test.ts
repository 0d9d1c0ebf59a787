import { describe, expect, it } from 'vitest';
import type { Environment, Message } from '../../../src/algorithms/environment.ts';
import { createAppliedState } from '../../../src/algorithms/replication/applied-state.ts';
import type { ClientRequest } from '../../../src/algorithms/replication/client-request.ts';
import type { LogMessage } from '../../../src/algorithms/replication/log-messages.ts';
import { createLogReceiver } from '../../../src/algorithms/replication/receive-log.ts';
import type { ReplicationConfig } from '../../../src/algorithms/replication/replication.ts';
import { createUpdateLog, type Update } from '../../../src/algorithms/replication/update-log.ts';
import { keyValue } from '../../../src/algorithms/state-machine/key-value.ts';

const SENDER = 1;

/** A replica that holds five updates of the first term, the first four of them in a copy alone. */
function replica() {
  const told: LogMessage[] = [];
  const storage = { append() {}, rewrite() {}, sync() {} };
  const environment = {
    storage,
    observe() {},
    send: (_: number, message: Message) => void told.push(message as LogMessage),
  } as unknown as Environment<Message, unknown>;
  const log = createUpdateLog(environment);
  const config = { machine: keyValue, machineOptions: {} } as unknown as ReplicationConfig;
  const applied = createAppliedState(config);
  const request = { command: { op: 'write', key: 'x', value: 1 }, bytes: 1 } as unknown as ClientRequest;
  const updates = [1, 2, 3, 4, 5].map((index): Update => ({ index, term: 1, request }));
  const early = { copy: applied.copy() };
  for (const update of updates) {
    if (update.index <= 4) applied.apply(update);
    if (update.index === 2) early.copy = applied.copy();
  }
  log.write(updates);
  log.compact(applied.copy(), 0);
  const options = { acknowledged: () => 0, keepsRest: () => true };
  const taken = createLogReceiver(environment, { log, applied, stamp: () => 1, term: () => 1 }, options);
  return { told, log, applied, taken, early: early.copy };
}

describe('the receiver of a log', () => {
  it('keeps what it has when an older copy arrives late, though it has heard nothing since it restarted', () => {
    const { told, log, applied, taken, early } = replica();
    const { position } = early;
    taken.copy(SENDER, { kind: 'log/copy', stamp: 1, position, offset: early.bytes, copy: early });
    expect(log.last.index).toBe(5);
    expect(applied.position.index).toBe(4);
    // Whether it continues the sender's log is for updates to tell.
    expect(told).toEqual([{ kind: 'log/appended', stamp: 1, durable: 0, wants: 5 }]);
  });
});
