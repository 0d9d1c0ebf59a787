import { expect } from 'vitest';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

interface Parts {
  readonly nodes?: number;
  readonly latency?: string;
  readonly options?: string;
  readonly load?: string;
  readonly faults?: string;
  readonly duration?: string;
  readonly more?: string;
}

const CHECKED = 'verify: {logs: true, linearizability: true}';
export const MIXED =
  'arrivals: {poisson: 60/s}, keys: {uniform: 5}, mix: {read: 40%, write: 30%, cas: 10%, append: 10%, delete: 10%}';
export const writes = (rate: number, keys: number): string =>
  `arrivals: {poisson: ${rate}/s}, keys: {uniform: ${keys}}, mix: {write: 100%}`;

export const parse = ({
  nodes = 3,
  latency = '1ms',
  options = '',
  load = MIXED,
  faults = '',
  duration = '6s',
  more = CHECKED,
}: Parts) =>
  parseScenario({
    name: 'test',
    sha256: '',
    text: `name: epaxos
duration: ${duration}
warmup: 1s
topology: {nodes: ${nodes}, links: {same-rack: {latency: ${latency}}}}
services: {store: {kind: replicated-store, replication: epaxos, options: {${options}}}}
clients: {web: {target: store, ${load}}}
faults: [${faults}]
${more}`,
  });

export function run(parts: Parts, options: Parameters<typeof runScenario>[2] = {}) {
  const parsed = parse(parts);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const result = runScenario(parsed.scenario, 1, options)!;
  expect(result.violations).toEqual([]);
  const metrics = metricsOf(summarize([result]));
  const store = (name: string): number => metrics.get(`stores.store.${name}`) ?? Number.NaN;
  return { result, store, availability: metrics.get('availability.requests') };
}
