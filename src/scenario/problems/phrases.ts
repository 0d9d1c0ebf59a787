/** Building blocks of the messages of the scenario layer. */
import { formatCount } from '../../core/units/format-quantity.ts';
import type { Problem, ProblemCode, Sentence } from './problem.ts';

/** Names listed in full; longer lists are cut. */
const LISTED_MAX = 12;
const QUOTED_MAX = 60;

/** `topic`: under which `fivenines list` has them all. */
export const list = (names: readonly string[], topic?: string): string => {
  if (names.length <= LISTED_MAX) return names.join(', ');
  const rest = topic === undefined ? '' : `; \`fivenines list ${topic}\` shows all`;
  return `${names.slice(0, LISTED_MAX).join(', ')}, …${rest}`;
};

export const quote = (text: string): string => `"${text.length > QUOTED_MAX ? `${text.slice(0, QUOTED_MAX)}…` : text}"`;

export const say = (
  code: ProblemCode,
  message: string,
  help: Pick<Problem, 'expected' | 'suggestion'> = {},
): Sentence => ({
  code,
  message,
  ...help,
});

export const anyOf = (names: readonly string[], topic?: string): string =>
  names.length === 1 ? quote(names[0]) : `one of ${list(names, topic)}`;

export const oneOf = (
  names: readonly string[],
  nearest?: string,
  topic?: string,
): Pick<Problem, 'expected' | 'suggestion'> =>
  nearest === undefined ? { expected: anyOf(names, topic) } : { suggestion: quote(nearest) };

/** Formats a count with thousands separators, or as a power of ten if it is very large. */
export const count = (value: number): string =>
  value < 1e12 ? formatCount(value) : value.toExponential().replace('e+', 'e');
