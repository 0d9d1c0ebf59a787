/** A number with a unit, within bounds. */
import type { Range } from '../../core/parameters.ts';
import { YEAR } from '../../core/time.ts';
import { formatBytes, formatCount, formatDuration, formatShare } from '../../core/units/format-quantity.ts';
import type { Parsed } from '../../core/units/messages.ts';
import { parseSignedDuration } from '../../core/units/parse-duration.ts';
import { type QuantityKind as CoreKind, parseQuantity } from '../../core/units/parse-quantity.ts';
import { plainNumber } from '../../core/units/split-quantity.ts';
import { messages } from '../messages.ts';
import { printLimit, printQuantity } from '../print/print-quantity.ts';
import type { Sentence } from '../problems/problem.ts';
import { spanWithin, type TreeNode } from '../yaml/tree.ts';
import { noneAs } from './none.ts';
import { expectScalar, type JsonSchema, type Shape } from './shape.ts';

/** What the decoder needs to know about each kind of quantity: its words, its parser, its natural bounds, its schema. */
export type FileQuantityKind = CoreKind | 'signed-duration';

export interface QuantityKindInfo {
  readonly what: string;
  readonly example: string;
  /** How a range of it is written. */
  readonly rangeExample: string;
  readonly parse: (text: string) => Parsed<number>;
  readonly format: (value: number) => string;
  /** The default bounds, inclusive. */
  readonly min: number;
  readonly max: number;
  readonly schema: JsonSchema;
}

/** Virtual time is exact for 285 years: durations may add up to that, and no single one comes near. */
const LONGEST = 200 * YEAR;

const withUnit = (...examples: string[]): JsonSchema => ({ type: ['string', 'number'], pattern: '\\d', examples });

/** Also accepts informal spellings of numbers. */
const written =
  (whole: boolean, parse: QuantityKindInfo['parse']): QuantityKindInfo['parse'] =>
  (text) => {
    const plain = plainNumber(text, whole);
    return plain.ok ? parse(plain.value) : plain;
  };

const kind = (
  name: CoreKind,
  what: string,
  info: Pick<QuantityKindInfo, 'example' | 'rangeExample' | 'format'> & Partial<QuantityKindInfo>,
): QuantityKindInfo => ({
  what: `${what} such as ${info.example}`,
  parse: written(name === 'integer', (text) => parseQuantity(text, name)),
  min: 0,
  max: Number.POSITIVE_INFINITY,
  schema: withUnit(info.example),
  ...info,
});

const perSecond = (value: number): string => `${formatCount(value)}/s`;

export const quantityKinds: Readonly<Record<FileQuantityKind, QuantityKindInfo>> = {
  duration: kind('duration', 'a duration', {
    example: '150ms',
    rangeExample: '1s..2s',
    format: formatDuration,
    max: LONGEST,
    schema: withUnit('150ms', '30s', '1h30m', '30d'),
  }),
  'signed-duration': kind('duration', 'a duration', {
    example: '-20ms',
    rangeExample: '-5ms..5ms',
    parse: written(false, parseSignedDuration),
    format: formatDuration,
    min: -LONGEST,
    max: LONGEST,
  }),
  share: kind('share', 'a share', { example: '10%', rangeExample: '10%..20%', format: formatShare, max: 1 }),
  rate: kind('rate', 'a rate', {
    example: '500/s',
    rangeExample: '100/s..200/s',
    format: perSecond,
    schema: withUnit('500/s', '10/min'),
  }),
  size: kind('size', 'a size', { example: '2GiB', rangeExample: '1KiB..2KiB', format: formatBytes }),
  bandwidth: kind('bandwidth', 'a bandwidth', {
    example: '10MiB/s',
    rangeExample: '1MiB/s..2MiB/s',
    format: (value) => `${formatBytes(value)}/s`,
    schema: withUnit('10MiB/s', '1Gbit/s'),
  }),
  ppm: kind('ppm', 'a rate error', {
    example: '20ppm',
    rangeExample: '10ppm..20ppm',
    format: (value) => `${value}ppm`,
    min: -1_000_000,
    max: 1_000_000,
  }),
  integer: kind('integer', 'a whole number', {
    example: '5',
    rangeExample: '1..5',
    format: formatCount,
    min: Number.MIN_SAFE_INTEGER,
    max: Number.MAX_SAFE_INTEGER,
    schema: { type: ['integer', 'string'], pattern: '\\d' },
  }),
  number: kind('number', 'a number', {
    example: '0.5',
    rangeExample: '1..2',
    format: String,
    min: -Number.MAX_VALUE,
    max: Number.MAX_VALUE,
    schema: { type: ['number', 'string'], pattern: '\\d' },
  }),
};

export interface Bounds {
  /** Inclusive, in base units. */
  readonly min?: number;
  readonly max?: number;
  /** Exclusive lower bound. */
  readonly above?: number;
}

/** Durations that may be negative are parsed with their sign. */
const signedWhere = (kind: FileQuantityKind, bounds: Bounds): FileQuantityKind =>
  kind === 'duration' && bounds.min !== undefined && bounds.min < 0 ? 'signed-duration' : kind;

/** The value, or the sentence that says what is wrong with it. */
const readQuantity = (kind: FileQuantityKind, text: string, bounds: Bounds): number | Sentence => {
  const info = quantityKinds[kind];
  const parsed = info.parse(text);
  if (!parsed.ok) return messages.badQuantity(parsed.message);
  const { value } = parsed;
  const min = Math.max(bounds.min ?? Number.NEGATIVE_INFINITY, info.min);
  const max = Math.min(bounds.max ?? Number.POSITIVE_INFINITY, info.max);
  const written = text.trim();
  if (bounds.above !== undefined && value <= bounds.above) {
    return messages.tooSmall(written, `more than ${info.format(bounds.above)}`);
  }
  if (value < min) return messages.tooSmall(written, `at least ${info.format(min)}`);
  if (value > max) return messages.tooLarge(written, `at most ${info.format(max)}`);
  return value;
};

const boundsSchema = (kind: FileQuantityKind, { min, max, above }: Bounds): JsonSchema => {
  if (kind !== 'integer' && kind !== 'number') return {};
  return {
    ...(min === undefined ? {} : { minimum: min }),
    ...(max === undefined ? {} : { maximum: max }),
    ...(above === undefined ? {} : { exclusiveMinimum: above }),
  };
};

/** In base units: microseconds, shares 0..1, per second, bytes. Durations are never negative unless `min` allows it. */
export const quantity = (kind: FileQuantityKind, bounds: Bounds = {}): Shape<number> => {
  const actual = signedWhere(kind, bounds);
  const { what, schema } = quantityKinds[actual];
  return {
    what,
    schema: () => ({ ...schema, ...boundsSchema(kind, bounds) }),
    print: (value: number) => printQuantity(kind, value),
    decode: (node, reporter) => {
      const scalar = expectScalar(node, what, reporter);
      if (scalar === undefined) return undefined;
      const read = readQuantity(actual, scalar.text, bounds);
      if (typeof read === 'number') return read;
      return reporter.report(scalar, read);
    },
  };
};

export const duration = quantity('duration');
/** A duration above 0. */
export const positive = quantity('duration', { above: 0 });
export const share = quantity('share', { min: 0, max: 1 });

/** Two values in a mapping or list, written as a range: `1s..2s` for `{min: 1s, max: 2s}`. */
export function rangeOf(node: TreeNode): string | undefined {
  const ends = node.type === 'map' ? node.entries.map(({ value }) => value) : node.type === 'list' ? node.items : [];
  const [low, high, further] = ends.map((end) =>
    end.type === 'scalar' && /^-?\d[\w.%/]{0,20}$/.test(end.text) ? end.text : '',
  );
  return low && high && further === undefined ? `${low}..${high}` : undefined;
}

/** A range of quantities: `1s..2s`. Bounds hold for both ends; min ≤ max. */
export const quantityRange = (kind: FileQuantityKind, bounds: Bounds = {}): Shape<Range> => {
  const actual = signedWhere(kind, bounds);
  const example = quantityKinds[actual].rangeExample;
  const what = `a range such as ${example}`;
  return {
    what,
    schema: () => ({ type: 'string', pattern: '\\.\\.', examples: [example] }),
    print: ({ min, max }: Range) => `${printQuantity(kind, min)}..${printQuantity(kind, max)}`,
    decode: (node, reporter) => {
      const meant = rangeOf(node);
      if (meant !== undefined) return reporter.report(node, messages.rangeInParts(node.path, meant));
      const scalar = expectScalar(node, what, reporter);
      if (scalar === undefined) return undefined;
      const dots = scalar.text.indexOf('..');
      if (dots < 0) return reporter.report(scalar, messages.notARange(scalar.text, what));
      const read = (from: number, to: number): number | undefined => {
        const written = scalar.text.slice(from, to);
        const end = readQuantity(actual, written, bounds);
        if (typeof end === 'number') return end;
        const leading = written.length - written.trimStart().length;
        return reporter.report(spanWithin(scalar, from + leading, Math.max(1, written.trim().length)), end);
      };
      const min = read(0, dots);
      const max = read(dots + 2, scalar.text.length);
      if (min === undefined || max === undefined) return undefined;
      if (min <= max) return { min, max };
      const swapped = `${scalar.text.slice(dots + 2).trim()}..${scalar.text.slice(0, dots).trim()}`;
      return reporter.report(scalar, messages.rangeBackwards(scalar.text, swapped));
    },
  };
};

/** A share, recognised by its %, or a quantity of another kind: `95%` or `50ms`, `25%` or `2`. */
export type ShareOr = { readonly share: number } | { readonly value: number };

export const shareOr = (shareBounds: Bounds, kind: FileQuantityKind, bounds: Bounds): Shape<ShareOr> => {
  const percentage = quantity('share', shareBounds);
  const other = quantity(kind, bounds);
  const what = `${other.what} or ${percentage.what}`;
  return {
    what,
    schema: () => ({ type: ['string', 'number'], pattern: '\\d' }),
    print: (amount: ShareOr) =>
      'share' in amount ? printQuantity('share', amount.share) : printQuantity(kind, amount.value),
    decode: (node, reporter) => {
      const scalar = expectScalar(node, what, reporter);
      if (scalar === undefined) return undefined;
      if (scalar.text.trim().endsWith('%')) {
        const read = percentage.decode(scalar, reporter);
        return read === undefined ? undefined : { share: read };
      }
      const read = other.decode(scalar, reporter);
      return read === undefined ? undefined : { value: read };
    },
  };
};

/** A quantity, or the word `unlimited`. Infinity for `unlimited`. */
export const orUnlimited = (kind: FileQuantityKind, bounds: Bounds): Shape<number> => {
  const limited = quantity(kind, bounds);
  return {
    what: `${limited.what} or "unlimited"`,
    schema: (definitions) => ({ anyOf: [{ enum: ['unlimited'] }, limited.schema(definitions)] }),
    print: (value: number) => printLimit(kind, value),
    decode: (node, reporter) =>
      node.type === 'scalar' && node.text === 'unlimited' ? Number.POSITIVE_INFINITY : limited.decode(node, reporter),
  };
};

/** A limit, which `unlimited` and `none` turn off. */
export const unlimitedOr = (kind: FileQuantityKind, bounds: Bounds): Shape<number> =>
  noneAs('unlimited', orUnlimited(kind, bounds));
