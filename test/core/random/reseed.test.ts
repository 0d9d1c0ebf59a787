import { expect, test } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { withReseed } from '../../../src/core/random/reseed.ts';
import { StreamBank } from '../../../src/core/random/stream-bank.ts';

/** Draws of three streams before and after luck has changed: one alone, one of a bank that grows, one opened later. */
function story(suffix: number | undefined): { readonly past: number[]; readonly future: number[] } {
  return withReseed((change) => {
    const alone = randomStream(1, 'alone');
    const bank = new StreamBank(1);
    const numbers = Array.from({ length: 40 }, (_, i) => bank.open(`one of many/${i}`));
    const past = [alone(), ...numbers.map((number) => bank.stream(number)())];
    if (suffix !== undefined) change(suffix);
    const later = randomStream(1, 'later');
    return { past, future: [alone(), later(), ...numbers.map((number) => bank.stream(number)())] };
  });
}

test('the past stays, and every later draw is another one', () => {
  const usual = story(undefined);
  const [one, other] = [story(1), story(2)];
  for (const { past, future } of [one, other]) {
    expect(past).toEqual(usual.past);
    for (const [i, draw] of future.entries()) expect(draw).not.toBe(usual.future[i]);
  }
  expect(one.future).not.toEqual(other.future);
  expect(new Set(one.future).size).toBe(one.future.length);
  expect(story(1)).toEqual(one);
});

test('does not affect other streams', () => {
  const before = randomStream(5, 'x')();
  expect(() =>
    withReseed((change) => {
      change(3);
      throw new Error('on the way');
    }),
  ).toThrow('on the way');
  expect(randomStream(5, 'x')()).toBe(before);
  expect(() => withReseed(() => withReseed(() => 1))).toThrow('already');
});
