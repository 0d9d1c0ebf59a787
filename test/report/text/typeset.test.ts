import { describe, expect, it } from 'vitest';
import { createPaint, plain, typesetBlocks, wrap } from '../../../src/report/text/typeset.ts';

const FAMILY = '👩\u200d👩\u200d👧';

describe('plain', () => {
  it('leaves families and Persian words together', () => {
    expect(plain(`${FAMILY} می\u200cخواهم`)).toBe(`${FAMILY} می\u200cخواهم`);
  });

  it('cuts between characters, at the columns that they take', () => {
    expect(plain('abcdef', 6)).toBe('abcdef');
    expect(plain('abcdefg', 6)).toBe('abcde…');
    expect(plain(FAMILY.repeat(3), 5)).toBe(`${FAMILY}${FAMILY}…`);
    expect(plain('負荷分散', 8)).toBe('負荷分散');
    expect(plain('負荷分散', 6)).toBe('負荷…');
  });

  it('takes no letter with marks piled up on it, and nothing that moves the cursor', () => {
    expect(plain(`ab${'\u0301'.repeat(1000)}c`)).toBe('a…');
    expect(plain('a\u001b[2Jb\u202e')).toBe('a[2Jb');
  });
});

describe('wrap', () => {
  it('breaks between words', () => {
    expect(wrap('one two three', 7)).toEqual(['one two', 'three']);
  });

  it('keeps numbers whole, and with their units, in plain spaces', () => {
    expect(wrap('and 19,157 retries', 8)).toEqual(['and', '19,157', 'retries']);
    expect(wrap('some 99.9 % of 4 min 58 s', 8)).toEqual(['some', '99.9 %', 'of', '4 min 58 s']);
    expect(wrap('within ± 12 ms', 9)).toEqual(['within', '± 12 ms']);
  });

  it('takes no word for a unit', () => {
    expect(wrap('4 seeds', 5)).toEqual(['4', 'seeds']);
    expect(wrap('of 12 monkeys', 6)).toEqual(['of 12', 'monkeys']);
  });
});

describe('a table', () => {
  const linesOf = (names: string[]) =>
    typesetBlocks(
      [
        {
          columns: [
            { title: 'Names', kind: 'text' },
            { title: 'n', kind: 'number' },
          ],
          rows: names.map((name) => [name, '1']),
          nameWidth: 16,
        },
      ],
      createPaint(false),
      80,
    )[0]
      .slice(1)
      .map((line) => line.replace(/ +1$/, ' | 1'));

  it('cuts a long name, unless another row would read the same', () => {
    expect(linesOf(['1. burst, crash of db', '2. burst, crash of web', '3. outage of a whole zone'])).toEqual([
      '  1. burst, | 1',
      '    crash of db',
      '  2. burst, | 1',
      '    crash of web',
      '  3. outage of a … | 1',
    ]);
  });

  it('breaks such a name if it is one word', () => {
    expect(linesOf(['checkout-service-east', 'checkout-service-west'])).toEqual([
      '  checkout-servi | 1',
      '    ce-east',
      '  checkout-servi | 1',
      '    ce-west',
    ]);
  });
});
