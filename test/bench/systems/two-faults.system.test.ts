import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { StoredSchedule } from '../../../src/search/protocols/schedule/schedule.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { replaySystem } from '../../../src/testing/check/replay-system.ts';

interface PublishedBug {
  readonly broken: SystemDefinition;
  readonly fixed: SystemDefinition;
  readonly proof: StoredSchedule;
}

const indexOf = (folder: string): Promise<Record<string, PublishedBug[]>> =>
  import(new URL(`../../../bench/systems/published/two-faults/${folder}/bugs.mjs`, import.meta.url).href);

const { OPEN_BUGS } = await indexOf('open');
const { HELD_OUT_BUGS } = await indexOf('held-out');

/** The fixed version skips some steps of the proof, and warns of that. */
function verdictOf(system: SystemDefinition, proof: StoredSchedule): string {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  try {
    replaySystem(system, proof);
    return 'passes';
  } catch (error) {
    const { message } = error as Error;
    return /\S+ is violated/.exec(message)?.[0] ?? message.split('\n')[0];
  }
}

describe.each([...OPEN_BUGS, ...HELD_OUT_BUGS])('the two-fault bug $broken.name', ({ broken, fixed, proof }) => {
  it('has a schedule that proves it, and that the fixed version passes', () => {
    expect(verdictOf(broken, proof)).toBe(`${proof.property} is violated`);
    expect(verdictOf(fixed, proof)).toBe('passes');
  });
});
