/**
 * Validates a parameter value that was given as data in base units, and not read from a scenario file. For a value such
 * as `300ms`, the message says that microseconds are expected.
 */
import { nearestName } from './nearest-name.ts';
import type { Parameter, ParameterType } from './parameters.ts';

interface Expected {
  readonly what: string;
  readonly fits: (value: unknown) => boolean;
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
const isNumber = (value: unknown): value is number => typeof value === 'number' && !Number.isNaN(value);
const isText = (value: unknown): boolean => typeof value === 'string';
const isTime = (value: unknown): value is number => Number.isInteger(value);

const EXPECTED: Readonly<Record<Extract<ParameterType, string>, Expected>> = {
  boolean: { what: 'true or false', fits: (value) => typeof value === 'boolean' },
  integer: { what: 'a whole number', fits: Number.isInteger },
  number: { what: 'a number', fits: isNumber },
  share: { what: 'a share from 0 to 1', fits: (value) => isNumber(value) && value >= 0 && value <= 1 },
  duration: { what: 'whole microseconds, such as 300_000', fits: isTime },
  'duration-range': {
    what: 'whole microseconds, such as { min: 300_000, max: 600_000 }',
    fits: (value) => isRecord(value) && isTime(value.min) && isTime(value.max) && value.min <= value.max,
  },
  'random-duration': {
    what: "a distribution in microseconds, such as { kind: 'constant', value: 300_000 }",
    fits: (value) => isRecord(value) && isText(value.kind),
  },
  size: { what: 'a number of bytes', fits: isNumber },
  rate: { what: 'a number per second', fits: isNumber },
  bandwidth: { what: 'a number of bytes per second', fits: isNumber },
  ppm: { what: 'a number of parts per million', fits: isNumber },
  text: { what: 'a text', fits: isText },
  target: { what: 'a target such as "n1"', fits: isText },
};

/** Returns the end of a sentence, such as `must be true or false, not "yes"`, or undefined if the value is valid. */
export function parameterProblem(
  { type, min = -Infinity, max = Infinity }: Parameter,
  value: unknown,
): string | undefined {
  if (typeof type === 'object') {
    if (type.oneOf.some((name) => name === value)) return undefined;
    const near = nearestName(String(value), type.oneOf);
    const hint = near === undefined ? '' : `: did you mean "${near}"?`;
    return `must be one of ${type.oneOf.join(', ')}, not ${JSON.stringify(value)}${hint}`;
  }
  const { what, fits } = EXPECTED[type];
  if (!fits(value)) return `must be ${what}, not ${typeof value === 'number' ? value : JSON.stringify(value)}`;
  const ends = isRecord(value) ? [value.min, value.max] : [value];
  const beyond = ends.filter(isNumber).find((end) => end < min || end > max);
  if (beyond === undefined) return undefined;
  return `must be ${beyond < min ? `at least ${min}` : `at most ${max}`}, not ${beyond}`;
}
