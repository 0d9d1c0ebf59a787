import { expect, it } from 'vitest';
import { repairMetrics, summarizeRepairs } from '../../../../src/engine/measure/repair/repair-metrics.ts';
import { watchRepairs } from '../../../../src/engine/measure/repair/watch-repairs.ts';
import { timesOf } from '../combine/invented-times.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { near, sparseScript } from '../sparse-script.ts';

const MOVABLE = 5;
const phases = (noticing: number, deciding: number, doing: number) => ({ noticing, deciding, doing });

function machines() {
  const script = sparseScript();
  const watch = watchRepairs(
    script.trace,
    {
      isOfMachine: (kind) => kind === 'slow-cpu',
      isCure: (action) => action === 'restart',
      movable: new Set([MOVABLE]),
    },
    during(0, 100),
  );
  return {
    ...script,
    watch,
    finish: () => watch.finish(undefined),
    repair: (at: number, change: string, more = {}) =>
      script.publish(at, 'repair', { rule: 'dead', action: 'restart', nodes: [0], change, ...more }),
    /** Seconds of noticing, deciding and doing. */
    waited: (nodes: number[], from = 0, to = 100) =>
      Object.values(watch.waited(nodes, micros(from), micros(to))).map((time) => time / 1e6),
  };
}

it.each([
  ['crash', 'restart'],
  ['stop', 'start'],
  ['halt', 'restart'],
  ['pause', 'resume'],
  ['pause', 'restart'],
] as const)('has to notice each %s again after a %s', (breaks, returns) => {
  const { node, repair, finish, waited } = machines();
  for (const at of [-20, 0, 30]) {
    node(at, 0, breaks);
    node(at + 1, 0, 'wipe');
    repair(at + 2, 'noticed');
    repair(at + 5, 'begun');
    node(at + 12, 0, returns);
    repair(at + 12, 'done');
  }
  expect(finish()).toEqual({
    actions: { restart: { needed: 2, needless: 0 } },
    timeToRepair: timesOf([12, 12]),
    phases: phases(near(4), near(6), near(14)),
    unrepaired: 0,
  });
  expect(waited([0], 4, 31)).toEqual([1, 1, 7]);
});

it.each([
  ['slow-cpu', [], 1],
  ['isolate', [], 0],
  ['isolate', [1], 1],
])('counts an action on %s that cures %j as %d needed', (kind, cured, needed) => {
  const { fault, repair, finish } = machines();
  fault(10, 1, 'start', kind, [0]);
  repair(12, 'begun', { nodes: [0, 1] });
  repair(15, 'done', { nodes: [0, 1], cured });
  expect(finish()).toMatchObject({
    actions: { restart: { needed, needless: 1 - needed } },
    unrepaired: 1 - cured.length,
  });
});

it('does not time the restart of a machine whose faults are over', () => {
  const { node, fault, repair, finish } = machines();
  for (const id of [1, 2]) fault(1, id, 'start', 'slow-cpu', [0]);
  fault(2, 1, 'end', 'slow-cpu', [0]);
  repair(3, 'begun', { action: 'drain' });
  repair(4, 'done', { action: 'drain', cured: [2] });
  repair(10, 'begun');
  node(10, 0, 'stop');
  repair(11, 'begun', { rule: 'silent' });
  node(15, 0, 'start');
  expect(finish()).toMatchObject({
    actions: { restart: { needed: 1, needless: 1 } },
    timeToRepair: { count: 0 },
    unrepaired: 0,
  });
});

it('decides again after an action that did not help, and censors faults that last', () => {
  const { node, fault, repair, finish } = machines();
  fault(10, 1, 'start', 'slow-cpu', [0]);
  repair(12, 'noticed');
  repair(15, 'begun');
  repair(22, 'done');
  node(50, 2, 'stop');
  fault(96, 2, 'start', 'slow-cpu', [1]);
  expect(finish()).toMatchObject({
    timeToRepair: { sum: 94, censored: { count: 2 } },
    phases: phases(near(2 + 4), near(3 + 78), near(7)),
    unrepaired: 3,
  });
});

it.each([
  [0, [80, 10, 0]],
  [MOVABLE, [80, 3, 7]],
])('follows the verdicts on machine %d', (node, expected) => {
  const script = machines();
  script.node(10, node, 'crash');
  for (const [change, at] of Object.entries({ suspected: 12, failed: 15, cleared: 22 }))
    script.publish(at, 'suspicion', { node, change });
  expect(script.waited([node])).toEqual(expected);
});

it('takes a process that halts as a breakage, but not one that is stopped', () => {
  const { publish, waited } = machines();
  for (const [state, at] of Object.entries({ off: 5, down: 10, running: 17 }))
    publish(at, 'process', { node: 0, service: 'db', state });
  expect(waited([0])).toEqual([7, 0, 0]);
});

it('waits for the machine that recovers first', () => {
  const { node, repair, waited } = machines();
  node(10, 0, 'crash');
  repair(10, 'noticed');
  node(20, 1, 'crash');
  node(23, 1, 'restart');
  node(50, 0, 'restart');
  expect(waited([0, 1, 2])).toEqual([3, 37, 0]);
});

it('divides downtime into the phases and a rest', () => {
  const incidents = [{ downSeconds: 20, repair: phases(1, 2, 4) }, { downSeconds: 5 }];
  expect(machines().watch.finish(incidents as never).downtime).toEqual({ ...phases(1, 2, 4), otherwise: 18 });
});

it('gives counts per run, phases per repair, and downtime in total', () => {
  const downtime = { ...phases(1, 2, 3), otherwise: 5 };
  const runs = [
    {
      actions: { restart: { needed: 3, needless: 1 }, page: { needed: 2, needless: 6 } },
      timeToRepair: timesOf([5, 5, 10]),
      phases: phases(3, 6, 11),
      unrepaired: 3,
      downtime,
    },
    {
      actions: { restart: { needed: 1, needless: 0 } },
      timeToRepair: timesOf([8]),
      phases: phases(1, 2, 5),
      unrepaired: 0,
      downtime,
    },
  ];
  const metrics = (repairs: readonly object[]) =>
    Object.fromEntries(repairMetrics(summarizeRepairs(repairs.map((repair) => ({ repair })) as never)!));
  expect(metrics(runs)).toMatchObject({
    needed: 3,
    needless: 3.5,
    'page.needed': 1,
    'page.needless': 3,
    ...phases(1, 2, 4),
    'timeToRepair.mean': 7,
    unrepaired: 1.5,
    'downtime.doing': 6,
    'downtime.otherwise': 10,
  });
  expect(metrics([machines().finish()])).toEqual({ needed: 0, needless: 0, unrepaired: 0, 'timeToRepair.count': 0 });
});
