/** The state machines of replicated stores by name. Plug-ins add theirs before a scenario is read. */

import { addToRegistry } from '../../core/add-to-registry.ts';
import { type BuiltIn, builtInsByName } from '../../core/parameters.ts';
import { keyValue } from './key-value.ts';
import { lockService } from './lock-service.ts';
import type { MachineState, ReplicatedStateMachine } from './state-machine.ts';

const builtIn: readonly BuiltIn<ReplicatedStateMachine>[] = [keyValue, lockService as BuiltIn<ReplicatedStateMachine>];
const machines = builtInsByName<ReplicatedStateMachine>(builtIn);

export const stateMachines: ReadonlyMap<string, ReplicatedStateMachine> = machines;

/** Registers `machine` under its name. Throws if the name is taken or a required member is missing. */
export const registerStateMachine = <State extends MachineState, Snapshot>(
  machine: ReplicatedStateMachine<State, Snapshot>,
): void =>
  addToRegistry(machines, machine as ReplicatedStateMachine, {
    called: 'a state machine',
    needs: [
      ...['options', 'create(options)', 'apply(state, command)', 'read(state, key)'],
      ...['snapshot(state)', 'restore(data)'],
    ],
  });
