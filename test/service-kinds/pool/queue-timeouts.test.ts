import { describe, expect, it } from 'vitest';
import { queueingDisciplines } from '../../../src/algorithms/queueing/registry.ts';
import { constantSpec } from '../../../src/core/distributions/distribution.ts';
import { MILLISECOND } from '../../../src/core/time.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { QueueSpec } from '../../../src/service-kinds/pool/pool.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { poolSpec } from './pool-world.ts';
import { type ServerWorld, serverWorld } from './server-world.ts';

const serverWith = (changes: Partial<QueueSpec> = {}): ServerWorld =>
  serverWorld({ concurrency: 1, queue: { ...poolSpec(1).queue, timeout: constantSpec(5 * MILLISECOND), ...changes } });

const answers = (world: ServerWorld): string[] => world.until(1000).filter((line) => /^\S+ \d+ \w+$/.test(line));

const parse = (services: string, rest = '') => {
  const text = `name: Test\nduration: 1min\nservices: {${services}}\n${rest}`;
  return parseScenario({ name: 'shop.yaml', text, sha256: '' }, {});
};
const shop = (keys: string): string =>
  `shop: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: {exponential: 100ms}, ${keys}}`;

describe('queue.timeout', () => {
  it.each([...queueingDisciplines.keys()])(
    'answers at that time and frees the place in the queue: %s',
    (discipline) => {
      const world = serverWith({ discipline, limit: 1 });
      world.request(1, 1);
      world.request(2, 2, { work: 20 });
      world.request(8, 3, { work: 20 });
      expect(answers(world)).toEqual(['7 2 overload', '11 1 ok', '31 3 ok']);
    },
  );

  it('does not apply to a request that was interrupted in service', () => {
    const world = serverWith({ discipline: 'srpt', options: { preemptive: true } });
    world.request(1, 1, { work: 30 });
    world.request(2, 2);
    expect(answers(world)).toEqual(['12 2 ok', '41 1 ok']);
  });

  it('does not answer a request that was cancelled or refused before', () => {
    const world = serverWith({ limit: 1 });
    world.request(1, 1);
    world.request(2, 2);
    world.request(3, 3);
    const cancel = { kind: 'pool/cancel', call: 2, attempt: 1 };
    world.when(4, () => world.client.env.send(world.pool.servers[0].process, cancel, 100));
    expect(answers(world)).toEqual(['3 3 overload', '11 1 ok']);
  });

  it('is the cause of its losses', () => {
    const parsed = parse(
      shop('queue: {timeout: 100ms}'),
      'clients: {users: {target: shop, arrivals: {poisson: 15/s}, retry: none}}',
    );
    if (!parsed.ok) throw new Error(parsed.problems[0].message);
    const result = JSON.stringify(runScenario(parsed.scenario, 1));
    expect(result).toContain('"cause":"queue timeout"');
    expect(result).not.toContain('"cause":"queue full"');
  });

  it.each(['0s', '-1s', 'soon', '{exponential: 0s}'])('refuses %s', (timeout) => {
    expect(parse(shop(`queue: {timeout: ${timeout}}`)).ok).toBe(false);
  });
});
