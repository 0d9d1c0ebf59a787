/** Finds machines for a unit, which is one task or a gang, and starts all of its tasks or none. */
import type { PlacementScore } from '../placement-scores.ts';
import type { RunningTask, WaitingTask } from '../scheduler.ts';
import { fits, type MachineAllocation, type PlannedTask, type Unit } from './machine-allocations.ts';
import { byImportance, enoughOf, selectVictims } from './preemption.ts';
import type { RunningTasks } from './running-tasks.ts';

/** Machines that are held back for the unit at the head of the queue. */
export interface Reservation {
  readonly unit: Unit;
  readonly plan: readonly PlannedTask[];
  readonly machines: ReadonlySet<number>;
}

export interface PlacedUnit {
  readonly started: readonly RunningTask[];
  readonly preempted: readonly RunningTask[];
}

export class UnitPlacer {
  /** No other unit is placed on the reserved machines. */
  reservation: Reservation | undefined = undefined;
  private readonly machines: readonly MachineAllocation[];
  private readonly running: RunningTasks;
  private readonly score: PlacementScore;
  private readonly preempts: boolean;
  /** The machine at which the next search for victims begins, so that preemption does not always hit the same ones. */
  private searchFrom = 0;

  constructor(machines: readonly MachineAllocation[], running: RunningTasks, score: PlacementScore, preempts: boolean) {
    this.machines = machines;
    this.running = running;
    this.score = score;
    this.preempts = preempts;
  }

  /** `candidates`: the only machines on which the unit may fit. Default: all. */
  place(unit: Unit, now: number, candidates?: readonly number[]): PlacedUnit | undefined {
    const { running } = this;
    const started: RunningTask[] = [];
    const victims: RunningTask[] = [];
    // The tasks of a gang may need machines beyond the candidates, depending on where its first tasks go.
    const among = unit.tasks.length === 1 ? candidates : undefined;
    for (const task of unit.tasks) {
      const machine =
        this.bestFit(task, unit, among) ?? (this.preempts ? this.preemptFor(task, unit, victims, among) : undefined);
      if (machine === undefined) {
        for (const each of started) running.stop(each);
        for (const victim of victims) running.add(victim);
        return undefined;
      }
      started.push(running.start(task, machine, now));
    }
    return { started, preempted: this.reprieve(victims) };
  }

  /** Places the reserved unit exactly as planned when its machines were reserved. */
  placeAsPlanned({ plan }: Reservation, now: number): PlacedUnit | undefined {
    const started: RunningTask[] = [];
    for (const { task, machine } of plan) {
      if (!machine.available || !fits(task.demand, machine.free)) {
        for (const each of started) this.running.stop(each);
        return undefined;
      }
      started.push(this.running.start(task, machine, now));
    }
    return { started, preempted: [] };
  }

  private mayUse(machine: MachineAllocation, task: WaitingTask, unit: Unit): boolean {
    const { reservation } = this;
    return (
      machine.available &&
      machine.id !== task.avoid &&
      (reservation === undefined || !reservation.machines.has(machine.id) || reservation.unit === unit)
    );
  }

  /** The machine with the highest score among those with room. The lowest id wins a tie. */
  private bestFit(task: WaitingTask, unit: Unit, candidates?: readonly number[]): MachineAllocation | undefined {
    const { machines, score } = this;
    let best: MachineAllocation | undefined;
    let bestScore = Number.NEGATIVE_INFINITY;
    const consider = (machine: MachineAllocation): void => {
      if (!this.mayUse(machine, task, unit) || !fits(task.demand, machine.free)) return;
      const value = score(machine.capacity, machine.free, task.demand);
      if (best !== undefined && (value < bestScore || (value === bestScore && machine.id > best.id))) return;
      best = machine;
      bestScore = value;
    };
    if (candidates === undefined) for (const machine of machines) consider(machine);
    else for (const id of new Set(candidates)) consider(machines[id]);
    return best;
  }

  /** Makes room for `task` by stopping tasks of lower priority, and appends those to `stopped`. */
  private preemptFor(
    task: WaitingTask,
    unit: Unit,
    stopped: RunningTask[],
    candidates?: readonly number[],
  ): MachineAllocation | undefined {
    const { running } = this;
    const usable = this.usable(task, unit, candidates);
    const victims = selectVictims(task, usable, (each) => running.gangOf(each), enoughOf(this.machines.length));
    if (victims === undefined) return undefined;
    this.searchFrom = victims.machine.id + 1;
    for (const victim of victims.tasks) running.stop(victim);
    stopped.push(...victims.tasks);
    return victims.machine;
  }

  private *usable(task: WaitingTask, unit: Unit, candidates?: readonly number[]): Generator<MachineAllocation> {
    const { machines } = this;
    if (candidates === undefined) {
      for (let i = 0; i < machines.length; i++) {
        const machine = machines[(this.searchFrom + i) % machines.length];
        if (this.mayUse(machine, task, unit)) yield machine;
      }
    } else {
      for (const id of new Set(candidates)) if (this.mayUse(machines[id], task, unit)) yield machines[id];
    }
  }

  /** Restores the victims that still fit, most important first. Returns the others. */
  private reprieve(victims: readonly RunningTask[]): RunningTask[] {
    const { machines, running } = this;
    const preempted: RunningTask[] = [];
    const seen = new Set<RunningTask>();
    for (const victim of [...victims].sort(byImportance)) {
      if (seen.has(victim)) continue;
      const together = victim.gang < 0 ? [victim] : victims.filter(({ gang }) => gang === victim.gang);
      for (const member of together) {
        seen.add(member);
        running.add(member);
      }
      if (together.every(({ machine }) => machines[machine].free.every((amount) => amount >= 0))) continue;
      for (const member of together) running.stop(member);
      preempted.push(...together);
    }
    return preempted;
  }
}
