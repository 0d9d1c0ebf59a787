import { describe, expect, it } from 'vitest';
import type { Result } from '../../../src/engine/measure/result.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { resultOfText } from '../../simulation/run-text.ts';

const brief = (result: Result): string => renderSummary(result, { color: false, width: 80, isBrief: true });

const run = (services: string, rest: string): Result =>
  resultOfText(
    `name: wrong\nduration: 30s\nservices: {${services}}\nclients: {users: {target: s, arrivals: {constant: 2/s}, timeout: 1s, retry: none}}\n${rest}`,
  );

const STORE = 's: {kind: replicated-store, instances: 3, consensus: raft}';

/** What stands before the first table of a kind of service. */
const top = (result: Result): string =>
  brief(result)
    .split(/\n(?:Times|Queues|Backups|Jobs)\b/)[0]
    .replace(/\s+/g, ' ');

describe('the brief summary', () => {
  it('says what the samples of extrapolated time cannot rule out, if an availability has no interval', () => {
    const result = resultOfText(`
name: rare losses
duration: 1d
runs: 1
fastForward: always
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: pay}]}
  pay: {kind: external, errors: 0.0001%}
clients:
  users: {target: web, arrivals: {poisson: 10/s}, retry: none}
  probes: {kind: probe, target: web, every: 1min}
expect: [violations == 0]`);
    const text = brief(result).replace(/\s+/g, ' ');
    expect(text).toContain('--full');
    expect(text).toMatch(/samples of extrapolated time cannot rule out a further unavailability of \d/);
  });

  it.each([
    [
      'Missed objective: 100 % of the messages were not done within 1 s',
      's: {kind: queue, instances: 1, objective: 99% within 1s}, w: {kind: pool, instances: 1, waitTime: 5s, consumes: s}',
      '',
    ],
    [
      'Lost blocks (s) 5',
      's: {kind: file-system, instances: 3, blocks: 5}',
      'faults: [{wipe: nodes of s, at: 5s, for: 1s}]',
    ],
    [
      'Requests failed because the queue “s” was full',
      's: {kind: queue, instances: 1, capacity: 2, whenFull: block}, w: {kind: pool, instances: 1, waitTime: 5s, consumes: s}',
      '',
    ],
    [
      'Requests failed because the queue “s” was full',
      's: {kind: queue, instances: 1, capacity: 2}, w: {kind: pool, instances: 1, waitTime: 5s, consumes: s}',
      '',
    ],
    [
      'w had no leader at the end',
      `${STORE.replace('raft', 'raft, stateMachine: lock-service')}, w: {kind: worker-group, instances: 2, store: s, election: client-go}`,
      'faults: [{crash: nodes of w, at: 20s}]',
    ],
    ['lost for good', STORE, 'faults: [{delete-data: nodes of s, detect: 1s, at: 5s}]'],
    ['A failover had not ended', STORE, 'faults: [{crash: nodes of s, at: 5s}]'],
    ['✗ errors > 0', STORE, 'expect: [errors > 0]'],
  ])('says "%s" before any table', (text, services, rest) => {
    expect(top(run(services, rest))).toContain(text);
  });

  it('warns of the jobs of a batch cluster that has stopped, and does not count them as finished', () => {
    const services = `${STORE}, grid: {kind: batch, instances: 1, scheduler: first-come-first-served}`;
    const jobs = 'jobs: {reports: {target: grid, arrivals: {constant: 1/s}, runtime: 2s}}';
    expect(top(run(services, `${jobs}\nfaults: [{crash: nodes of grid, at: 5s}]`))).toContain('unfinished at the end');
    expect(top(run(services, jobs))).not.toContain('unfinished');
  });

  it.each(['primary-backup', 'chain'])('reports that a %s store without replicas violates liveness', (scheme) => {
    const result = run(
      `s: {kind: replicated-store, instances: 3, replication: ${scheme}}`,
      'faults: [{crash: nodes of s, at: 5s}]\nverify: {liveness: {after: 6s, within: 20s}}',
    );
    expect(brief(result).split('\n')[2]).toBe('Violated: liveness');
  });

  it('leaves out healthy queues if another has a warning', () => {
    const result = run(
      `healthy: {kind: queue, instances: 1}, v: {kind: pool, instances: 1, serviceTime: 1ms, consumes: healthy},
  s: {kind: queue, instances: 1, objective: 99% within 1s}, w: {kind: pool, instances: 1, waitTime: 5s, consumes: s}`,
      '',
    );
    expect(brief(result)).not.toContain('healthy');
    expect(brief(result)).toContain('The backlog of s had not drained');
    expect(renderSummary(result, { color: false, width: 80 })).toMatch(/ s time to drain.*healthy time to drain/s);
  });

  it('does not say of requests that timed out that they failed with an error reply', () => {
    const pool = 'kind: pool, instances: 1';
    const result = run(`s: {${pool}, waitTime: 2s, calls: [{target: t}]}, t: {${pool}, waitTime: 2s}`, '');
    const text = renderSummary(result, { color: false, width: 200 });
    expect(text).toContain('What the clients saw: timed out.');
    expect(text).not.toContain('failed with an error reply');
  });

  it('has the whole text of a violation right after the answer', () => {
    const result = run(STORE, 'faults: [{crash: nodes of s, at: 5s}]\nverify: {liveness: {after: 6s, within: 20s}}');
    const words = (text: string): string => text.replace(/\s+/g, ' ');
    expect(words(brief(result).split('\n\n')[2])).toContain(words(result.violations[0].detail));
  });

  it('says that reads timed out', () => {
    expect(
      renderSummary(run(STORE, 'faults: [{pause: nodes of s, at: 5s, for: 3s}]'), { color: false, width: 80 }),
    ).toMatch(/What the clients saw: timed out \(\d+ %\)/);
  });
});
