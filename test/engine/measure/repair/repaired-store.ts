import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../service-runtime/control-plane/clusters.ts';

export const run = (text: string, seed = 1): RunResult => runScenario(scenarioOf(text), seed);

export const scenario = (faults: string, more = '', duration = '35min'): string => `
duration: ${duration}
topology: {zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 5s, timeout: 1s}}
controlPlane: swarm
faults: [${faults}]
${more}`;
