/** The data file of docs/speed.md, whose rows are replaced one by one, and the summary on that page. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
// @ts-expect-error: benchmarks are plain modules
import { summaryOf, updated } from '../../../bench/speed/write-speed.mjs';
import { PROJECT } from '../../cli/fivenines.ts';

const listed = (wanted: string) => ['ours', 'theirs'].map((subject) => ({ group: 'all', subject, wanted }));
const catalogue = (wanted = '1 ×') => ['Hold model', 'Compare'].map((title) => ({ title, rows: listed(wanted) }));
const section = (title: string, subject: string, rate: string) => ({
  title,
  conditions: 'a machine; a day',
  rows: [{ group: 'all', subject, rate, ofBaseline: '1.23 ×', rounds: 3 }],
});
const row = (title: string, subject: string, rate: string, wanted = '1 ×') =>
  [title, 'a machine; a day', 'all', subject, rate, '', wanted, '1.23 ×', '', 3].join('\t');
const rowsOf = (data: string) => data.trim().split('\n').slice(1);

describe('the measurements of speed', () => {
  const first = updated('', [section('Compare', 'theirs', '1 s'), section('Hold model', 'ours', '2 s')], catalogue());

  it('replace their older rows, in order, and leave the others', () => {
    expect(rowsOf(first)).toEqual([row('Hold model', 'ours', '2 s'), row('Compare', 'theirs', '1 s')]);
    const second = updated(
      first,
      [section('Compare', 'ours', '3 s'), section('Hold model', 'ours', '4 s')],
      catalogue(),
    );
    expect(rowsOf(second)).toEqual([
      row('Hold model', 'ours', '4 s'),
      row('Compare', 'ours', '3 s'),
      row('Compare', 'theirs', '1 s'),
    ]);
    expect(updated(second, [], catalogue())).toBe(second);
  });

  it('have the rows and targets of the catalogue', () => {
    expect(rowsOf(updated(first, [], catalogue('2 ×').slice(1)))).toEqual([row('Compare', 'theirs', '1 s', '2 ×')]);
  });

  it('are the same on the page as in the data file', () => {
    const read = (path: string) => readFileSync(join(PROJECT, path), 'utf8');
    expect(read('docs/speed.md')).toContain(summaryOf(read('docs/validation/speed.tsv')));
  });
});
