import { afterEach, describe, expect, it, vi } from 'vitest';
import { interruptSignal } from '../../src/cli/interrupt.ts';

describe('interruptSignal', () => {
  const signals = ['SIGINT', 'SIGTERM'] as const;
  const before = signals.map((signal) => process.listeners(signal));
  afterEach(() => {
    vi.restoreAllMocks();
    signals.forEach((signal, i) => {
      for (const listener of process.listeners(signal)) {
        if (!before[i].includes(listener)) process.off(signal, listener);
      }
    });
  });

  it('is aborted by the first signal; a second ends the process, unless it is the same one told twice', () => {
    const now = vi.spyOn(performance, 'now').mockReturnValue(1000);
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
    const interrupt = interruptSignal();
    const [onInterrupt, onTerminate] = signals.map((signal) => process.listeners(signal).at(-1) as () => void);
    expect(interrupt.aborted).toBe(false);
    onInterrupt();
    expect(interrupt.aborted).toBe(true);
    now.mockReturnValue(1001);
    onTerminate();
    expect(exit).not.toHaveBeenCalled();
    now.mockReturnValue(2000);
    onTerminate();
    expect(exit).toHaveBeenCalledWith(130);
  });
});
