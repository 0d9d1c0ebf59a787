import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { PROJECT } from './fivenines.ts';

it.runIf(process.platform === 'linux')('init refuses a folder that cannot be created', () => {
  const words = [join(PROJECT, 'dist/program/main.js'), 'init', 'web', '/proc/x/y.yaml'];
  const { status, stderr } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: 60_000 });
  expect(status).toBe(2);
  expect(stderr).toContain('/proc/x');
});
