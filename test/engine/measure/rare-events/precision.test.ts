import { expect, it } from 'vitest';
import {
  addMoments,
  type Cycle,
  momentsOf,
  noCycles,
} from '../../../../src/engine/measure/rare-events/cycle-moments.ts';
import { estimateRareEvents } from '../../../../src/engine/measure/rare-events/estimate-rare-events.ts';
import { repeated } from '../combine/invented-times.ts';
import { near } from '../sparse-script.ts';

const cycle = (weight: number, busySeconds: number, seconds: number, events: number, cause = 'crash'): Cycle => ({
  weight,
  busySeconds,
  events,
  incidents: [{ weight, segments: [{ cause, seconds }] }],
});

it('has the interval and the variance reduction of its residuals', () => {
  const cycles = repeated(50, [cycle(0.5, 12, 8, 30), cycle(1.5, 8, 4, 10, 'partition')]).flat();
  const { unavailability, likelihoodRatio, causes } = estimateRareEvents(momentsOf(cycles, 11))!;
  // U = 5 / (11 + 9). The residuals y − U b are 2.5 and 3 with weights, and 5 and 2 without. t(99) = 1.9842.
  const variance = (0.25 ** 2 * 100) / 99;
  const plainVariance = 0.25 * 0.75 * (5 - 2) ** 2 + (0.25 * 11) ** 2;
  const half = (1.9842 * Math.sqrt(variance / 100)) / 20;
  expect(unavailability).toMatchObject({
    ci95: [expect.closeTo(0.25 - half, 6), expect.closeTo(0.25 + half, 6)],
    varianceReduction: near((plainVariance * 15) / (variance * 20)),
  });
  expect(likelihoodRatio).toEqual({ mean: 1, standardError: 0.05, effectiveCycles: 80 });
  expect(causes.map(({ cause }) => cause)).toEqual(['partition', 'crash']);
});

it.each([
  [99, ['few-effective-cycles']],
  [100, []],
])('%d equal cycles have the warnings %j', (count, warnings) => {
  expect(estimateRareEvents(momentsOf(repeated(count, cycle(1, 4, 2, 1)), 9))?.warnings).toEqual(warnings);
});

it.each([
  [1.19, false],
  [1.21, true],
])('a mean weight of %d ± 0.05 is off: %s', (mean, isOff) => {
  const cycles = repeated(50, [cycle(mean - 0.5, 4, 2, 1), cycle(mean + 0.5, 4, 2, 1)]).flat();
  expect(estimateRareEvents(momentsOf(cycles, 9))?.warnings.includes('weights-off')).toBe(isOff);
});

it('adds the cycles that were cut off, and skipped time', () => {
  const part = (cutOff: number, skippedSeconds: number) => ({ ...noCycles(9), cutOff, skippedSeconds });
  expect(addMoments(part(1, 20), part(2, 50))).toEqual(part(3, 70));
});
