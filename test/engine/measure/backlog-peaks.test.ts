import { expect, it } from 'vitest';
import { BacklogPeakLog } from '../../../src/engine/measure/backlog-peaks.ts';
import { windowsOf } from '../../../src/engine/measure/windows.ts';
import { during } from './partial-inputs.ts';
import { micros } from './script.ts';

/** `sizes`: pairs of a time and a size, in four windows of 10 s. */
function peaksOf(...sizes: [number, number][]) {
  const log = new BacklogPeakLog(windowsOf(during(0, 40), 4));
  for (const [time, size] of sizes) log.set(micros(time), size);
  const { maxima, spans } = log.finish();
  return { maxima, spans: spans.map(({ level, startSeconds, endSeconds }) => [level, startSeconds, endSeconds]) };
}

it('carries a backlog into later windows, and keeps only the last size of the warm-up', () => {
  expect(peaksOf([-2, 9], [-1, 2], [25, 1], [40, 7])).toEqual({
    maxima: [2, 2, 2, 1],
    spans: [
      [1, 0, 40],
      [2, 0, 25],
    ],
  });
});

it('times the largest backlog, and not a longer one that is smaller', () => {
  expect(peaksOf([1, 1], [9, 0], [11, 1], [12, 2], [13, 1], [14, 0], [20, 1], [39, 0]).spans).toEqual([
    [1, 11, 14],
    [2, 12, 13],
  ]);
});

it('times the longest of equal backlogs', () => {
  expect(peaksOf([1, 1], [2, 0], [11, 1], [15, 0], [21, 1], [23, 0]).spans).toEqual([[1, 11, 15]]);
});
