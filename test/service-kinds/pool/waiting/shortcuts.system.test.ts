/** Waiting calls in long runs, and the reference value of SimFaaS. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { keepAlive, newestFirst } from '../../../../examples/plugins/keep-alive.ts';
import { withAutoscaling } from '../../../../src/algorithms/autoscaling/registry.ts';
import { withBalancing } from '../../../../src/algorithms/balancing/registry.ts';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { runText, scenarioOf } from '../run-text.ts';

const system = (top: string, rate: string) => `${top}
services:
  fn: {kind: pool, instances: 1, serviceTime: 5ms, waitForServer: true, startUp: {readiness: 5s},
    autoscaler: queue-length, scaling: {min: 0, max: 1}}
clients: {users: {target: fn, arrivals: {constant: ${rate}}, timeout: 1min, retry: none}}`;

const YEAR = 'duration: 1y\nfaults: [{kill: fn-1, mtbf: {exponential: 30d}, repair: 10s}]';

it('estimates a busy year, and simulates every call of a sparse one', () => {
  expect(chooseMethod(scenarioOf(system(YEAR, '20/s'))).name).toBe('incidents');
  const sparse = scenarioOf(system(YEAR, '6/h'));
  expect(chooseMethod(sparse).name).toBe('sequential');
  expect(whyNoFastForward(sparse)).toContain('the cold starts of fn');
});

it('counts the waits of every restart in a fast-forward', () => {
  const text = system('duration: 1h\nfastForward: always', '20/s').replace(
    'waitForServer',
    'releases: [{at: 10min, every: 20min, batch: 1}], waitForServer',
  );
  const { result, lost } = runText(text);
  const full = runText(text.replace('always', 'never'));
  expect(result.fastForward?.extrapolatedSeconds).toBeGreaterThan(40 * 60);
  // Three restarts of 5 s at 20 calls a second. In the first second of each, callers still list the server.
  for (const { pools } of [result, full.result]) expect(pools!.fn.coldStarts! / (3 * 4 * 20)).toBeCloseTo(1, 1);
  expect(lost / full.lost).toBeCloseTo(1, 1);
});

it('has the 7.66 servers and the 0.135 % cold starts of the README of SimFaaS', () => {
  const text = readFileSync(new URL('../../../../examples/plugins/keep-alive.yaml', import.meta.url), 'utf8');
  const { result } = withAutoscaling(keepAlive, () =>
    withBalancing(newestFirst, () => runText(text.replace(/^name: .*/, '').replace('duration: 1d', 'duration: 2d'))),
  );
  const { readyMean, coldStarts = 0, counts } = result.pools!.fn;
  expect(Math.abs(readyMean / 7.66 - 1)).toBeLessThan(0.05);
  // About 210 cold starts, so three standard deviations are a fifth.
  expect(Math.abs(coldStarts / counts.calls / 0.00135 - 1)).toBeLessThan(0.2);
});
