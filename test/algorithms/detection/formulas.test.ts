/** The formulas by themselves. What others publish of them is in bench/validation/checks. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ArrivalWindow } from '../../../src/algorithms/detection/phi-accrual/arrival-window.ts';
import { deviationsAt, phiExponential, phiNormal } from '../../../src/algorithms/detection/phi-accrual/phi.ts';
import { Broadcasts } from '../../../src/algorithms/detection/swim/broadcasts.ts';
import { type News, PACKET_BYTES } from '../../../src/algorithms/detection/swim/messages.ts';
import { remainingSuspicion, suspicionTime } from '../../../src/algorithms/detection/swim/suspicion.ts';
import { normalSurvival } from '../../../src/core/maths/normal-survival.ts';
import { SECOND } from '../../../src/core/time.ts';

describe('φ', () => {
  it.each([1, 2, 3, 5, 8])('%d comes when the formula says that it will', (phi) => {
    expect(phiNormal(1000 + 100 * deviationsAt(phi), 1000, 100)).toBeCloseTo(phi, 6);
  });

  it('says how likely the next heartbeat comes even later', () => {
    for (const deviations of [0.5, 1, 2, 3]) {
      const later = normalSurvival(deviations);
      expect(phiNormal(1000 + 100 * deviations, 1000, 100)).toBeCloseTo(-Math.log10(later), 1);
    }
    expect(phiExponential(1000 * Math.LN10, 1000)).toBeCloseTo(1);
  });

  it('is learnt from the last intervals only', () => {
    const window = new ArrivalWindow(3, [10, 1000]);
    for (const interval of [2, 4, 6]) window.add(interval);
    expect([window.mean, window.deviation ** 2]).toEqual([4, expect.closeTo(8 / 3, 9)]);
  });
});

describe('a suspicion', () => {
  it('lasts longer in larger groups, but never less than in one of ten', () => {
    expect([1, 5, 10, 50, 100, 1000].map((members) => suspicionTime(4, members, SECOND) / SECOND)).toEqual([
      4,
      4,
      4,
      expect.closeTo(6.796, 3),
      8,
      12,
    ]);
  });

  it('is as short as it can be where no member could confirm it', () => {
    const bounds = { min: 2 * SECOND, max: 30 * SECOND, enough: 0 };
    expect(remainingSuspicion(bounds, 0, SECOND)).toBe(SECOND);
  });
});

describe('news', () => {
  const of = (member: number, incarnation = 0): News => ({ state: 'suspect', member, incarnation, from: 0 });
  const members = (news: readonly News[]): number[] => news.map(({ member }) => member);

  it('goes out the least often sent first, and as often as the size of the group asks for', () => {
    const broadcasts = new Broadcasts(2, 0);
    for (const member of [1, 2]) broadcasts.add(of(member));
    const room = PACKET_BYTES - 50;
    // Twice in a group of up to nine.
    expect([1, 2, 3, 4, 5].map(() => members(broadcasts.take(room, 5)))).toEqual([[2], [1], [2], [1], []]);
    expect(broadcasts.isEmpty).toBe(true);
  });

  it('replaces what was said of the same member before', () => {
    const broadcasts = new Broadcasts(1, 0);
    broadcasts.add(of(1));
    broadcasts.add(of(1, 7));
    expect(broadcasts.take(0, 5)).toEqual([of(1, 7)]);
  });

  it('is longer by its tags where a member says that it is alive, and leaves its room to shorter news', () => {
    const broadcasts = new Broadcasts(1, 450);
    broadcasts.add(of(1));
    for (const member of [2, 3, 4]) broadcasts.add({ ...of(member), state: 'alive' });
    expect([1, 2].map(() => members(broadcasts.take(0, 5)))).toEqual([[4, 3, 1], [2]]);
  });

  it('keeps that order whatever is added and taken', () => {
    const step = fc.record({ member: fc.nat(9), fit: fc.nat(4) });
    fc.assert(
      fc.property(fc.array(step, { size: 'medium' }), (steps) => {
        const broadcasts = new Broadcasts(3, 0);
        /** The newest first. */
        let waiting: { member: number; sent: number }[] = [];
        for (const { member, fit } of steps) {
          broadcasts.add(of(member));
          waiting = [{ member, sent: 0 }, ...waiting.filter((each) => each.member !== member && each.sent < 3)];
          const due = waiting.toSorted((a, b) => a.sent - b.sent).slice(0, fit);
          expect(members(broadcasts.take(PACKET_BYTES - 50 * fit, 5))).toEqual(due.map((each) => each.member));
          for (const each of due) each.sent++;
        }
      }),
      { seed: 1 },
    );
  });
});
