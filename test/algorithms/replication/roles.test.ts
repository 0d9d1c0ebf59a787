/** The roles of primary–backup and chain replication, one replica at a time. */
import { describe, expect, it } from 'vitest';
import { chain } from '../../../src/algorithms/replication/chain/chain.ts';
import { craq } from '../../../src/algorithms/replication/chain/craq.ts';
import { primaryBackup } from '../../../src/algorithms/replication/primary-backup/primary-backup.ts';
import { optionsOf } from '../recording-host.ts';
import { appendOf, at, founded, GROUP_TIMES, oneReplica } from './one-replica.ts';

const [GROUP, DEADLINE, BATCH] = [1, 2, 3];
const SEMI = { acknowledge: 'semi-synchronous', timeout: 70 };
const START = at(0, 0);
const durable = (index: number, stamp = 1) => ({ kind: 'log/appended', stamp, durable: index });
const JOIN = { kind: 'group/join', epoch: 1, position: START, life: 5 };

describe('a primary', () => {
  it.each([
    ['synchronous', [1, 2], [0, 0, 1]],
    ['semi-synchronous', [], [0, 1, 1]],
    ['asynchronous', [], [1, 1, 1]],
  ])('%s ships to %j before its sync; answers after each copy: %j', (acknowledge, early, counts) => {
    const { host, replica, write, sync, answers, isIdle } = founded(primaryBackup, 0, { acknowledge });
    write();
    expect(host.receivers()).toEqual(early);
    sync();
    expect(host.take()).toHaveLength(2 - early.length);
    for (const peer of [1, 2]) {
      replica.receive(peer, durable(1, 0));
      expect([answers.length, isIdle()]).toEqual([counts[peer - 1], false]);
      replica.receive(peer, durable(1));
    }
    expect([answers.length, isIdle()]).toEqual([counts[2], true]);
  });

  it('gives each commit its own deadline, degrades, and waits again once a backup has caught up', () => {
    const { host, replica, write, sync, fire, answers } = founded(primaryBackup, 0, SEMI);
    const writeAt = (now: number) => {
      host.now = now;
      write();
      sync();
    };
    writeAt(10);
    writeAt(35);
    replica.receive(1, durable(1));
    fire(DEADLINE, 80);
    expect([answers.length, host.timers.get(DEADLINE)]).toEqual([1, 25]);
    fire(DEADLINE, 105);
    writeAt(110);
    expect(answers).toHaveLength(3);
    replica.receive(2, durable(3));
    writeAt(120);
    expect([answers.length, host.timers.get(DEADLINE)]).toEqual([3, 70]);
  });

  it('does not stay degraded into its next term', () => {
    const { write, sync, fire, answers, configure } = founded(primaryBackup, 0, { ...SEMI, selfFencing: false });
    write();
    sync();
    fire(DEADLINE, 70);
    configure(2, 2, [1, 0]);
    configure(3, 3, [0, 1]);
    write();
    sync();
    expect(answers).toHaveLength(1);
  });

  it('does not count a backup whose removal it has proposed', () => {
    const { replica, hear, write, sync, fire, answers } = founded(primaryBackup, 0, SEMI);
    hear(2, 'group/leave', { epoch: 1 });
    fire(GROUP, 100);
    write();
    sync();
    replica.receive(2, durable(1));
    expect(answers).toEqual([]);
    expect(replica.awaiting?.()).toBe('entry 1 to be acknowledged: not yet by 1');
  });

  it('refuses writes, but not reads, without enough recent backups', () => {
    const { host, replica, write, read, answers } = founded(primaryBackup, 0, { minBackups: 2, maxLag: 230 });
    expect(replica.quiescence?.(() => true)?.toleratedSilence).toBe(230);
    for (host.now of [230, 231]) write();
    read();
    expect(answers).toEqual([
      { status: 'not-leader', servesReads: true },
      { status: 'ok', value: null },
    ]);
  });

  it('when deposed, reports open writes as unknown and redirects held ones', () => {
    const { replica, hear, write, configure, answers } = founded(primaryBackup, 0);
    write();
    hear(2, 'group/hand-over', { epoch: 1 });
    write();
    expect(replica.pending()).toBe(2);
    configure(2, 2, [1, 2]);
    expect(answers).toEqual([
      { status: 'unknown', leader: 1 },
      { status: 'not-leader', leader: 1 },
    ]);
    expect(replica.pending()).toBe(0);
  });

  it.each([
    [{}, 0],
    [{ ...SEMI, timeout: 0 }, 0],
    [SEMI, 1],
  ])('with %j answers %i reads before a backup has its inherited log', (options, early) => {
    const { replica, sync, configure, hear, read, answers } = founded(primaryBackup, 1, options);
    replica.receive(0, appendOf(START, [1, 1]));
    sync();
    configure(2, 2, [1, 2]);
    read();
    hear(2, 'group/heard', { epoch: 2, sentAt: 0 });
    expect(answers).toHaveLength(early);
    replica.receive(2, durable(2, 2));
    expect(answers).toEqual([{ status: 'ok', value: 2 }]);
  });

  it('batches updates whenever earlier messages wait for the CPU', () => {
    const { host, write, fire } = founded(primaryBackup, 0, {}, [0, 1]);
    for (const backlog of [13, 17]) {
      host.environment.sendBacklog = () => backlog;
      write();
      write();
      expect(host.timers.get(BATCH)).toBe(backlog);
      fire(BATCH, host.now + backlog);
      expect(host.take()).toMatchObject([{ updates: [{}, {}] }]);
    }
  });

  it('drops a backup that lags', () => {
    const { host, replica, write, fire } = founded(primaryBackup, 0, { dropLaggingAfter: 150 });
    write();
    replica.receive(1, durable(1));
    for (const now of [100, 249, 250]) fire(GROUP, now);
    expect(host.take('configuration/propose')).toMatchObject([{ configuration: { members: [0, 1] } }]);
  });

  it('admits a newcomer that has caught up, and waits for it from then on', () => {
    const { host, replica, write, sync, answers, configure } = founded(primaryBackup, 0, {}, [0]);
    write();
    sync();
    host.now = 20;
    replica.receive(2, JOIN);
    for (const index of [0, 1]) replica.receive(2, durable(index));
    expect(host.take('configuration/propose')).toMatchObject([{ configuration: { members: [0, 2] } }]);
    write();
    sync();
    expect(answers).toHaveLength(1);
    host.now = 65;
    configure(2, 1, [0, 2]);
    expect(host.observed('caught-up')).toMatchObject([{ peer: 2, bytes: 200, took: 45 }]);
  });

  it('reports each time that a kept member has been silent for two timeouts', () => {
    const options = { acknowledge: 'asynchronous', selfFencing: false, keepSilentFor: 9000 };
    const { host, replica, fire } = founded(primaryBackup, 0, options, [0, 1]);
    for (const now of [2000, 2001, 2200]) fire(GROUP, now);
    expect(host.take('log/')).toHaveLength(1);
    replica.receive(1, durable(0));
    fire(GROUP, 2300);
    expect(host.observed('catch-up')).toMatchObject(['needed', 'cancelled', 'needed'].map((phase) => ({ phase })));
  });
});

describe('a backup', () => {
  it('acknowledges after its sync, applies only commits, and takes snapshots', () => {
    const { host, replica, sync, read, answers } = founded(primaryBackup, 1, { reads: 'any', snapshotEvery: 2 });
    replica.receive(2, appendOf(START, [1, 1, 1], { committed: 3 }));
    replica.receive(0, appendOf(START, [1, 1, 1, 1], { committed: 1 }));
    read();
    expect([host.take(), answers]).toMatchObject([[], [{ value: 1 }]]);
    sync();
    expect(host.take()).toMatchObject([{ to: 0, durable: 4 }]);
    for (const committed of [2, 3, 9]) replica.receive(0, appendOf(at(4, 1), [], { committed }));
    expect(host.observed('snapshot')).toMatchObject([{ index: 2 }, { index: 4 }]);
  });

  it('postpones a message of the next term, and commits only what matches the new primary', () => {
    const { replica, configure, hear } = founded(primaryBackup, 1);
    replica.receive(0, appendOf(START, [1, 1, 1]));
    replica.receive(2, appendOf(at(1, 1), [], { stamp: 2, committed: 3, end: 3 }));
    configure(2, 2, [2, 1]);
    const configuration = { epoch: 2, term: 2 };
    hear(2, 'group/beacon', { configuration, committed: at(3, 2) });
    expect(replica.status().commitIndex).toBe(1);
    hear(2, 'group/beacon', { configuration, committed: at(2, 1) });
    expect(replica.status().commitIndex).toBe(2);
  });

  it('that is semi-synchronous takes no updates after a restart until the next epoch, which it proposes once a heartbeat', () => {
    const { host, replica, configure, fire } = oneReplica(
      primaryBackup,
      1,
      { ...GROUP_TIMES, ...SEMI },
      { records: [{ kind: 'beginning' }] },
    );
    configure(1, 1, [0, 1, 2]);
    for (const now of [100, 200]) {
      replica.receive(0, appendOf(START, [1]));
      replica.receive(0, appendOf(START, [1]));
      expect(host.take('configuration/propose')).toHaveLength(1);
      fire(GROUP, now);
    }
    expect(replica.status().lastIndex).toBe(0);
    configure(2, 1, [0, 1, 2]);
    expect(replica.status().lastIndex).toBe(1);
  });
});

describe('the options of primary–backup', () => {
  const values = (changes: object) => optionsOf(primaryBackup, { ...GROUP_TIMES, ...changes });
  it.each([
    ['replicas', 2, 3, SEMI],
    ['minBackups', 2, 3, {}],
    ['failureTimeout', 300, 299, {}],
    ['maxLag', 101, 100, { minBackups: 1 }],
    ['demoteAfter', 101, 100, {}],
    ['dropLaggingAfter', 101, 100, {}],
    ['closedTimeout', 0, 200, {}],
    ['closedTimeout', 100, 99, { selfFencing: false }],
    ['closedTimeout', 1000, 1001, { selfFencing: false }],
  ])('allow %s of %i but not %i', (option, good, bad, others) => {
    expect(
      [good, bad].map((value) => primaryBackup.check?.(values({ ...others, [option]: value }), 3)?.option),
    ).toEqual([undefined, option]);
  });

  it.each([
    [{}, { linearizable: true, copiesKept: Infinity, evictsAfter: 500 }, 1, 1],
    [{ reads: 'any', minBackups: 2 }, { linearizable: false, durable: true }, 3, 1],
    [{ selfFencing: false }, { linearizable: false, durable: true }, 1, 1],
    [{ forcedSwitchover: true }, { durable: false, leasedReads: undefined }, 1, 1],
    [SEMI, { durable: false, commitsWithin: 70, acknowledgement: { copies: 2, timeout: 70 } }, 1, 5],
    [{ ...SEMI, timeout: 0, replicas: 2 }, { linearizable: true, copiesKept: 3 }, 3, 4],
  ])('%j guarantee %j', (changes, guarantees, toServe, toFailOver) => {
    expect(primaryBackup.guarantees(values(changes))).toMatchObject(guarantees);
    expect(primaryBackup.membersNeeded?.(values(changes), 6)).toEqual({ toServe, toFailOver });
  });
});

describe('a chain', () => {
  it('forwards durable updates of the predecessor, and passes acknowledgements back', () => {
    const { host, replica, sync, read, write, answers, isIdle } = founded(chain, 1);
    replica.receive(2, appendOf(START, [1, 1, 1]));
    replica.receive(0, appendOf(START, [1, 1, 1], { stamp: 0 }));
    replica.receive(0, appendOf(START, [1, 1, 1], { life: 5 }));
    replica.receive(0, appendOf(START, [1, 1]));
    expect(host.take()).toEqual([]);
    sync();
    replica.receive(2, durable(1));
    expect(host.take()).toMatchObject([
      { to: 2, updates: [{}, {}] },
      { to: 0, durable: 1 },
    ]);
    expect([isIdle(), replica.awaiting?.()]).toEqual([false, '2 to say that all after it have entry 2']);
    replica.receive(0, appendOf(START, [1]));
    expect(host.take()).toMatchObject([{ to: 0, durable: 1 }]);
    read();
    write();
    expect(answers).toMatchObject([{ leader: 2 }, { leader: 0 }]);
  });

  it('serves at its ends only during their member leases', () => {
    const [head, tail] = [founded(chain, 0), founded(chain, 2)];
    for (head.host.now of [449, 450]) head.write();
    for (tail.host.now of [449, 450]) tail.read();
    expect([head.replica.pending(), head.answers]).toEqual([1, [{ status: 'not-leader' }]]);
    expect(tail.answers).toEqual([{ status: 'ok', value: null }, { status: 'not-leader' }]);
  });

  it('asks a new predecessor for the next update, and handles what that has sent early', () => {
    const { host, replica, sync, configure, answers } = founded(chain, 2);
    replica.receive(1, appendOf(START, [1]));
    replica.receive(0, appendOf(at(1, 1), [1], { stamp: 2 }));
    configure(2, 1, [0, 2]);
    expect(host.take()).toMatchObject([{ to: 0, wants: 2 }]);
    sync();
    expect(answers).toMatchObject([{ position: at(1, 1) }, { position: at(2, 1) }]);
  });

  it('has its tail hold reads from the proposal of a successor, which it repeats once a heartbeat', () => {
    const { host, replica, read, fire, configure, answers } = founded(chain, 1, {}, [0, 1]);
    replica.receive(2, JOIN);
    expect(host.take()).toMatchObject([{ to: 2, life: 5 }]);
    replica.receive(2, durable(0));
    replica.receive(2, durable(0));
    read();
    fire(GROUP, 100);
    expect(host.take('configuration/propose')).toHaveLength(2);
    configure(2, 1, [0, 1, 2]);
    expect(answers).toEqual([{ status: 'not-leader', leader: 2 }]);
    host.take();
    fire(GROUP, 200);
    expect(host.take('log/').map(({ life }) => life)).toEqual([undefined]);
  });

  it('lets commits wait for a newcomer for half a failure timeout', () => {
    const { host, replica, write, sync, fire, answers } = founded(chain, 0, {}, [0]);
    host.now = 30;
    replica.receive(2, JOIN);
    for (const index of [0, 1]) {
      write();
      sync();
      replica.receive(2, durable(index));
    }
    write();
    sync();
    fire(GROUP, 530);
    expect(answers).toHaveLength(2);
    fire(GROUP, 531);
    expect(answers).toHaveLength(3);
  });

  it.each([
    [[0, 1, 2], 1],
    [[0, 2], 0],
  ])('of %j answers %i reads at a restarted tail, and no recovered update', (members, early) => {
    const before = founded(chain, 2);
    before.replica.receive(1, appendOf(START, [1, 1]));
    const { configure, read, answers } = oneReplica(chain, 2, GROUP_TIMES, { records: before.host.records });
    configure(1, 1, members);
    read();
    expect(answers).toHaveLength(early);
    configure(2, 1, members);
    expect(answers).toEqual([{ status: 'ok', value: 2 }]);
  });

  it.each([
    [
      1,
      [
        [1, 2],
        [1, 2],
      ],
    ],
    [2, [[2]]],
  ])('without a head has replica %i propose %j in two rounds without replies', (self, proposed) => {
    const { host, fire } = founded(chain, self);
    for (const now of [1000, 1100]) fire(GROUP, now);
    expect(host.take('configuration/propose')).toMatchObject(
      proposed.map((members) => ({ configuration: { members } })),
    );
  });
});

describe('CRAQ', () => {
  it.each([
    ['strong', 3, 1],
    ['bounded', 2, 1],
    ['bounded', 3, 3],
    ['eventual', 1, 3],
  ])(
    '%s with a bound of %i reads version %i of three, of which the tail has one',
    (consistency, versionsAhead, value) => {
      const { host, replica, sync, read, hear, answers } = founded(craq, 1, { consistency, versionsAhead });
      replica.receive(0, appendOf(START, [1, 1, 1]));
      sync();
      read('clean');
      read();
      for (const query of host.take('version/'))
        hear(query.to, 'version/is', { stamp: 1, read: query.read, committed: 1 });
      expect(answers).toMatchObject([{ value: null }, { value }]);
      expect(replica.pending()).toBe(0);
    },
  );

  it('repeats a query at each heartbeat, until its lease ends', () => {
    const { host, replica, read, fire, answers } = founded(craq, 1);
    replica.receive(0, appendOf(START, [1]));
    read();
    for (const now of [100, 200, 450]) fire(GROUP, now);
    expect(host.receivers('version/')).toEqual([2, 2, 2]);
    expect(answers).toEqual([{ status: 'not-leader', leader: 2 }]);
  });

  it.each([
    [2, 449, 1],
    [2, 450, 0],
    [1, 0, 0],
  ])('at replica %i and time %i answers %i queries', (self, now, count) => {
    const { host, hear } = founded(craq, self);
    host.now = now;
    hear(0, 'version/query', { stamp: 1, read: 4 });
    expect(host.take()).toHaveLength(count);
  });
});
