/**
 * `fivenines run` or `compare` of a long scenario with the method that it chooses, from the shell to the report: the CPU time of all
 * threads, and the peak memory.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ROOT } from '../baseline.mjs';

const CPU_REPORTER = new URL('../report-cpu.mjs', import.meta.url).href;

const inProject = (path) => join(ROOT, path);

/** Where the large and the ordinary scenarios would be. One of the latter needs the plug-in. */
export const LARGE = inProject('../shared/cases/scale/');
export const ORDINARY = inProject('../shared/cases/ordinary/');
export const PLUGIN = inProject('examples/plugins/rate-limiter.ts');
export const TEMPLATES = inProject('scenarios/templates/');

export function run({ command, file, words = [] }) {
  const out = mkdtempSync(join(tmpdir(), 'fivenines-bench-'));
  const call = [command, resolve(ROOT, file), ...words, '--jobs', '1', '--json', '--out', out];
  const { status, output } = spawnSync(
    process.execPath,
    ['--import', CPU_REPORTER, join(ROOT, 'dist/program/main.js'), ...call],
    { encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe', 'pipe'], maxBuffer: 1 << 28 },
  );
  rmSync(out, { recursive: true });
  if (status !== 0) throw new Error(`fivenines ${call.join(' ')} ended with ${status}: ${output[2]}`);
  const [seconds, peakMebibytes] = output[3].split(' ').map(Number);
  const { availability, estimate } = JSON.parse(output[1]).summary ?? {};
  const { nines } = availability?.time ?? {};
  return { seconds, peakMebibytes, nines, margin: estimate?.precision.achieved, events: estimate?.events };
}
