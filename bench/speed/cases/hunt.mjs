/**
 * `fivenines hunt` of a correct protocol, from the shell to the last file, on so many worker threads. Start-up and the
 * compiler's work on each thread are included. `seconds` is wall time or, with `cpu`, the CPU time of all threads.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../baseline.mjs';

const CPU_REPORTER = new URL('../report-cpu.mjs', import.meta.url).href;

export function run({ protocol, jobs, runs, cpu = false }) {
  const out = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  const scenario = join(ROOT, `scenarios/hunt/${protocol}.yaml`);
  const command = ['hunt', scenario, '--runs', String(runs), '--jobs', String(jobs), '--out', out];
  const start = process.hrtime.bigint();
  const { status, output } = spawnSync(
    process.execPath,
    ['--import', CPU_REPORTER, join(ROOT, 'dist/program/main.js'), ...command],
    { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'] },
  );
  const wall = Number(process.hrtime.bigint() - start) / 1e9;
  try {
    if (status !== 0) throw new Error(`${output[1]}${output[2]}`);
    const { states } = JSON.parse(readFileSync(join(out, 'hunt.json'), 'utf8'));
    return { seconds: cpu ? Number.parseFloat(output[3]) : wall, runs, states };
  } finally {
    rmSync(out, { recursive: true });
  }
}
