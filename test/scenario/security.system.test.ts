import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { readScenario } from './read-scenario.ts';

function messagesOf(rest: string): string[] {
  const text = `
name: bad
duration: 1h
services:
  db: {kind: replicated-store, consensus: raft, instances: 3, transport: datagram}
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db}, {target: bank}]}
  bank: {kind: external, latency: 1ms}
clients: {users: {target: web, arrivals: {poisson: 1/s}}}
${rest}`;
  const parsed = parseScenario({ name: 'bad', text, sha256: '' });
  return parsed.ok
    ? parsed.warnings.map(({ message }) => `warning: ${message}`)
    : parsed.problems.map(({ message }) => message);
}

const certificates = (settings: string): string => `security: {traffic: {web: tls}, certificates: {${settings}}}`;

describe('bad compression and security', () => {
  it.each([
    ['compression: {web: zsdt}', /unknown codec "zsdt"/],
    ['compression: {web: {codec: lz4, ratio: 0.5}}', /0\.5/],
    ['compression: {wbe: lz4}', /there is no service "wbe"/],
    ['compression: {bank: lz4}', /"bank" has no nodes/],
    ['compression: {web: lz4}', /^warning: compression of web has no effect: all links have unlimited bandwidth/],
    ['security: {traffic: {db: tls}}', /TLS needs streams/],
    ['security: {traffic: {db: {protocol: hmac, version: 1.2}}}', /^warning: version has no effect/],
    ['security: {certificates: {lifetime: 1d}}', /^warning: certificates has no effect: no service uses TLS/],
    [certificates('lifetime: 1d, age: 2d, renewAt: none'), /expired before the run begins/],
    [certificates('replaceAfter: 1h'), /^warning: replaceAfter has no effect/],
    [certificates('rotations: [{at: 0s, rollout: 1min}, {at: 2min}]'), /begins before the one above it has ended/],
    ['security: {access: {db: {permissions: {web: call}}}}', /"db" has no action "call"/],
    ['security: {access: {db: {permissions: {web: all, user: all}}}}', /no client or service "user"/],
    ['security: {access: {db: {permissions: {users: all}}}}', /^warning: "web" calls "db" and has no entry/],
    ['security: {access: {db: {permissions: {web: all}, via: web}}}', /"web" cannot authorize the requests to "db"/],
    ['security: {access: {db: {permissions: {web: all}, cache: 1s}}}', /^warning: cache has no effect/],
    ['security: {access: {db: {permissions: {web: all}, revoke: {users: 1s}}}}', /no permissions to revoke/],
    ['security: {access: {bank: {permissions: {web: all}}}}', /whose requests cannot be checked/],
  ])('%s', (rest, message) => {
    expect(messagesOf(rest)).toEqual([expect.stringMatching(message)]);
  });
});

const folder = fileURLToPath(new URL('../../scenarios/security/', import.meta.url));

describe('the scenarios in scenarios/security', () => {
  it.each(readdirSync(folder))('%s meets its expectations in its first run', (name) => {
    const parsed = readScenario(folder + name);
    if (!parsed.ok) throw new Error(parsed.problems[0].message);
    const { scenario } = parsed;
    const runs = [{ result: runScenario(scenario, scenario.seed), wallSeconds: 0 }];
    const { expectations } = assembleResult(scenario, runs, {
      version: '',
      engine: '',
      interrupted: false,
      text: '',
      overrides: [],
    });
    expect(expectations.length).toBeGreaterThan(2);
    expect(expectations.filter(({ pass }) => !pass)).toEqual([]);
  });
});
