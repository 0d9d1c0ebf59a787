/** A hunt that finds nothing says what it has tried. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { fivenines, folderWith, PROJECT, temporaryFolder } from './fivenines.ts';

const hunt = (cwd: string, ...words: string[]) =>
  fivenines(['hunt', join(PROJECT, 'scenarios/hunt/raft.yaml'), '--jobs', '1', ...words], { cwd });

it('lists operations, faults, changes of leader and missing messages', () => {
  const { status, stdout } = hunt(
    temporaryFolder(),
    '--runs',
    '5',
    '--voters',
    '1',
    '--spares',
    '0',
    '--faults',
    'crash',
  );
  expect(stdout).toMatch(
    /No violations found\n {2}Succeeded .*write [1-9].*\n {2}Faults +crash \d+\n {2}Leader changes +0\n {2}Not delivered +raft\/append,/,
  );
  expect(status).toBe(0);
});

it('counts the runs before --resume too', () => {
  const cwd = temporaryFolder();
  const tried = (...words: string[]) => JSON.parse(hunt(cwd, '--json', ...words).stdout).tried;
  expect(tried('--runs', '8').leaderChanges).toBeGreaterThan(0);
  expect(tried('--runs', '12', '--resume')).toEqual(tried('--runs', '12', '--out', 'whole'));
});

it('is inconclusive if no operation succeeded', () => {
  const cwd = folderWith({
    'idle.mjs': `import { raft } from '${pathToFileURL(join(PROJECT, 'dist/program/algorithms.js'))}';
      const create = (...given) => Object.assign(raft.create(...given), { timeout() {} });
      export default ({ registerConsensus }) => registerConsensus({ ...raft, name: 'idle', create });`,
  });
  const { status, stdout } = hunt(
    cwd,
    '--runs',
    '5',
    '--plugin',
    'idle.mjs',
    '--protocol',
    'idle',
    '--properties',
    'linearizability',
  );
  expect(stdout).toContain('Inconclusive: no operation succeeded');
  expect(status).toBe(3);
});

it('prints no count of leader changes for a sharded store, whose ranges it does not follow', () => {
  const file = join(PROJECT, 'scenarios/hunt/sharded-store.yaml');
  const { stdout } = fivenines(['hunt', file, '--jobs', '1', '--runs', '3'], { cwd: temporaryFolder() });
  expect(stdout).toContain('No violations found');
  expect(stdout).not.toContain('Leader changes');
});
