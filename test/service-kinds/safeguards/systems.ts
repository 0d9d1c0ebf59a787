/** A small system for every built-in kind of service. The service under test is `s`. */
import { join } from 'node:path';
import { SECOND } from '../../../src/core/time.ts';
import type { Trace } from '../../../src/engine/kernel/trace.ts';
import { loadPlugins } from '../../../src/host/plugins/load-plugins.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { writtenKinds } from '../../../src/scenario/service-formats.ts';
import { buildSimulation, type Simulation } from '../../../src/simulation/build-simulation.ts';

export const KINDS = [...writtenKinds().keys()];
export const loadProgram = () => loadPlugins([join(import.meta.dirname, '../../programs/fixtures/adapters.mjs')]);

export const USERS = 'clients: {users: {target: s, arrivals: {constant: 2/s}, timeout: 1s, retry: {attempts: 1}}}';
export const POOL = 'kind: pool, instances: 3, serviceTime: 5ms';
export const LOCKS = 'locks: {kind: replicated-store, consensus: raft, instances: 1, stateMachine: lock-service}';

export const SYSTEMS: Readonly<Record<string, string>> = {
  pool: `services: {s: {${POOL}}}\n${USERS}`,
  cache: `services: {s: {kind: cache, instances: 3, origin: web, capacity: 10}, web: {${POOL}}}\n${USERS}`,
  'load-balancer': `services: {s: {kind: load-balancer, instances: 3, target: web, failover: 5s}, web: {${POOL}}}\n${USERS}`,
  'replicated-store': `services: {s: {kind: replicated-store, consensus: raft, instances: 3}}\n${USERS}`,
  'sharded-store': `services: {s: {kind: sharded-store, instances: 3, ranges: 1}}\n${USERS}`,
  'file-system': `services: {s: {kind: file-system, instances: 3, blocks: 10, blockSize: 1MB}}\n${USERS}`,
  queue: `services: {s: {kind: queue, instances: 3}, web: {${POOL}, consumes: s}}\n${USERS}`,
  program: `services: {s: {kind: program, program: file-store, instances: 1, messageCost: 1ms}}\n${USERS}`,
  external: `services: {s: {kind: external, latency: 5ms}}\n${USERS}`,
  batch:
    'services: {s: {kind: batch, instances: 3, node: {cores: 1}, scheduler: random}}\njobs: {all: {target: s, arrivals: {constant: 2/s}, runtime: 200ms}}',
  membership: 'services: {s: {kind: membership, instances: 3, detector: fixed-timeout}}',
  'worker-group': `services: {s: {kind: worker-group, instances: 3, store: locks, election: client-go}, ${LOCKS}}`,
};

export const parse = (text: string, seconds = 600) =>
  parseScenario({ name: 'test', text: `name: test\nduration: ${seconds}s\n${text}`, sha256: '' }, { force: true });

export function valid(text: string, seconds?: number) {
  const parsed = parse(text, seconds);
  if (!parsed.ok) throw new Error(`${parsed.problems.map(({ message }) => message).join('\n')}\n${text}`);
  return parsed;
}

export const warningsOf = (text: string): string =>
  valid(text)
    .warnings.map(({ message }) => message)
    .join('\n');

/** Simulates every event up to that second. */
export function simulate(text: string, seconds: number, watch?: (trace: Trace) => void, seed = 1): Simulation {
  const simulation = buildSimulation(valid(text).scenario, seed, watch);
  simulation.kernel.run(seconds * SECOND);
  return simulation;
}
