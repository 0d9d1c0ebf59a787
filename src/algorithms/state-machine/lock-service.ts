/**
 * A key-value store with sessions, as lock services have them. A session lasts as long as it is renewed, and values
 * that name it end with it: the list entries of a lock's waiters, or the single value of its holder.
 *
 * - `session/<name>` is a session. `cas` from nothing opens it, `write` renews it and does not open it, `delete` ends it. Its
 *   value is its lease in microseconds, or `lease/lock-delay`.
 * - `session/<name>`, written as a value to another key, is taken only while that session lasts, and once in a list. It is
 *   numbered: `17 session/<name>`. The numbers grow, whatever ends, and so serve as fencing tokens.
 * - The host deletes a session that was not renewed for its lease (`ReplicatedStateMachine.leases`). With a lock-delay,
 *   what it held is then held for so long by a session that is never renewed.
 *
 * Source: ephemeral and sequential nodes as in Hunt et al., "ZooKeeper" (USENIX ATC 2010), §2.2; sessions and lock-delay as in
 * Burrows, "The Chubby lock service" (OSDI 2006), §2.4 and §2.8. Renewals are commands here, which both keep in memory.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import { applyKeyValue, type KeyValueSnapshot, type KeyValueState, keyValue, readKeyValue } from './key-value.ts';
import type { KeyValueCommand, KeyValueResponse, Scalar, Value } from './key-value-command.ts';
import type { Lease, ReplicatedStateMachine } from './state-machine.ts';

const SESSION = 'session/';
/** Holds the last number that was given. */
const LAST_NUMBER = 'session/';
/** What no key ever holds: a `cas` that expects it is refused, and its session remembers that. */
const NEVER = '\u0000';

const isSession = (text: unknown): text is string => typeof text === 'string' && text.startsWith(SESSION);
const nextNumber = (state: KeyValueState): number => Number(readKeyValue(state, LAST_NUMBER) ?? 0) + 1;
/** Extracts the session from `17 session/<name>`. */
const sessionIn = (element: Scalar): string => String(element).replace(/^\d+ /, '');
const elementsOf = (value: Value): readonly Scalar[] => (typeof value === 'object' && value !== null ? value : [value]);

const refused = (command: KeyValueCommand): KeyValueCommand => ({
  ...command,
  op: 'cas',
  value: null,
  expected: NEVER,
});

/** The same for a store that knows no sessions, with what it lacks put in; refused where the rules above say so. */
function translate(state: KeyValueState, command: KeyValueCommand): KeyValueCommand {
  const { op, key, value, expected } = command;
  const held = readKeyValue(state, key);
  if (isSession(key)) {
    if (op === 'delete') return expected === undefined || expected === held ? command : refused(command);
    if (op === 'write' && held === null) return refused(command);
    return { ...command, value: `${nextNumber(state)} ${value}` };
  }
  if (!isSession(value)) return command;
  const isThere = readKeyValue(state, value) !== null;
  const waits = op === 'append' && elementsOf(held).some((element) => sessionIn(element) === value);
  return isThere && !waits ? { ...command, value: `${nextNumber(state)} ${value}` } : refused(command);
}

export function applyLockService(state: KeyValueState, command: KeyValueCommand): KeyValueResponse {
  if (command.op === 'read' || !(isSession(command.key) || isSession(command.value)))
    return applyKeyValue(state, command);
  const { carriedOut } = state;
  const held = readKeyValue(state, command.key);
  const response = applyKeyValue(state, translate(state, command));
  if (state.carriedOut === carriedOut || response.status !== 'ok') return response;
  if (command.op !== 'delete') applyKeyValue(state, { op: 'write', key: LAST_NUMBER, value: nextNumber(state) });
  else if (held !== null) end(state, command.key, command.expected === undefined ? 0 : leaseOf(held).lockDelay);
  return response;
}

/** Removes the values that name the session, or keeps them for the lock-delay. O(keys). */
function end(state: KeyValueState, session: string, lockDelay: number): void {
  const heir = `${session}/lock-delay`;
  let inherits = false;
  for (const [key, { value }] of [...state.cells]) {
    const elements = elementsOf(value);
    if (!elements.some((element) => sessionIn(element) === session)) continue;
    applyKeyValue(state, { op: 'delete', key });
    const op = typeof value === 'object' ? 'append' : 'write';
    for (const element of elements) {
      const ends = sessionIn(element) === session;
      if (ends && lockDelay === 0) continue;
      inherits ||= ends;
      applyKeyValue(state, { op, key, value: ends ? String(element).replace(session, heir) : element });
    }
  }
  if (inherits) applyKeyValue(state, { op: 'write', key: heir, value: `0 ${lockDelay}` });
}

/** Parses the value of a session. */
function leaseOf(value: Value): { readonly duration: number; readonly lockDelay: number } {
  const [duration, lockDelay = '0'] = sessionIn(value as Scalar).split('/');
  return { duration: Number(duration), lockDelay: Number(lockDelay) };
}

function* leases({ cells }: KeyValueState): Iterable<Lease> {
  for (const [key, { value }] of cells) {
    if (isSession(key) && key !== LAST_NUMBER) yield { key, value: value as Scalar, duration: leaseOf(value).duration };
  }
}

export const lockService: BuiltIn<ReplicatedStateMachine<KeyValueState, KeyValueSnapshot>> = {
  ...keyValue,
  name: 'lock-service',
  summary:
    'a key-value store with locks and ephemeral keys, which last only while their owner keeps renewing its lease',
  source: 'Hunt et al., ZooKeeper (USENIX ATC 2010), §2.2; Burrows, Chubby (OSDI 2006), §2.4',
  apply: applyLockService,
  leases,
  memory: 0,
};
