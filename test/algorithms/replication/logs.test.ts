/** The update log and its shipping. An update takes 100 bytes, and a header 48. */
import { describe, expect, it } from 'vitest';
import { createAppliedState } from '../../../src/algorithms/replication/applied-state.ts';
import { type Padding, paddingFor } from '../../../src/algorithms/replication/backlog.ts';
import { createDirtyState } from '../../../src/algorithms/replication/chain/dirty-state.ts';
import { commonPrefix, termEnds } from '../../../src/algorithms/replication/common-prefix.ts';
import { promiseOf } from '../../../src/algorithms/replication/log-promises.ts';
import { createLogReceiver } from '../../../src/algorithms/replication/receive-log.ts';
import {
  handleAppended,
  handleCopied,
  keepsUp,
  resend,
  type Shipping,
  sendPadding,
  ship,
} from '../../../src/algorithms/replication/ship-log.ts';
import { newShipment } from '../../../src/algorithms/replication/shipment.ts';
import { createUpdateLog } from '../../../src/algorithms/replication/update-log.ts';
import { RecordingHost } from '../recording-host.ts';
import { appendOf, at, MACHINE, updatesOf } from './one-replica.ts';

const copyAt = (index: number, term: number) => ({ position: at(index, term), data: undefined, bytes: 250 });

function logOf(terms: number[], snapshot = 0) {
  const host = new RecordingHost();
  const log = createUpdateLog(host.environment);
  const sync = () => {
    log.flush();
    host.syncAll(log);
  };
  log.write(updatesOf(terms));
  if (snapshot > 0) log.compact(copyAt(snapshot, terms[snapshot - 1]), 0);
  sync();
  return { host, log, sync };
}

describe('an update log', () => {
  it.each([
    ['overwrite', 1, 2],
    ['snapshot', 0, 7],
  ])('does not count a sync that began before an %s', (change, first, second) => {
    const { log } = logOf([1, 1]);
    log.write(updatesOf([1], 3));
    log.flush();
    if (change === 'overwrite') log.write(updatesOf([2], 2));
    else log.install(copyAt(7, 2));
    log.flush();
    expect([log.synced(1), log.synced(2)]).toEqual([false, true]);
    expect(log.state).toMatchObject({ durable: first, dropsAt: 3 });
    log.synced(3);
    expect(log.state).toMatchObject({ durable: second, dropsAt: 0, syncing: undefined });
  });

  it('recovers what is left after a compaction and a cut', () => {
    const { host, log } = logOf([1, 2, 3, 4, 5, 6]);
    log.compact(copyAt(3, 3), 1);
    log.cut(5);
    const restarted = logOf([]).log;
    expect(restarted.recover(host.records)).toBe(false);
    expect(restarted.state).toMatchObject({
      base: at(2, 2),
      copy: copyAt(3, 3),
      durable: 5,
      updates: updatesOf([3, 4, 5], 3),
    });
    expect([1, 100, 101, 999].map((bytes) => log.from(3, 4, bytes).length)).toEqual([1, 1, 2, 2]);
  });

  it('promises its durable part until that is replaced', () => {
    const { log } = logOf([1, 2]);
    const promise = promiseOf({ kind: 'log/appended' }, { log: log.state }, 1);
    const disks = [logOf([1]), logOf([1, 1], 2), logOf([1, 2]), logOf([1, 2, 2], 3)];
    const kept = () => disks.map((disk) => promise?.isKept({ log: disk.log.state }));
    expect(kept()).toEqual([false, false, true, true]);
    log.cut(1);
    expect(kept()).not.toContain(false);
  });

  it('shows dirty reads only what is durable, also after a cut', () => {
    const { log, sync } = logOf([1, 1]);
    const newest = createDirtyState(log, MACHINE);
    log.write(updatesOf([1], 3));
    expect(newest('k')?.value).toBe(2);
    log.cut(1);
    sync();
    expect(newest('k')?.value).toBe(1);
  });

  it.each([
    [[1, 1, 1, 2], 0, 2],
    [[1, 1, 3], 0, 3],
    [[2], 0, 0],
    [[1, 1, 2], 2, 2],
    [[1, 1, 1], 3, undefined],
  ])('1 1 3 3 shares with %j, compacted up to %i, the prefix %s', (terms, snapshot, common) => {
    expect(commonPrefix(logOf([1, 1, 3, 3]).log, termEnds(logOf(terms, snapshot).log))).toBe(common);
  });
});

describe('the sender of a log of five updates', () => {
  function sender(next: number, snapshot = 0, padding?: Padding) {
    const { host, log } = logOf([1, 1, 3, 3, 3], snapshot);
    const shipping: Shipping = {
      log,
      options: { copyChunk: 100, heartbeatInterval: 1000 },
      stamp: () => 3,
      committed: () => 0,
      ready: () => log.state.durable,
      now: () => host.now,
      send: host.send,
      paddingFor: () => padding,
      copying() {},
    };
    const shipment = newShipment(next, 0);
    const link = [shipping, 1, shipment] as const;
    return {
      host,
      log,
      shipping,
      shipment,
      link,
      appended: (durable: number, more = {}) =>
        handleAppended(...link, { kind: 'log/appended', stamp: 3, durable, ...more }),
      copied: (index: number, offset: number) =>
        handleCopied(...link, { kind: 'log/copied', stamp: 3, position: at(index, 3), offset }),
    };
  }

  it('goes back to the common prefix once for all rejections of a pass', () => {
    const { host, shipment, appended } = sender(6);
    for (let i = 0; i < 2; i++) appended(4, { wants: 5, rejected: { pass: 0, ends: [at(4, 1), at(0, 0)] } });
    expect(host.take()).toMatchObject([{ before: at(2, 1), pass: 1, end: 5, wireBytes: 348 }]);
    expect(shipment.durable).toBe(2);
  });

  it('probes a diverged snapshot with an empty message', () => {
    const { host, appended } = sender(6);
    appended(0, { wants: 5, rejected: { pass: 0, ends: [at(4, 2)] } });
    expect(host.take()).toMatchObject([{ before: at(4, 3), updates: [] }]);
  });

  it('sends each chunk of a snapshot once, then the rest of the log, and a second snapshot from its start', () => {
    const { host, shipment, link, copied, appended } = sender(1, 3);
    ship(...link);
    ship(...link);
    copied(2, 250);
    for (const offset of [100, 100, 200, 250]) copied(3, offset);
    expect(host.take()).toMatchObject([
      { offset: 100, copy: undefined },
      { offset: 200 },
      { wireBytes: 98, copy: copyAt(3, 3) },
      { before: at(3, 3) },
    ]);
    expect(shipment).toMatchObject({ durable: 3, bytes: 450 });
    for (const wants of [1, 4, 5]) appended(0, { wants });
    expect(host.take()).toMatchObject([{ offset: 100 }, { before: at(4, 3) }]);
  });

  it('sends padding before the real data', () => {
    const { host, shipment, link, copied } = sender(5, 0, {
      snapshotBytes: 60,
      roundTrips: 2,
      updateBytes: 2 ** 20 + 7,
    });
    expect(sendPadding(...link, 4)).toBe(true);
    for (const offset of [30, 60]) copied(-1, offset);
    expect(host.take().map(({ wireBytes, copy }) => copy ?? wireBytes - 48)).toEqual([2 ** 20, 7, 30, 30, 100]);
    expect(shipment.bytes).toBe(2 ** 20 + 167);
  });

  it.each([
    [0, [2]],
    [4, [4]],
    [5, []],
  ])('that began at 3 and has %i acknowledged resends after %j', (durable, before) => {
    const { host, link, appended } = sender(3);
    ship(...link);
    host.take();
    host.now = 20;
    appended(durable);
    appended(0);
    host.now = 89;
    resend(...link, 70);
    expect(host.take()).toEqual([]);
    for (host.now of [90, 91]) resend(...link, 70);
    expect(host.take()).toMatchObject(before.map((index) => ({ before: { index } })));
  });

  it.each([
    [5, 90, true],
    [5, 91, false],
    [4, 21, false],
    [6, 999, true],
  ])('judges a catch-up round from time 20 that reaches %i at %i: %s', (durable, now, verdict) => {
    const { host, log, shipping, shipment } = sender(1);
    host.now = 20;
    expect(keepsUp(shipping, shipment, 70)).toBe(false);
    log.write(updatesOf([3], 6));
    host.now = now;
    shipment.durable = durable;
    expect(keepsUp(shipping, shipment, 70)).toBe(verdict);
  });
});

describe('a receiver that has applied four updates, with a snapshot at 2', () => {
  function receiving(keepsRest = true) {
    const { host, log, sync } = logOf([1, 1, 1, 1], 2);
    const applied = createAppliedState(MACHINE);
    applied.apply(log.at(4));
    const receiver = createLogReceiver(
      host.environment,
      { log, applied, stamp: () => 2, term: () => 2 },
      { acknowledged: () => 0, keepsRest: () => keepsRest },
    );
    return { host, log, sync, applied, receiver };
  }

  it.each([
    [at(6, 1), 9, 5, 4],
    [at(4, 2), 9, 4, 4],
    [at(1, 1), 2, 3, 4],
    [at(1, 1), 1, 1, 0],
    [at(2, 2), 9, 2, 0],
  ])('rejects updates after %j from a log of %i, wants %i and keeps %i', (before, end, wants, kept) => {
    const { host, log, applied, receiver } = receiving();
    expect(receiver.append(1, appendOf(before, [], { end }))).toBe(false);
    expect([host.take()[0].wants, log.last.index, applied.position.index]).toEqual([wants, kept, kept]);
  });

  it.each([
    [[1, 2], true, at(4, 2), 3],
    [[1], true, at(4, 1), 4],
    [[1], false, at(3, 1), 3],
  ])('undoes what the terms %j replace; keeps the rest: %s', (terms, keepsRest, last, value) => {
    const { log, applied, receiver } = receiving(keepsRest);
    receiver.append(1, appendOf(at(2, 1), terms));
    expect([log.last, applied.read('k')?.value, receiver.durable() <= 3]).toEqual([last, value, true]);
  });

  it('acknowledges a snapshot once, when it is durable', () => {
    const { host, sync, applied, receiver } = receiving();
    receiver.copy(1, { kind: 'log/copy', stamp: 2, position: at(7, 2), offset: 250, copy: copyAt(7, 2) });
    receiver.synced(1);
    expect(host.take()).toEqual([]);
    sync();
    receiver.synced(1);
    receiver.synced(1);
    expect(host.take()).toMatchObject([{ offset: 250 }]);
    expect([applied.position.index, receiver.durable()]).toEqual([7, 7]);
  });
});

// The replica lacks 3 of 5 simulated updates, and all skipped ones, which also take 100 bytes each.
it.each([
  [0, 0, undefined],
  [14, 0, { snapshotBytes: 0, roundTrips: 0, updateBytes: 1400 }],
  [22, 18, { snapshotBytes: 0, roundTrips: 0, updateBytes: 2200 }],
  // A snapshot of 20 updates in three chunks and a probe, then 7 updates, of which 3 are sent anyway.
  [22, 17, { snapshotBytes: 600, roundTrips: 4, updateBytes: 400 }],
  [15, 0, { snapshotBytes: 300, roundTrips: 4, updateBytes: 0 }],
])('pads a catch-up for %i skipped updates if %i are kept', (count, logKept, padding) => {
  const skipped = {
    upTo: (index: number) => (index < 3 ? { count: 0, bytes: 0 } : { count, bytes: 100 * count }),
    stateBytes: (updates: number) => 30 * updates,
  };
  expect(paddingFor(logOf([1, 1, 1, 1, 1]).log, skipped, 2, { snapshotEvery: 20, logKept, copyChunk: 250 })).toEqual(
    padding,
  );
});
