import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Judged } from '../../../bench/mutants/judge.ts';
import { MUTANTS } from '../../../bench/mutants/mutants.ts';
import { dataOf, missesOf, scoreOf } from '../../../bench/mutants/table.ts';
import { projectRoot } from '../../../bench/validation/project-root.ts';

const read = (path: string): string => readFileSync(join(projectRoot(), path), 'utf8');

describe('the table of the mutation benchmark', () => {
  const [mutant] = MUTANTS;
  const found: Judged = {
    mutant,
    campaigns: 1,
    found: 1,
    runs: 8,
    seconds: 1,
    decisions: 7,
    properties: ['p'],
    pass: true,
  };

  it('keeps the size of a finding that was not shrunk again', () => {
    const before = dataOf([found]);
    expect(before).toContain('\tfound\tp\t8\t1.0\t7\t');
    expect(dataOf([{ ...found, decisions: Number.NaN }], before)).toBe(before);
  });

  it('keeps the rows of the mutants that were not hunted again, in their order', () => {
    const other = { ...found, mutant: MUTANTS[1], seconds: 9 };
    const data = dataOf([found], dataOf([{ ...found, runs: 99 }, other]));
    expect(data).toBe(dataOf([other, found]));
    expect(scoreOf(data)).toBe('2 of 2 found and named; 1 within 5 CPU seconds, 2 within 20.');
  });

  it('lists the misses', () => {
    expect(missesOf(dataOf([{ ...found, found: 0, pass: false }]))).toBe(
      `- Not found: ${mutant.id}.\n- Found, but not named: none.`,
    );
  });

  it('has the score and the misses that the page names', () => {
    const data = read('docs/validation/mutants.tsv');
    expect(read('docs/mutants.md')).toContain(`${scoreOf(data)}\n\n${missesOf(data)}`);
  });
});
