import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { WorkerPool } from '../../../../src/host/campaigns/threads/worker-pool.ts';
import { PROJECT, temporaryFolder } from '../../../cli/fivenines.ts';

type Built = typeof import('../../../../src/host/campaigns/threads/worker-pool.ts');
const { openWorkerPool } = (await import(
  pathToFileURL(join(PROJECT, 'dist/host/campaigns/threads/worker-pool.js')).href
)) as Built;

interface Told {
  readonly say: string;
  /** A file that says whether it was done before. */
  readonly once?: string;
}

let pool: WorkerPool<Told, string>;
const open = (threads: number) => {
  pool = openWorkerPool(pathToFileURL(join(import.meta.dirname, 'worker.mjs')), { threads, plugins: [] });
  return pool;
};
const warnings = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});

afterEach(async () => {
  await pool.close();
  warnings.mockClear();
});

describe('a pool of threads', () => {
  it('answers every task, however few threads there are', async () => {
    const { run } = open(2);
    const words = ['a', 'b', 'c', 'd', 'e'];
    expect(await Promise.all(words.map((say) => run({ say }, say).answer))).toEqual(words);
  });

  it('passes on what a task throws, and goes on', async () => {
    const { run } = open(1);
    await expect(run({ say: 'throw' }, 'it').answer).rejects.toThrow(new RangeError('no such thing'));
    await expect(run({ say: 'throw a function' }, 'it').answer).rejects.toThrow('uncloneable');
    expect(await run({ say: 'hello' }, 'it').answer).toBe('hello');
    expect(warnings).not.toHaveBeenCalled();
  });

  it('gives the task of a thread that died to another, and says so', async () => {
    const { run } = open(1);
    const once = join(temporaryFolder(), 'done');
    expect(await run({ say: 'exit', once }, 'the run with seed 7').answer).toBe('the second time');
    expect(warnings).toHaveBeenCalledExactlyOnceWith(
      'the thread for the run with seed 7 ended with exit code 3; retrying on a new thread',
    );
  });

  it('says which task it was that no thread survives, and goes on', async () => {
    const { run } = open(1);
    const dies = run({ say: 'exit' }, 'the run with seed 7').answer;
    const after = run({ say: 'hello' }, 'it').answer;
    await expect(dies).rejects.toThrow('the thread for the run with seed 7 ended twice with exit code 3');
    expect(await after).toBe('hello');
  });

  it('ends a thread whose task is given up, and keeps how far it was', async () => {
    const { run } = open(1);
    const interrupt = new AbortController();
    const endless = run({ say: 'run for ever' }, 'it', interrupt.signal);
    const after = run({ say: 'hello' }, 'it').answer;
    await vi.waitUntil(() => endless.progress() > 0, { timeout: 60_000 });
    interrupt.abort();
    await expect(endless.answer).rejects.toBe(interrupt.signal.reason);
    expect(endless.progress()).toBe(0.5);
    expect(await after).toBe('hello');
  });

  it('asks tasks to end early, those to come as well', async () => {
    const { run, stop } = open(1);
    const words = [run({ say: 'run on' }, 'it').answer, run({ say: 'run on' }, 'it').answer];
    stop();
    words.push(run({ say: 'run on' }, 'it').answer);
    expect(await Promise.all(words)).toEqual(['run on', 'run on', 'run on']);
  });
});
