/** An algorithm that breaks its contract ends the run, and is named: figures from such a run would look like any others. */
import { expect, it } from 'vitest';
import { autoscalingAlgorithms, registerAutoscaling } from '../../../src/algorithms/autoscaling/registry.ts';
import { balancingAlgorithms, registerBalancing } from '../../../src/algorithms/balancing/registry.ts';
import { registerScheduling, schedulingAlgorithms } from '../../../src/algorithms/scheduling/registry.ts';
import type { Placement, Scheduler } from '../../../src/algorithms/scheduling/scheduler.ts';
import { keyValue } from '../../../src/algorithms/state-machine/key-value.ts';
import { registerStateMachine } from '../../../src/algorithms/state-machine/registry.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const run = (service: string, load: string): unknown => {
  const text = `{name: x, duration: 3s, topology: {nodes: 1}, services: {a: {${service}}}, ${load}}`;
  const parsed = parseScenario({ name: 'x.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return runScenario(parsed.scenario, 1);
};
const CALLS = 'clients: {c: {target: a, arrivals: {poisson: 10/s}}}';
const JOBS = 'jobs: {j: {target: a, arrivals: {poisson: 10/s}, tasks: 2, runtime: 1min, memory: 600MiB}}';

it('a balancer that picks what is no backend', () => {
  const create = () => ({ update() {}, pick: () => 7, sent() {}, ended() {} });
  registerBalancing({ ...balancingAlgorithms.get('random')!, name: 'far', create });
  const service = 'kind: pool, serviceTime: 1ms, balancer: far';
  expect(() => run(service, CALLS)).toThrow('the balancer far picks 7, which is no backend');
});

it('a balancer that does so within another one', () => {
  const service = 'kind: pool, serviceTime: 1ms, balancer: {sticky-sessions: {over: far}}';
  expect(() => run(service, CALLS)).toThrow('the balancer sticky-sessions picks 7, which is no backend');
});

it.each([
  [{ apply: async () => ({}) }, 'answers [object Promise] to write, which is no response'],
  [{ create: () => ({}) }, 'creates a state without carriedOut, a number'],
])('a state machine that keeps to no contract: %s', (slip, message) => {
  const name = `of-${Object.keys(slip)[0]}`;
  registerStateMachine({ ...keyValue, name, ...(slip as object) });
  const service = `kind: replicated-store, consensus: raft, stateMachine: ${name}`;
  const call = () => run(service, 'clients: {c: {target: a, arrivals: {poisson: 10/s}, mix: {write: 100%}}}');
  expect(call).toThrow(`the state machine ${name} ${message}`);
});

it.each([Number.NaN, 9, 0.5])('an autoscaler that wants %s instances', (replicas) => {
  const create = () => ({ decide: () => ({ replicas, reason: 'so' }) });
  registerAutoscaling({ ...autoscalingAlgorithms.get('fixed')!, name: `wants-${replicas}`, create });
  const service = `kind: pool, serviceTime: 1ms, balancer: random, autoscaler: wants-${replicas}, scaling: {min: 1, max: 1, every: 1s}`;
  expect(() => run(service, CALLS)).toThrow(`wants-${replicas} wants ${replicas} instances, where 1 to 1 are allowed`);
});

it.each([
  [0, 'the scheduler greedy-0 starts more on machine 0 than fits there'],
  [1, 'the scheduler greedy-1 starts a task on machine 1, which is not there'],
])('a scheduler that puts everything on machine %i', (machine, message) => {
  const create = (): Scheduler => {
    const waiting: number[] = [];
    return {
      machine() {},
      withdraw() {},
      ended() {},
      submit: (tasks) => void waiting.push(...tasks.map(({ id }) => id)),
      next(): Placement | undefined {
        const task = waiting.shift();
        return task === undefined ? undefined : { place: [{ task, machine }], preempt: [] };
      },
    };
  };
  registerScheduling({ ...schedulingAlgorithms.get('random')!, name: `greedy-${machine}`, create });
  expect(() => run(`kind: batch, scheduler: greedy-${machine}, memory: 1GiB`, JOBS)).toThrow(message);
});
