import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { folderWith, PROJECT } from './cli/fivenines.ts';

it('a checkout with the defaults of Git for Windows changes no line ending', () => {
  const names = ['.gitattributes', '.ci/run', 'src/index.ts', 'test/scenario/bad/windows-tabs-crlf.yaml'];
  const filesIn = (folder: string) =>
    Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  const cwd = folderWith(filesIn(PROJECT));
  // A Git hook that runs the tests sets variables that point to the real repository.
  const env = { PATH: process.env.PATH };
  for (const command of ['init', 'add .', 'checkout-index --all --prefix=copy/'])
    execFileSync('git', ['-c', 'core.autocrlf=true', ...command.split(' ')], { cwd, env, stdio: 'pipe' });
  expect(filesIn(join(cwd, 'copy'))).toEqual(filesIn(PROJECT));
});
