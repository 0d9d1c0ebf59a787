import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

function warningsOf(keys: string): string[] {
  const text = `
name: weights
duration: 20s
services: {web: {kind: pool, instances: 2, serviceTime: 1ms, ${keys}}}
clients: {users: {target: web, arrivals: {poisson: 10/s}, keys: {uniform: 1000}}}
`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' });
  return (parsed.ok ? parsed.warnings : parsed.problems).map(({ message }) => message);
}

const SLOW_START = 'slowStart: {window: 10s}';

describe('a balancer that ignores weights', () => {
  it.each(['random', 'threshold', 'join-shortest-queue', 'join-idle-queue', 'peak-ewma', 'prequal', 'jump-hash'])(
    'gets a warning for a slow start: %s',
    (name) => {
      expect(warningsOf(`balancer: ${name}, ${SLOW_START}`)).toEqual([
        `${name} ignores weights, and therefore slowStart`,
      ]);
    },
  );

  it.each(['sticky-sessions', 'zone-aware', 'nearest'])('gets the warnings also within %s', (wrapper) => {
    expect(warningsOf(`balancer: {${wrapper}: {over: random}}, weights: [9, 1], ${SLOW_START}`)).toEqual([
      'random ignores weights',
      'random ignores weights, and therefore slowStart',
    ]);
  });

  it('gets no warning without a slow start', () => {
    expect(warningsOf('balancer: random, slowStart: none')).toEqual([]);
  });
});

it.each(['round-robin', 'power-of-two', 'zone-aware'])('%s gets no warning for weights or a slow start', (name) => {
  expect(warningsOf(`balancer: ${name}, weights: [9, 1], ${SLOW_START}`)).toEqual([]);
});
