import { expect, it } from 'vitest';
import { type LossRecord, samplingVarianceOf, thinnedRecordOf } from '../../../src/simulation/causes/loss-record.ts';

it('scales the error of extrapolated failures with the load of a thinned run', () => {
  const extrapolated = { lost: [100], variance: 9 };
  const run = { lost: [100], ended: [1000], losses: [], extrapolated } as unknown as LossRecord;
  const full = thinnedRecordOf(run, 'requests', 0.25);
  expect(full.lost).toEqual([400]);
  // Thinning adds 3 for each of 400 failures. The standard deviation of the samples grows from 3 to 12.
  expect(samplingVarianceOf(full, [0], 400)).toBe(3 * 400 + 12 ** 2);
});
