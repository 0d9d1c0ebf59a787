/** `run` extrapolates a busy scenario of moderate size by itself. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Result } from '../../src/engine/measure/result.ts';
import { fivenines, folderWith } from './fivenines.ts';

/** 720,000 requests. The only server is down for 60 of 3,600 seconds, and then takes some seconds to start. */
const HOUR = `name: An hour
duration: 1h
runs: 1
controlPlane: off
topology: {zones: [a]}
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 200/s}, timeout: 1s, retry: none}}
faults: [{crash: web-1, at: 30min, for: 60s}]
`;

function runHour(...words: string[]): { readonly stdout: string; readonly result: Result } {
  const cwd = folderWith({ 'hour.yaml': HOUR });
  const { status, stdout } = fivenines(['run', 'hour.yaml', '--cause-budget', '0', ...words], { cwd });
  expect(status).toBe(0);
  return { stdout, result: JSON.parse(readFileSync(join(cwd, 'reports/hour/result.json'), 'utf8')) };
}

const lostIn = ({ summary }: Result): number => 1 - (summary.availability.requests?.mean ?? 1);

it('says so, and agrees with the whole run that a trace gets', () => {
  const { stdout, result } = runHour();
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/partly extrapolated.* --no-fast-forward turns extrapolation off/);
  const whole = runHour('--trace', 'trace.jsonl', '--trace-to', '1s');
  expect(whole.result.summary.fastForward).toBeUndefined();
  expect(whole.stdout).not.toContain('extrapolat');
  expect(result.runs[0].events).toBeLessThan(whole.result.runs[0].events / 2);
  // The documented tolerance for failed requests.
  expect(Math.abs(lostIn(result) / lostIn(whole.result) - 1)).toBeLessThan(0.1);
});
