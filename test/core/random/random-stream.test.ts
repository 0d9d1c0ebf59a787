import seedrandom from 'seedrandom';
import { expect, test } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { StreamBank } from '../../../src/core/random/stream-bank.ts';

const draws = (stream: () => number, count: number) => Array.from({ length: count }, stream);

test('streams are seeded like seedrandom.alea, whatever the length and the characters of their names', () => {
  const random = seedrandom.alea('names');
  for (let seed = 0; seed < 2000; seed++) {
    const name = String.fromCharCode(...draws(random, seed % 80).map((u) => Math.floor(65_536 * u ** 8)));
    expect(draws(randomStream(seed, name), 3)).toEqual(draws(seedrandom.alea(`${seed}/${name}`), 11).slice(8));
  }
});

test('a stream has the draws of seedrandom.alea, without the first eight', () => {
  for (const name of ['', 'network/n1→n2', 'arrivals/web']) {
    const expected = draws(seedrandom.alea(`42/${name}`), 1008).slice(8);
    expect(draws(randomStream(42, name), 1000)).toEqual(expected);
  }
});

test('streams of a bank are the streams of the same names, in whatever order they take turns', () => {
  const bank = new StreamBank(42);
  const names = Array.from({ length: 100 }, (_, i) => `network/n1→n${i}`);
  const numbers = names.map((name) => bank.open(name));
  const taken = names.map((): number[] => []);
  for (let round = 0; round < 3; round++) {
    numbers.forEach((number, i) => {
      taken[i].push(bank.stream(number)());
    });
  }
  expect(taken).toEqual(names.map((name) => draws(randomStream(42, name), 3)));
});
