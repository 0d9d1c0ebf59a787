/**
 * A state machine with a snapshot format and a session table of its own. Snapshots are rows in the order of their keys, as in the
 * sorted tables of LSM trees (O'Neil et al., "The Log-Structured Merge-Tree", 1996). Each session's last response is kept for
 * ever, so that none expires.
 */
import type { Plugin } from 'fivenines';
import type {
  Cell,
  KeyValueCommand,
  KeyValueResponse,
  ReplicatedStateMachine,
  Scalar,
  Value,
} from 'fivenines/algorithms';

interface Answered {
  readonly sequence: number;
  readonly response: KeyValueResponse;
}

interface Rows {
  readonly cells: readonly (readonly [key: string, cell: Cell])[];
  readonly sessions: readonly (readonly [session: string, answered: Answered])[];
}

interface State {
  readonly cells: Map<string, Cell>;
  readonly sessions: Map<string, Answered>;
  carriedOut: number;
}

const SESSION_BYTES = 48;

export const sortedRows: ReplicatedStateMachine<State, Rows> = {
  name: 'sorted-rows',
  summary: 'snapshots are sorted rows, and no session expires',
  source: 'O’Neil et al. 1996; Ongaro 2014, §6.3',
  options: {},
  create: () => ({ cells: new Map(), sessions: new Map(), carriedOut: 0 }),
  apply(state, command) {
    const { session: stamp } = command;
    if (stamp === undefined) return carryOut(state, command);
    const session = `${stamp.client}/${stamp.session}`;
    const last = state.sessions.get(session);
    if (last !== undefined && stamp.sequence < last.sequence) return { status: 'stale' };
    if (last?.sequence === stamp.sequence) return last.response;
    const response = carryOut(state, command);
    state.sessions.set(session, { sequence: stamp.sequence, response });
    return response;
  },
  read: ({ cells }, key) => cells.get(key),
  snapshot({ cells, sessions }) {
    const rows = [...cells].sort(([a], [b]) => (a < b ? -1 : 1));
    const bytes = rows.reduce((sum, [key, cell]) => sum + key.length + cell.bytes, sessions.size * SESSION_BYTES);
    return { data: { cells: rows, sessions: [...sessions] }, bytes };
  },
  restore: ({ cells, sessions }) => ({ cells: new Map(cells), sessions: new Map(sessions), carriedOut: 0 }),
};

function carryOut(state: State, { op, key, value = null, expected = null, valueBytes = 0 }: KeyValueCommand) {
  const { cells } = state;
  const old = cells.get(key);
  const held = old?.value ?? null;
  if (op === 'read') return { status: 'ok', value: held } as const;
  state.carriedOut++;
  if (op === 'cas' && held !== expected) return { status: 'mismatch', value: held } as const;
  if (op === 'delete') cells.delete(key);
  else if (op === 'append') cells.set(key, { value: appended(held, value), bytes: (old?.bytes ?? 0) + valueBytes });
  else cells.set(key, { value, bytes: valueBytes });
  return { status: 'ok', value: null } as const;
}

/** Appending to a register turns it into a list that starts with its previous value. */
function appended(held: Value, element: Scalar): Value {
  if (held === null) return [element];
  return typeof held === 'object' ? [...held, element] : [held, element];
}

export default (({ registerStateMachine }) => registerStateMachine(sortedRows)) satisfies Plugin;
