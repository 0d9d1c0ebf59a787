/** Work that queued up during a fault runs at full speed once the fault has healed. */
import { expect, it } from 'vitest';
import { runText } from '../../simulation/run-text.ts';

const scenario = (fault: string, topology = ''): string => `name: healing
duration: 2min
topology: {nodes: 3${topology}}
services: {store: {kind: replicated-store, consensus: raft}}
clients:
  probes: {kind: probe, target: store}
  users: {target: store, arrivals: {poisson: 10/s}, mix: {write: 100%}, retry: none}
faults: [{${fault}, at: 10s, for: 20s}]
`;

const FAST_LINKS =
  ', links: {same-rack: {latency: 1ms, bandwidth: 10MB/s}, same-zone: {latency: 1ms, bandwidth: 10MB/s}}';

it.each([
  ['slow-disk: nodes of store, factor: 1, stall: 500ms', ''],
  ['slow-disk: nodes of store, factor: 1, stall: 10min', ''],
  ['slow-disk: nodes of store, factor: 1000000', ''],
  ['slow-cpu: nodes of store, factor: 100000', ''],
  ['bandwidth: nodes of store, rate: 100B/s', ''],
  ['bandwidth: n1 and n2, rate: 10B/s', ''],
  ['bandwidth: n1 and n2, rate: 10B/s', FAST_LINKS],
  ['delay: n1 and n2, by: 5min', ''],
])('the outage from "%s"%s ends within seconds of the fault', (fault, topology) => {
  const { incidents } = runText(scenario(fault, topology));
  expect(incidents[0].startSeconds).toBeLessThan(15);
  expect(incidents.at(-1)?.endSeconds).toBeGreaterThan(28);
  expect(incidents.at(-1)?.endSeconds).toBeLessThan(35);
});
