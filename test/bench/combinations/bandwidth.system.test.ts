/** The property of bandwidths holds for runs with limits, and fails if the same runs are judged by lower ones. */
import { describe, expect, it } from 'vitest';
import { withinBandwidth } from '../../../bench/combinations/properties/bandwidth.ts';
import { type Outcome, simulate } from '../../../bench/combinations/simulate.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';

function scenarioOf(limits: string, rest: string) {
  const text = `name: test\nduration: 30s\nwarmup: 3s\ntopology: {nodes: 4, ${limits}}\n${rest}`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

const disks = (rate: number): string => `node: {disk: {bandwidth: ${rate}MB/s}}`;
const links = (rate: number): string => `links: {same-zone: {bandwidth: ${rate}MB/s}}`;
const details = (outcome: Outcome): string => JSON.stringify(withinBandwidth(outcome));

const RANGES = 'services: {db: {kind: sharded-store, ranges: 8, data: 80MB}}\nfaults: [{wipe: n2, at: 1s, for: 2s}]';
const BURST = `services: {db: {kind: replicated-store, consensus: raft, nodes: n1..n3}}
clients: {users: {target: db, arrivals: {constant: 2/s}, mix: {write: 100%}, valueSize: 1MB}}`;
const BACKUPS = `services: {db: {kind: replicated-store, consensus: raft, nodes: n1..n3}}
backups: {db: {size: 50MB, full: 10s, restore: {decide: 0s}}}
faults: [{delete-data: nodes of db, at: 16s, detect: 1s}]`;
const FILES = `services:
  files: {kind: file-system, blocks: 40, blockSize: 4MB, heartbeat: {every: 1s, staleAfter: 2s, deadAfter: 3s}}
faults: [{crash: n4, at: 1s}]`;

describe('the property of bandwidths', () => {
  it.each([
    ['the disk of n2', disks, RANGES, 9],
    ['the link from', links, RANGES, 9],
    ['the link from', links, BURST, 5],
    ['the backups of db', disks, BACKUPS, 2],
    ['a restore of db', links, BACKUPS, 2],
    ['the copies of files', disks, FILES, 1],
  ])('holds for %s, and fails with less bandwidth (%#)', (what, limit, rest, lower) => {
    const outcome = simulate(scenarioOf(limit(10), rest), 1);
    expect(withinBandwidth(outcome)).toEqual([]);
    expect(details({ ...outcome, scenario: scenarioOf(limit(lower), rest) })).toContain(what);
  });
});
