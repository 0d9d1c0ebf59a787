/** The search finds published bugs that need two related faults. */
import { expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { OPEN_BUGS } from '../../../bench/systems/published/two-faults/open/bugs.mjs';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { Habits } from '../../../src/search/protocols/search/habits.ts';
import { checkSystem } from '../../../src/testing/index.ts';

it.each([
  ['a crash between two writes, and then one of the sender', OPEN_BUGS[0]],
  ['messages that arrive after their sender has recovered', OPEN_BUGS[1]],
])('finds the bug that needs %s', (_, { broken, proof }) =>
  expect(checkSystem(broken, { seed: 8, runs: 1000, endOnFailure: true })).rejects.toThrow(
    `${proof.property} is violated`,
  ),
);

it('draws a habit more often if its walks succeed, and keeps drawing the others', () => {
  const habits = new Habits();
  const random = randomStream(1, 'habits');
  const drawn = Array.from({ length: 1000 }, () => {
    const isFast = habits.drawer(random)('fast', true, false);
    habits.learn(isFast);
    return isFast;
  });
  // The weights approach 1.1 and 0.1.
  expect(drawn.filter(Boolean).length / 1000).toBeCloseTo(11 / 12, 1);
});
