/** Tracks which tasks run on which machines, and the resources that remain free. It contains no policy. */

import type { Micros } from '../../../core/time.ts';
import type { Resources, RunningTask, WaitingTask } from '../scheduler.ts';

export interface MachineAllocation {
  readonly id: number;
  readonly capacity: Resources;
  readonly free: number[];
  readonly running: RunningTask[];
  available: boolean;
}

/** Creates the allocations of machines that are empty and not yet available. */
export const machineAllocations = (capacities: readonly Resources[]): MachineAllocation[] =>
  capacities.map((capacity, id) => ({ id, capacity, free: [...capacity], running: [], available: false }));

/** Whether `demand` is at most `amounts` for every kind of resource. */
export function fits(demand: Resources, amounts: Resources): boolean {
  for (let kind = 0; kind < demand.length; kind++) if (demand[kind] > amounts[kind]) return false;
  return true;
}

export function startOn(machine: MachineAllocation, task: RunningTask): void {
  machine.running.push(task);
  for (let kind = 0; kind < task.demand.length; kind++) machine.free[kind] -= task.demand[kind];
}

export function stopOn(machine: MachineAllocation, task: RunningTask): void {
  machine.running.splice(machine.running.indexOf(task), 1);
  for (let kind = 0; kind < task.demand.length; kind++) machine.free[kind] += task.demand[kind];
}

/**
 * Where a unit could run in an empty cluster. Its tasks are placed in order, each on the first machine that fits.
 * Machines with the most free resources now come first, so that the unit waits for few other tasks.
 */
export interface PlannedTask {
  readonly task: WaitingTask;
  readonly machine: MachineAllocation;
}

/** Returns undefined if the unit does not fit even in an empty cluster. O(m log m). */
export function emptyPlan(unit: Unit, machines: readonly MachineAllocation[]): PlannedTask[] | undefined {
  const there = machines
    .filter(({ available }) => available)
    .map((machine) => ({ machine, left: [...machine.capacity], spare: spareShare(machine) }))
    .sort((a, b) => b.spare - a.spare || a.machine.id - b.machine.id);
  const plan: PlannedTask[] = [];
  for (const task of unit.tasks) {
    const place = there.find(({ machine, left }) => machine.id !== task.avoid && fits(task.demand, left));
    if (place === undefined) return undefined;
    for (let kind = 0; kind < task.demand.length; kind++) place.left[kind] -= task.demand[kind];
    plan.push({ task, machine: place.machine });
  }
  return plan;
}

/** The free share of the machine's scarcest resource. */
function spareShare({ capacity, free }: MachineAllocation): number {
  let least = 1;
  for (let kind = 0; kind < capacity.length; kind++) {
    if (capacity[kind] > 0) least = Math.min(least, free[kind] / capacity[kind]);
  }
  return least;
}

/** A scheduling unit, which starts as a whole: one task, or the waiting tasks of a gang. */
export interface Unit {
  readonly tasks: readonly WaitingTask[];
  readonly priority: number;
  readonly user: number;
  readonly jobClass: number;
  readonly submittedAt: Micros;
  /** The id of its first task. */
  readonly id: number;
}

/** Requires at least one task. The tasks of a gang share user, class and priority. */
export function unitOf(tasks: readonly WaitingTask[]): Unit {
  const [{ priority, user, jobClass, submittedAt, id }] = tasks;
  return { tasks, priority, user, jobClass, submittedAt, id };
}
