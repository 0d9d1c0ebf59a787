/**
 * `fivenines hunt` of a protocol that is right, as a user waits for it, from the shell to the last file: wall time, on so
 * many worker threads. That the compiler has to warm up on each of them is part of it.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const at = (path) => fileURLToPath(new URL(path, import.meta.url));

export function run({ protocol, jobs, runs }) {
  const out = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  const scenario = at(`../../../scenarios/hunt/${protocol}.yaml`);
  const command = ['hunt', scenario, '--runs', String(runs), '--jobs', String(jobs), '--out', out];
  const start = process.hrtime.bigint();
  const { status, stdout, stderr } = spawnSync(process.execPath, [at('../../../dist/program/main.js'), ...command], {
    encoding: 'utf8',
  });
  const taken = Number(process.hrtime.bigint() - start) / 1e9;
  rmSync(out, { recursive: true });
  if (status !== 0) throw new Error(`${stdout}${stderr}`);
  return { seconds: taken, runs };
}
