/** `fivenines run` of a small file, from the shell until its verdict is there: the median of some calls. The report comes later. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const CALLS = 3;
const at = (path) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

async function secondsToVerdict(file, runs) {
  const cwd = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  const begin = performance.now();
  const child = spawn(process.execPath, [at('dist/program/main.js'), 'run', at(file), '--runs', String(runs)], { cwd });
  let seconds;
  child.stdout.on('data', () => {
    seconds ??= (performance.now() - begin) / 1000;
  });
  const [status] = await once(child, 'close');
  rmSync(cwd, { recursive: true });
  if (status !== 0) throw new Error(`fivenines run ${file} ended with ${status}`);
  return seconds;
}

export async function run({ file, runs }) {
  const all = [];
  while (all.length < CALLS) all.push(await secondsToVerdict(file, runs));
  return { seconds: all.sort((a, b) => a - b)[CALLS >> 1], events: 1 };
}
