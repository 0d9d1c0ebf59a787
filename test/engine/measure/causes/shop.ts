import type { CauseTable } from '../../../../src/engine/measure/causes/attribution.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../service-runtime/control-plane/clusters.ts';

export interface Parts {
  readonly edge?: string;
  readonly web?: string;
  readonly call?: string;
  readonly rate?: number;
  readonly more?: string;
}

/** Two edge servers, two web servers, and a Raft store whose leader is n5. */
export const shop = ({ edge = 'concurrency: 50', web = '', call = '', rate = 20, more = '' }: Parts): string => `
duration: 25s
warmup: 5s
topology: {nodes: 7, node: {cores: 2}}
controlPlane: off
services:
  edge: {kind: pool, nodes: n1..n2, serviceTime: 1ms, calls: [{target: web}], ${edge}}
  web: {kind: pool, nodes: n3..n4, serviceTime: {constant: 20ms}, calls: [{target: db, write: true, ${call}}], ${web}}
  db: {kind: replicated-store, consensus: raft, nodes: n5..n7, options: {leaderPreference: voter-order, leaderPreferenceDelay: 1s}}
clients:
  users: {target: edge, arrivals: {poisson: ${rate}/s}, timeout: 1s, retry: none}
  probes: {kind: probe, target: edge, every: 250ms, timeout: 1s, retry: none}
${more}`;

export function run(text: string) {
  const result = runScenario(scenarioOf(text), 1);
  const summary = summarize([result]);
  const { causes, system } = summary;
  if (causes === undefined || system === undefined) throw new Error('the summary has no causes');
  return { result, summary, ...causes, services: system.services };
}

export const labels = ({ rows }: CauseTable): string[] =>
  rows.map((row) => `${row.service}: ${row.cause} (${row.source})`);
export const fault = (text: string): string => `faults: [{${text}, at: 5s, for: 10s}]`;
