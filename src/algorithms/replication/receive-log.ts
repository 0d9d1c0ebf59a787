/**
 * The receiver's side of log shipping (see `ship-log.ts`). Updates that conflict with the sender's log are truncated.
 */
import type { Environment, Message, ProcessId } from '../environment.ts';
import type { AppliedState } from './applied-state.ts';
import { termEnds } from './common-prefix.ts';
import { HEADER_BYTES, type LogMessage } from './log-messages.ts';
import type { Copy, UpdateLog } from './update-log.ts';

const POSITION_BYTES = 16;

export interface LogReceiver {
  /** Plain data. `matched`: up to here the log is known to be the sender's. */
  readonly state: { matched: number };
  /** The index up to which the log is on disk and known to match the sender's. */
  durable(): number;
  /**
   * Returns whether the updates fitted and are now in the log. If not, the sender has been told which update is needed.
   */
  append(from: ProcessId, message: Extract<LogMessage, { kind: 'log/append' }>): boolean;
  copy(from: ProcessId, message: Extract<LogMessage, { kind: 'log/copy' }>): void;
  /** Says how far this replica has come. `wants`: the next update to send, if the last did not fit. */
  tell(to: ProcessId, wants?: number): void;
  /** To be called when the log has been synced: tells `to` of a full copy that is on disk now. */
  synced(to: ProcessId): void;
}

/**
 * `acknowledged`: the index that `tell` acknowledges. `keepsRest`: updates after the sender's last one, which has the
 * index `end`, may stay until they are overwritten.
 */
export function createLogReceiver(
  environment: Environment<Message, unknown>,
  { log, applied, stamp, term }: { log: UpdateLog; applied: AppliedState; stamp: () => number; term: () => number },
  { acknowledged, keepsRest }: { acknowledged: () => number; keepsRest: (end: number) => boolean },
): LogReceiver {
  const state = { matched: 0 };
  /** A full copy that has arrived and is not on disk yet. */
  let installing: Copy | undefined;

  const send = (to: ProcessId, message: LogMessage): void => environment.send(to, message, HEADER_BYTES);
  const tell = (to: ProcessId, wants?: number): void =>
    send(to, { kind: 'log/appended', stamp: stamp(), durable: acknowledged(), wants });

  /** What this replica had applied by itself is taken back from the update after `index` on. */
  function rewind(index: number): void {
    environment.observe({ type: 'truncated', from: index + 1, term: term() });
    applied.restore(log.state.copy);
    while (applied.position.index < index) applied.apply(log.at(applied.position.index + 1));
  }

  /** This replica's snapshot has updates that the sender lacks. */
  function startAnew(): void {
    const nothing = { position: { index: 0, term: 0 }, data: undefined, bytes: 0 };
    environment.observe({ type: 'truncated', from: 1, term: term() });
    log.install(nothing);
    log.flush();
    applied.restore(nothing);
    state.matched = 0;
  }

  /** The next update to send, where these do not continue what is known to be the sender's log. */
  function wantedInstead({ before, end }: Extract<LogMessage, { kind: 'log/append' }>): number | undefined {
    const { position } = log.state.copy;
    if (state.matched < position.index) {
      // What a copy stands for cannot be compared: its last update can, if the sender has one there.
      if (end < position.index) startAnew();
      else if (before.index < position.index) return position.index + 1;
    }
    if (before.index > log.last.index) return log.last.index + 1;
    if (before.index < log.state.copy.position.index || log.termAt(before.index) === before.term) return undefined;
    if (before.index === position.index) startAnew();
    return Math.max(1, before.index);
  }

  /** Tells of a full copy that is on disk now. */
  function tellInstalled(to: ProcessId): void {
    if (installing === undefined || log.state.durable < installing.position.index) return;
    const { position, bytes: offset } = installing;
    installing = undefined;
    send(to, { kind: 'log/copied', stamp: stamp(), position, offset });
  }

  return {
    state,
    durable: () => Math.min(log.state.durable, state.matched),
    append(from, message) {
      const wants = wantedInstead(message);
      if (wants !== undefined) {
        const rejected = { pass: message.pass, ends: termEnds(log) };
        const answer = { kind: 'log/appended', stamp: stamp(), durable: acknowledged(), wants, rejected } as const;
        environment.send(from, answer, HEADER_BYTES + POSITION_BYTES * rejected.ends.length);
        return false;
      }
      const { before, updates } = message;
      const { position } = log.state.copy;
      const missing = updates.findIndex(({ index, term }) => index > position.index && log.termAt(index) !== term);
      if (missing >= 0) {
        const news = updates.slice(missing);
        if (news[0].index <= applied.position.index) rewind(news[0].index - 1);
        log.write(news);
      }
      state.matched = Math.max(state.matched, before.index + updates.length);
      if (!keepsRest(message.end) && state.matched >= position.index) {
        if (state.matched < applied.position.index) rewind(state.matched);
        log.cut(state.matched);
      }
      log.flush();
      return true;
    },
    copy(from, { position, offset, copy, sentAt }) {
      if (copy === undefined) {
        // Acknowledge only this offset. The last chunk is acknowledged once the copy is on disk.
        send(from, { kind: 'log/copied', stamp: stamp(), position, offset, sentAt });
        return;
      }
      if (installing === copy) return;
      installing = copy;
      if (state.matched >= position.index || log.termAt(position.index) === position.term) {
        // The copy is stale: the log already goes further.
        state.matched = Math.max(state.matched, position.index);
        tellInstalled(from);
        return;
      }
      const { index: own } = log.state.copy.position;
      if (position.index < own) {
        // The copy is older than the start of this log, so it cannot be compared. The sender's updates from there on
        // can.
        installing = undefined;
        tell(from, own + 1);
        return;
      }
      environment.observe({ type: 'snapshot', action: 'installed', index: position.index, term: position.term });
      log.install(copy);
      applied.restore(copy);
      state.matched = copy.position.index;
      log.flush();
    },
    tell,
    synced: tellInstalled,
  };
}
