/** Lines of a draft. A value is either read from the input or marked as assumed. */
import { murmur3 } from '../../core/hash.ts';

export const ASSUMED = '# assumed';

export const assumed = (line: string, why?: string): string =>
  `${line}  ${ASSUMED}${why === undefined ? '' : `: ${why}`}`;

/** `source` names the field of the input. */
export const from = (line: string, source: string): string => `${line}  # ${source}`;

export const commentedOut = (lines: readonly string[]): string[] => lines.map((line) => `# ${line}`);

export const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);

/** Nothing if there are no lines. */
export const section = (key: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [`${key}:`, ...indent(lines)];

/** `key: value` for each value that is defined. */
export const pairs = (values: Readonly<Record<string, string | number | undefined>>): string[] =>
  Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : [`${key}: ${value}`]));

export const inBraces = (values: Parameters<typeof pairs>[0]): string => `{${pairs(values).join(', ')}}`;

/** A time within a period that depends only on the name, so that changes do not coincide and a later import moves none. */
export const offsetFor = (name: string, periodDays: number): string =>
  `${1 + ((murmur3(name) >>> 0) % (periodDays * 24 * 60))}min`;
