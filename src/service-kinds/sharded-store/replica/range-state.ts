/**
 * The state machine of a range: a key-value store for one span of keys. Splits and merges are both a *handoff* between two logs. The
 * source commits `release`, and from that entry on refuses the keys. The target then commits `adopt`, and from that entry on serves
 * them. Each command names the generation that it expects, so a repeated or delayed one has no effect.
 */
import {
  createKeyValueState,
  type KeyValueSnapshot,
  type KeyValueState,
  restoreKeyValue,
  snapshotKeyValue,
} from '../../../algorithms/state-machine/key-value.ts';
import type { Cell } from '../../../algorithms/state-machine/state-machine.ts';
import { mixIn } from '../../../core/hash.ts';
import type { KeySpan } from '../key-positions.ts';
import type { KeyHandoff, RangeRoute, ReleaseOrder } from '../range-messages.ts';

export interface RangeState<Store = KeyValueState> {
  start: number;
  end: number;
  generation: number;
  store: Store;
  /** Released keys that the target has not acknowledged yet. */
  outbox: KeyHandoff | undefined;
  /** Where the keys of the last release went. Clients can follow it while the placement driver is down. */
  forward: RangeRoute | undefined;
}

export type RangeSnapshot = Readonly<RangeState<KeyValueSnapshot>>;

export type HandoffCommand =
  | { readonly op: 'release'; readonly order: ReleaseOrder }
  | { readonly op: 'adopt'; readonly handoff: KeyHandoff }
  /** The target has adopted what the release that led to `generation` gave up. */
  | { readonly op: 'forget'; readonly generation: number };

/** Sessions never expire: after a merge, an old record from one side could otherwise hide the expiry of a newer one on the other. */
const SESSIONS_MAX = Number.POSITIVE_INFINITY;

export function createRangeState({ start, end }: KeySpan): RangeState {
  const store = createKeyValueState(SESSIONS_MAX);
  return { start, end, generation: 0, store, outbox: undefined, forward: undefined };
}

export function snapshotRange(state: RangeState): { readonly data: RangeSnapshot; readonly bytes: number } {
  const { data, bytes } = snapshotKeyValue(state.store);
  return { data: { ...state, store: data }, bytes: bytes + (state.outbox?.data.contentBytes ?? 0) };
}

export const restoreRange = (data: RangeSnapshot): RangeState => ({ ...data, store: restoreKeyValue(data.store) });

/** Returns the handoff that the command has advanced; undefined if it had no effect. */
export function applyHandoff(
  state: RangeState,
  command: HandoffCommand,
  positionOf: (key: string) => number,
): KeyHandoff | undefined {
  if (command.op === 'release') return release(state, command.order, positionOf) ? state.outbox : undefined;
  if (command.op === 'adopt') return adopt(state, command.handoff) ? command.handoff : undefined;
  if (command.generation !== state.generation) return undefined;
  const { outbox } = state;
  state.outbox = undefined;
  return outbox;
}

/** Identifies a handoff with its content: every write advances a session. */
export function handoffDigest({ start, target, data }: KeyHandoff): number {
  let writes = 0;
  for (const { sequence } of data.sessions.records.values()) writes += sequence;
  return [start, target.id, target.generation, writes].reduce((hash, part) => mixIn(hash, part), 0);
}

function release(state: RangeState, order: ReleaseOrder, positionOf: (key: string) => number): boolean {
  if (order.generation !== state.generation) return false;
  const { at, target } = order;
  const { cells, sessions } = snapshotKeyValue(state.store).data;
  const kept = new Map<string, Cell>();
  const released = new Map<string, Cell>();
  for (const [key, cell] of cells) (positionOf(key) < at ? kept : released).set(key, cell);
  // Both sides get all sessions, so that a write that is retried at the new owner is not applied again.
  state.outbox = { start: at, end: state.end, target, data: contentOf(released, sessions) };
  state.store = restoreKeyValue(contentOf(kept, sessions));
  state.forward = { ...target, start: at, end: state.end };
  state.end = at;
  state.generation++;
  return true;
}

function adopt(state: RangeState, { end, target, data }: KeyHandoff): boolean {
  if (target.generation !== state.generation) return false;
  const { cells, sessions } = state.store;
  const records = new Map(sessions.records);
  for (const [session, record] of data.sessions.records) {
    if (record.sequence > (records.get(session)?.sequence ?? 0)) records.set(session, record);
  }
  state.store = restoreKeyValue(contentOf(new Map([...cells, ...data.cells]), { ...sessions, records }));
  state.forward = undefined;
  state.end = end;
  state.generation++;
  return true;
}

function contentOf(cells: Map<string, Cell>, sessions: KeyValueSnapshot['sessions']): KeyValueSnapshot {
  let contentBytes = 0;
  for (const [key, { bytes }] of cells) contentBytes += key.length + bytes;
  return { cells, sessions, contentBytes };
}
