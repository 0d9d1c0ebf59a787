import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { projectRoot } from '../../../bench/truth/project-root.ts';
import type { Judged } from '../../../bench/zoo/judge.ts';
import { MUTANTS } from '../../../bench/zoo/mutants.ts';
import { dataOf, missesOf } from '../../../bench/zoo/table.ts';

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

  it('lists the misses', () => {
    expect(missesOf(dataOf([{ ...found, found: 0, pass: false }]))).toBe(
      `- Not found: ${mutant.id}.\n- Found, but not named: none.`,
    );
  });

  it('has the misses that the page names', () => {
    expect(read('docs/zoo.md')).toContain(missesOf(read('docs/validation/mutants.tsv')));
  });
});
