/** What a long scenario prints before its result, and what it reports if it is stopped. */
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

const FAST_CPU_CLOCK = { NODE_OPTIONS: `--import ${new URL('./fast-cpu-clock.mjs', import.meta.url)}` };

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
