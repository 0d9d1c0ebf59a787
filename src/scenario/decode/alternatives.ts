/** Parts of a file that can be written in several forms: short or long, of one kind or another, or `none`. */
import { messages } from '../messages.ts';
import { entryOf, isNothing, keyIn } from '../yaml/tree.ts';
import { isNone, NONE, NONE_SCHEMA } from './none.ts';
import { type Field, optional } from './record.ts';
import { choice } from './scalars.ts';
import { scopesOf, tryDecoding } from './scope.ts';
import { withDeclaration } from './setting.ts';
import { expectMap, type JsonSchema, printWith, reportWrongType, type Shape } from './shape.ts';
import { suggestKey } from './suggest-key.ts';

const OTHER_WORDS_FOR_NONE = NONE.knownAs.split(' ');

/** A short form (a scalar) or a long one (a mapping or list): `short` decodes scalars, `long` everything else. */
export const either = <A, B>(short: Shape<A>, long: Shape<B>): Shape<A | B> => {
  const what = `${short.what}, or ${long.what}`;
  return {
    what,
    schema: (definitions) => ({ anyOf: [short.schema(definitions), long.schema(definitions)] }),
    print: (value) => printWith(typeof value === 'object' ? long : short, value),
    decode: (node, reporter) => {
      if (isNothing(node)) return reportWrongType(node, what, reporter);
      return node.type === 'scalar' ? short.decode(node, reporter) : long.decode(node, reporter);
    },
  };
};

/**
 * A mapping whose only key says what it is: `{poisson: 200/s}`, `{uniform: 1ms..2ms}`. `what` names the list in
 * messages: `kind of arrivals`.
 */
export const oneKey = <T>(what: string, variants: Readonly<Record<string, Shape<T>>>): Shape<T> => {
  const names = Object.keys(variants);
  const expected = `a mapping with one ${what}: ${names.join(', ')}`;
  return {
    what: expected,
    schema: (definitions) => ({
      oneOf: names.map(
        (name): JsonSchema => ({
          type: 'object',
          additionalProperties: false,
          required: [name],
          properties: { [name]: variants[name].schema(definitions) },
        }),
      ),
    }),
    decode: (node, reporter) => {
      const map = expectMap(node, expected, reporter);
      if (map === undefined) return undefined;
      let failed = false;
      for (const written of map.entries) {
        if (names.includes(written.key.text)) continue;
        const fields = Object.fromEntries(names.map((name) => [name, optional(variants[name], '')]));
        scopesOf(reporter).push({ map, fields });
        const hint = suggestKey(written, reporter);
        scopesOf(reporter).pop();
        reporter.report(written.key, messages.unknownVariant(what, written.key.text, hint, names));
        failed = true;
      }
      const [entry, second] = map.entries;
      if (entry === undefined) reporter.report(map, messages.oneOfNeeded(what, names));
      else if (second !== undefined && !failed) reporter.report(second.key, messages.onlyOneOf(what, entry.key.text));
      if (failed || entry === undefined) return undefined;
      return variants[entry.key.text].decode(entry.value, reporter);
    },
  };
};

/** The `kind` field of one variant of a `byKind` mapping. */
export const kindField = <const K extends string>(kind: K, kinds: readonly string[], doc: string): Field<K> => ({
  what: `one of ${kinds.join(', ')}`,
  required: true,
  schema: () => withDeclaration({ const: kind, description: doc }, { knownAs: 'type' }),
  print: () => kind,
  decode: (node) => (node === undefined ? undefined : { value: kind }),
});

/**
 * A mapping whose `kind` selects one of `variants`, each of which has a `kindField`. If `kind` is missing, `guess`
 * infers it from the keys, so that the rest can still be checked.
 */
export const byKind = <T, K extends string>(
  what: string,
  example: string,
  variants: Readonly<Record<K, Shape<T>>>,
  guess: (keys: readonly string[]) => K,
  kindsKnownAs: Readonly<Record<string, string | undefined>>,
): Shape<T> => {
  const kinds = Object.keys(variants) as K[];
  const kindShape = choice(what, kinds, kindsKnownAs);
  return {
    what: example,
    schema: (definitions) => ({
      anyOf: kinds.flatMap((kind) => {
        const schema = variants[kind].schema(definitions);
        return 'anyOf' in schema ? (schema.anyOf as readonly JsonSchema[]) : [schema];
      }),
    }),
    decode: (node, reporter) => {
      const map = expectMap(node, example, reporter);
      if (map === undefined) return undefined;
      const written = entryOf(map, 'kind');
      const kind =
        written === undefined
          ? guess(map.entries.map(({ key }) => key.text))
          : kindShape.decode(written.value, reporter);
      return kind && variants[kind].decode(node, reporter);
    },
  };
};

/**
 * A part of a scenario, or the word `none`. A comparison needs `none` to leave the part out of one variant, because
 * every variant sets a value at the same path.
 */
export const orNone = <T>(shape: Shape<T>): Shape<T | 'none'> => ({
  what: `${shape.what}, or none`,
  schema: (definitions) => ({ anyOf: [NONE_SCHEMA, shape.schema(definitions)] }),
  print: (value) => (value === 'none' ? value : printWith(shape, value)),
  decode: (node, reporter) => {
    if (isNone(node)) return 'none';
    const meansNone = node.type === 'scalar' && OTHER_WORDS_FOR_NONE.includes(node.text.toLowerCase());
    if (!meansNone || tryDecoding((trial) => shape.decode(node, trial)).length === 0)
      return shape.decode(node, reporter);
    return reporter.report(node, messages.offIsNone(node.text, node.path));
  },
});

/** Undefined where the key is absent or says `none`. */
export const optionalPart = <T>(shape: Shape<T>, doc: string): Field<T | undefined> => {
  const field = optional(orNone(shape), doc);
  return {
    ...field,
    decode: (node, reporter) => {
      const value = field.decode(node, reporter)?.value;
      return { value: value === 'none' ? undefined : value };
    },
  };
};

/** Like `optionalPart`, for a key that names services. `none` is a name if the file has such a service. */
export const optionalServices = <T>(shape: Shape<T>, doc: string): Field<T | undefined> => {
  const [asPart, asName] = [optionalPart(shape, doc), optional(shape, doc)];
  return {
    ...asPart,
    decode: (node, reporter) => {
      if (node === undefined || !isNone(node)) return asName.decode(node, reporter);
      const [file] = scopesOf(reporter);
      const services = file && entryOf(file.map, 'services')?.value;
      return (services && keyIn(services, NONE.name) ? asName : asPart).decode(node, reporter);
    },
  };
};
