/** Conformance tests for schedulers, under arbitrary workloads. The built-in schedulers pass the same tests. */
import * as fc from 'fast-check';
import type { SchedulingAlgorithm, WaitingTask } from '../../algorithms/scheduling/scheduler.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { type FakeHost, fakeHost, task } from './fake-host.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

const MACHINES = [
  [4, 16],
  [8, 8],
  [2, 32],
  [4, 16],
];

type Step =
  | { readonly do: 'submit'; readonly tasks: readonly Partial<WaitingTask>[]; readonly gang: boolean }
  | { readonly do: 'end' | 'withdraw'; readonly which: number }
  | { readonly do: 'machine'; readonly which: number };

const shape = fc.record({
  user: fc.nat(2),
  jobClass: fc.nat(2),
  priority: fc.nat(2),
  demand: fc.tuple(fc.integer({ min: 0, max: 4 }), fc.integer({ min: 1, max: 16 })),
  avoid: fc.constantFrom(-1, -1, -1, 0, 1),
});
const alike = fc
  .tuple(shape, fc.integer({ min: 2, max: 4 }))
  .map(([each, count]): Partial<WaitingTask>[] => Array.from({ length: count }, () => each));
const submission = (tasks: fc.Arbitrary<Partial<WaitingTask>[]>, gang: boolean): fc.Arbitrary<Step> =>
  fc.record({ do: fc.constant('submit' as const), tasks, gang: fc.constant(gang) });
const choice = (kind: 'end' | 'withdraw' | 'machine', max: number): fc.Arbitrary<Step> =>
  fc.record({ do: fc.constant(kind), which: fc.nat(max) });
const steps = fc.array(
  fc.oneof(
    { weight: 4, arbitrary: submission(fc.array(shape, { minLength: 1, maxLength: 4 }), false) },
    { weight: 2, arbitrary: submission(alike, true) },
    { weight: 5, arbitrary: choice('end', 100) },
    { weight: 1, arbitrary: choice('withdraw', 100) },
    { weight: 1, arbitrary: choice('machine', MACHINES.length - 1) },
  ),
  { maxLength: 40 },
);

/**
 * Checks a scheduler. Throws an Error that names the failed test and shows a small case:
 *
 * - `capacity`: started tasks fit on available machines and gangs start as a whole; a preempted task has a lower
 *   priority and was blocking the new one;
 * - `progress`: a task that would fit on an empty cluster eventually runs;
 * - `work-conservation`: no task waits that would fit (only if the algorithm has an option `backfill` set to `any`);
 * - `repeatability`: the same random numbers give the same steps.
 *
 * @example
 * it('conforms', () => checkScheduler(alignment));
 */
export function checkScheduler(algorithm: SchedulingAlgorithm, options: ConformanceOptions = {}): void {
  const values = optionValues(algorithm.options, options.options);
  const tests = {
    capacity: fc.property(values, steps, (chosen, script) => {
      play(algorithm, chosen, script);
    }),
    progress: fc.property(values, steps, (chosen, script) => runOut(play(algorithm, chosen, script))),
    'work-conservation': fc.property(values, steps, (chosen, script) => {
      if (chosen.backfill === 'any') play(algorithm, chosen, script, demandNoneFits);
    }),
    repeatability: fc.property(values, steps, (chosen, script) => {
      const [once, again] = [1, 2].map(() => play(algorithm, chosen, script).log);
      const at = once.findIndex((started, i) => started !== again[i]);
      demand(at < 0, `start ${at} was ${once[at]} (task@machine), and ${again[at]} when the same input was repeated`);
    }),
  };
  runConformanceTests(algorithm.name, tests, options);
}

/** `after` is called whenever nothing more can start. */
function play(
  algorithm: SchedulingAlgorithm,
  options: ParameterValues,
  script: readonly Step[],
  after: (host: FakeHost) => void = () => {},
): FakeHost {
  const host = fakeHost(algorithm, MACHINES, options);
  let id = 0;
  let gang = 0;
  for (const step of script) {
    if (step.do === 'submit') {
      const number = step.gang ? gang++ : -1;
      const tasks = step.tasks.map((each) => task(id++, [1, 1], { ...each, gang: number }));
      if (step.gang) host.submit(...tasks);
      else for (const each of tasks) host.submit(each);
      host.settle();
    } else if (step.do === 'machine') host.machine(step.which, !host.isUp(step.which));
    else {
      const ids = [...(step.do === 'end' ? host.running : host.waiting).keys()];
      if (ids.length === 0) continue;
      const chosen = ids[step.which % ids.length];
      if (step.do === 'end') host.end(chosen, 1 + (chosen % 7));
      else host.withdraw(chosen);
    }
    after(host);
  }
  return host;
}

/** Makes all machines available and runs the remaining tasks to their end, with no new submissions. */
function runOut(host: FakeHost): void {
  MACHINES.forEach((_, machine) => {
    if (!host.isUp(machine)) host.machine(machine, true);
  });
  for (let ends = 0; host.running.size > 0; ends++) {
    demand(ends < 1000, 'tasks are started again and again');
    host.end([...host.running.keys()][0]);
  }
  demandNoneFits(host);
}

function demandNoneFits(host: FakeHost): void {
  for (const each of host.waiting.values())
    demand(!couldStart(host, each), `task ${each.id} waits, though it would fit`);
}

/** Whether the task's whole gang would fit, counted machine by machine. The tasks of a gang are identical. */
function couldStart(host: FakeHost, { gang, demand: wanted, avoid }: WaitingTask): boolean {
  const count = gang < 0 ? 1 : [...host.waiting.values()].filter((other) => other.gang === gang).length;
  let places = 0;
  MACHINES.forEach((_, machine) => {
    if (!host.isUp(machine) || machine === avoid) return;
    const rooms = host
      .free(machine)
      .map((amount, kind) => (wanted[kind] === 0 ? Number.POSITIVE_INFINITY : Math.floor(amount / wanted[kind])));
    places += Math.min(...rooms);
  });
  return places >= count;
}
