/** Numbers as dashboards display them: `120`, `1.2K`, `1.2K req/s`, `300 ops/min`, `45 ms`. */

export interface DisplayedNumber {
  /** Without its unit, but multiplied by a prefix such as K. */
  readonly number: number;
  /** The seconds over which a rate is counted; absent for a plain number; `other` for a unit that is not load. */
  readonly unit?: number | 'other';
}

const MISSING = /^(?:|-|null|nan|n\/a|na|none|undefined|no data)$/i;
const CELL = /^\+?(\d+\.?\d*(?:[eE][+-]?\d+)?|\.\d+)\s*(.*)$/s;
const PREFIXES: Readonly<Record<string, number>> = { '': 1, k: 1e3, K: 1e3, M: 1e6, Mil: 1e6, Bil: 1e9 };
const THINGS = 'req|reqs|requests|ops|op|c|rd|wr|io|evts?|msgs?|rec|rows|calls|hits|r|q|t';
const UNIT = new RegExp(
  `^(Mil|Bil|[kKM]|) ?(?:(?:${THINGS})?/ ?(s|sec|m|min|h|d)|(?:req|[rqtcowem]|io)p([sm])|req|reqs|requests)?$`,
);
const SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600, d: 86_400 };

/** How exports write that they have no value. */
export const isMissing = (text: string): boolean => MISSING.test(text);

/** `text` has a decimal point and no thousands separators. Undefined if it does not begin with a number. */
export const cellValue = (text: string): DisplayedNumber | undefined => {
  const [, digits, rest] = CELL.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const unit = UNIT.exec(rest);
  if (unit === null) return /^[\p{L}%°/ ]{1,8}$/u.test(rest) ? { number: Number(digits), unit: 'other' } : undefined;
  const [, prefix, slashed, abbreviated] = unit;
  const number = Number(digits) * PREFIXES[prefix];
  const span = (slashed ?? abbreviated)?.[0];
  return span === undefined ? { number } : { number, unit: SECONDS[span] };
};
