import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { CATALOGUE } from '../../bench/catalogue.mjs';
import { PROJECT } from '../cli/fivenines.ts';

const run = (...words: string[]) =>
  spawnSync(process.execPath, [join(PROJECT, 'bench/main.mjs'), ...words], { encoding: 'utf8' });

describe.each(['bench', 'validate'])('npm run %s', (script) => {
  it('lists programs that exist', () => {
    const { status, stdout } = run(script);
    expect(status).toBe(0);
    for (const [name, { file }] of Object.entries<{ file: string }>(CATALOGUE[script])) {
      expect(stdout).toContain(`\n  ${name} `);
      expect(existsSync(join(PROJECT, file)), file).toBe(true);
    }
  });

  it('refuses an unknown name', () => {
    expect(run(script, 'constructor')).toMatchObject({ status: 2, stderr: expect.stringContaining('usage:') });
  });
});
