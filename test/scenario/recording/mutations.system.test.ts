/** A damaged file gets a reading or an error with its line. It never crashes the reader or gives a load that is no number. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { renderLoad } from '../../../src/report/recording/render-load.ts';
import type { Recording } from '../../../src/scenario/files/recording/read-recording.ts';
import { lines, loadText } from './load-text.ts';
import { SAMPLES } from './samples.ts';

const FILES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(Object.entries(SAMPLES).map(([name, [text]]) => [name, text])),
  // A shorter day, to keep the test quick.
  'azure-functions-2019': lines(
    'HashOwner,HashApp,HashFunction,Trigger,1,2,3',
    'o,a,f,http,60,0,120',
    'o,a,g,http,6,6,6',
  ),
  'plain rates': lines('time,rate', '0,10', '60,20', '120,0'),
  counts: lines(
    'minute;note;visits',
    '2026-03-02 16:00;"a";700',
    '2026-03-02 16:01;"b";800',
    '2026-03-02 16:02;"c";900',
  ),
  timestamps: lines('timestamp', '1772443800.5', '1772443801.25', '1772443803.5'),
};

type Mutation = (text: string) => string;

const place = fc.noBias(fc.nat(9_999)).map((n) => n / 10_000);
const at = (length: number, share: number): number => Math.floor(length * share);
const splice = (text: string, share: number, removed: number, added: string): string =>
  text.slice(0, at(text.length, share)) + added + text.slice(at(text.length, share) + removed);
const onRows =
  (change: (rows: string[]) => string[]): Mutation =>
  (text) =>
    change(text.split('\n')).join('\n');

const JUNK = [
  '"',
  '\r',
  '\n',
  ',',
  ';',
  '\t',
  ' ',
  '\\',
  '#',
  '[',
  ']',
  '{',
  '}',
  '<',
  '&',
  '-',
  '.',
  ':',
  '0',
  'e99',
  'null',
  '9'.repeat(400),
  '\uFEFF',
  'ü',
];
const cut = place.map(
  (share): Mutation =>
    (text) =>
      text.slice(0, at(text.length, share)),
);
const quote = place.map(
  (share): Mutation =>
    (text) =>
      splice(text, share, 0, '"'),
);
const loneReturns = fc.constant<Mutation>((text) => text.replaceAll('\n', '\r'));
const units = fc.constant(onRows(([header, ...rows]) => [header, header.replace(/[^,;\t]+/g, '(s)'), ...rows]));
const anyMutation = fc.oneof(
  {
    arbitrary: fc.tuple(place, fc.nat(12), fc.constantFrom('', ...JUNK)).map(
      ([share, removed, added]): Mutation =>
        (text) =>
          splice(text, share, removed, added),
    ),
    weight: 6,
  },
  place.map((share) => onRows((rows) => rows.toSpliced(at(rows.length, share), 1))),
  place.map((share) => onRows((rows) => rows.toSpliced(at(rows.length, share), 0, rows[at(rows.length, share)]))),
  cut,
  quote,
  loneReturns,
  units,
);

/** Reads the text and checks that the outcome is one of the two. */
const outcomeOf = (text: string) => {
  const loaded = loadText(text);
  const { recording, problems } = loaded;
  expect(recording === undefined).toBe(problems.length > 0);
  for (const problem of [...problems, ...loaded.warnings]) {
    const [, line, message] = /^(\d+): (.*)$/s.exec(problem) ?? [];
    expect(Number(line)).toBeGreaterThanOrEqual(1);
    expect(Number(line)).toBeLessThanOrEqual(text.split(/\r\n?|\n/).length);
    expect(message).toMatch(/\w/);
  }
  if (recording !== undefined && recording.times.length > 0) {
    const { times, rates = [] } = recording;
    expect([...times, ...rates].every((value) => value >= 0 && Number.isFinite(value))).toBe(true);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(renderLoad({ file: 'x', recording, written: [], hints: [] }, { color: false, width: 80 })).toContain('Span');
  }
  return loaded;
};

/** Counted from the first request: a damaged row that a filter leaves out no longer marks the start. */
const shapeOf = ({ times, rates }: Recording) => ({ times: times.map((time) => time - times[0]), rates });

const RUNS = Number(process.env.MUTATION_RUNS ?? 60);

describe.each(Object.entries(FILES))('a mutated sample of %s', (_, text) => {
  it('gives a load, or an error with a line', () => {
    fc.assert(
      fc.property(fc.array(anyMutation, { minLength: 1, maxLength: 3 }), (mutations) => {
        outcomeOf(mutations.reduce((mutated, mutate) => mutate(mutated), text));
      }),
      { seed: 32, includeErrorInReport: true, numRuns: RUNS },
    );
  });

  it('keeps its load or says why not, after a stray quote, lone CRs or a row of units', () => {
    const original = loadText(text);
    fc.assert(
      fc.property(fc.oneof({ arbitrary: quote, weight: 8 }, loneReturns, units), (mutate) => {
        const mutated = mutate(text);
        const { recording, warnings } = outcomeOf(mutated);
        // A quote within a filtered value changes the data; `load` lists the row as left out.
        const left = ({ understood }: Recording) => understood.columns.filters.map((filter) => filter.left).join();
        if (recording === undefined || original.recording === undefined) return;
        if (warnings.length > original.warnings.length || left(recording) !== left(original.recording)) return;
        // Traces have one warning for all their doubts, so damage changes its text.
        if (warnings.some((warning) => /damaged or cut-off/.test(warning) && !original.warnings.includes(warning)))
          return;
        expect(shapeOf(recording), JSON.stringify(mutated.slice(0, 400))).toEqual(shapeOf(original.recording));
      }),
      { seed: 32, includeErrorInReport: true, numRuns: RUNS / 2 },
    );
  });
});
