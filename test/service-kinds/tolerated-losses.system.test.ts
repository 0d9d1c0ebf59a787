/** Systems that lose no more nodes than they tolerate. `npm run validate:combinations -- --only 'within tolerance'` draws others. */
import { describe, expect, it } from 'vitest';
import { runText } from '../engine/service-runtime/run-text.ts';

/** The users' requests that begin after `seconds` and get no answer. */
function lostAfter(seconds: number, text: string): number {
  let lost = 0;
  runText(text, 1, {
    watch: (trace) =>
      trace.subscribe('operation', ({ client, type, invokedAt }) => {
        if (client === 'users' && invokedAt > seconds * 1e6 && type !== 'invoke' && type !== 'ok') lost++;
      }),
  });
  return lost;
}

const system = (db: string, faults: string): string => `duration: 70s
services: {db: {${db}}}
clients: {users: {target: db, arrivals: {poisson: 10/s}, keys: {uniform: 1000}, mix: {read: 50%, write: 50%}}}
faults: [${faults}]`;

describe('once its failover is over, no request is lost by', () => {
  it('a sharded store whose first two replicas of a range are stopped', () => {
    const db = 'kind: sharded-store, instances: 5, ranges: 10, replicas: 5, partitioning: hash';
    expect(lostAfter(15, system(db, '{stop: db-4 and db-5, at: 5s}'))).toBe(0);
  });

  it('a sharded store whose replicas on one node have halted on a full disk', () => {
    const text = system('kind: sharded-store, instances: 3, ranges: 8', '{disk-full: db-2, at: 5s}');
    expect(lostAfter(30, text.replace('keys:', 'retry: none, keys:'))).toBe(0);
  });

  it.each([
    ['a chain', 'kind: replicated-store, instances: 3, replication: chain', 'db-1'],
    ['a chain', 'kind: replicated-store, instances: 3, replication: chain', 'db-2'],
    ['a primary with a backup', 'kind: replicated-store, instances: 2, replication: primary-backup', 'db-1'],
    ['a primary with a backup', 'kind: replicated-store, instances: 2, replication: primary-backup', 'db-2'],
    ['a sharded store', 'kind: sharded-store, instances: 3, ranges: 8, driver: {interval: 5s}', 'db-2'],
  ])('%s (%s) in which %s can send but not receive', (_, db, node) => {
    expect(lostAfter(45, system(db, `{one-way-partition: [rest, ${node}], at: 5s}`))).toBe(0);
  });

  it.each(['crash', 'pause'])('a file system whose writer has met a %s while it held leases', (fault) => {
    const text = `duration: 70s
services:
  db: {kind: file-system, instances: 5, blocks: 60, blockSize: 1MB, lease: 20s, heartbeat: {every: 1s, staleAfter: 4s}}
  web: {kind: pool, instances: 2, serviceTime: 1ms, concurrency: 100, healthChecks: {}, calls: [{target: db, write: true}]}
clients: {users: {target: web, arrivals: {poisson: 10/s}, keys: {uniform: 50}, timeout: 3s}}
faults: [{crash: db-5, at: 9s}, {${fault}: web-1, at: 10s}]`;
    expect(lostAfter(22, text)).toBeGreaterThan(0);
    expect(lostAfter(40, text)).toBe(0);
  });
});

it.each(['chubby', 'zookeeper'])(
  'workers with %s find a leader whichever replica of their store is paused',
  (election) => {
    for (const replica of [1, 2, 3]) {
      const { elections } = runText(
        `duration: 3min
services:
  locks: {kind: replicated-store, instances: 3, consensus: raft, options: {heartbeatInterval: 300ms}, stateMachine: lock-service}
  workers: {kind: worker-group, instances: 2, store: locks, election: ${election}}
faults: [{pause: locks-${replica}, at: 5s}, {crash: leader of workers, at: 15s}]`,
        1,
        { timeline: true },
      );
      expect(elections?.workers.timeline?.spans.at(-1)).toMatchObject({ state: 'leads', endSeconds: 180 });
    }
  },
);
