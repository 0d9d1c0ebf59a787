/**
 * Tracks which machines are really healthy, which no member of the cluster can know. A healthy machine runs, is not
 * paused, slow or cut off, and has not been so recently. The effects of an unhealthy period may show later, such as
 * accusations by a machine that received nothing, or late news of its failure.
 */

import { type Micros, SECOND } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { hasEnded, type ProcessState, watchProcesses } from '../../kernel/observations/process-state.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { DegradationOf } from '../incidents/fault-log.ts';

export type MachineCondition = 'well' | 'impaired' | 'down';

export interface MachineHealth {
  condition(node: NodeId): MachineCondition;
  /** In that condition for long enough that nothing from before can matter. */
  isWell(node: NodeId, time: Micros): boolean;
}

/** Longer than news takes to get round in any group, and than most suspicions last. */
const LATELY = 30 * SECOND;

interface Machine {
  state: ProcessState;
  /** That make it slow or cut it off. */
  faults: number;
  wellSince: Micros;
}

/** `changed`: told after each change, with the machine's condition before it. */
export function watchHealth(
  trace: Trace,
  service: string,
  nodes: ReadonlySet<NodeId>,
  degradationOf: DegradationOf,
  changed: (node: NodeId, time: Micros, before: MachineCondition) => void,
): MachineHealth {
  const machines = new Map<NodeId, Machine>(
    [...nodes].map((node) => [node, { state: 'running', faults: 0, wellSince: Number.NEGATIVE_INFINITY }]),
  );
  /** Occurrences that make machines slow or cut them off. */
  const active = new Map<number, readonly NodeId[]>();

  const conditionOf = ({ state, faults }: Machine): MachineCondition => {
    if (hasEnded(state)) return 'down';
    return state === 'paused' || faults > 0 ? 'impaired' : 'well';
  };
  function change(node: NodeId, time: Micros, apply: (machine: Machine) => void): void {
    const machine = machines.get(node);
    if (machine === undefined) return;
    const before = conditionOf(machine);
    apply(machine);
    const after = conditionOf(machine);
    if (after === before) return;
    machine.wellSince = time;
    changed(node, time, before);
  }

  watchProcesses(trace, service, ({ time, node, state }) =>
    change(node, time, (machine) => {
      machine.state = state;
    }),
  );
  trace.subscribe('fault', ({ time, id, phase, fault, nodes: affected }) => {
    const cause = degradationOf(fault);
    if (cause !== 'overload' && cause !== 'partition') return;
    if (phase === 'start') active.set(id, affected);
    const by = phase === 'start' ? 1 : -1;
    for (const node of active.get(id) ?? []) {
      change(node, time, (machine) => {
        machine.faults += by;
      });
    }
    if (phase === 'end') active.delete(id);
  });

  return {
    condition: (node) => conditionOf(machines.get(node) as Machine),
    isWell(node, time) {
      const machine = machines.get(node) as Machine;
      return conditionOf(machine) === 'well' && time - machine.wellSince >= LATELY;
    },
  };
}
