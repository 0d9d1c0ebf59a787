/** Recipes with sessions, when the answer that gives them the lock comes after they have begun to doubt their session. */
import { expect, it } from 'vitest';
import { chubby } from '../../../src/algorithms/election/chubby.ts';
import type { LockRequest } from '../../../src/algorithms/election/election.ts';
import { zookeeper } from '../../../src/algorithms/election/zookeeper.ts';
import type { Value } from '../../../src/algorithms/state-machine/key-value-command.ts';
import { defaultValues } from '../../../src/core/parameters.ts';

const OWN = '7 session/me.1';

it.each([
  { recipe: zookeeper, lock: [OWN] },
  { recipe: chubby, lock: OWN },
])('$recipe.name leads only once its session is confirmed', ({ recipe, lock }) => {
  const calls = new Map<LockRequest['op'], number>();
  const timers = new Map<number, number>();
  const tokens: number[] = [];
  const candidate = recipe.create(
    {
      identity: 'me',
      lock: 'lock',
      now: () => 0,
      wallClock: () => 0,
      random: () => 0,
      watch() {},
      stop() {},
      setTimer: (timer, delay) => timers.set(timer, delay),
      cancelTimer: (timer) => timers.delete(timer),
      ask: (call, { op }) => calls.set(op, call),
      lead: (token) => tokens.push(token),
    },
    defaultValues(recipe.options),
  );
  const answer = (op: LockRequest['op'], value: Value = null): void =>
    candidate.answered(calls.get(op)!, { status: 'ok', value });
  candidate.start();
  answer('cas');
  answer(recipe === zookeeper ? 'append' : 'cas');
  for (const [timer] of [...timers].sort(([, a], [, b]) => a - b)) candidate.timeout(timer);
  answer('read', lock);
  expect(tokens).toEqual([]);
  answer('write');
  answer('read', lock);
  expect(tokens).toEqual([7]);
});
