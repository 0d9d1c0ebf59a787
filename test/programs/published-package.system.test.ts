/** The short version of `npm run validate -- programs`: one published package, installed unmodified. It is skipped without a registry. */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fivenines, PROJECT, temporaryFolder } from '../cli/fivenines.ts';

it('finds and shrinks the divergence of gaggle', ({ skip }) => {
  const cwd = temporaryFolder();
  const filter = (path: string): boolean => !path.endsWith('node_modules');
  cpSync(join(PROJECT, 'bench/programs/packages'), cwd, { recursive: true, filter });
  const manifest = join(cwd, 'package.json');
  const { gaggle } = JSON.parse(readFileSync(manifest, 'utf8')).dependencies;
  writeFileSync(manifest, JSON.stringify({ dependencies: { gaggle } }));
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: process.env.CERTIFICATES_FOR_NPM };
  const flags = ['--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund', '--fetch-retries=0'];
  const installed = spawnSync('npm', ['install', ...flags], { cwd, env, encoding: 'utf8', timeout: 60_000 });
  skip(installed.status !== 0, `npm install failed: ${installed.stderr?.split('\n')[0]}`);
  const hunt = 'hunt gaggle/hunt.yaml --plugin gaggle/adapter.mjs --seed 1 --runs 50 --stop-after 1 --json';
  const { status, stdout } = fivenines(hunt.split(' '), { cwd });
  expect(status).toBe(1);
  const [{ property, decisions }] = JSON.parse(stdout).findings;
  expect(property).toBe('state-machine-agreement');
  expect(decisions).toBeLessThanOrEqual(6);
});
