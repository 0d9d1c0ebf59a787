import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { openJournal } from '../../../src/host/campaigns/journal/journal.ts';
import { type LockOptions, lockFolder } from '../../../src/host/files/folder-lock.ts';
import { OutputFolder } from '../../../src/host/files/output/output-folder.ts';
import { temporaryFolder } from '../../cli/fivenines.ts';

const LOCK = '.fivenines.lock';
const leave = (folder: string, holder: unknown, name = LOCK) =>
  writeFileSync(join(folder, name), typeof holder === 'string' ? holder : JSON.stringify(holder));
const holderOf = (folder: string) => JSON.parse(readFileSync(join(folder, LOCK), 'utf8'));

const lock = (folder: string, options: Partial<LockOptions> = {}) =>
  lockFolder(folder, {
    command: 'fivenines run a.yaml',
    onLost(successor) {
      throw new Error(`lost to ${successor?.host}`);
    },
    ...options,
  });

/** Locks the folder, releases it, and checks that no file is left. */
async function expectTakeover(folder: string): Promise<void> {
  const taken = await lock(folder);
  expect(taken.ok).toBe(true);
  expect(holderOf(folder).process).toBe(process.pid);
  if (taken.ok) taken.release();
  expect(readdirSync(folder)).toEqual([]);
}

const running = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'ignore' });
afterAll(() => running.kill());
const ended = spawnSync(process.execPath, ['-e', '']).pid;
const here = { host: hostname(), command: 'fivenines run a.yaml' };
/** As version 0.1.0 wrote it. */
const withoutHeartbeat = { process: ended, ...here, host: 'elsewhere' };
const remote = { ...withoutHeartbeat, lease: { token: 'theirs', timeoutMs: 200, beats: 7 } };

describe('a lock of this machine', () => {
  it('lets one in at a time, and leaves nothing behind', async () => {
    const folder = join(temporaryFolder(), 'deep', 'er');
    const first = await lock(folder);
    expect(await lock(folder)).toMatchObject({ ok: false, holder: { process: process.pid, ...here } });
    if (first.ok) first.release();
    await expectTakeover(folder);
  });

  it('is respected while its holder runs', async () => {
    const folder = temporaryFolder();
    leave(folder, { process: running.pid, ...here });
    expect(await lock(folder)).toMatchObject({ ok: false, holder: { process: running.pid } });
  });

  const gone: [string, unknown][] = [
    ['a process that has ended', { process: ended, ...here }],
    ['one that was killed before it had written it', '{"process":'],
    ['a machine that crashed before it had stored it', '\0'.repeat(200)],
  ];
  // Not every system tells when a process began.
  if (existsSync('/proc/self/stat')) {
    gone.push(['one whose number is used again', { process: process.pid, ...here, began: 'long ago' }]);
  }
  it.each(gone)('is taken over from %s', async (_, holder) => {
    const folder = temporaryFolder();
    leave(folder, holder);
    // An earlier contender died in the middle of a takeover.
    leave(folder, { process: ended, ...here }, `${LOCK}~`);
    await expectTakeover(folder);
  });
});

describe('a lock of another machine', () => {
  const DAY_SECONDS = 86_400;
  const shiftTime = (file: string, seconds: number) => utimesSync(file, 0, Date.now() / 1000 + seconds);

  it('expires without heartbeats, even if that machine has its clock ahead', async () => {
    const folder = temporaryFolder();
    for (const name of [LOCK, `${LOCK}~`]) {
      leave(folder, remote, name);
      shiftTime(join(folder, name), DAY_SECONDS);
    }
    await expectTakeover(folder);
  });

  it.each([
    ['has its clock behind', remote],
    ['has the same host name', { ...remote, host: hostname(), system: 'another container' }],
  ])('is respected after a late heartbeat, even if that machine %s', async (_, holder) => {
    const folder = temporaryFolder();
    const beat = (beats: number): void => {
      leave(folder, { ...holder, lease: { ...holder.lease, beats } });
      shiftTime(join(folder, LOCK), -DAY_SECONDS);
    };
    beat(1);
    expect(await lock(folder, { onWait: () => beat(2) })).toMatchObject({ ok: false, holder: { process: ended } });
  });

  it('goes to exactly one of several contenders', async () => {
    const folder = temporaryFolder();
    leave(folder, remote);
    const locks = await Promise.all([1, 2, 3, 4].map(() => lock(folder)));
    expect(locks.filter(({ ok }) => ok)).toHaveLength(1);
    for (const each of locks) if (each.ok) each.release();
    expect(readdirSync(folder)).toEqual([]);
  });

  it('is left alone when the wait is interrupted', async () => {
    const folder = temporaryFolder();
    leave(folder, remote);
    const interrupt = new AbortController();
    await expect(lock(folder, { signal: interrupt.signal, onWait: () => interrupt.abort() })).rejects.toThrow(/abort/);
    expect(holderOf(folder)).toEqual(remote);
  });

  it('written by version 0.1.0 holds until its folder has been idle for an hour', async () => {
    const folder = temporaryFolder();
    leave(folder, withoutHeartbeat);
    shiftTime(join(folder, LOCK), -DAY_SECONDS);
    writeFileSync(join(folder, 'runs.jsonl'), '');
    shiftTime(join(folder, 'runs.jsonl'), -3000);
    expect(await lock(folder)).toMatchObject({ ok: false, holder: withoutHeartbeat });
    rmSync(join(folder, 'runs.jsonl'));
    await expectTakeover(folder);
  });
});

describe('the holder of a lock', () => {
  it('sends heartbeats while its event loop is blocked', async () => {
    const folder = temporaryFolder();
    const held = await lock(folder, { timeoutMs: 150 });
    const pause = new Int32Array(new SharedArrayBuffer(4));
    for (let i = 0; i < 6000 && holderOf(folder).lease.beats < 3; i++) Atomics.wait(pause, 0, 0, 10);
    expect(holderOf(folder).lease.beats).toBeGreaterThanOrEqual(3);
    if (held.ok) held.release();
  });

  it('changes nothing in the folder after it has lost the lock', async () => {
    const [folder, witness] = [temporaryFolder(), temporaryFolder()];
    const locks = [await lock(folder, { timeoutMs: 150 }), await lock(witness, { timeoutMs: 150 })];
    const file = join(folder, 'runs.jsonl');
    writeFileSync(file, '{"fivenines":"runs"}\n{"torn');
    const output = new OutputFolder(folder);
    if (locks[0].ok) output.hold(locks[0].check);
    const journal = openJournal(output, 'runs.jsonl', { fivenines: 'runs', version: '1', engine: 'e' }, () => {});
    rmSync(join(folder, LOCK));
    expect(() => journal.append({})).toThrow('lost to undefined');

    leave(folder, remote);
    const successors = '{"fivenines":"runs"}\n{"seed":1}\n';
    writeFileSync(file, successors);
    expect(() => journal.append({})).toThrow('lost to elsewhere');
    expect(() => output.write('result.json', '')).toThrow('lost to elsewhere');
    expect(() => output.remove('runs.jsonl')).toThrow('lost to elsewhere');
    const { beats } = holderOf(witness).lease;
    await vi.waitUntil(() => holderOf(witness).lease.beats > beats + 1, { timeout: 60_000 });
    for (const each of locks) if (each.ok) each.release();
    expect(holderOf(folder)).toEqual(remote);
    expect(readFileSync(file, 'utf8')).toBe(successors);
    expect(readdirSync(folder).sort()).toEqual([LOCK, 'runs.jsonl']);
  });
});
