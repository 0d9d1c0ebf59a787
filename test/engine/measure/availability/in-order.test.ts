import fc from 'fast-check';
import { expect, it } from 'vitest';
import { InOrder } from '../../../../src/engine/measure/measured-requests.ts';
import { breadth } from '../../../full.ts';

const WHO = 3;

it('hands on every request once, in the order in which they were made, as soon as all before it are over', () => {
  const steps = fc.array(
    fc.record({
      gap: fc.nat({ max: 2 }),
      who: fc.nat({ max: WHO }),
      ends: fc.array(fc.nat({ max: 300 }), { maxLength: 3 }),
    }),
    { maxLength: 500, size: 'max' },
  );
  fc.assert(
    fc.property(steps, (plan) => {
      const handed: [number, number, number][] = [];
      const inOrder = new InOrder((...request) => handed.push(request));
      const made: { time: number; who: number; outcome?: number }[] = [];
      let now = 0;
      for (const { gap, who, ends } of plan) {
        now += gap;
        // Of two that one user makes at once, nobody could say which ended.
        if (!made.some((other) => other.time === now && other.who === who)) {
          inOrder.made(now, who);
          made.push({ time: now, who });
        }
        for (const end of ends) {
          const request = made[end];
          if (request === undefined || request.outcome !== undefined) continue;
          request.outcome = end % 3;
          inOrder.ended(request.time, request.who, request.outcome);
        }
        const known = made.findIndex(({ outcome }) => outcome === undefined);
        expect(handed).toHaveLength(known < 0 ? made.length : known);
      }
      inOrder.endAll(7);
      expect(handed).toEqual(made.map(({ time, who, outcome = 7 }) => [time, who, outcome]));
    }),
    { seed: 1, numRuns: breadth({ ci: 10, full: 100 }) },
  );
});

it('does not mind the end of what was never made', () => {
  const handed: number[] = [];
  const inOrder = new InOrder((time) => handed.push(time));
  inOrder.ended(3, 0, 0);
  inOrder.made(5, 0);
  inOrder.ended(3, 0, 0);
  inOrder.ended(5, 1, 0);
  inOrder.ended(7, 0, 0);
  expect(handed).toEqual([]);
  inOrder.ended(5, 0, 0);
  inOrder.ended(5, 0, 0);
  expect(handed).toEqual([5]);
});
