/** The work that follows the runs of a search: shrinking a failure, or testing the checks of a pass. Signals and timers get through. */

import { setImmediate } from 'node:timers/promises';
import { type Context, createContext, runInContext } from 'node:vm';
import type { SystemSearchOptions } from '../../../search/protocols/search/search-chunk.ts';
import type { SystemReport } from '../../../search/protocols/search/search-system.ts';
import type { Shrinking } from '../../../search/protocols/search/shrink-schedule.ts';
import type { SystemDefinition } from '../../../search/protocols/system.ts';
import { silentChecks, type TimeLimit } from '../../../search/protocols/vacuity/silent-checks.ts';

let context: Context | undefined;

const timeLimit: TimeLimit = (work, seconds) => {
  context ??= createContext();
  context.work = work;
  try {
    return runInContext('work()', context, { timeout: 1000 * seconds });
  } catch (error) {
    if ((error as NodeJS.ErrnoException | undefined)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return 'stopped';
    throw error;
  }
};

export async function shrinkWithPauses(
  work: Shrinking<SystemReport>,
  onProgress?: (steps: number) => void,
): Promise<SystemReport> {
  let shortest = Infinity;
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
    shortest = Math.min(shortest, step.value);
    onProgress?.(shortest);
    await setImmediate();
  }
}

/** Adds the checks that never object to the gaps of a pass. It never fails. */
export async function withSilentChecks<Passed extends { readonly neverOccurred?: readonly string[] }>(
  passed: Passed,
  system: SystemDefinition,
  options: SystemSearchOptions & { readonly runs: number },
  shouldStop: () => boolean,
): Promise<Passed> {
  const work = silentChecks(system, options, timeLimit);
  try {
    for (;;) {
      const { done, value } = work.next(shouldStop());
      if (done) return { ...passed, neverOccurred: [...value, ...(passed.neverOccurred ?? [])] };
      await setImmediate();
    }
  } catch {
    // These runs may lie outside the bounds of an exploration, where the definition need not work.
  }
  return passed;
}
