import { expect, it } from 'vitest';
import { largestBacklog } from '../../../src/report/findings/backlog.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { causesOf, chain, web } from '../../simulation/causes/causes-of.ts';

const briefOf = (text: string) =>
  renderSummary(causesOf(text, { triesSettings: true }).result, { color: false, width: 80, isBrief: true });

/** The worker can take 10 messages a second. */
const queue = (rate: number, retention: string, faults = '') => `duration: 3min
services:
  jobs: {kind: queue, instances: 1, retention: ${retention}}
  worker: {kind: pool, instances: 1, concurrency: 1, serviceTime: 100ms, consumes: jobs}
clients: {users: {target: jobs, arrivals: {constant: ${rate}/s}}}
faults: [${faults}]`;
const STOP = '{stop: worker-1, at: 20s, for: 60s}';

it('offers a longer retention only if the consumers can catch up', () => {
  const overloaded = briefOf(queue(20, '20s'));
  expect(overloaded).toContain('jobs is consumed too slowly');
  expect(overloaded).not.toContain('retention');
  expect(briefOf(queue(5, '20s', STOP))).toContain('jobs.retention: 20s');
});

it('times a backlog until it has drained', () => {
  // It grows by 5 messages a second for 60 s, and shrinks as fast.
  const values = Array.from({ length: 180 }, (_, second) => Math.max(0, 300 - 5 * Math.abs(second - 80)));
  const services = [{ name: 'jobs', series: { isBacklog: true, values } }];
  expect(largestBacklog({ services, startSeconds: 0, endSeconds: 180 } as never)?.bins).toHaveLength(119);
});

it('names each fault at its time, and their overlap by the rows above it', () => {
  const text = briefOf(
    chain('{name: first, stop: b-1, at: 10s, for: 20s}, {name: second, stop: c-1, at: 25s, for: 20s}'),
  );
  expect(text).toMatch(/^ {20}━{20} first\n {35}━{20} second$/m);
  expect(text).toMatch(/^ {2}both at once /m);
});

it('does not offer a canary to a release that has one', () => {
  const release = (strategy: string) =>
    briefOf(web('{poisson: 20/s}', '', `, releases: [{at: 10s, strategy: ${strategy}, bad: {errors: 80%}}]`));
  expect(release('blue-green')).toContain('canary releases of web');
  expect(release('{canary: {steps: [{share: 50%, for: 5min}]}}')).toContain('automatic rollback of web');
});
