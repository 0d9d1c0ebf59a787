/** One replica of a group, with heartbeats every 100 and a failure timeout of 1000. The group forms at time 0. */
import { describe, expect, it } from 'vitest';
import { createConfigurationService } from '../../../src/algorithms/replication/configuration/configuration.ts';
import { ReplicaGroup } from '../../../src/algorithms/replication/configuration/group.ts';
import type { GroupOptions, Member } from '../../../src/algorithms/replication/configuration/group-contract.ts';
import { resign } from '../../../src/algorithms/replication/configuration/group-leader.ts';
import { isRenewalDue, renewalsOf } from '../../../src/algorithms/replication/configuration/member-lease.ts';
import { announceShutdown } from '../../../src/algorithms/replication/configuration/role-change.ts';
import { SENTINEL_TIMER, Sentinel } from '../../../src/algorithms/replication/configuration/sentinel.ts';
import { sentinelsNeeded } from '../../../src/algorithms/replication/configuration/sentinel-election.ts';
import { RecordingHost } from '../recording-host.ts';
import { at, GROUP_TIMES, SERVICE } from './one-replica.ts';

const FIRST = { epoch: 1, term: 1, members: [0, 1, 2], by: 0 };
const constant = (value: number) => ({ kind: 'constant', value }) as const;
const delays = {
  agreementDelay: constant(30),
  shutdownDelay: constant(50),
  promotionDelay: constant(7),
  demotionDelay: constant(11),
};
type Setup = Partial<GroupOptions> & { member?: Partial<Member>; sentinels?: number[]; blank?: boolean };

function started(self: number, { member, sentinels, blank = false, ...options }: Setup = {}) {
  const host = new RecordingHost(self);
  const group = new ReplicaGroup(
    host.environment,
    { replicas: [0, 1, 2], configurationService: SERVICE, sentinels },
    { ...GROUP_TIMES, automatic: true, memberLeases: false, ...options },
    1,
    {
      ensureInitialized: () => true,
      position: () => at(8, 1),
      committed: () => at(5, 1),
      reconfigured() {},
      sponsor: ([first]) => first,
      joinRequested() {},
      successors: (positions) => [...positions.keys()],
      hasEverything: () => true,
      ...member,
    },
  );
  group.start(blank);
  const hear = (from: number, kind: string, fields: object = {}) => group.receive(from, { kind, ...fields });
  return {
    host,
    group,
    hear,
    configure: (epoch: number, term: number, members: number[], by = 0) =>
      hear(SERVICE, 'configuration/is', { configuration: { epoch, term, members, by } }),
    beacon: () => hear(0, 'group/beacon', { configuration: FIRST, sentAt: 17 }),
    heard(sentAt: number, ...peers: number[]) {
      for (const peer of peers) hear(peer, 'group/heard', { epoch: group.epoch(), sentAt });
    },
    proposals: () => host.take('configuration/propose').map(({ configuration }) => configuration),
    tick(now: number) {
      host.now = now;
      group.timeout();
    },
    leasedAt: (...times: number[]) =>
      times.map((now) => {
        host.now = now;
        return group.holdsLease();
      }),
  };
}

function formed(self: number, setup: Setup = {}) {
  const one = started(self, setup);
  one.configure(0, 0, []);
  one.configure(1, 1, [0, 1, 2]);
  one.host.take();
  return one;
}

describe('a leader', () => {
  it('holds its lease for 90 % of the timeout from the oldest of the latest acknowledged beacons', () => {
    const { heard, hear, leasedAt } = formed(0);
    heard(70, 1);
    hear(2, 'group/heard', { epoch: 0, sentAt: 70 });
    expect(leasedAt(80)).toEqual([false]);
    heard(30, 2);
    heard(10, 2);
    expect(leasedAt(929, 930)).toEqual([true, false]);
  });

  it.each<[Setup, number]>([
    [{}, 500],
    [{ selfFencing: false }, 500],
    [{ member: { waitsForEach: () => false } }, 500],
    [{ selfFencing: false, member: { waitsForEach: () => false } }, 2000],
    [{ selfFencing: false, keepSilentFor: 2700, member: { waitsForEach: () => false } }, 2700],
  ])('with %j evicts a member after more than %i of silence', (setup, limit) => {
    const { heard, tick, proposals } = formed(0, setup);
    heard(400, 1);
    heard(30, 2);
    tick(30 + limit);
    expect(proposals()).toEqual([]);
    tick(31 + limit);
    expect(proposals()).toEqual([{ epoch: 2, term: 1, members: [0, 1], by: 0 }]);
  });

  it('counts silence from a join, or from a reply in an earlier epoch', () => {
    const { host, configure, hear, tick, proposals } = formed(0);
    host.now = 300;
    configure(2, 1, [0, 1, 2, 3]);
    hear(1, 'group/heard', { epoch: 1, sentAt: 0 });
    tick(800);
    expect(proposals()).toMatchObject([{ members: [0, 1, 3] }]);
  });

  it('keeps silent members whose copies are needed', () => {
    const { tick, proposals } = formed(0, { member: { canShrinkTo: () => false } });
    tick(600);
    expect(proposals()).toEqual([]);
  });

  it('removes a leaver before it starts a transfer, and forgets both with the epoch', () => {
    const { group, hear, tick, proposals, configure } = formed(0);
    hear(1, 'group/leave', { epoch: 0 });
    hear(2, 'group/leave', { epoch: 1 });
    tick(100);
    hear(1, 'group/hand-over', { epoch: 1 });
    expect(proposals()).toMatchObject([{ members: [0, 1] }]);
    group.invite(3);
    configure(2, 1, [0, 1, 2]);
    expect([proposals(), group.others(), group.state.proposedSubsets.size]).toEqual([[], [1, 2], 0]);
  });

  it('stops its beacons after a timeout without any message, until the service answers', () => {
    const { host, tick, configure } = formed(0);
    for (let beat = 1; beat <= 12; beat++) tick(100 * beat);
    expect(host.take('group/beacon')).toHaveLength(2 * 10);
    configure(1, 1, [0, 1, 2]);
    expect(host.receivers('group/beacon')).toEqual([1, 2]);
  });

  it('needs a new term after a restart', () => {
    const { host, group, configure, proposals } = started(0);
    configure(4, 3, [0, 1]);
    expect(proposals()[0]).toEqual({ epoch: 5, term: 5, members: [0, 1], by: 0 });
    configure(5, 3, [0, 1], 1);
    expect(group.leads()).toBe(false);
    configure(6, 6, [0, 1]);
    expect(host.observed('role')).toMatchObject([
      { role: 'follower', term: 3 },
      { role: 'leader', term: 6 },
    ]);
  });

  it('hands over once the transferee has everything, and holds requests for one heartbeat', () => {
    let hasEverything = false;
    const { host, group, hear, proposals } = formed(0, { member: { hasEverything: () => hasEverything } });
    for (const [from, epoch] of [
      [2, 1],
      [2, 1],
      [1, 0],
    ])
      hear(from, 'group/hand-over', { epoch });
    expect(proposals()).toEqual([]);
    expect(host.observed('transfer')).toHaveLength(1);
    hasEverything = true;
    host.now = 20;
    group.handOver();
    expect(proposals()).toEqual([{ epoch: 2, term: 2, members: [2, 0, 1], by: 0 }]);
    host.now = 119;
    expect([group.leads(), group.isInTransfer()]).toEqual([false, true]);
    host.now = 120;
    expect(group.isInTransfer()).toBe(false);
  });

  it('aborts a transfer in a new epoch', () => {
    const { host, group, hear, configure } = formed(0, { member: { hasEverything: () => false } });
    hear(2, 'group/hand-over', { epoch: 1 });
    configure(2, 1, [0, 2]);
    expect(host.observed('transfer')).toMatchObject([{ phase: 'started' }, { phase: 'aborted', to: 2 }]);
    expect(group.state.transferee).toBeUndefined();
  });

  it('admits only an invited replica, which does not cost it the lease', () => {
    const { group, heard, proposals } = formed(0);
    heard(0, 1, 2);
    group.admit(4);
    group.invite(3);
    group.admit(3);
    expect(proposals()).toMatchObject([{ members: [0, 1, 2, 3] }]);
    expect(group.holdsLease()).toBe(true);
  });

  it('resigns only with a lease, and announces a shutdown to the Sentinels too', () => {
    const { host, group, heard } = formed(0, { memberLeases: true, delays, sentinels: [6] });
    resign(group);
    heard(0, 1, 2);
    resign(group);
    expect(host.receivers()).toEqual([SERVICE, 1, 2]);
    announceShutdown(group);
    expect(host.take()).toMatchObject([1, 2, 6].map((to) => ({ to, takes: 50 })));
  });
});

describe('a follower', () => {
  it('fails over one timeout after the last beacon, and then ignores the leader', () => {
    const { host, beacon, tick, hear, proposals } = formed(1);
    host.now = 40;
    beacon();
    tick(1039);
    expect(host.take()).toMatchObject([{ kind: 'group/heard', epoch: 1, sentAt: 17 }]);
    expect(host.timers.get(1)).toBe(1);
    tick(1040);
    beacon();
    hear(2, 'group/position', { epoch: 0 });
    expect(host.take()).toMatchObject([{ kind: 'group/inquire', to: 2 }]);
    hear(2, 'group/position', { epoch: 1, position: at(3, 1) });
    expect(proposals()).toEqual([{ epoch: 2, term: 2, members: [1, 2], by: 1 }]);
  });

  it('goes on alone in the second round, and starts the next failover afresh', () => {
    const { host, tick, proposals, configure } = formed(1);
    tick(1000);
    tick(1100);
    expect(proposals()).toMatchObject([{ members: [1] }]);
    configure(2, 2, [2, 1, 0]);
    tick(2100);
    expect(proposals()).toEqual([]);
    expect(host.observed('suspect')).toMatchObject([{ term: 1 }, { term: 2 }]);
  });

  it.each([false, true])('answers an early inquiry once it gives up, unless a beacon came between: %s', (hasBeacon) => {
    const { host, hear, tick, beacon } = formed(1);
    host.now = 999;
    hear(2, 'group/inquire', { epoch: 1 });
    expect(host.take()).toEqual([]);
    if (hasBeacon) beacon();
    tick(2000);
    tick(2100);
    expect(host.receivers('group/position')).toEqual(hasBeacon ? [] : [2]);
  });

  it.each([true, false])('withdraws at a late inquiry, and reports only a reliable position: %s', (isReliable) => {
    const { host, group, hear } = formed(1, { member: { isPositionReliable: () => isReliable } });
    host.now = 1000;
    for (const epoch of [0, 1]) hear(2, 'group/inquire', { epoch });
    expect(group.hasWithdrawn()).toBe(true);
    expect(host.take()).toMatchObject(isReliable ? [{ position: at(8, 1) }] : []);
  });

  it.each([
    [0, true],
    [2, false],
  ])('promoted by %i serves before the lease that it granted ends: %s', (by, atOnce) => {
    const { host, beacon, configure, heard, leasedAt, proposals } = formed(1);
    host.now = 40;
    beacon();
    host.now = 900;
    configure(2, 2, [1, 2], by);
    expect(proposals()).toEqual([]);
    heard(900, 2);
    expect(leasedAt(1039, 1040)).toEqual([atOnce, true]);
  });

  it.each([true, false])('with Sentinels waits for their word about its term; automatic: %s', (automatic) => {
    const { host, tick, hear } = formed(1, { sentinels: [6], automatic });
    tick(1000);
    hear(6, 'group/fail-over', { term: 0 });
    hear(6, 'group/ping');
    expect(host.take()).toMatchObject([{ kind: 'configuration/get' }]);
    for (const sentinel of [6, 7]) hear(sentinel, 'group/fail-over', { term: 1 });
    expect(host.receivers()).toEqual(automatic ? [2] : []);
  });

  it('fails over at once when the leader resigns', () => {
    const { host, group, hear, beacon } = formed(1, { sentinels: [6] });
    beacon();
    for (const from of [2, 0]) hear(from, 'group/resign', { term: 1 });
    expect(host.receivers('group/inquire')).toEqual([2]);
    expect(group.state.grantedUntil).toBe(0);
  });

  it('adds a shutdown to both of its timeouts', () => {
    const { host, group, hear, tick } = formed(1, { closedTimeout: 200 });
    host.now = 10;
    hear(0, 'group/shutdown', { term: 1, takes: 70 });
    group.disconnected(2);
    tick(30);
    expect(host.timers.get(1)).toBe(1000 + 70 - 30);
    group.disconnected(0);
    expect(host.timers.get(1)).toBe(10 + 70 + 200 - 30);
  });

  it('tells an outdated leader the configuration', () => {
    const { host, configure, beacon } = formed(1);
    configure(2, 2, [2, 1]);
    beacon();
    expect(host.take()).toMatchObject([{ to: 0, configuration: { epoch: 2 } }]);
  });

  it.each([
    [false, { kind: 'group/hand-over', to: 0 }],
    [true, { configuration: { members: [2, 1] } }],
  ])('takes over for an operator; forced: %s', (forcedSwitchover, message) => {
    const { host, group, configure } = formed(2, { forcedSwitchover });
    group.takeOver();
    expect(host.take()).toMatchObject([message]);
    expect(group.isInTransfer()).toBe(true);
    configure(2, 2, [2, 1]);
    expect(group.state.wantsToLead).toBe(false);
  });

  it.each([true, false])('joins again after its removal, unless it has asked to leave: %s', (leaves) => {
    const { host, group, configure, tick } = formed(2);
    tick(60);
    if (leaves) group.leave();
    configure(2, 1, [0, 1]);
    expect(host.take()).toMatchObject([{ to: 0, kind: leaves ? 'group/leave' : 'group/join' }]);
    expect(host.timers.get(1)).toBe(100);
  });

  it('is quiescent only while all members run and none inquires', () => {
    const { group, hear } = formed(1);
    expect(group.quiescence(() => true)).toMatchObject({ period: 100, toleratedSilence: 500 });
    expect(group.quiescence((process) => process !== 2)).toBeUndefined();
    hear(2, 'group/inquire', { epoch: 1 });
    expect(group.quiescence(() => true)).toBeUndefined();
  });
});

describe('a starting replica', () => {
  it('believes only the reply of the service to this incarnation', () => {
    const { group, hear, beacon } = started(1);
    beacon();
    hear(2, 'configuration/is', { configuration: FIRST });
    hear(SERVICE, 'configuration/is', { configuration: FIRST, incarnation: 3 });
    expect(group.epoch()).toBe(0);
  });

  it('founds the group after a timeout, or when all have registered', () => {
    const { configure, hear, tick, proposals } = started(0);
    configure(0, 0, []);
    hear(2, 'group/join', { epoch: 0 });
    tick(999);
    tick(1000);
    hear(1, 'group/join', { epoch: 0 });
    expect(proposals()).toMatchObject([{ members: [0, 2] }, FIRST]);
  });

  it('with a blank disk stays until a blank leader tells it to leave, if backups may differ', () => {
    const { group, configure, hear, proposals } = started(1, { blank: true, member: { backupsMayDiffer: () => true } });
    configure(1, 1, [0, 1, 2]);
    configure(2, 1, [0, 1, 2]);
    for (const from of [2, 0]) hear(from, 'group/leave', { epoch: 2 });
    expect(proposals()).toMatchObject([{ members: [0, 2] }]);
    expect(group.hasWithdrawn()).toBe(true);
    group.restored();
    expect(group.hasWithdrawn()).toBe(false);
  });
});

describe('a change of roles', () => {
  it.each([
    ['a failover', 1, 2, 30 + 7],
    ['a switchover', 1, 0, 50 + 7],
    ['a demotion', 0, 2, 11],
  ])('takes the time of %s', (_, self, by, delay) => {
    const { host, group, configure, tick } = formed(self, { delays });
    host.now = 200;
    configure(2, 2, [1, 2], by);
    expect(host.timers.get(1)).toBe(delay);
    tick(199 + delay);
    expect(group.epoch()).toBe(1);
    tick(200 + delay);
    expect(group.epoch()).toBe(2);
  });

  it('makes the other followers wait for the longest promotion', () => {
    const { group, configure } = formed(2, { delays });
    configure(2, 2, [1, 2]);
    expect(group.leaderSilence()).toBe(-(50 + 7));
  });

  it('does not reach a leader without leases through the service', () => {
    const { group, configure } = formed(0, { selfFencing: false });
    configure(2, 2, [1, 2], 1);
    expect(group.leads()).toBe(true);
  });
});

it.each([
  [0, 500, 450, 113, 200],
  [900, 1000, 900, 226, 300],
])(
  'with demoteAfter %i a member lease lasts %i, is used for %i and renewed from %i',
  (demoteAfter, lasts, used, due, interval) => {
    const { host, group, tick, hear, leasedAt } = formed(0, { failsafeMode: false, selfFencing: false, demoteAfter });
    tick(20);
    expect(host.take('configuration/get')).toMatchObject([{ lease: { from: 20, lasts } }]);
    host.now = 60;
    for (const from of [20, 5]) hear(SERVICE, 'configuration/is', { configuration: FIRST, lease: { from, lasts } });
    host.now = 19 + due;
    expect(isRenewalDue(group)).toBe(false);
    host.now++;
    expect(isRenewalDue(group)).toBe(true);
    expect(renewalsOf(group)).toEqual({ interval, lasts: used });
    tick(used);
    expect(host.timers.get(1)).toBe(20);
    expect(leasedAt(19 + used, 20 + used)).toEqual([true, false]);
    tick(20 + used);
    expect(host.observed('role')).toMatchObject([{ role: 'leader' }, { role: 'follower', demoted: true }]);
  },
);

describe('the configuration service', () => {
  /** Replica 0 has a lease until 340. Replica 3 is unreachable. */
  function leasing() {
    const host = new RecordingHost(SERVICE);
    const service = createConfigurationService(host.environment, [0, 1, 2], (replica) => replica !== 3);
    const propose = (by: number, epoch: number, members: number[]) =>
      service.receive(by, { kind: 'configuration/propose', configuration: { epoch, term: epoch, members, by } });
    const renew = (from: number) =>
      service.receive(from, { kind: 'configuration/get', lease: { from: 1, lasts: 300 }, incarnation: 4 });
    propose(0, 1, [0, 1, 2]);
    host.now = 40;
    renew(0);
    host.now = 100;
    host.take();
    return { host, service, propose, renew };
  }

  it('lets the first proposal wait for the leases of removed members, and does not renew those', () => {
    const { host, service, propose, renew } = leasing();
    propose(1, 2, [1, 2]);
    propose(2, 2, [2, 0, 1]);
    renew(0);
    renew(2);
    expect(host.take().map(({ lease }) => lease !== undefined)).toEqual([false, true]);
    expect(host.timers.get(1)).toBe(240);
    host.now = 340;
    service.timeout(1);
    expect(host.take()).toMatchObject([4, -1, 4].map((incarnation) => ({ incarnation, configuration: { by: 1 } })));
  });

  it.each([
    [0, 1],
    [1, 2],
  ])('after a release for term %i is in epoch %i', (term, epoch) => {
    const { service, propose } = leasing();
    propose(1, 2, [1, 2]);
    service.receive(0, { kind: 'configuration/release', term });
    expect(service.state.configuration.epoch).toBe(epoch);
  });

  it('accepts only the next epoch from a reachable proposer, whose own lease does not count', () => {
    const { host, service, propose } = leasing();
    for (const [by, epoch] of [
      [1, 1],
      [2, 3],
      [3, 2],
    ])
      propose(by, epoch, [0]);
    expect(host.receivers()).toEqual([1, 2]);
    propose(0, 2, [1]);
    expect(service.state.configuration.members).toEqual([1]);
  });
});

describe('a Sentinel', () => {
  const shutdown = { kind: 'group/shutdown', term: 1, takes: 70 };
  const news = (term: number, members: number[]) => ({
    kind: 'configuration/is',
    configuration: { epoch: 2, term, members },
  });
  it.each([
    ['a shutdown', shutdown, 1, 1070],
    ['a shutdown of an old leader', { ...shutdown, term: 0 }, 1, 1000],
    ['a shutdown that closes the connection', shutdown, 0, 10 + 70 + 200],
    ['an eviction', news(1, [0]), 1, 1000],
    ['a restart', news(2, [0]), 1, 1010],
    ['a failover', news(2, [2]), 1, 1010 + 50 + 7],
  ])('adjusts its timeout to %s at time 10', (_, message, closed, downAt) => {
    const host = new RecordingHost(6);
    const options = { ...GROUP_TIMES, ...delays, closedTimeout: 200 };
    const sentinel = new Sentinel(host.environment, {
      sentinels: [6, 7],
      quorum: 2,
      failoverTimeout: 10_000,
      configurationService: SERVICE,
      options,
    });
    const first = { kind: 'configuration/is', configuration: FIRST };
    const ask = { kind: 'sentinel/ask', term: 'configuration' in message ? message.configuration.term : 1 };
    sentinel.receive(SERVICE, first);
    host.now = 10;
    sentinel.receive(0, message);
    sentinel.disconnected(closed);
    // Without pings it would take itself for paused.
    for (host.now = 100; host.now < downAt; host.now += 100) sentinel.timeout(SENTINEL_TIMER.ping);
    for (host.now of [downAt - 1, downAt]) {
      sentinel.timeout(SENTINEL_TIMER.tick);
      sentinel.receive(7, ask);
    }
    expect(host.take('sentinel/opinion')).toMatchObject([{ isDown: false }, { isDown: true }]);
  });

  it('needs more than half of an even number', () => expect(sentinelsNeeded(4, 2)).toBe(3));
});
