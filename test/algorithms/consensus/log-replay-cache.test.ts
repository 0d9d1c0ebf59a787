import { describe, expect, it } from 'vitest';
import { createLogReplayCache } from '../../../src/algorithms/consensus/log-replay-cache.ts';

interface Written {
  readonly value: number;
}

describe('reading a log again and again', () => {
  const read = (reclaim?: (sum: { values: number[] }) => boolean) => {
    let taken = 0;
    const fold = createLogReplayCache<Written, { values: number[] }>({
      empty: () => ({ values: [] }),
      add: ({ values }, { value }) => {
        taken++;
        values.push(value);
      },
      reclaim,
    });
    return { values: (records: readonly Written[]) => [...fold(records).values], taken: () => taken };
  };
  const records = [1, 2, 3, 4, 5].map((value) => ({ value }));

  it('takes in each record once, however often the log is read', () => {
    const { values, taken } = read();
    for (let length = 1; length <= records.length; length++) {
      expect(values(records.slice(0, length))).toEqual([1, 2, 3, 4, 5].slice(0, length));
    }
    expect(taken()).toBe(5);
  });

  it('begins anew where the end that it knew is lost, or the log was rewritten', () => {
    const { values, taken } = read();
    expect(values(records)).toEqual([1, 2, 3, 4, 5]);
    expect(values(records.slice(0, 3))).toEqual([1, 2, 3]);
    expect(values([{ value: 9 }, ...records.slice(3, 4)])).toEqual([9, 4]);
    expect(taken()).toBe(5 + 3 + 2);
  });

  it('begins anew where it cannot have back what it lent', () => {
    const { values, taken } = read(() => false);
    expect(values(records.slice(0, 4))).toEqual([1, 2, 3, 4]);
    expect(values(records)).toEqual([1, 2, 3, 4, 5]);
    expect(taken()).toBe(4 + 5);
  });
});
