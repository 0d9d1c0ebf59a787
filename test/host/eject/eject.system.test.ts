/** The sources of every algorithm, written out, are that algorithm. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import type { Result } from '../../../src/engine/measure/result.ts';
import { ALGORITHM_KINDS } from '../../../src/host/eject/algorithm-kinds.ts';
import { eject } from '../../../src/host/eject/eject.ts';
import { fivenines, PROJECT } from '../../cli/fivenines.ts';

mkdirSync(join(PROJECT, 'reports'), { recursive: true });
/** Within the package, where its own name is known, as it is where the package is installed. */
const cwd = mkdtempSync(join(PROJECT, 'reports/eject-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const SOURCES = join(PROJECT, 'src/algorithms');
const ejected = (algorithm: string, folder: string) => eject(algorithm, join(cwd, folder), SOURCES);

describe('eject', () => {
  it('makes a plug-in and a scenario of every algorithm', () => {
    const folders = ALGORITHM_KINDS.flatMap(({ folder, algorithms }) =>
      [...algorithms.keys()].map((name) => {
        const { name: variant } = ejected(`${folder}/${name}`, `${folder}-${name}`);
        expect(variant).toBe(`${folder}-${name}`);
        return variant;
      }),
    );
    const plugins = folders.flatMap((folder) => ['--plugin', `${folder}/index.ts`]);
    const { status, stderr } = fivenines(
      ['validate', ...folders.map((folder) => `${folder}/scenario.yaml`), ...plugins],
      { cwd },
    );
    expect(stderr).toBe('');
    expect(status).toBe(0);
  });

  it('changes nothing that happens', () => {
    ejected('raft', 'mine');
    const scenario = readFileSync(join(cwd, 'mine/scenario.yaml'), 'utf8');
    expect(scenario).toContain('consensus: mine}');
    writeFileSync(
      join(cwd, 'built-in.yaml'),
      scenario.replace('consensus: mine', 'consensus: raft').split('compare:')[0],
    );
    const events = (command: string): readonly string[] => {
      const { stdout } = fivenines(`${command} --set duration=10s --runs 2 --json --no-report`.split(' '), { cwd });
      return (JSON.parse(stdout) as Result).runs.map(({ fingerprint }) => fingerprint);
    };
    expect(events('run mine/scenario.yaml --plugin mine/index.ts')).toEqual(events('run built-in.yaml'));
  });

  it('leaves no trace of the simulator but types', () => {
    const { files, packages } = ejected('multi-paxos', 'paxos');
    expect(packages).toEqual([]);
    for (const file of files.filter((name) => name.endsWith('.ts'))) {
      expect(readFileSync(join(cwd, 'paxos', file), 'utf8')).not.toMatch(/ from '\.\.\/\.\.\//);
    }
  });

  it('says what instead', () => {
    mkdirSync(join(cwd, 'full'));
    writeFileSync(join(cwd, 'full/thesis.txt'), 'all of it');
    expect(() => ejected('raft', 'full')).toThrow('is not empty: name a new folder');
    expect(() => ejected('raft', 'full/thesis.txt')).toThrow('is a file: name a new folder');
    expect(() => ejected('random', 'new')).toThrow('balancing/random or scheduling/random');
    expect(() => ejected('raftt', 'new')).toThrow('did you mean raft?');
    expect(ejected('raft', 'Raft 2.0').name).toBe('raft-2-0');
    expect(ejected('raft', 'raft').name).toBe('my-raft');
  });
});
