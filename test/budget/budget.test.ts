import { describe, expect, it } from 'vitest';
import { checkFiles, checkSums, FILE_BUDGET } from './budget.ts';

describe('the budget of a file', () => {
  const failing = (work: typeof FILE_BUDGET, source = '') => checkFiles({ 'a.test.ts': work }, () => source);
  const tooMany = { events: 0, processes: FILE_BUDGET.processes + 1 };

  it('limits each measure', () => {
    expect(failing(FILE_BUDGET)).toEqual([]);
    expect(failing(tooMany)).toEqual([expect.stringContaining('test/a.test.ts takes 0 events and')]);
    expect(failing({ events: FILE_BUDGET.events + 1, processes: 0 })).toHaveLength(1);
  });

  it('is lifted by a reason, but not by the tag alone', () => {
    expect(failing(tooMany, '/**\n * @overBudget Each command needs its own process.\n */')).toEqual([]);
    expect(failing(tooMany, '/** @overBudget */\nimport { a, b } from "c";')).toHaveLength(1);
  });
});

describe('the sum of a suite', () => {
  const recorded = { a: { events: 600e6, processes: 50 }, b: { events: 400e6, processes: 50 } };

  it('may grow by a tenth, even if one file grows by more', () => {
    expect(checkSums({ ...recorded, b: { events: 500e6, processes: 60 } }, recorded)).toEqual([]);
  });

  it('names the files that grew, new ones too, with the largest growth first', () => {
    const measured = { ...recorded, b: { events: 431e6, processes: 50 }, c: { events: 70e6, processes: 0 } };
    expect(checkSums(measured, recorded).map((message) => message.split('\n').slice(0, -1))).toEqual([
      [expect.stringContaining('take 1,101,000,000 events'), '  test/c: 70,000,000 more', '  test/b: 31,000,000 more'],
    ]);
  });

  it('may grow freely while it is within the budget of one file', () => {
    expect(checkSums({ a: FILE_BUDGET }, { a: { events: 1, processes: 1 } })).toEqual([]);
  });

  it('gains no room from the record of a file that did not run', () => {
    expect(checkSums({ a: { events: 600e6, processes: 60 } }, recorded)).toEqual([
      expect.stringContaining('60 processes'),
    ]);
  });
});
