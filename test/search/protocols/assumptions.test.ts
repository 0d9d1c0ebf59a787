import { describe, expect, it } from 'vitest';
import { checkSystem, exploreSystem, replaySystem } from '../../../src/testing/index.ts';
import { type Relay, relay } from './relay.ts';

describe('a replay', () => {
  const always: Relay['always'] = { once: ({ nodes }) => nodes[1].state.values.length < 2 };
  const stored = {
    format: 1,
    property: 'once',
    nodes: { front: 1, store: 2 },
    transport: 'datagram',
    seed: 1,
    steps: [
      ['crash', 2, 0],
      ['call', 0, 7],
      ['call', 0, 8],
      ['lose', 0, 1, 'put', 1],
      ['duplicate', 0, 1, 'put', 0],
      ['deliver', 0, 1, 'put', 0],
    ],
  } as const;

  it.each<[Partial<Relay>, string]>([
    [{ transport: 'stream' }, 'datagrams, duplicates'],
    [{ reliable: ['store'] }, 'a crash of store2'],
    [{ faults: ['loss', 'duplicate'] }, 'a crash of store2'],
    [{ faults: ['crash', 'duplicate'] }, 'lost messages'],
    [{ nodes: { front: 1, store: { min: 3, max: 4 } } }, '2 × store'],
  ])('still fails, and says what the definition %j rules out', (more, text) => {
    expect(() => replaySystem(relay({ always, ...more }), stored)).toThrow(
      `(the definition of relay rules out what this run had: ${text})`,
    );
  });

  it('has no such note within the definition', () => {
    expect(() => replaySystem(relay({ always }), stored)).toThrow(/once is violated: the property is false\n/);
  });
});

it('does not count the steps of a cycle', async () => {
  const ticking = relay({
    create(env) {
      const tick = (): void => env.setTimer(0, 1000);
      return { state: { values: [] }, start: tick, timeout: tick };
    },
    operations: undefined,
    entry: undefined,
    eventually: { never: () => false },
  });
  await expect(checkSystem(ticking)).rejects.toThrow('never is violated in a loop');
  await expect(exploreSystem(ticking, { timeouts: 1 })).rejects.toThrow(
    /never is violated in a loop( after 1 step|(?! after))/,
  );
});
