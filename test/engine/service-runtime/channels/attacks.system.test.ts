import { describe, expect, it } from 'vitest';
import { failedOf } from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';
import { observe, pool, store } from './systems.ts';

const CLIENT = 'users: {target: db, arrivals: {poisson: 20/s}, keys: {uniform: 3}}';

function attack(faults: string, protection: string, consensus = 'raft') {
  const rest = `faults: [${faults}]\nsecurity: {traffic: {db: ${protection}}}\nverify: {logs: true, linearizability: true}`;
  const { violated, metrics } = observe(
    store(rest, {
      duration: '12s',
      client: CLIENT,
      service: `${consensus === 'chain' ? 'replication' : 'consensus'}: ${consensus}`,
    }),
  );
  return { violated, believed: metrics['security.db.believed'], rejected: metrics['security.db.rejected'] };
}

const VOTES = '{isolate: all nodes, clients: false, at: 1s, for: 8s}, {forge: all nodes, at: 1s, for: 8s}';

describe.each([
  ['forged votes', 'raft', VOTES, 'election-safety'],
  ['forged promises', 'multi-paxos', VOTES, 'election-safety'],
  ['forged writes', 'raft', '{forge: [users@a, all nodes], what: write, at: 1s, for: 2s}', 'linearizability'],
  [
    'altered entries',
    'raft',
    '{alter: leader of db, messages: raft/append, count: 1, at: 1s, for: 2s}',
    'state-machine-agreement',
  ],
  ['altered replies', 'chain', '{alter: all nodes, messages: store/response, at: 1s, for: 2s}', 'linearizability'],
])('%s in %s', (_, consensus, faults, invariant) => {
  it(`are believed without authentication, and violate ${invariant}`, () => {
    const { violated, believed, rejected } = attack(faults, 'none', consensus);
    expect(violated).toContain(invariant);
    expect([believed > 0, rejected]).toEqual([true, 0]);
  });

  it.each(['mutual-tls', 'hmac'])('are rejected with %s', (protection) => {
    const { violated, believed, rejected } = attack(faults, protection, consensus);
    expect([violated, believed, rejected > 0]).toEqual([[], 0, true]);
  });
});

describe('TLS without client certificates', () => {
  it('stops replays, but not an outsider who calls a server', () => {
    expect(attack('{replay: all nodes, at: 1s, for: 1s}', 'tls').believed).toBe(0);
    expect(attack(VOTES, 'tls').violated).toContain('election-safety');
  });
});

describe('at a pool', () => {
  it('replayed requests are served again', () => {
    const served = (rest: string): number => observe(pool(rest), 'attempt').seen.length;
    const replay = 'faults: [{replay: [users@a, all nodes], messages: pool/request, count: 5, at: 1s, for: 9s}]';
    expect(served(replay) - served('')).toBeGreaterThan(7);
    expect(served(`${replay}\nsecurity: {traffic: {web: hmac}}`)).toBe(served(''));
  });

  it.each(['none', 'tls'])('altered replies lose requests with %s, and have that cause', (protection) => {
    const { run, causes } = observe(
      pool(`faults: [{alter: n1, at: 1s, for: 5s}]\nsecurity: {traffic: {web: ${protection}}}`),
    );
    expect(failedOf(run)).toBeGreaterThan(20);
    expect(causes).toEqual(['message attack']);
  });
});
