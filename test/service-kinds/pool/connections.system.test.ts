/** The mechanisms that real proxies need, each against a count that follows from its definition. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';

/** Ten requests a second for each of two servers, each of which has one request in progress at any time. */
const system = (client: string, fault: string, pool = ''): string => `duration: 40s
controlPlane: off
services:
  web: {kind: pool, instances: 2, waitTime: 100ms, balancer: round-robin, startUp: {readiness: 0s}, ${pool}}
clients: {users: {target: web, arrivals: {constant: 20/s}, timeout: 3s, ${client}}}
faults: [${fault === '' ? '' : `{${fault}: web-1, at: 10020ms, for: 20s}`}]`;

function lost(...parts: Parameters<typeof system>): number {
  const { attempted, ok } = runText(system(...parts), 1, { skip: false }).availability.counts;
  return attempted - ok;
}

const retry = (keys: string): string => `retry: {attempts: 2, backoff: 0s..0s, budget: unlimited, ${keys}}`;
const warningsOf = (text: string): string[] =>
  parseScenario({ name: 'test', text, sha256: '' }).warnings.map(({ message }) => message);

describe('waitTime', () => {
  it('holds a slot but no core', () => {
    const run = (slots: number) =>
      runText(system('retry: none', '', `concurrency: ${slots}`).replace('100ms', '1s'), 1, { skip: false })
        .availability.counts;
    expect(run(11).ok).toBe(run(11).attempted);
    expect(run(5).ok).toBeLessThan(run(5).attempted / 5);
  });

  it('counts in the warning about too few slots, and can stand in for serviceTime only', () => {
    expect(warningsOf(system('retry: none', '').replace('100ms', '1s')).join()).toMatch(/slots|concurrency/);
    expect(messagesOf(system('retry: none', '').replace('waitTime: 100ms,', '')).join()).toContain(
      'needs the key "serviceTime"',
    );
  });
});

describe('conditions of retries', () => {
  it.each([
    ['kill', 'on: [refused, reset]', 0],
    ['kill', 'on: [refused]', 1],
    ['kill', 'on: [reset]', 200],
    ['kill', 'on: [refused, reset], server: same', 201],
    ['kill', 'server: untried', 0],
    ['pause', 'on: [timeout]', 0],
  ])('after a %s, %s loses %i requests', (fault, keys, expected) => {
    expect(lost(`attemptTimeout: 1s, ${retry(keys)}`, fault, 'concurrency: 1000')).toBeCloseTo(
      expected,
      expected > 100 ? -1 : 0,
    );
  });

  it('retries a silent machine after connectTimeout, but not a paused server, which accepts the connection', () => {
    const client = `connectTimeout: 200ms, ${retry('on: [refused]')}`;
    expect(lost(client, 'crash')).toBe(1);
    expect(lost(client, 'pause')).toBeGreaterThan(150);
  });

  it('connects to a machine that is reachable again within connectTimeout', () => {
    const text = system('connectTimeout: 1min, retry: none', 'partition').replace('for: 20s', 'for: 1200ms');
    const { attempted, ok } = runText(text, 1, { skip: false }).availability.counts;
    expect(attempted - ok).toBe(0);
  });

  it('with backoffAfter: refusal, waits after a refused connection and not after a timeout', () => {
    const client = (after: string): string =>
      `attemptTimeout: 1s, retry: {attempts: 2, backoff: 4s..4s, jitter: false, budget: unlimited, backoffAfter: ${after}}`;
    expect(lost(client('any'), 'pause', 'concurrency: 1000')).toBeGreaterThan(180);
    expect(lost(client('refusal'), 'pause', 'concurrency: 1000')).toBe(0);
    expect(lost(client('refusal'), 'kill')).toBeCloseTo(200, -1);
  });

  it('counts a call that waits for the same server as load of that server', () => {
    const text = (backoff: string): string =>
      system(
        `retry: {attempts: 2, backoff: ${backoff}, jitter: false, budget: unlimited, server: same, on: [refused]}`,
        'kill',
      ).replace('round-robin', 'least-connections');
    const failed = (backoff: string): number => {
      const { attempted, ok } = runText(text(backoff), 1, { skip: false }).availability.counts;
      return attempted - ok;
    };
    // Of 400 requests, nearly all go to a server that seems idle. With 1 s each, it holds at most three at a time.
    expect(failed('0s..0s')).toBeGreaterThan(250);
    expect(failed('1s..1s')).toBeLessThanOrEqual(61);
  });

  it('ends the last attempt at attemptTimeout only with limitLast', () => {
    expect(lost(`attemptTimeout: 50ms, ${retry('limitLast: false')}`, '')).toBe(0);
    expect(lost(`attemptTimeout: 50ms, ${retry('limitLast: true')}`, '')).toBeGreaterThan(790);
  });

  it('starts a retry only within its window, and lets that retry finish after it', () => {
    const client = (within: string): string => `attemptTimeout: 1s, ${retry(`within: ${within}`)}`;
    expect(lost(client('1s'), 'pause', 'concurrency: 1000')).toBeGreaterThan(180);
    expect(lost(client('1010ms'), 'pause', 'concurrency: 1000')).toBe(0);
    expect(printScenario(compiled(system(client('1s'), '')))).toContain('within: 1s');
  });

  it.each([
    [
      'a store',
      '{kind: replicated-store, instances: 3, consensus: raft}',
      'faults: [{kill: nodes of target, at: 10s, for: 2s}]',
    ],
    ['an external service', '{kind: external, latency: 5ms, outages: [{at: 10s, for: 2s}], duringOutage: error}', ''],
  ])('applies the window for retries to calls of %s', (_, target, faults) => {
    const failed = (within: string): number => {
      const text = `duration: 30s
services:
  web: {kind: pool, serviceTime: 1ms, concurrency: 1000, calls: [{target: target, timeout: 15s, attemptTimeout: 500ms, retry: {attempts: 100, backoff: 200ms..200ms, jitter: false, budget: unlimited, within: ${within}}}]}
  target: ${target}
clients: {users: {target: web, arrivals: {constant: 20/s}, timeout: 16s, retry: none}}
${faults}`.replace('kind: pool,', 'kind: pool, instances: 1,');
      const { attempted, ok } = runText(text, 1).availability.counts;
      return attempted - ok;
    };
    expect(failed('14s')).toBe(0);
    expect(failed('500ms')).toBeGreaterThan(20);
  });

  it('warns if a timeout can never be retried', () => {
    expect(warningsOf(system(retry(''), '')).join()).toContain('never retried');
    for (const client of [`attemptTimeout: 3s, ${retry('')}`, retry('on: [refused]'), ''])
      expect(warningsOf(system(client, ''))).toEqual([]);
  });
});

describe('health checks with a schedule for each server', () => {
  const checks = (keys: string): string => `healthChecks: {every: 1s, timeout: 1s, unhealthyAfter: 4, ${keys}}`;

  // The seconds until the server is left out, with up to one interval before the first check.
  it.each([
    ['kill', 'countFrom: end', 7],
    ['kill', 'countFrom: end, failWhenRefused: true', 3],
    ['kill', 'countFrom: end, failWhenRefused: true, everyInTransition: 100ms', 0.3],
    ['kill', 'connectOnly: true', 4],
    ['pause', 'countFrom: end, failWhenRefused: true', 7],
    ['pause', 'connectOnly: true', 16.5],
  ])('after a %s, %s loses requests for %d s', (fault, keys, seconds) => {
    const found = lost('retry: none', fault, `concurrency: 1000, ${checks(keys)}`) / 10;
    expect(found).toBeGreaterThanOrEqual(seconds);
    expect(found).toBeLessThanOrEqual(seconds + 1.2);
  });

  it('is printed, like the keys of retries', () => {
    const client = `attemptTimeout: 1s, connectTimeout: 1s, ${retry('on: [reset], server: same, jitter: false, limitLast: true, backoffAfter: refusal')}`;
    const pool = `${checks('countFrom: end, connectOnly: true, everyWhileUnhealthy: 9s')}, outlierEjection: {nginx: {ignoreAborts: true}}`;
    const scenario = compiled(system(client, 'kill', pool));
    expect(compiled(printScenario(scenario).replace(/^name:.*\n/, ''))).toEqual(scenario);
  });
});
