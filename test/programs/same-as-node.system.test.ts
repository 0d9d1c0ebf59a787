/**
 * Differential tests: each program in same-as-node/ runs on the real Node, over loopback and in a temporary folder, and in the
 * simulator. It must print the same and exit with the same code.
 */
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { bundleProgram } from '../../src/programs/bundle/bundle-program.ts';
import { inFolder, startProgram } from './simulate.ts';

const FOLDER = join(import.meta.dirname, 'same-as-node');
const INPUT = 'first\r\nsecond\n\nlast without a line end';

describe.each(readdirSync(FOLDER).filter((name) => !name.startsWith('_')))('%s', (name) => {
  it('behaves as on the real Node', async () => {
    const file = join(FOLDER, name);
    const real = await inFolder({}, (cwd) =>
      spawnSync(process.execPath, [file, 'an-argument'], { cwd, input: INPUT, encoding: 'utf8', timeout: 60_000 }),
    );
    expect(real.stdout.split('\n').length, real.stderr).toBeGreaterThan(3);
    const code = await bundleProgram(file);
    for (const seed of [1, 2, 3]) {
      const { instances, runFor } = startProgram(code, { seed, args: ['an-argument'] });
      const [simulated] = instances;
      simulated.machine.guest?.input(INPUT);
      simulated.machine.guest?.input(null);
      runFor(60);
      expect(simulated.stdout, simulated.ends[0]?.detail).toBe(real.stdout);
      expect(simulated.ends).toMatchObject([{ reason: 'exit', code: real.status }]);
    }
  });
});
