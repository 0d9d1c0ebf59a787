/** Stores of several shards: each a group of its own, with leaders where weights or clients want them. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import { shardOfKey } from '../../../src/service-kinds/replicated-store/shards.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const scenarioOf = (consensus: string, options: string, faults = ''): Scenario => {
  const text = `
name: shards
duration: 20s
warmup: 20s
topology:
  zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}
  links: {cross-zone: {latency: 5ms}}
services:
  store:
    kind: replicated-store
    consensus: ${consensus}
    shards: 6
    options: {electionTimeout: 300ms..600ms, heartbeatInterval: 50ms, leaderPreferenceDelay: 500ms, ${options}}
clients:
  web: {target: store, from: zone c, arrivals: {poisson: 200/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 100}}
faults: [${faults}]
verify: {logs: true, linearizability: true}
`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario;
};

const leadersAfter = (scenario: Scenario, seconds: number): readonly number[] => {
  const { kernel, stores } = buildSimulation(scenario, 1);
  kernel.run(seconds * 1e6);
  const leaders = stores.map((store) => store.leader());
  return [0, 1, 2].map((node) => leaders.filter((leader) => leader === node).length);
};

describe.each(['raft', 'multi-paxos'])('%s', (consensus) => {
  it('leads shards by weight, and hands those of a machine that fails to the others', () => {
    const scenario = scenarioOf(
      consensus,
      'leaderPreference: weight, leaderWeights: 3 2 1',
      '{crash: n1, at: 5s, for: 5s}',
    );
    expect(leadersAfter(scenario, 1)).toEqual([3, 2, 1]);
    expect(leadersAfter(scenario, 9)).toEqual([0, 4, 2]);
    expect(leadersAfter(scenario, 15)).toEqual([3, 2, 1]);
  });

  it('leads them next to the clients', () => {
    expect(leadersAfter(scenarioOf(consensus, 'leaderPreference: nearest'), 15)).toEqual([0, 0, 6]);
  });

  it('answers for all keys, as one store would', () => {
    const faults = '{crash: leader of store, at: 5s, for: 5s}';
    const { violations, histories, availability, load } = runScenario(
      scenarioOf(consensus, 'leaderPreference: weight', faults),
      1,
    );
    expect(violations).toEqual([]);
    expect(new Set(histories?.map(({ verdict }) => verdict))).toEqual(new Set(['linearizable']));
    expect(availability.requests).toBeGreaterThan(0.99);
    expect(Object.keys(load)).toEqual(['store']);
  });
});

it('deals keys to shards evenly, and always to the same', () => {
  const counts = [0, 0, 0, 0];
  for (let key = 0; key < 4000; key++) counts[shardOfKey(`k${key}`, 4)]++;
  for (const count of counts) expect(Math.abs(count - 1000)).toBeLessThan(100);
  expect(shardOfKey('k1', 1)).toBe(0);
});
