import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { applyPatches } from '../../../bench/mutants/apply-patches.ts';
import { MUTANTS, mutantsNamed, SUBJECTS } from '../../../bench/mutants/mutants.ts';

const SRC = join(import.meta.dirname, '../../../src');

describe('the mutation benchmark', () => {
  it('has a mutant for each of many bugs, named once', () => {
    const names = MUTANTS.map(({ protocol, id }) => `${protocol}/${id}`);
    expect(new Set(names).size).toBe(names.length);
    expect(names.length).toBeGreaterThanOrEqual(40);
  });

  it.each(MUTANTS.map((mutant) => [`${mutant.protocol}/${mutant.id}`, mutant] as const))(
    '%s still applies to the source',
    (_, { patches }) => {
      for (const file of new Set(patches.map((patch) => patch.file))) {
        const source = readFileSync(join(SRC, file), 'utf8');
        expect(applyPatches(source, file, patches)).not.toBe(source);
      }
    },
  );

  it('selects mutants by id, series, set or subject', () => {
    const idsOf = (name: string) =>
      mutantsNamed(name)
        .map(({ id }) => id)
        .sort();
    expect(idsOf('Q1')).toEqual(['Q1', 'Q1']);
    expect(idsOf('raft/Q1')).toEqual(['Q1']);
    expect(idsOf('FC')).toEqual(['FC1', 'FC2', 'FC3', 'FC4']);
    expect(idsOf('unseen')).toEqual(['UN1', 'UN2', 'UN3', 'UN4', 'UN5', 'UN6', 'UN7', 'UN8']);
    expect(mutantsNamed('raft/snapshots')).toEqual(SUBJECTS['raft/snapshots']);
    expect(mutantsNamed('constructor')).toEqual([]);
  });

  it('refuses a patch that fits nowhere or twice', () => {
    const patch = { file: 'a.ts', find: 'x', replace: 'y' };
    expect(() => applyPatches('z', 'a.ts', [patch])).toThrow('fits 0 times');
    expect(() => applyPatches('x x', 'a.ts', [patch])).toThrow('fits 2 times');
    expect(applyPatches('x', 'b.ts', [patch])).toBe('x');
  });
});
