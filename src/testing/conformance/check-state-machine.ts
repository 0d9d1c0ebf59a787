/** Conformance tests for the state machines of replicated stores, under arbitrary commands, retries and restores. */
import * as fc from 'fast-check';
import { applyKeyValue, createKeyValueState, readKeyValue } from '../../algorithms/state-machine/key-value.ts';
import type { KeyValueCommand, KeyValueResponse } from '../../algorithms/state-machine/key-value-command.ts';
import type { MachineState, ReplicatedStateMachine } from '../../algorithms/state-machine/state-machine.ts';
import { deepEqual } from '../../core/deep-equal.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

const KEYS = ['a', 'b', 'c'];
const CLIENTS = 3;

interface Call extends Omit<KeyValueCommand, 'session'> {
  readonly client: number;
  /** Retry the client's last command instead of sending this one. */
  readonly again: boolean;
}

const value = fc.constantFrom(1, 2, 'x');
const calls = fc.array(
  fc.record<Call>({
    op: fc.constantFrom('read', 'write', 'write', 'cas', 'append', 'delete'),
    key: fc.constantFrom(...KEYS),
    value,
    expected: fc.option(value),
    valueBytes: fc.nat(50),
    client: fc.nat(CLIENTS - 1),
    again: fc.integer({ min: 0, max: 3 }).map((n) => n === 0),
  }),
  { minLength: 1, maxLength: 30, size: 'max' },
);

/**
 * Checks a state machine. Throws an Error that names the failed test and shows a small case:
 *
 * - `sessions`: a retried command gets its original response, unless its session has expired, and has no further
 *   effect;
 * - `meaning`: a command changes the keys as its name says, a rejected command changes nothing, and `carriedOut` counts
 *   executions;
 * - `snapshots`: a machine restored from a snapshot behaves like the original, and the original does not modify the
 *   snapshot;
 * - `repeatability`: the same commands give the same responses.
 *
 * @example
 * it('conforms', () => checkStateMachine(sortedRows));
 */
export function checkStateMachine<State extends MachineState, Snapshot>(
  machine: ReplicatedStateMachine<State, Snapshot>,
  options: ConformanceOptions = {},
): void {
  const values = optionValues(machine.options, options.options);
  const tests = {
    sessions: fc.property(values, calls, (chosen, script) => {
      const state = machine.create(chosen);
      const answered = new Map<KeyValueCommand, KeyValueResponse>();
      for (const command of commandsOf(script)) {
        const before = state.carriedOut;
        const response = machine.apply(state, command);
        const first = answered.get(command);
        if (first === undefined) {
          if (response.status !== 'expired' && command.op !== 'read') answered.set(command, response);
          continue;
        }
        demand(
          state.carriedOut === before,
          `${JSON.stringify(command)} was carried out once more when it was repeated`,
        );
        if (response.status !== 'expired') demandSame(command, response, first);
      }
    }),
    meaning: fc.property(values, calls, (chosen, script) => {
      const state = machine.create(chosen);
      const model = createKeyValueState();
      const called = new Set<KeyValueCommand>();
      for (const command of commandsOf(script)) {
        const before = state.carriedOut;
        const response = machine.apply(state, command);
        const refused = response.status === 'expired' || response.status === 'stale';
        const { session: _, ...plain } = command;
        if (!refused && !called.has(command)) demandSame(command, response, applyKeyValue(model, plain));
        const counted = refused || called.has(command) || command.op === 'read' ? 0 : 1;
        const added = state.carriedOut - before;
        demand(added === counted, `${JSON.stringify(command)} added ${added} to carriedOut, not ${counted}`);
        called.add(command);
        for (const key of KEYS) {
          const found = machine.read(state, key)?.value ?? null;
          const expected = readKeyValue(model, key);
          const what = `after ${JSON.stringify(command)}, ${key} holds ${JSON.stringify(found)}`;
          demand(deepEqual(found, expected), `${what}, not ${JSON.stringify(expected)}`);
        }
      }
    }),
    snapshots: fc.property(values, calls, fc.nat(30), (chosen, script, at) => {
      const commands = commandsOf(script);
      const state = machine.create(chosen);
      for (const command of commands.slice(0, at)) machine.apply(state, command);
      const { data, bytes } = machine.snapshot(state);
      demand(Number.isFinite(bytes) && bytes >= 0, `a snapshot has ${bytes} bytes`);
      const later = commands.slice(at);
      const original = later.map((command) => machine.apply(state, command));
      // The second restore detects changes that the first made to the snapshot. The third uses a copy, as a network
      // would.
      for (const copy of [data, data, structuredClone(data)]) {
        const restored = machine.restore(copy);
        for (const [i, command] of later.entries()) demandSame(command, machine.apply(restored, command), original[i]);
      }
    }),
    repeatability: fc.property(values, calls, (chosen, script) => {
      const one = machine.create(chosen);
      const other = machine.create(chosen);
      for (const command of commandsOf(script)) {
        demandSame(command, machine.apply(other, command), machine.apply(one, command));
      }
    }),
  };
  runConformanceTests(machine.name, tests, options);
}

/** Numbers the commands with one session per client. A retry is the same object as its original. */
function commandsOf(script: readonly Call[]): readonly KeyValueCommand[] {
  const last = new Map<number, KeyValueCommand>();
  return script.map(({ client, again, ...call }) => {
    const before = last.get(client);
    if (again && before !== undefined) return before;
    if (call.op === 'read') return { op: call.op, key: call.key };
    const sequence = (before?.session?.sequence ?? 0) + 1;
    const command = { ...call, session: { client, session: 0, sequence } };
    last.set(client, command);
    return command;
  });
}

function demandSame(command: KeyValueCommand, response: KeyValueResponse, expected: KeyValueResponse): void {
  const [found, wanted] = [response, expected].map((each) =>
    JSON.stringify({ status: each.status, value: ('value' in each ? each.value : undefined) ?? null }),
  );
  demand(found === wanted, `${JSON.stringify(command)} was answered ${found}, not ${wanted}`);
}
