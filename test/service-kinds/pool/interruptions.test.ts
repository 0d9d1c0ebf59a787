/** Preemption and cancellation in service, step by step. Times are in milliseconds. */
import { describe, expect, it } from 'vitest';
import { constantSpec } from '../../../src/core/distributions/distribution.ts';
import { MILLISECOND } from '../../../src/core/time.ts';
import type { PoolSpec } from '../../../src/service-kinds/pool/pool.ts';
import type { PoolCancel } from '../../../src/service-kinds/pool/pool-messages.ts';
import { type ServerWorld, serverWorld } from './server-world.ts';

const queueOf = (discipline: string, limit = 10): PoolSpec['queue'] => ({
  discipline,
  options: { preemptive: true },
  limit,
  target: 1,
  interval: 1,
});

/** Sends requests, each at a time and with some work, numbered from 1. */
function worldWith(spec: Partial<PoolSpec>, requests: readonly (readonly [at: number, work: number])[], cores = 1) {
  const world = serverWorld(spec, { cores });
  for (const [index, [at, work]] of requests.entries()) world.request(at, index + 1, { work });
  return world;
}

const answersOf = (world: ServerWorld): string[] => world.until(1000).filter((line) => /^\S+ \d+ \S+$/.test(line));

describe('SRPT', () => {
  it('interrupts a request only for one that is shorter than its remaining work', () => {
    const world = worldWith({ concurrency: 1, queue: queueOf('srpt') }, [
      [10, 50],
      [20, 10],
      [60, 20],
      [200, 30],
    ]);
    expect(answersOf(world)).toEqual(['30 2 ok', '70 1 ok', '90 3 ok', '230 4 ok']);
  });

  it('interrupts the longest of several', () => {
    const world = worldWith(
      { concurrency: 2, queue: queueOf('srpt') },
      [
        [10, 50],
        [10, 80],
        [20, 10],
      ],
      2,
    );
    expect(answersOf(world)).toEqual(['30 3 ok', '60 1 ok', '100 2 ok']);
  });

  it('drops the interrupted request if none may wait', () => {
    const world = worldWith({ concurrency: 1, queue: queueOf('srpt', 0) }, [
      [10, 50],
      [20, 10],
    ]);
    expect(answersOf(world)).toEqual(['20 1 overload', '30 2 ok']);
  });
});

describe('a cancellation at 20 ms', () => {
  const WAITS = { concurrency: 1, waitTime: constantSpec(50 * MILLISECOND) };

  it.each<[string, Partial<PoolSpec>, number, boolean, string[]]>([
    ['leaves a request in progress alone by default', { concurrency: 1 }, 50, false, ['60 1 ok', '110 2 ok']],
    ['frees the core', { concurrency: 1 }, 50, true, ['70 2 ok']],
    ['ends a wait', WAITS, 0, true, ['70 2 ok']],
    ['frees a share of the cores', { concurrency: 9, queue: queueOf('processor-sharing') }, 50, true, ['65 2 ok']],
  ])('%s', (_, spec, work, inService, answers) => {
    const world = worldWith(spec, [
      [10, work],
      [10, work],
    ]);
    const cancel: PoolCancel = { kind: 'pool/cancel', call: 1, attempt: 1, inService };
    world.when(20, () => world.client.env.send(world.pool.processes[0], cancel, 0));
    expect(answersOf(world)).toEqual(answers);
  });
});
