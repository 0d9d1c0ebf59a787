/**
 * What a slow scenario prints before its result, and what it reports if it is stopped.
 *
 * @overBudget Its commands work until they are interrupted, so a faster machine simulates more events.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { start, until } from './background.ts';
import { fivenines, folderWith, MAIN } from './fivenines.ts';

/** Persistent connections rule out every shortcut, so its runs take hours. */
const SLOW = `name: One server
duration: 1y
controlPlane: off
topology: {zones: [a]}
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 20/s}, timeout: 1s, retry: none, persistentConnections: {lifetime: 30min}}}
faults: [{crash: each node, mtbf: {exponential: 180d}, repair: 6h}]
expect: [availability.requests >= 90%, availability.requests >= 99.8%]
`;

it('says its method and a rough answer, writes the report at once, and Ctrl-C keeps it', async () => {
  const cwd = folderWith({ 'slow.yaml': SLOW });
  const started = start(['run', 'slow.yaml', '--jobs', '1'], cwd);
  await until(() => started.said().includes('Ctrl-C'));
  const read = (name: string) => readFileSync(join(cwd, 'reports/slow', name), 'utf8');
  const [early, page] = [read('result.json'), read('index.html')];
  started.process.kill('SIGINT');
  expect(JSON.parse(early)).toMatchObject({ isEarly: true, interrupted: true });
  expect(page).toContain('The command was still running');
  expect(started.said()).toContain(join('reports', 'slow', 'index.html'));
  const { status, stdout, stderr } = await started.ended;
  expect(stderr).toMatch(/slow: making sequential runs of every event, because the persistent /);
  expect(stderr).toMatch(/slow: So far: about 0\.14 % of the requests fail \(.*, unchecked\)/);
  expect(page).toContain('from a chained run. It assumes that nothing happens');
  expect(status).toBe(130);
  expect(stdout).toMatch(/undecided[\s\S]*This rough answer is unchecked/);
  expect(stdout).toMatch(/\? availability\S* .*%, not checked$/m);
  const result = JSON.parse(readFileSync(join(cwd, 'reports/slow/result.json'), 'utf8'));
  expect(result).toMatchObject({ interrupted: true, rough: { basis: 'chained run' } });
  expect(result.expectations).toMatchObject([{ undecided: true }, { undecided: true }]);
  expect(result.isEarly).toBeUndefined();
  expect(fivenines(['report', 'reports/slow'], { cwd }).stderr).toBe('');
  expect(readFileSync(join(cwd, 'reports/slow/index.html'), 'utf8')).toContain('This is a rough answer');
});

it('a time limit that leaves no answer is undecided, and a bad one is refused', () => {
  const cwd = folderWith({ 'slow.yaml': SLOW });
  expect(fivenines(['run', 'slow.yaml', '--time', '1ms'], { cwd })).toMatchObject({
    status: 3,
    stdout: '',
    stderr: expect.stringContaining('the time limit is reached'),
  });
  expect(fivenines(['run', 'slow.yaml', '--time', 'soon'], { cwd }).status).toBe(2);
});

/** One server is too few, so a crash is simulated request by request, and a precise estimate takes hours. */
const COSTLY = `name: Two servers
duration: 1y
controlPlane: off
topology: {zones: [a]}
services: {web: {kind: pool, instances: 2, serviceTime: 300ms, queue: {limit: 10}, healthChecks: {every: 1s}}}
clients: {users: {target: web, arrivals: {poisson: 18/s}, timeout: 5s, retry: none}}
faults: [{crash: each node, mtbf: {exponential: 30d}, repair: {uniform: 20s..200s}}]
`;

const FAST_CPU_CLOCK = {
  NODE_OPTIONS: `${process.env.NODE_OPTIONS} --import ${new URL('./fast-cpu-clock.mjs', import.meta.url)}`,
};

it.each([
  ['of variants', ['--vary', 'services.web.queue.limit=10,20']],
  ['that searches for remedies', []],
])('a comparison %s writes a rough report while it goes on, and Ctrl-C keeps it', async (_, words) => {
  const cwd = folderWith({ 'costly.yaml': COSTLY });
  const started = start(
    ['compare', 'costly.yaml', '--jobs', '1', '--precision', '0.01', ...words],
    cwd,
    MAIN,
    FAST_CPU_CLOCK,
  );
  await until(() => started.said().includes('Ctrl-C keeps it') || started.process.exitCode !== null);
  const read = (name: string) => readFileSync(join(cwd, 'reports/compare/costly', name), 'utf8');
  const [early, page] = [read('comparison.json'), read('index.html')];
  started.process.kill('SIGINT');
  const { status, stdout } = await started.ended;
  expect(JSON.parse(early)).toMatchObject({ isEarly: true, isRough: true });
  expect(page).toContain('This is a rough answer');
  expect(status).toBe(130);
  expect(stdout).toContain('This is a rough answer');
  expect(started.said() + stdout).not.toMatch(/undecided after|a tie, less than|No metric differs/i);
  expect(JSON.parse(read('comparison.json')).isEarly).toBeUndefined();
});

/** The only server is down for a tenth of the time, and then takes some seconds to start. */
const scripted = (rate: string): string => `name: One crash
duration: 100s
runs: 2
controlPlane: off
fastForward: never
topology: {zones: [a]}
services: {web: {kind: pool, instances: 1, serviceTime: 100us}}
clients: {users: {target: web, arrivals: {constant: ${rate}}, timeout: 1s, retry: none}}
faults: [{crash: web-1, at: 50s, for: 10s}]
`;

it('a scripted scenario of large runs prints its answer after the first, and one summary at the end', async () => {
  const cwd = folderWith({ 'large.yaml': scripted('5000/s') });
  const words = ['run', 'large.yaml', '--jobs', '1', '--no-report', '--cause-budget', '0', '--json'];
  const { status, stdout, stderr } = await start(words, cwd).ended;
  expect(status).toBe(0);
  expect(stderr).toMatch(/^large: So far: about 1\d % of the requests fail \(1 of 2 runs\)\.\n$/);
  expect(JSON.parse(stdout).runs).toHaveLength(2);
});

it('a quick scenario prints no answer so far', async () => {
  const cwd = folderWith({ 'quick.yaml': scripted('10/s') });
  const { status, stderr } = await start(['run', 'quick.yaml', '--jobs', '1', '--no-report'], cwd).ended;
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

/** Its run has about 300,000 events, and each of the four crashes needs an experiment. */
const FOUR_CRASHES = `name: Four crashes
duration: 100s
runs: 1
controlPlane: off
topology: {zones: [a]}
services: {web: {kind: pool, instances: 4, serviceTime: 1ms, healthChecks: {every: 2s}}}
clients: {users: {target: web, arrivals: {poisson: 1000/s}, timeout: 1s, retry: none}}
faults:
  - {crash: web-1, at: 60s, for: 30s}
  - {crash: web-2, at: 61s, for: 30s}
  - {crash: web-3, at: 62s, for: 30s}
  - {crash: web-4, at: 63s, for: 30s}
`;

it('a small run prints its answer before experiments that add up to a wait', async () => {
  const cwd = folderWith({ 'four.yaml': FOUR_CRASHES });
  const words = ['run', 'four.yaml', '--jobs', '1', '--no-report', '--json'];
  const { stdout, stderr } = await start(words, cwd).ended;
  expect(JSON.parse(stdout).runs[0].events).toBeLessThan(1_000_000);
  expect(stderr).toMatch(/^four: So far: about \d+ % of the requests fail \(.*causes follow\)\.\n$/);
});
