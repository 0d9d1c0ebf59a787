import { expect, it, vi } from 'vitest';
import { type Finished, reportJournaledRuns } from '../../../../src/host/commands/parts/journal-notices.ts';

const NOTHING = { runs: 0, seconds: 0 };

/** What is said of a journal of 5 runs wanted, with these finished ones in it. */
function told(finished: Partial<Finished>, resume = false): string {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const rest = { own: NOTHING, others: NOTHING, foreign: [], bytes: 1000, there: 0, wanted: 5 };
  reportJournaledRuns({ file: 'runs.jsonl', ...rest, ...finished }, { version: '2.0.0', engine: 'e' }, resume);
  const text = write.mock.calls.map(([line]) => line).join('');
  write.mockRestore();
  return text;
}

it('says nothing of a journal that is new, or of runs that are soon made again', () => {
  expect(told({})).toBe('');
  expect(told({ own: { runs: 5, seconds: 3 }, there: 5 })).toBe('');
  expect(told({ others: { runs: 5, seconds: 3 } })).toBe('');
});

it('names what is there and not taken up', () => {
  const minutes = { runs: 4, seconds: 90 };
  expect(told({ own: minutes, there: 4 })).toMatch(/has 4 of these 5 runs already, .*: --resume reuses them\n$/);
  expect(told({ others: minutes })).toMatch(
    /keeps 4 finished runs of other scenarios or settings, which took 1 min 30 s/,
  );
  expect(told({ others: minutes }, true)).toMatch(
    /^--resume: none of the 4 finished runs in runs\.jsonl can be reused/,
  );
});

it.each([false, true])('names the build that wrote last (resume: %s)', (resume) => {
  expect(told({ foreign: [{ build: 'fivenines 1.9.0', records: 4, isLast: true }] }, resume)).toBe(
    'runs.jsonl has 4 finished runs from fivenines 1.9.0. They are kept but not reused: ' +
      'this is fivenines 2.0.0 (engine e), whose results may differ\n',
  );
});

it('names earlier builds at --resume only, and at most three', () => {
  const foreign = ['A', 'B', 'C', 'D', 'E'].map((build) => ({ build, records: 1, isLast: false }));
  expect(told({ foreign })).toBe('');
  expect(told({ foreign }, true)).toContain('from D and 1 finished run from E and more from 2 other builds.');
});
