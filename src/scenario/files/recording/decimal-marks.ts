/**
 * Which of `.` and `,` stands before decimals. `1.250` is 1.25 in English and 1250 in German, and `1,250` the other way
 * round; `2.5`, `0.125` and `1.234.567` can be read in one way only and settle it for the whole file. Tables whose columns are
 * parted by commas come from where the point is the decimal mark.
 */
import type { DecimalMark } from '../../../workload/arrivals/recording-options.ts';

type Mark = '.' | ',';
const other = (mark: Mark): Mark => (mark === '.' ? ',' : '.');
const MARKS = { point: '.', comma: ',' } as const;

export interface DecimalMarks {
  /**
   * The text with a plain point and without marks between thousands; as it is where that cannot be. `open` is its mark if it
   * may part thousands as well: then it has been taken for the decimal one.
   */
  read(text: string): { readonly text: string; readonly open?: Mark; readonly contradicts?: boolean };
  /** Known by now; undefined where nothing has settled it. */
  known(): Mark | undefined;
}

/** Between groups of three digits, these part thousands in any language. */
const GROUPS = /(?<=\d)['\u2019 \u00a0\u2009\u202f](?=\d{3}(?!\d))/g;
const NUMBER = /^([+-]?)(\d[\d.,]*|[.,]\d+)(.*)$/s;

const grouped = (digits: string, mark: Mark): boolean =>
  (mark === '.' ? /^[1-9]\d{0,2}(\.\d{3})+$/ : /^[1-9]\d{0,2}(,\d{3})+$/).test(digits);

/** `separator`: what parts the columns. */
export const createDecimalMarks = (separator: string, told?: DecimalMark): DecimalMarks => {
  let decimal: Mark | undefined = told === undefined ? (separator === ',' ? '.' : undefined) : MARKS[told];

  /** `digits` have one kind of mark or both. */
  const plain = (digits: string): { text: string; open?: Mark; contradicts?: boolean } => {
    const last: Mark = digits.lastIndexOf('.') > digits.lastIndexOf(',') ? '.' : ',';
    const both = digits.includes(other(last));
    const several = digits.indexOf(last) !== digits.lastIndexOf(last);
    const [whole, fraction] = [digits.slice(0, digits.lastIndexOf(last)), digits.slice(digits.lastIndexOf(last) + 1)];
    if (!both && grouped(digits, last)) {
      if (!several && decimal === undefined) return { text: `${whole}.${fraction}`, open: last };
      if (!several && decimal === last) return { text: `${whole}.${fraction}` };
      if (decimal === last) return { text: digits, contradicts: true };
      decimal = other(last);
      return { text: digits.replaceAll(last, '') };
    }
    if (several || (both && !grouped(whole, other(last)))) return { text: digits };
    if (decimal === other(last)) return { text: digits, contradicts: true };
    decimal = last;
    return { text: `${whole.replaceAll(other(last), '') || '0'}.${fraction || '0'}` };
  };

  return {
    read(text) {
      const match = NUMBER.exec(text.replace(GROUPS, ''));
      if (match === null) return { text };
      const [, sign, digits, rest] = match;
      if (!/[.,]/.test(digits)) return { text: sign + digits + rest };
      const read = plain(digits);
      return { ...read, text: sign + read.text + rest };
    },
    known: () => decimal,
  };
};
