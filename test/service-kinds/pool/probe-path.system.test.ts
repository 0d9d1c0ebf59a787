import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { assembleResult } from '../../../src/simulation/assemble-result.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';

/** `db` is dead throughout, and `ads` is down for the second half. */
const shop = (probe: string): string => `duration: 100s
warmup: 2s
services:
  edge: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: web, share: 50%}]}
  web:
    kind: pool
    instances: 2
    serviceTime: 1ms
    calls:
      - {target: cache, share: 30%}
      - {target: db, write: true, share: 10%, timeout: 50ms}
      - {target: ads, required: false}
  cache: {kind: replicated-store, replication: quorum, instances: 3}
  db: {kind: replicated-store, replication: primary-backup, instances: 2}
  ads: {kind: external, latency: 1ms, outages: [{at: 50s, for: 1h}]}
clients:
  users: {target: edge, arrivals: {constant: 10/s}, retry: none}
  probes: {kind: probe, target: edge, every: 500ms, timeout: 400ms, retry: none, ${probe}}
faults: [{crash: nodes of db, at: 0s}]`;

describe('a probe through several tiers', () => {
  it.each([
    ['write', 0],
    ['db', 0],
    ['all', 0],
    ['[read, write to db]', 0],
    ['read from cache', 1],
    ['ads', 1],
  ])('with the path %s sees an availability of %i, and users go their own way', (path, expected) => {
    compiled(shop(`path: ${path}`));
    const { time, requests } = runText(shop(`path: ${path}`)).availability;
    expect(time).toBe(expected);
    expect(Math.abs((requests ?? 0) - 0.95)).toBeLessThan(0.025);
  });

  it('without a path makes each call by its share, which the summary says', () => {
    const result = runText(shop(''));
    expect(Math.abs((result.availability.time ?? 0) - 0.95)).toBeLessThan(0.05);
    const assembled = assembleResult(compiled(shop('')), [{ result, wallSeconds: 0 }], {
      version: '0',
      interrupted: false,
      text: '',
      overrides: [],
    });
    const summary = renderSummary(assembled, { color: false, width: 500 }).replace(/\s/g, ' ');
    expect(summary).toMatch(
      /Only some probes make these calls, unless you set their path: web \(50(\.0)? %\), read from cache \(15(\.0)? %\) and write to db \(5(\.0+)? %\)/,
    );
    expect(summary).toContain('degraded by a failed optional call');
  });

  it.each([
    ['write to cache', 'no request to edge leads to a call that matches "write to cache"'],
    ['wirte', '"wirte" is neither a service nor a kind of call'],
    ['[]', 'the path is empty'],
  ])('refuses the path %s', (path, message) => {
    expect(messagesOf(shop(`path: ${path}`))).toEqual([message]);
  });
});

describe('an optional call', () => {
  it('degrades the responses for which it fails', () => {
    const metrics = metricsOf(
      summarize([
        runText(`duration: 100s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: ads, required: false}]}
  ads: {kind: external, latency: 1ms, outages: [{at: 10.05s, for: 25s}]}
clients: {users: {target: web, arrivals: {constant: 10/s}}}`),
      ]),
    );
    expect(
      ['availability.requests', 'pools.web.degraded', 'pools.web.degradedShare'].map((name) => metrics.get(name)),
    ).toEqual([1, 250, 0.25]);
  });
});
