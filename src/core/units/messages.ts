/** What the parsers of this folder return: the value, or one sentence saying what is wrong and what to write instead. */
export type Parsed<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly message: string };

/** The error messages for invalid quantities. Each says what is wrong and, if possible, what to write instead. */
export const messages = {
  empty: (what: string, example: string) => `expected ${what} such as ${example}`,
  tooLong: (what: string, example: string) => `too long for ${what}: expected one such as ${example}`,
  malformed: (text: string, what: string, example: string) =>
    `cannot read "${text}" as ${what}: expected one such as ${example}`,
  decimalComma: (suggestion: string) => `decimals go after a point: did you mean ${suggestion}?`,
  thousandsOrDecimals: (text: string, thousands: string, decimals: string) =>
    `"${text}" can be ${thousands} or ${decimals}: write the one that is meant`,
  missingUnit: (what: string, suggestion: string) => `${what} needs a unit: did you mean ${suggestion}?`,
  unknownUnit: (unit: string, suggestion: string | undefined, known: readonly string[]) =>
    suggestion === undefined
      ? `unknown unit "${unit}": known are ${known.join(', ')}`
      : `unknown unit "${unit}": did you mean "${suggestion}"?`,
  otherKind: (unit: string, other: string, what: string, example: string) =>
    `"${unit}" makes it ${other}: expected ${what} such as ${example}`,
  belowMicrosecond: (unit: string) => `unit "${unit}" is too fine: time counts whole microseconds, "us"`,
  noMonths: (unit: string) => `unit "${unit}" has no fixed length: write 30d for a month`,
  unitOrder: (text: string) => `units must go from large to small, each once, as in 1h30m: not "${text}"`,
  negative: (what: string) => `${what} cannot be negative`,
  tooLarge: (what: string, limit: string) => `${what} cannot be more than ${limit}`,
  tooSmall: (what: string, smallest: string) => `${what} cannot be below ${smallest} and not zero`,
  notWhole: (text: string) => `expected a whole number, not ${text}`,
  percentMissing: (text: string) => `a share cannot be more than 1: did you mean ${text}%?`,
  shareTooLarge: (text: string) => `a share cannot be more than 100%, not ${text}`,
  spacedEnds: (text: string) =>
    `each end of "${text}" must be one number with a unit, and both the same unit: for example 100/s..900/s:9`,
  spacedAlike: (text: string) => `both ends of "${text}" are the same`,
  spacedCount: (count: string, most: number) => `a range is cut into 2 to ${most} values, not ${count}`,
};
