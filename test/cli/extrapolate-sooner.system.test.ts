/**
 * `run` extrapolates a busy scenario of moderate size by itself.
 *
 * @overBudget Only a run of hundreds of thousands of requests is extrapolated unasked.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Result } from '../../src/engine/measure/result.ts';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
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

it('still reports how keys and sessions move under a balancer that ignores them', () => {
  const settings = ['services.web.instances=4', 'services.web.balancer=random', 'services.web.healthChecks.every=1s'];
  const { pools, fastForward } = runHour(...settings.flatMap((setting) => ['--set', setting])).result.summary;
  expect(fastForward?.extrapolatedSeconds).toBeGreaterThan(1800);
  expect(fastForward?.omitted).toEqual({});
  // A random choice among four servers meets the previous one in a quarter of the cases.
  expect(pools?.web.sessionAffinity?.mean).toBeCloseTo(1 / 4, 1);
  expect(pools?.web.keysMoved?.mean).toBeCloseTo(3 / 4, 1);
});

it('is also the method of a search for remedies, but not of named variants', () => {
  const cwd = folderWith({ 'hour.yaml': HOUR });
  const compare = (...words: string[]): string =>
    fivenines(['compare', 'hour.yaml', '--no-report', ...words], { cwd }).stdout;
  const remedies = compare('--budget', '2').replace(/\s+/g, ' ');
  expect(remedies).toContain('Steady time was extrapolated; --no-fast-forward turns that off.');
  // The first variant is the scenario itself.
  const rates = ['--vary', 'clients.users.arrivals.poisson=200/s,1/s'];
  const named: Comparison = JSON.parse(compare(...rates, '--runs', '1', '--json'));
  const extrapolated = named.metrics.findIndex(({ name }) => name === 'extrapolatedSeconds');
  expect(named.variants.map(({ means }) => means[extrapolated]?.mean ?? 0)).toEqual([0, 0]);
});
