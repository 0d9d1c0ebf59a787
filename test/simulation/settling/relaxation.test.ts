import { describe, expect, it } from 'vitest';
import { roundedUp, unsettledWarning } from '../../../src/simulation/settling/advice.ts';
import { relaxationTime, shortfall, steadyWaitOf } from '../../../src/simulation/settling/relaxation.ts';

/** The mean wait of an M/M/1 queue with a service rate of 1 that starts empty, from its birth-death equations by Euler's method. */
function birthDeathWait(load: number, from: number, to: number): number {
  const step = 0.05;
  let chances = Array.from({ length: 150 }, (_, length) => Number(length === 0));
  let area = 0;
  for (let time = 0; time < to; time += step) {
    const before = chances;
    chances = before.map((chance, length) => {
      const gained = load * (before[length - 1] ?? 0) + (before[length + 1] ?? 0);
      return chance + step * (gained - chance * (load + Math.min(1, length)));
    });
    if (time >= from) area += step * chances.reduce((sum, chance, length) => sum + chance * length, 0);
  }
  return area / (to - from);
}

describe('the relaxation of a queue', () => {
  it.each([
    [0.8, 0, 60],
    [0.9, 30, 150],
    [0.95, 30, 150],
  ])('agrees with the birth-death equations of M/M/1 at load %d, from %d to %d s', (load, from, to) => {
    const steady = load / (1 - load);
    const predicted = shortfall({ from, to }, relaxationTime(steady, load));
    // The model is the limit for a load of 1, and its error is of the order of the distance from that.
    expect(Math.abs(predicted - (1 - birthDeathWait(load, from, to) / steady))).toBeLessThan((1 - load) / 2);
  });

  it('loses half a relaxation time of the steady wait in all', () => {
    expect(1000 * shortfall({ from: 0, to: 1000 }, 1)).toBeCloseTo(0.5, 9);
  });

  it.each([1, 100, 1e6])('finds the steady wait from the wait of the first %d s', (to) => {
    const span = { from: 0, to };
    const measured = 32 * (1 - shortfall(span, relaxationTime(32, 0.97)));
    expect(steadyWaitOf(measured, 0.97, span)).toBeCloseTo(32, 4);
  });
});

describe('the advice', () => {
  it('is rounded up to one digit of its unit', () => {
    expect([0.2, 41, 61, 1081, 3601, 90_000].map(roundedUp)).toEqual([1, 50, 120, 1200, 7200, 172_800]);
  });

  it('names the keys to write', () => {
    expect(unsettledWarning({ services: ['web'], warmupSeconds: 1200 })).toMatch(/set `warmup: 20min` or more$/);
    expect(unsettledWarning({ services: ['web'], warmupSeconds: 86_400, durationSeconds: 7200 })).toMatch(
      /set `warmup: 1d` and `duration: 2h`, or more$/,
    );
  });
});
