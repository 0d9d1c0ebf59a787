/** The target `a follower of`, while other faults keep replicas down. */
import { expect, it } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { resolveTarget } from '../../../src/engine/faults/resolve-target.ts';

function selections(count: number, down: number[]): string[] {
  const services = [{ name: 'db', replicas: () => [0, 1, 2, 3], leader: () => 0 }];
  const surroundings = { topology: undefined as never, services, isRunning: (node: number) => !down.includes(node) };
  const random = randomStream(1, 'test');
  const select = () => resolveTarget({ type: 'followers', service: 'db', count }, surroundings, random).join();
  return [...new Set(Array.from({ length: 40 }, select))].sort();
}

it('selects followers that run', () => {
  expect(selections(1, [])).toEqual(['1', '2', '3']);
  expect(selections(1, [2])).toEqual(['1', '3']);
});

it('makes up its count with those that are down', () => {
  expect(selections(2, [1, 2])).toEqual(['1,3', '2,3']);
});
