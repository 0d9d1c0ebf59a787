/** `npx vitest run --root examples/async` */
import { defineSystem } from 'fivenines';
import { asyncNode, checkSystem } from 'fivenines/testing';
import { expect, it } from 'vitest';
import type { State } from './elector-node.ts';

const election = defineSystem({
  name: 'election',
  nodes: { server: 3 },
  options: { broken: { type: 'boolean', default: false, doc: 'notes a vote only after it is saved' } },
  create: await asyncNode<State>(new URL('./elector-node.ts', import.meta.url)),
  always: {
    'one-leader': ({ nodes }) => {
      const terms = nodes.flatMap(({ state }) => state.termsWon);
      return new Set(terms).size === terms.length;
    },
  },
});

it('elects one leader in a term', () => checkSystem(election, { runs: 200 }), 120_000);

it('must note its vote before it waits', async () => {
  const check = checkSystem(election, { runs: 200, options: { broken: true } });
  await expect(check).rejects.toThrow('one-leader is violated');
}, 120_000);
