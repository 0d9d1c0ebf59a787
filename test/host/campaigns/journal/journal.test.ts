import { appendFileSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openFinishedRuns } from '../../../../src/host/campaigns/journal/finished-runs.ts';
import {
  type JournalHeader,
  type JournalRecord,
  openJournal,
  readLines,
} from '../../../../src/host/campaigns/journal/journal.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import type { Build } from '../../../../src/host/process/build.ts';

const fresh = (text?: string): string => {
  const file = join(mkdtempSync(join(tmpdir(), 'fivenines-')), 'runs.jsonl');
  if (text !== undefined) writeFileSync(file, text);
  return file;
};
const ABOUT = { fivenines: 'runs', version: '1', engine: 'e' } as const;

function open(file: string, about: JournalHeader & Build = ABOUT) {
  const found: [string, JournalRecord][] = [];
  const journal = openJournal(new OutputFolder(dirname(file)), 'runs.jsonl', about, (record, header) =>
    found.push([header.fivenines, record]),
  );
  return { ...journal, found };
}

describe('lines of a file', () => {
  it.each([1, 2, 3, 7, 100])('are the same, read by %i bytes at a time', (chunk) => {
    const lines = [...readLines(fresh('{"a":1}\n\n{"b":"€"}\nhalf'), chunk)];
    expect(lines.map(({ bytes, whole }) => [bytes.toString(), whole])).toEqual([
      ['{"a":1}', true],
      ['', true],
      ['{"b":"€"}', true],
      ['half', false],
    ]);
  });
});

describe('a journal', () => {
  it('gives back what was appended, and drops a last line that was cut off', () => {
    const file = fresh();
    const first = open(file);
    expect(first.found).toEqual([]);
    for (const a of [1, 2]) first.append({ a });
    appendFileSync(file, '{"a":3,"b');
    const second = open(file);
    expect(second.found).toEqual([1, 2].map((a) => ['runs', { a }]));
    second.append({ a: 4 });
    expect(readFileSync(file, 'utf8')).toBe(
      '{"fivenines":"runs","journal":4,"version":"1","engine":"e"}\n{"a":1}\n{"a":2}\n{"a":4}\n',
    );
  });

  it('holds the work of several commands, and says whose each line is', () => {
    const file = fresh();
    open(file).append({ a: 1 });
    open(file, { ...ABOUT, fivenines: 'compare' }).append({ b: 1 });
    expect(open(file).found).toEqual([
      ['runs', { a: 1 }],
      ['compare', { b: 1 }],
    ]);
  });

  it('leaves out what is outdated, and nothing else', () => {
    const file = fresh();
    open(file).append({ a: 1 });
    const journal = open(file, { ...ABOUT, fivenines: 'hunt' });
    for (const a of [1, 2]) journal.append({ a });
    journal.prune(({ a }, { fivenines }) => fivenines === 'hunt' && a === 1);
    journal.append({ a: 3 });
    expect(open(file).found.map(([command, { a }]) => [command, a])).toEqual([
      ['runs', 1],
      ['hunt', 2],
      ['hunt', 3],
    ]);
  });

  it('begins anew where not even its first line was written whole', () => {
    const file = fresh('{"fivenines":"ru');
    expect(open(file)).toMatchObject({ found: [] });
    expect(readFileSync(file, 'utf8')).toBe('{"fivenines":"runs","journal":4,"version":"1","engine":"e"}\n');
  });

  it.each(['kept', 'seed,value\n1,2\n', '{"a":1}\n'])('refuses a file that is no journal: %j', (text) => {
    const file = fresh(text);
    expect(() => open(file)).toThrow(`${file} is in the way`);
    expect(readFileSync(file, 'utf8')).toBe(text);
  });
});

describe('finished runs', () => {
  interface Run {
    readonly seed: number;
    readonly wallSeconds: number;
  }
  const placeOf = (file: string) => ({ folder: new OutputFolder(dirname(file)), name: 'runs.jsonl' });
  const openRuns = (file: string, keys: string[], resume = true) =>
    openFinishedRuns<Run>({ ...placeOf(file), about: ABOUT, keys, resume, nameOf: ({ seed }) => seed });
  const run = (seed: number): Run => ({ seed, wallSeconds: 0.5 });

  it('are reused for the same simulation, and kept for others', () => {
    const file = fresh();
    const first = openRuns(file, ['a', 'b']);
    first.append('a', run(1));
    first.append('b', run(1));
    first.append('b', run(2));
    const second = openRuns(file, ['b', 'c']);
    expect([second.find('b', 1), second.find('b', 2), second.find('a', 1)]).toEqual([run(1), run(2), undefined]);
    expect(second).toMatchObject({ own: { runs: 2, seconds: 1 }, others: { runs: 1, seconds: 0.5 } });
    second.append('c', run(1));
    expect(openRuns(file, ['a']).find('a', 1)).toEqual(run(1));
  });

  it('are neither taken up nor lost without resume, nor written twice', () => {
    const file = fresh();
    openRuns(file, ['a']).append('a', run(1));
    const before = readFileSync(file, 'utf8');
    const anew = openRuns(file, ['a'], false);
    expect([anew.find('a', 1), anew.has('a', 1)]).toEqual([undefined, true]);
    anew.append('a', run(1));
    expect(anew.find('a', 1)).toEqual(run(1));
    expect(readFileSync(file, 'utf8')).toBe(before);
  });

  it('of another engine are counted and not used, even under the same key and from a shard', () => {
    const file = fresh('{"fivenines":"runs","journal":4,"version":"1","engine":"f"}\n{"scenario":"a","seed":1}\n');
    const runs = openRuns(file, ['a']);
    expect(runs.has('a', 1)).toBe(false);
    expect(runs.foreign).toEqual([{ build: 'fivenines 1 (engine f)', records: 1, isLast: true }]);
    const merged = { ...placeOf(fresh()), about: ABOUT, keys: ['a'], resume: true, shards: [file] };
    expect(openFinishedRuns<Run>({ ...merged, nameOf: ({ seed }) => seed }).has('a', 1)).toBe(false);
  });

  it('of a newer format are left alone', () => {
    const text = '{"fivenines":"runs","journal":5,"version":"9"}\n{"scenario":"a","seed":1}\n';
    const file = fresh(text);
    const runs = openRuns(file, ['a']);
    expect(runs).toMatchObject({ own: { runs: 0 }, foreign: [{ build: 'fivenines 9', records: 1 }] });
    runs.append('a', run(1));
    expect(readFileSync(file, 'utf8').startsWith(text)).toBe(true);
    expect(openRuns(file, ['a']).find('a', 1)).toEqual(run(1));
  });
});
