/** One blocked member of ten, whose suspicions last 4 s. */
import { expect, it } from 'vitest';
import { blockedMembers } from '../../../bench/validation/blocked-members.ts';
import { falsePositives as ofConsul } from '../../../bench/validation/checks/lifeguard.ts';
import { MILLISECOND, SECOND } from '../../../src/core/time.ts';

const falsePositives = (duration: number, interval: number): number =>
  blockedMembers({ members: 10, concurrent: 1, duration, interval }, {}, 1);

it('accuses no member while it is stuck in a send', () => {
  expect(falsePositives(120 * SECOND, SECOND)).toBe(0);
});

it('accuses one when it is released, and holds it for failed during the next anomaly', () => {
  expect(falsePositives(60 * SECOND, 1)).toBe(1);
});

it('hears the objection if it has the time', () => {
  expect(falsePositives(20 * SECOND, 10 * SECOND)).toBe(0);
});

it('has fewer false positives with each local health part of Lifeguard, where members never clear their backlog', () => {
  const backlog = { members: 128, concurrent: 24, duration: 2048 * MILLISECOND, interval: MILLISECOND };
  const plain = ofConsul(backlog, {}, 0);
  const probe = ofConsul(backlog, { lhaProbe: true }, 0);
  const suspicion = ofConsul(backlog, { lhaSuspicion: true }, 0);
  const both = ofConsul(backlog, { lhaProbe: true, lhaSuspicion: true }, 0);
  // memberlist has an eighth and a thirtieth of them in this case (bench/validation/README.md).
  expect(probe).toBeLessThan(plain / 2);
  expect(suspicion).toBeLessThan(plain / 10);
  expect(both).toBeLessThan(suspicion);
});
