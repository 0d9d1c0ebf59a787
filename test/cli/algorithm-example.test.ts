import { describe, expect, it } from 'vitest';
import { allTopics } from '../../src/cli/list-topics.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';

const service = (keys: string): string => `services: {it: {${keys}}}`;
const STORE = 'services: {it: LINE}';
const RAFT = service('kind: replicated-store, consensus: raft, LINE');
const POOL = service('kind: pool, serviceTime: 1ms, LINE');
const WEB = service('kind: pool, serviceTime: 1ms');
const CLIENT = `${WEB}\nclients: {users: {target: it, arrivals: {poisson: 1/s}, LINE}}`;
const FILES = service('kind: file-system, blocks: 100, LINE');

/** By topic: a scenario with a place for the example. */
const SCENARIOS: Readonly<Record<string, string>> = {
  consensus: STORE,
  replication: STORE,
  'state-machines': RAFT,
  'client-libraries': RAFT,
  'range-placements': service('kind: sharded-store, LINE'),
  balancers: POOL,
  autoscalers: POOL,
  'control-planes': `${WEB}\nLINE`,
  'repair-actions': `${WEB}\nrepair: {dead: {when: gone, LINE}}`,
  schedulers: service('kind: batch, LINE'),
  'election-recipes': `services:
  locks: {kind: replicated-store, consensus: raft, nodes: n1..n3, stateMachine: lock-service}
  workers: {kind: worker-group, nodes: n4..n6, store: locks, LINE}`,
  detection: service('kind: membership, LINE'),
  'block-placements': FILES,
  'block-repairs': FILES,
  disciplines: POOL,
  'admission-policies': POOL,
  'retry-policies': CLIENT,
  'hedging-policies': CLIENT,
  'cache-policies':
    'services: {it: {kind: cache, origin: db, capacity: 100, LINE}, db: {kind: external, latency: 5ms}}',
};

// Alerting rules declare their own examples.
const algorithms = Object.entries(allTopics())
  .filter(([topic, { flat }]) => !flat && topic !== 'alerts')
  .flatMap(([topic, { entries }]) => entries().map((entry) => ({ topic, ...entry })))
  .filter((entry) => 'options' in entry);

describe('the example of an algorithm', () => {
  it('shows an option with its default, at the place of the algorithm', () => {
    expect(algorithms.map(({ example }) => example)).toContain('queue: {discipline: {srpt: {preemptive: true}}}');
  });

  it.each(algorithms)('is valid in a scenario: $topic $name', ({ topic, name, example = '' }) => {
    expect(example).toContain(name);
    const text = `name: Test\nduration: 1min\ntopology: {nodes: 6}\n${SCENARIOS[topic].replace('LINE', example)}`;
    const parsed = parseScenario({ name: 'example.yaml', text, sha256: '' }, {});
    expect(parsed.ok ? [] : parsed.problems.map(({ message }) => message)).toEqual([]);
  });
});
