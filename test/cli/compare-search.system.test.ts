/** Stages of seeds and searches of a range, on the command line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fivenines, folderWith } from './fivenines.ts';

/** Without any randomness, n servers keep up with 10 n requests a second. */
const POOL = `name: a
duration: 10s
warmup: 1s
services: {web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 100ms, balancer: round-robin}}
clients: {users: {target: web, arrivals: {constant: 45/s}, timeout: 1s, retry: none}}
`;
const GOAL = 'expect: [latency.users.call.p99 < 110ms]\n';
const RANGE = ['--vary', 'services.web.instances=1..20'];

const call = (cwd: string, ...args: string[]) =>
  fivenines(['compare', 'a.yaml', '--out', 'out', '--json', '--no-page', ...args], { cwd });
const resultOf = (text: string, ...args: string[]) => JSON.parse(call(folderWith({ 'a.yaml': text }), ...args).stdout);

it('finds the servers for each load, whatever the threads, and again from its journal and its file', () => {
  const cwd = folderWith({
    'a.yaml': `${POOL}${GOAL}compare: {vary: {services.web.instances: 1..20, clients.users.arrivals.constant: [25/s, 65/s]}}`,
  });
  const { stdout, status } = call(cwd, '--jobs', '1');
  expect([status, JSON.parse(stdout).answer]).toEqual([
    0,
    expect.stringContaining(
      'Fewest instances that meet the goal: 3 with offered load = 25/s, 7 with offered load = 65/s.',
    ),
  ]);
  expect(fivenines(['compare', 'a.yaml', '--out', 'out', '--resume'], { cwd }).stdout).toMatch(
    /25\/s +3 or more .*\n +65\/s +7 or more /,
  );
  expect(call(cwd, '--jobs', '2').stdout).toBe(stdout);
  expect(call(cwd, '--resume').stdout).toBe(stdout);
  expect(fivenines(['report', 'out'], { cwd }).status).toBe(0);
  expect(readFileSync(join(cwd, 'out/report/index.html'), 'utf8')).toContain('picture-boundary');
});

it('takes the objective for the goal, and searches a rate', () => {
  const { answer } = resultOf(
    `${POOL}objective: 99% within 150ms`,
    '--vary',
    'clients.users.arrivals.constant=5/s..50/s',
  );
  expect(answer).toContain('Highest offered load that meets the goal: 20/s.');
});

it('searches the estimates of a year', () => {
  // Each server is down for 1 % of the time, so n of them give 2 n nines, less the requests in flight.
  const text = `name: a
duration: 1y
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {probes: {kind: probe, target: web, every: 10s}}
faults: [{kill: each node of web, mtbf: {exponential: 990min}, repair: 10min}]
expect: [availability.time.nines >= 3]
`;
  const { answer, method, goal } = resultOf(
    text,
    '--vary',
    'services.web.instances=1..2',
    '--method',
    'incidents',
    '--precision',
    '0.5',
  );
  expect([method.name, answer]).toEqual(['incidents', expect.stringContaining('that meet the goal: 2.')]);
  expect(goal.variants).toMatchObject([{ verdict: 'missed' }, { verdict: 'met' }]);
});

it.each([
  ['', [], 20],
  ['runs: 5', [], 5],
  ['', ['--runs', '3'], 3],
  ['expect: [incidents <= 2]', [], 20],
  ['expect: [latency.users.call.max < 1min]', [], 5],
])('adds seeds to a tie only if nothing fixes their number: %s %j', (line, flags, count) => {
  const varied = ['--set', 'services.web.instances=9', '--vary', 'services.web.balancer=round-robin,least-connections'];
  expect(resultOf(POOL + line, ...varied, ...flags).seeds).toHaveLength(count);
});

it('compares all values of a short range without a goal', () => {
  expect(resultOf(POOL, '--vary', 'services.web.instances=4..6', '--runs', '2').variants).toHaveLength(3);
});

it.each([
  ['', RANGE, 'the file has none'],
  [GOAL, [...RANGE, '--vary', 'services.web.node.cores=1..4'], 'only one range'],
  [GOAL, [...RANGE, '--until', 'errors ± 1'], 'does not work with until'],
  [GOAL, ['--vary', 'services.web.serviceTime=1ms..9ms'], 'is one value'],
  [GOAL, ['--vary', 'services.web.instances=0..9'], 'instances=0'],
  [`${GOAL}compare: {vary: {services.web.instances: 1..9}, answer: "Few."}`, [], 'need fixed values'],
])('refuses %s %j', (lines, flags, message) => {
  expect(call(folderWith({ 'a.yaml': POOL + lines }), ...flags)).toMatchObject({
    status: 2,
    stderr: expect.stringContaining(message),
  });
});

it('does not take the load on a cache’s origin for a merit', () => {
  const text = `name: a
duration: 10s
services:
  cache: {kind: cache, instances: 1, origin: db, capacity: 10}
  db: {kind: pool, instances: 2, serviceTime: 20ms}
clients: {users: {target: cache, arrivals: {poisson: 40/s}, keys: {uniform: 100}}}
compare: {vary: {services.cache.capacity: [10, 50]}}
`;
  expect(resultOf(text).findings).toMatchObject({ pictured: 'latency.users.call.mean', winner: { variant: 1 } });
});
