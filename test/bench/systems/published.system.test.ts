import { describe, expect, it } from 'vitest';
import type { StoredSchedule } from '../../../src/search/protocols/schedule/schedule.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { replaySystem } from '../../../src/testing/check/replay-system.ts';

interface PublishedBug {
  readonly broken: SystemDefinition;
  readonly fixed: SystemDefinition;
  readonly proof: StoredSchedule;
}

const { PUBLISHED_BUGS }: { PUBLISHED_BUGS: PublishedBug[] } = await import(
  new URL('../../../bench/systems/published/bugs.mjs', import.meta.url).href
);

describe.each(PUBLISHED_BUGS)('the published bug $broken.name', ({ broken, fixed, proof }) => {
  it('has a schedule that proves it, and that the fixed version passes', () => {
    expect(() => replaySystem(broken, proof)).toThrow(`${proof.property} is violated`);
    replaySystem(fixed, proof);
  });
});
