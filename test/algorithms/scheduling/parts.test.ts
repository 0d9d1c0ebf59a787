import { describe, expect, it } from 'vitest';
import { emptyPlan, machineAllocations, unitOf } from '../../../src/algorithms/scheduling/parts/machine-allocations.ts';
import { createPendingQueue } from '../../../src/algorithms/scheduling/parts/pending-queue.ts';
import { enoughOf, selectVictims } from '../../../src/algorithms/scheduling/parts/preemption.ts';
import { RunningTasks } from '../../../src/algorithms/scheduling/parts/running-tasks.ts';
import { UnitPlacer } from '../../../src/algorithms/scheduling/parts/unit-placer.ts';
import { expectedRuntimeOrder } from '../../../src/algorithms/scheduling/queue-orders.ts';
import type { WaitingTask } from '../../../src/algorithms/scheduling/scheduler.ts';

const task = (id: number, cores = 1, changes = {}): WaitingTask => ({
  id,
  job: 0,
  user: 0,
  jobClass: 0,
  priority: 5,
  demand: [cores],
  submittedAt: 0,
  gang: -1,
  avoid: -1,
  ...changes,
});

function cluster(...cores: number[]) {
  const machines = machineAllocations(cores.map((each) => [each])).map((machine) => ({ ...machine, available: true }));
  const running = new RunningTasks(machines);
  return { machines, running, placer: new UnitPlacer(machines, running, () => 0, true) };
}

describe('preemption', () => {
  // Each machine runs two tasks: priority, start, priority, start.
  it.each([
    ['lower highest priority', [4, 0, 0, 0], [3, 0, 3, 0]],
    ['lower sum', [4, 9, 2, 9], [4, 0, 1, 0]],
    ['later start of the highest priority', [4, 3, 1, 9], [4, 5, 1, 0]],
    ['later first start', [4, 3, 4, 9], [4, 5, 4, 6]],
  ])('prefers the %s, among the machines that it looks at', (_, ...loads) => {
    const { machines, running } = cluster(2, 2);
    for (const [id, load] of loads.entries())
      for (const i of [0, 2]) running.start(task(id + i, 1, { priority: load[i] }), machines[id], load[i + 1]);
    expect([1, 2].map((enough) => selectVictims(task(9, 2), machines, (each) => [each], enough)?.machine.id)).toEqual([
      0, 1,
    ]);
  });

  it('looks at a tenth of the machines, and at least 100', () => expect([50, 1231].map(enoughOf)).toEqual([100, 124]));

  it.each([-1, 0])(
    'spares an equal priority in gang %i, and restores the victims of a unit that does not fit',
    (gang) => {
      const { machines, running, placer } = cluster(3);
      running.start(task(1, 2, { gang }), machines[0], 0);
      running.start(task(2, 1, { priority: 1 }), machines[0], 0);
      expect(placer.place(unitOf([task(3), task(4, 2)]), 0)).toBeUndefined();
      expect(machines[0]).toMatchObject({ free: [0], running: [{ id: 1 }, { id: 2 }] });
    },
  );
});

it('a plan begins at the largest free share, honours `avoid`, and starts completely or not at all', () => {
  const { machines, running, placer } = cluster(10, 3, 3);
  running.start(task(9), machines[0], 0);
  const unit = unitOf([task(1, 2, { avoid: 1 }), task(2, 2), task(3, 2)]);
  const plan = emptyPlan(unit, machines)!;
  expect(plan.map(({ machine }) => machine.id)).toEqual([2, 1, 0]);
  machines[0].available = false;
  expect([emptyPlan(unit, machines), placer.placeAsPlanned({ unit, plan, machines: new Set() }, 0)]).toEqual([
    undefined,
    undefined,
  ]);
  expect(machines.flatMap(({ free }) => free)).toEqual([9, 3, 3]);
});

describe('the pending queue', () => {
  it('keeps the order of submission when a unit returns, and when it compacts', () => {
    const queue = createPendingQueue(2);
    for (let id = 0; id < 1003; id++) queue.add(unitOf([task(id, 1, { submittedAt: id === 1 ? 7 : 0 })]));
    const [group] = queue.groups;
    queue.add(queue.shift(group));
    queue.remove(2);
    const ids = Array.from({ length: 1002 }, () => queue.shift(group).id);
    expect([ids.slice(0, 2), ids.slice(-3), queue.groups]).toEqual([[0, 3], [1001, 1002, 1], []]);
  });

  it('separates units that differ, and keeps the rest of a gang', () => {
    const queue = createPendingQueue(2);
    for (const [id, changes] of [{}, { user: 1 }, { jobClass: 1 }, { priority: 1 }, { avoid: 1 }].entries())
      queue.add(unitOf([task(id, 1, changes)]));
    queue.add(unitOf([task(7), task(8)]));
    queue.remove(7);
    expect(queue.groups.map(({ units }) => units.map(({ id }) => id))).toEqual([[0, 8], [1], [2], [3], [4]]);
  });
});

it('an expected runtime is the mean of the last completed tasks', () => {
  const order = expectedRuntimeOrder(2);
  const means = [10, undefined, 30, 70].map((runtime) => {
    order.ended?.(task(1), runtime);
    return order.compare(unitOf([task(2)]), unitOf([task(3, 1, { jobClass: 1 })]));
  });
  expect(means).toEqual([10, 10, 20, 50]);
});
