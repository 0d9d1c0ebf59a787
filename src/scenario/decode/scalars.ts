/** Shapes of scalars: keywords, strings, names and booleans. */
import type { Scalar } from '../../algorithms/state-machine/key-value-command.ts';
import { parseNumber } from '../../core/units/parse-quantity.ts';
import { messages } from '../messages.ts';
import { printText } from '../print/print-text.ts';
import { oneOrMore } from '../print/yaml-layout.ts';
import { isNothing, type ScalarNode } from '../yaml/tree.ts';
import { noneAs } from './none.ts';
import { withDeclaration } from './setting.ts';
import { expectScalar, reportWrongType, type Shape } from './shape.ts';
import { nameMeant } from './usual-words.ts';

export const text = (what: string): Shape<string> => ({
  what,
  // Unquoted `2026` or `true` is text here, and a number or boolean to a schema validator.
  schema: () => ({ type: ['string', 'number', 'boolean'] }),
  print: printText,
  decode: (node, reporter) => expectScalar(node, what, reporter)?.text,
});

/** `true` or `false`, and their other spellings in YAML 1.2 (§10.3.2). `none` is false. */
export const trueOrFalse: Shape<boolean> = noneAs('false', {
  what: 'true or false',
  schema: () => ({ type: 'boolean' }),
  print: String,
  decode: (node, reporter) => {
    const scalar = expectScalar(node, 'true or false', reporter);
    if (scalar === undefined) return undefined;
    if (/^(?:true|True|TRUE)$/.test(scalar.text)) return true;
    if (/^(?:false|False|FALSE)$/.test(scalar.text)) return false;
    return reporter.report(scalar, messages.notTrueOrFalse(scalar.text));
  },
});

/** One word out of a closed list. `what` names the list in messages: `kind of service`. `valuesKnownAs`: the usual words of each. */
export const choice = <const T extends string>(
  what: string,
  names: readonly T[],
  valuesKnownAs: Readonly<Record<string, string | undefined>> = {},
): Shape<T> => ({
  what: names.length === 1 ? names[0] : `one of ${names.join(', ')}`,
  schema: () => withDeclaration({ enum: names }, { valuesKnownAs }),
  print: printText,
  decode: (node, reporter) => {
    const scalar = expectScalar(node, names.length === 1 ? names[0] : `one of ${names.join(', ')}`, reporter);
    if (scalar === undefined) return undefined;
    const found = names.find((name) => name === scalar.text);
    if (found === undefined) {
      const known = names.map((name) => ({ name, knownAs: valuesKnownAs[name] }));
      reporter.report(scalar, messages.unknownName(what, scalar.text, nameMeant(scalar.text, known), names));
    }
    return found;
  },
});

/** Names go into targets, metrics and file names: no spaces, dots or slashes, and nothing that objects inherit. */
const NAME = /^[A-Za-z0-9][A-Za-z0-9_-]{0,63}$/;

/** For a JSON Schema. */
export const NAME_PATTERN = NAME.source;

/** Whether `text` may name something in a scenario. */
export const isName = (text: string): boolean => NAME.test(text) && !(text in {});

/**
 * One expression or a list of them, kept as written with their places: nodes, zones, targets. `what` with its article:
 * `a node or a list of nodes`.
 */
export const references = (what: string): Shape<readonly ScalarNode[]> => ({
  what,
  schema: () => {
    const one = { type: ['string', 'number'] };
    return { anyOf: [one, { type: 'array', items: one }] };
  },
  print: (names: string | readonly string[]) => oneOrMore([names].flat().map(printText)),
  decode: (node, reporter) => {
    if (node.type === 'map' || isNothing(node)) return reportWrongType(node, what, reporter);
    if (node.type === 'scalar') return [node];
    const items = node.items.map((item) => expectScalar(item, what, reporter));
    return items.filter((item) => item !== undefined);
  },
});

/** A value that a store holds: a number if it is written like one and not quoted, else a text. */
const NUMBER = /^-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?$/;

const readScalar = ({ text, plain }: ScalarNode): number | string => {
  if (!plain || !NUMBER.test(text)) return text;
  const parsed = parseNumber(text);
  return parsed.ok ? parsed.value : text;
};

/** A number or a text. */
export const scalarValue: Shape<number | string> = {
  what: 'a number or a text',
  schema: () => ({ type: ['number', 'string'] }),
  decode: (node, reporter) => {
    const scalar = expectScalar(node, 'a number or a text', reporter);
    return scalar && readScalar(scalar);
  },
};

/** Like `scalarValue`, or `null` for an empty key. The value is boxed, because undefined means a decoding error. */
export const scalarOrNothing: Shape<{ readonly value: Scalar }> = {
  what: 'a number, a text or null',
  schema: () => ({ type: ['number', 'string', 'null'] }),
  decode: (node, reporter) => {
    if (node.type === 'scalar' && isNothing(node) && node.text !== '') return { value: null };
    if (node.type !== 'scalar' || isNothing(node)) return reportWrongType(node, 'a number, a text or null', reporter);
    return { value: readScalar(node) };
  },
};
