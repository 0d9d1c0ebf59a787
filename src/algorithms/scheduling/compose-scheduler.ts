/**
 * Builds a scheduler from three parts: the order of the queue, a score for the machines on which a task fits, and whether tasks of
 * lower priority are preempted. All tasks of a gang start together or not at all.
 *
 * With backfill `reserve`, the head of the queue cannot starve. If it does not fit, it reserves the machines on which it would run
 * in an empty cluster, for as long as it is the head. No later task starts there, so those machines drain. With `none`, all tasks
 * wait behind the head. With `any`, nothing is held back: that is work-conserving, but large tasks and gangs may starve. A task that
 * would not fit even in an empty cluster blocks no other task.
 *
 * A step costs O(k + m·r) for k groups of equivalent tasks, m machines and r kinds of resources, however many tasks wait. It costs
 * O(k) if no task has ended since the last step. Preemption also examines the running tasks.
 */
import {
  emptyPlan,
  type MachineAllocation,
  machineAllocations,
  type Unit,
  unitOf,
} from './parts/machine-allocations.ts';
import { type Backfill, createPendingQueue, firstOf, type Group, type PendingQueue } from './parts/pending-queue.ts';
import { RunningTasks } from './parts/running-tasks.ts';
import { UnitPlacer } from './parts/unit-placer.ts';
import type { PlacementScore } from './placement-scores.ts';
import type { QueueOrder } from './queue-orders.ts';
import type { Placement, Resources, Scheduler } from './scheduler.ts';

export interface SchedulerParts {
  readonly order: QueueOrder;
  readonly score: PlacementScore;
  /** Whether a task may preempt tasks of lower priority. */
  readonly preemption: boolean;
  readonly backfill: Backfill;
}

/** `capacities`: the resources of each machine. Returns a plain record of functions, which a plug-in can spread. */
export function composeScheduler(capacities: readonly Resources[], parts: SchedulerParts): Scheduler {
  const scheduler = new ComposedScheduler(capacities, parts);
  return {
    machine: (id, available) => scheduler.setAvailable(id, available),
    submit: (tasks) => scheduler.queue.add(unitOf(tasks)),
    withdraw: (task) => scheduler.withdraw(task),
    ended: (task, runtime) => scheduler.ended(task, runtime),
    next: (now) => scheduler.next(now),
  };
}

const mayEverFit = ({ possible }: Group): boolean => possible !== false;

const mayFitNow = ({ candidates, possible }: Group): boolean =>
  possible !== false && (candidates === undefined || candidates.length > 0);

class ComposedScheduler {
  readonly queue: PendingQueue;
  private readonly order: QueueOrder;
  private readonly backfill: Backfill;
  private readonly machines: readonly MachineAllocation[];
  private readonly running: RunningTasks;
  private readonly placer: UnitPlacer;
  /** The total capacity of the available machines. */
  private readonly capacity: number[];

  constructor(capacities: readonly Resources[], { order, score, preemption, backfill }: SchedulerParts) {
    this.order = order;
    this.backfill = backfill;
    this.machines = machineAllocations(capacities);
    this.queue = createPendingQueue(this.machines.length);
    this.running = new RunningTasks(this.machines);
    this.placer = new UnitPlacer(this.machines, this.running, score, preemption);
    this.capacity = (capacities[0] ?? []).map(() => 0);
  }

  setAvailable(id: number, available: boolean): void {
    const machine = this.machines[id];
    if (machine.available === available) return;
    machine.available = available;
    machine.capacity.forEach((amount, kind) => {
      this.capacity[kind] += available ? amount : -amount;
    });
    this.order.capacity?.(this.capacity);
    // A reserved machine may be gone, or the head of the queue may fit better elsewhere.
    this.dropReservation();
    this.queue.reset();
  }

  withdraw(task: number): void {
    this.queue.remove(task);
    if (this.placer.reservation?.unit.tasks.some(({ id }) => id === task)) this.dropReservation();
  }

  ended(id: number, runtime: number | undefined): void {
    const task = this.running.get(id);
    if (task === undefined) return;
    this.running.stop(task);
    this.order.ended?.(task, runtime);
    this.queue.released(task.machine);
  }

  /** Starts the head of the queue if it fits, and otherwise backfills. */
  next(now: number): Placement | undefined {
    const { placer } = this;
    for (;;) {
      const head = this.firstAmong(mayEverFit);
      if (head === undefined) return undefined;
      if (placer.reservation !== undefined && placer.reservation.unit !== firstOf(head)) this.dropReservation();
      const placement = mayFitNow(head) ? this.startFirst(head, now) : undefined;
      if (placement !== undefined) return placement;
      head.possible ??= emptyPlan(firstOf(head), this.machines) !== undefined;
      if (!head.possible) continue;
      if (this.backfill === 'none') return undefined;
      if (this.backfill === 'reserve' && placer.reservation === undefined) this.reserveFor(firstOf(head));
      return this.startAny(now);
    }
  }

  private startAny(now: number): Placement | undefined {
    for (let group = this.firstAmong(mayFitNow); group !== undefined; group = this.firstAmong(mayFitNow)) {
      const placement = this.startFirst(group, now);
      if (placement !== undefined) return placement;
    }
    return undefined;
  }

  private firstAmong(wanted: (group: Group) => boolean): Group | undefined {
    let first: Group | undefined;
    for (const group of this.queue.groups) {
      if (wanted(group) && (first === undefined || this.compare(firstOf(group), firstOf(first)) < 0)) first = group;
    }
    return first;
  }

  private compare(a: Unit, b: Unit): number {
    return this.order.compare(a, b) || a.submittedAt - b.submittedAt || a.id - b.id;
  }

  /** Starts the first unit of `group`. If it does not fit, the group is skipped until a machine has more room. */
  private startFirst(group: Group, now: number): Placement | undefined {
    const { placer, order, queue } = this;
    const unit = firstOf(group);
    const reserved = placer.reservation?.unit === unit ? placer.reservation : undefined;
    const placed = placer.place(unit, now, group.candidates) ?? (reserved && placer.placeAsPlanned(reserved, now));
    if (placed === undefined) {
      group.candidates = [];
      return undefined;
    }
    const { started, preempted } = placed;
    for (const { machine } of preempted) queue.released(machine);
    for (const victim of preempted) order.ended?.(victim, undefined);
    for (const task of started) order.started?.(task);
    queue.shift(group);
    if (reserved !== undefined) this.dropReservation();
    return {
      place: started.map(({ id, machine }) => ({ task: id, machine })),
      preempt: preempted.map(({ id }) => id),
    };
  }

  private reserveFor(unit: Unit): void {
    const plan = emptyPlan(unit, this.machines) ?? [];
    this.placer.reservation = { unit, plan, machines: new Set(plan.map(({ machine }) => machine.id)) };
  }

  private dropReservation(): void {
    const { reservation } = this.placer;
    if (reservation === undefined) return;
    this.placer.reservation = undefined;
    for (const machine of reservation.machines) this.queue.released(machine);
  }
}
