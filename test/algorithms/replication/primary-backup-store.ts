import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

interface Story {
  /** Keys of the store, and other services. */
  readonly keys?: string;
  readonly services?: string;
  readonly options?: string;
  readonly faults?: string;
  readonly operations?: string;
  readonly write?: string;
}

/** Five seconds of a store with three replicas, whose clients stand beside the first of them. */
export function run({ options = '', faults = '', operations = '', write = '500/s', ...others }: Story, seed = 1) {
  const { keys = '', services = '' } = others;
  const text = `
name: copies
duration: 5s
warmup: 1s
topology:
  zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}
  links: {same-zone: {latency: 1us}, cross-zone: {latency: 5ms}}
  node: {disk: {write: 0s, fsync: 1ms}}
services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: {heartbeatInterval: 100ms, failureTimeout: 500ms${options}}
    operations: [${operations}]
    ${keys}
  ${services}
clients:
  web: {target: store, from: zone a, arrivals: {constant: ${write}}, mix: {write: 100%}, timeout: 4s}
faults: [${faults}]
verify: {linearizability: true}
`;
  const parsed = parseScenario({ name: 'copies.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, seed);
}

/** The first replica is cut off and dies at once: what is on its way to the others does not arrive. */
export const DEATH = '{partition: [n1, rest], at: 2s, for: 3s}, {crash: n1, at: 2s, for: 3s}';
export const lost = (story: Story): number | undefined => run(story).stores?.store.lostWrites;
export const latency = (acknowledge: string): number => {
  const { sum, count } = run({ options: `, acknowledge: ${acknowledge}` }).latency['web.write'];
  return sum / count;
};
