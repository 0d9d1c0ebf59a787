/** What `--plugin` names is known to every command, in every thread, whether it is JavaScript or TypeScript. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith, PROJECT } from './fivenines.ts';

const plugin = (name: string): readonly string[] => ['--plugin', join(PROJECT, 'examples/plugins', `${name}.ts`)];

const cwd = folderWith({
  'all.yaml': `name: all
duration: 5s
runs: 2
topology: {nodes: 4}
services:
  web: {kind: pool, nodes: [n1, n2, n3], serviceTime: 10ms, balancer: with-memory, initial: 1, autoscaler: square-root-staffing, scaling: {min: 1, max: 3, every: 1s, pools: [{name: vms, nodes: [n1, n2, n3], provisioning: 1s}]}}
  grid: {kind: batch, nodes: [n4], scheduler: alignment, memory: 1GiB}
clients: {users: {target: web, arrivals: {poisson: 100/s}}}
jobs: {small: {target: grid, arrivals: {poisson: 1/s}, tasks: 1, runtime: 1s, memory: 1MiB}}
`,
});
const ALL = ['with-memory', 'square-root-staffing', 'alignment'].flatMap(plugin);
const OBSERVED = ['raid-rebuild', 'real-time-order'].flatMap(plugin);

it('runs and compares a balancer, an autoscaler and a scheduler', () => {
  const vary = ['services.web.balancer=random,{with-memory: {draws: 3}}'];
  const args = ['compare', 'all.yaml', '--vary', ...vary, ...ALL, '--json'];
  const { status, stdout, stderr } = fivenines(args, { cwd });
  expect(stderr).toBe('');
  expect(status).toBe(0);
  const { variants, scenario } = JSON.parse(stdout) as Comparison;
  expect(variants.map(({ name }) => name)).toEqual(['balancer=random', 'balancer=with-memory {draws: 3}']);
  expect(scenario.plugins?.map(({ file }) => file)).toEqual(ALL.filter((word) => word !== '--plugin'));
});

it('lists them with their options', () => {
  const topics = JSON.parse(fivenines(['list', '--json', ...ALL, ...plugin('stack'), ...OBSERVED]).stdout) as Record<
    string,
    object[]
  >;
  const { balancers, autoscalers, schedulers, models, faults, invariants } = topics;
  expect(balancers.at(-1)).toMatchObject({ name: 'with-memory', parameters: [{ name: 'draws', default: 1 }] });
  expect(autoscalers.at(-1)).toMatchObject({ name: 'square-root-staffing' });
  expect(schedulers.at(-1)).toMatchObject({ name: 'alignment' });
  expect(models.at(-1)).toMatchObject({ name: 'stack' });
  expect(faults.at(-1)).toMatchObject({ name: 'raid-rebuild', parameters: [{ name: 'factor', default: 20 }] });
  expect(invariants.at(-1)).toMatchObject({ name: 'real-time-order' });
});

it('checks a history against a model', () => {
  const events = [
    ['push', 1, 1],
    ['push', 2, 2],
    ['top', null, 2],
    ['pop', null, 1],
  ].flatMap(([f, given, answer]) => [
    { process: 0, type: 'invoke', f, value: given },
    { process: 0, type: 'ok', f, value: answer },
  ]);
  const input = events.map((event) => JSON.stringify(event)).join('\n');
  const args = ['linearizable', '-', ...plugin('stack'), '--model', 'stack'];
  expect(fivenines(args, { input })).toMatchObject({
    status: 1,
    stdout: expect.stringContaining('No order of the operations explains pop → 1 by process 0 (line 8)'),
  });
});

it('runs an async node behind a pool across a crash, and refuses to put it into a page', () => {
  const cwd = folderWith({
    'async.yaml': `name: async
duration: 10s
warmup: 2s
runs: 1
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db, write: true}]}
  db: {kind: async-raft, instances: 3}
clients: {users: {target: web, arrivals: {constant: 5/s}, timeout: 1s, retry: none}}
faults: [{crash: leader of db, at: 2s, for: 2s}]
`,
  });
  const words = ['async.yaml', '--plugin', join(PROJECT, 'examples/async/raft.mjs')];
  const options = { cwd, keepsPlugins: true };
  const { status, stdout, stderr } = fivenines(['run', ...words, '--json', '--no-report'], options);
  expect(status, stderr).toBe(0);
  const { summary, violations } = JSON.parse(stdout);
  expect(violations).toEqual([]);
  expect(summary.failover.count).toBeGreaterThan(0);
  // Only a fifth of the requests come before the crash.
  expect(summary.availability.requests.mean).toBeGreaterThan(0.5);

  expect(fivenines(['play', ...words], options)).toEqual({
    status: 2,
    stdout: '',
    stderr: 'fivenines: an async node cannot run in a browser: use run, compare or hunt\n',
  });
  expect(existsSync(join(cwd, 'reports/play/async/index.html'))).toBe(false);
});

it('takes one that cannot be loaded as wrong usage', () => {
  const { status, stderr } = fivenines(['list', '--plugin', 'nothing.ts']);
  expect(stderr).toBe('fivenines: --plugin: nothing.ts: no such file\n');
  expect(status).toBe(2);
});
