/** The watchdog of a lab, with a worker and a clock that the test drives. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';

/** The page is compiled for browsers only, so the type checker of the tests must not follow this import. */
const MODULE = '../../src/playground/page/lab/guarded-engine.ts';

class SilentWorker {
  static last: SilentWorker;
  isEnded = false;
  onmessage!: (event: { data: object }) => void;
  constructor() {
    SilentWorker.last = this;
  }
  postMessage(): void {}
  terminate(): void {
    this.isEnded = true;
  }
}

beforeEach(
  () => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }).stubGlobal('Worker', SilentWorker),
);
afterEach(() => void vi.useRealTimers().unstubAllGlobals());

it('counts silence only after the worker has started', async () => {
  const { startGuardedEngine } = await import(MODULE);
  const script = { code: '', linesBefore: 1 };
  const answer = startGuardedEngine({ text: '', script, engineCode: new Blob([]), onLog() {} }).ask('runLab', 0, 1);
  vi.advanceTimersByTime(60_000);
  expect(SilentWorker.last.isEnded).toBe(false);
  SilentWorker.last.onmessage({ data: {} });
  vi.advanceTimersByTime(6000);
  await expect(answer).rejects.toThrow('stopped after 5 s without progress');
});

it('names a slow computer as a possible cause, and gives the same code more time in its next run', async () => {
  const { startGuardedEngine } = await import(MODULE);
  const script = { code: '', linesBefore: 1 };
  for (const [text, seconds] of [
    ['slow', 5],
    ['slow', 20],
    ['slow', 80],
    ['edited', 5],
  ] as const) {
    const answer = startGuardedEngine({ text, script, engineCode: new Blob([]), onLog() {} }).ask('runLab', 0, 1);
    SilentWorker.last.onmessage({ data: {} });
    vi.advanceTimersByTime(1000 * seconds);
    expect(SilentWorker.last.isEnded).toBe(false);
    vi.advanceTimersByTime(1000);
    await expect(answer).rejects.toThrow(new RegExp(`after ${seconds} s .*computer may be slow.* ${4 * seconds} s`));
  }
});
