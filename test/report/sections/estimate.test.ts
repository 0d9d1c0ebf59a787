import { expect, it } from 'vitest';
import { classColumns } from '../../../src/report/sections/estimate.ts';
import { TERMINAL } from '../../../src/report/table.ts';

it('shows the negative share of an overlap, so that the shares of the classes add up', () => {
  const shareOf = classColumns(TERMINAL).find(([heading]) => heading === 'share')![2];
  const cells = [0.831, 0.0004, -0.0004, -0.027].map((share) =>
    String(shareOf({ share } as never)).replace(/\s/g, ' '),
  );
  expect(cells).toEqual(['83.1 %', '< 0.1 %', '< 0.1 %', '−2.7 %']);
});
