import fc from 'fast-check';
import Papa from 'papaparse';
import { describe, expect, it } from 'vitest';
import { csvField, replaceHidden } from '../../src/core/sanitize-text.ts';

describe('replaceHidden', () => {
  it.each([
    ['a family', '👩\u200d👩\u200d👧'],
    ['Persian', 'می\u200cخواهم'],
    ['Sinhala', 'ශ්\u200dරී'],
    ['Scotland', '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}'],
    ['Hebrew', 'שלום'],
  ])('leaves %s as it is spelt', (_, text) => {
    expect(replaceHidden(text)).toBe(text);
  });

  it('drops what moves the cursor, turns the line or hides words', () => {
    expect(replaceHidden('a\u0000b\u001b[2Jc\u202ed\u2066e\u200ff\ufeffg\u2028h\ud83di')).toBe('ab[2Jcdefghi');
    expect(replaceHidden('raft\u{e0068}\u{e0069}, 🏴\u202e')).toBe('raft, 🏴');
  });

  it('puts something else in their place if told', () => {
    expect(replaceHidden('a\u0007\tb', (character) => (character === '\t' ? ' ' : '·'))).toBe('a· b');
  });
});

const readBack = (text: string): string =>
  (Papa.parse(`x,${csvField(text)}`, { delimiter: ',', newline: '\r\n' }).data as string[][])[0][1];

describe('a field of CSV', () => {
  it.each([
    '=1+1',
    '+x',
    '-1+2',
    '@SUM(A1)',
    '\tx',
    '\rx',
    '\n=x',
    '\0x',
    '＝1+1',
    '＋x',
    '-',
    '-2ppm',
    '=HYPERLINK("http://localhost/","x")',
  ])('%j is text to a spreadsheet', (text) => {
    expect(readBack(text)).toBe(`'${text}`);
  });

  it('leaves numbers alone, as text too, and missing values empty', () => {
    expect([-1.5, '-1.5', '+3', '-2e-7', 0, true, null, undefined, ''].map(csvField)).toEqual([
      '-1.5',
      '-1.5',
      '+3',
      '-2e-7',
      '0',
      'true',
      '',
      '',
      '',
    ]);
  });

  it('reads back as what it was, but for the apostrophe', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect([text, `'${text}`]).toContain(readBack(text));
      }),
      { seed: 4, numRuns: 300 },
    );
  });
});
