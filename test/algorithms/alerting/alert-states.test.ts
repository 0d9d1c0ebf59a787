/** Prometheus' rules of pending, firing and resolved, held against what an expression was at every evaluation. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type ElementState, trackAlertStates } from '../../../src/algorithms/alerting/alert-states.ts';
import { WHOLE_SERVICE } from '../../../src/algorithms/alerting/alerting.ts';

/** An evaluation every `every`, at which the expression holds or does not. */
function changesOf(
  holds: (time: number) => boolean,
  {
    every,
    phase = 0,
    until = 1000,
    ...timing
  }: Record<'every' | 'for' | 'keepFiringFor', number> & {
    readonly phase?: number;
    readonly until?: number;
  },
): [time: number, change: string][] {
  const states = new Map<number, ElementState>();
  const changes: [number, string][] = [];
  for (let now = phase; now <= until; now += every) {
    trackAlertStates(states, holds(now) ? [WHOLE_SERVICE] : [], now, timing, (_, change) =>
      changes.push([now, change]),
    );
  }
  return changes;
}

const between = (from: number, to: number) => (time: number) => time >= from && time < to;

describe('an alert', () => {
  it('fires between `for` and `for` plus an interval after its expression turned true', () => {
    fc.assert(
      fc.property(
        fc.record({
          every: fc.integer({ min: 1, max: 20 }),
          intervals: fc.integer({ min: 0, max: 12 }),
          phase: fc.integer({ min: 0, max: 19 }),
          turned: fc.integer({ min: 0, max: 300 }),
        }),
        ({ every, intervals, phase, turned }) => {
          const wait = intervals * every;
          const changes = changesOf((time) => time >= turned, { every, phase, for: wait, keepFiringFor: 0 });
          expect(changes.map(([, change]) => change)).toEqual(['firing']);
          const after = changes[0][0] - Math.max(turned, phase);
          expect(after).toBeGreaterThanOrEqual(wait);
          expect(after).toBeLessThan(wait + every);
        },
      ),
      { seed: 1 },
    );
  });

  it('begins to wait anew after a single gap', () => {
    const gap = between(95, 105);
    const timing = { every: 10, for: 100, keepFiringFor: 0 };
    expect(changesOf((time) => !gap(time), timing)).toEqual([[210, 'firing']]);
    expect(changesOf(() => true, timing)).toEqual([[100, 'firing']]);
  });

  it('is resolved at the next evaluation, or kept firing and resolved later', () => {
    const timing = { every: 10, for: 20 };
    const holds = (time: number): boolean => between(0, 95)(time) || between(115, 125)(time);
    expect(changesOf(holds, { ...timing, keepFiringFor: 0 })).toEqual([
      [20, 'firing'],
      [100, 'resolved'],
    ]);
    expect(changesOf(holds, { ...timing, keepFiringFor: 40 })).toEqual([
      [20, 'firing'],
      [170, 'resolved'],
    ]);
  });

  it('follows each machine by itself', () => {
    const states = new Map<number, ElementState>();
    const changes: string[] = [];
    [[3], [3, 4], [4], []].forEach((machines, now) => {
      const timing = { for: 1, keepFiringFor: 0 };
      trackAlertStates(states, machines, now, timing, (machine, change) =>
        changes.push(`${now}: ${machine} ${change}`),
      );
    });
    expect(changes).toEqual(['1: 3 firing', '2: 3 resolved', '2: 4 firing', '3: 4 resolved']);
    expect(states.size).toBe(0);
  });
});
