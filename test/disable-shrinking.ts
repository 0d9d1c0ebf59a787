import fc from 'fast-check';
import { onTestFinished } from 'vitest';

/** Until the current test ends, every check reports its first counterexample without shrinking it. */
export function disableShrinking(): void {
  const before = fc.readConfigureGlobal();
  fc.configureGlobal({ ...before, endOnFailure: true });
  onTestFinished(() => fc.configureGlobal(before));
}
