import { describe, expect, it } from 'vitest';
import { backupFamily, type RunBackups } from '../../../../src/engine/measure/backups/backup-metrics.ts';
import { sectionOf } from '../../../../src/engine/measure/metric-family.ts';
import { expectWithin } from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';
import { observe, pool, store } from './systems.ts';

describe('compression', () => {
  it('takes CPU time from the server, and leaves small messages alone', () => {
    const [plain, compressed] = ['', 'compression: {web: zlib}'].map(
      (rest) => observe(pool(rest, { service: 'responseSize: 950kB' })).metrics,
    );
    // 10 ms at 95 MB/s, beside 1 ms of work.
    expectWithin('CPU', compressed['services.web.utilization'] / plain['services.web.utilization'], 11, 0.02);
    expectWithin('ratio', compressed['compression.web.ratio'], 2.743, 0.01);
    const small = observe(pool('compression: {web: zlib}', { service: 'requestSize: 100B, responseSize: 100B' }));
    expect(small.metrics).toMatchObject({ 'compression.web.ratio': 1, 'compression.web.cpuTime': 0 });
  });

  it('keeps the order of a stream, though a small message needs no work', () => {
    const client = 'big: {target: db, arrivals: {poisson: 20/s}, valueSize: 2MB}';
    const { seen, violated } = observe(store('compression: {db: zlib}', { client, duration: '5s' }), 'message');
    const latest = new Map<string, number>();
    for (const each of seen) {
      if (each.kind !== 'message' || each.type !== 'deliver' || each.message.kind === 'store/request') continue;
      expect(each.id).toBeGreaterThan(latest.get(`${each.from} ${each.to}`) ?? -1);
      latest.set(`${each.from} ${each.to}`, each.id);
    }
    expect(latest.size).toBeGreaterThan(4);
    expect(violated).toEqual([]);
  });

  it('can be limited to snapshots', () => {
    const service = 'consensus: raft, options: {snapshotEvery: 20, snapshotKeep: 0}';
    const client =
      'big: {target: db, arrivals: {poisson: 20/s}, mix: {write: 1}, valueSize: 10kB, keys: {uniform: 50}}';
    const sizes = (rest: string, kind: string): number => {
      const text = store(`faults: [{crash: a follower of db, at: 1s, for: 8s}]\n${rest}`, {
        service,
        client,
        duration: '20s',
      });
      const sent = observe(text, 'message').seen.flatMap((each) =>
        each.kind === 'message' && each.message.kind === kind ? each.bytes : [],
      );
      return Math.max(...sent);
    };
    const only = 'compression: {db: {codec: lz4, ratio: 10, messages: snapshots}}';
    expectWithin('snapshot', sizes(only, 'raft/install-snapshot'), sizes('', 'raft/install-snapshot') / 10, 0.1);
    expect(sizes(only, 'store/request')).toBeGreaterThan(10_000);
  });

  it('makes backups smaller and faster, up to the speed of the codec', () => {
    const backup = (codec: string): Record<string, RunBackups> => {
      const backups = `backups: {db: {size: 10GB, full: 1h, bandwidth: 50MB/s, compression: ${codec}}}`;
      const text = store(backups, { duration: '1h' }).replace('every: 1s', 'every: 1min');
      return sectionOf(observe(text).run, backupFamily) as Record<string, RunBackups>;
    };
    expect(backup('none').db.job).toMatchObject({ busySeconds: 200, transferredBytes: 1e10 });
    expect(backup('{codec: zstd, ratio: 4}').db.job).toMatchObject({ busySeconds: 50, transferredBytes: 2.5e9 });
    expectWithin('zlib', backup('zlib').db.job?.busySeconds, 1e10 / 95e6, 0.001);
  });
});
