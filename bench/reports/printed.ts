/** Reads a report as its reader does: from its text, with code that shares nothing with the formatters. */

export interface PrintedNumber {
  /** In the units of result.json. */
  readonly value: number;
  /** The size of its last digit. */
  readonly step: number;
}

const UNITS: Readonly<Record<string, number>> = {
  µs: 1e-6,
  us: 1e-6,
  ms: 1e-3,
  s: 1,
  min: 60,
  h: 3600,
  d: 86_400,
  '%': 0.01,
  M: 1e6,
  G: 1e9,
  KiB: 2 ** 10,
  MiB: 2 ** 20,
  GiB: 2 ** 30,
};
const NUMBER = new RegExp(`(\\d[\\d,]*)(?:\\.(\\d+))?(e[-+]?\\d+)? ?(${Object.keys(UNITS).join('|')})?(?![a-zA-Z])`);

/** The first number of a text. Zeros at the end of a whole number may come from rounding. */
export function readNumber(text: string): PrintedNumber | undefined {
  if (/^none\b/.test(text)) return { value: 0, step: 0 };
  const [, every] = /\b1 every (.*) runs/.exec(text) ?? [];
  const runs = every === undefined ? undefined : readNumber(every);
  if (runs !== undefined) return { value: 1 / runs.value, step: runs.step / runs.value / runs.value };
  const [, grouped, fraction, exponent = '', unit] = NUMBER.exec(text) ?? [];
  if (grouped === undefined) return undefined;
  const whole = grouped.replaceAll(',', '');
  const size = UNITS[unit] ?? 1;
  const place = fraction === undefined ? (/[1-9](0*)$/.exec(whole)?.[1].length ?? 0) : -fraction.length;
  return { value: Number(`${whole}.${fraction ?? 0}${exponent}`) * size, step: Number(`1e${place}`) * size };
}

/** Availabilities are rounded down, so a printed number may be off by its whole last digit. */
export const reads = (printed: PrintedNumber | undefined, value: number): boolean =>
  printed !== undefined && Math.abs(printed.value - value) <= printed.step + 1e-9 * Math.abs(value);

/** The limit of an expectation against a printed value, as a reader would compare them. */
export function holds(expression: string, value: number): boolean {
  const [, operator, bound] = /([<>=!]=?) *(.*)$/.exec(expression) as RegExpExecArray;
  const [own, limit] = [value, (readNumber(bound) as PrintedNumber).value].map((each) => Number(each.toPrecision(13)));
  const outcomes = { '<': own < limit, '<=': own <= limit, '==': own === limit, '>=': own >= limit, '>': own > limit };
  return outcomes[operator as keyof typeof outcomes];
}

export interface PrintedExpectation {
  readonly mark: '✓' | '✗' | '?';
  /** What stands beside the expression. */
  readonly measured: string;
}

/** `summary`: the full text of a run. It cuts a long expression short. */
export function readExpectation(summary: string, expression: string): PrintedExpectation | undefined {
  for (const [, mark, printed, measured] of summary.matchAll(/^ {2}([✓✗?]) (\S+(?: \S+)*) {2,}(.*)$/gm))
    if (printed === expression) return { mark: mark as PrintedExpectation['mark'], measured };
  return undefined;
}
