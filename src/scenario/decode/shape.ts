/**
 * A shape describes one part of the file format, once: how it is decoded (with every problem reported at its place), how
 * it is printed, and its JSON Schema. The format is composed of shapes in `format/`, so editors and the decoder cannot disagree.
 */
import { nearestName } from '../../core/nearest-name.ts';
import { messages } from '../messages.ts';
import type { Written } from '../print/yaml-layout.ts';
import type { Reporter } from '../problems/reporter.ts';
import { isNothing, type ListNode, type MapNode, type ScalarNode, type TreeNode } from '../yaml/tree.ts';
import { keysMeantIn } from './scope.ts';

export type JsonValue = string | number | boolean | null | readonly JsonValue[] | { readonly [key: string]: JsonValue };
export type JsonSchema = { readonly [keyword: string]: JsonValue };

/** Gathers shared and recursive parts while a schema is built; keyed by definition name. */
export type Definitions = Map<string, JsonSchema>;

export interface Shape<T> {
  /** A description of valid input for messages: `a duration such as 150ms`. */
  readonly what: string;
  schema(definitions: Definitions): JsonSchema;
  /** Returns undefined if the node does not decode, after reporting the problem. */
  decode(node: TreeNode, reporter: Reporter): T | undefined;
  /** Writes a value as a compiled scenario holds it: what `decode` gives, without places. Absent: the key needs resolving. */
  print?(value: unknown): Written;
}

/** RangeError for a shape that cannot print. */
export function printWith(shape: Shape<unknown>, value: unknown): Written {
  if (shape.print === undefined) throw new RangeError(`${shape.what} cannot be printed`);
  return shape.print(value);
}

/** What `shape` decodes to. */
export type Decoded<S> = S extends Shape<infer T> ? T : never;

/** Reports a node of the wrong type: a list where a mapping belongs, and so on. */
const describe = (node: TreeNode): string => {
  if (isNothing(node)) return '';
  if (node.type === 'map') return 'a mapping';
  if (node.type === 'list') return 'a list';
  return `"${node.text.length > 40 ? `${node.text.slice(0, 40)}…` : node.text}"`;
};

/** Reports that `node` is not the expected `what`. */
export const reportWrongType = (node: TreeNode, what: string, reporter: Reporter): undefined => {
  const span = node.end > node.start ? node : (node.key ?? node);
  return reporter.report(span, messages.wrongType(describe(node), node.path, what));
};

export const expectMap = (node: TreeNode, what: string, reporter: Reporter): MapNode | undefined =>
  node.type === 'map' ? node : reportWrongType(node, what, reporter);

export const expectList = (node: TreeNode, what: string, reporter: Reporter): ListNode | undefined =>
  node.type === 'list' ? node : reportWrongType(node, what, reporter);

export const expectScalar = (node: TreeNode, what: string, reporter: Reporter): ScalarNode | undefined =>
  node.type === 'scalar' && !isNothing(node) ? node : reportWrongType(node, what, reporter);

/** A value together with where it was written, for checks that need more than the value itself. */
export interface Located<T> {
  readonly value: T;
  readonly node: TreeNode;
}

/** Keeps the place of what `shape` decodes. */
export const located = <T>(shape: Shape<T>): Shape<Located<T>> => ({
  what: shape.what,
  schema: shape.schema,
  print: shape.print,
  decode: (node, reporter) => {
    const value = shape.decode(node, reporter);
    return value === undefined ? undefined : { value, node };
  },
});

/**
 * A shape with a further check, or a conversion, after decoding. `check` reports what is wrong and returns undefined,
 * or returns the value to use.
 */
export const refine = <T, U>(
  shape: Shape<T>,
  check: (value: T, node: TreeNode, reporter: Reporter) => U | undefined,
): Shape<U> => ({
  what: shape.what,
  schema: shape.schema,
  print: shape.print,
  decode: (node, reporter) => {
    const value = shape.decode(node, reporter);
    return value === undefined ? undefined : check(value, node, reporter);
  },
});

/**
 * Names a shape's schema, so that it is written once and may refer to itself. The schema becomes
 * `#/definitions/<name>`. `shape` is called late, so it may contain the result.
 */
export const definition = <T>(name: string, what: string, shape: () => Shape<T>): Shape<T> => {
  let cached: Shape<T> | undefined;
  const get = (): Shape<T> => {
    cached ??= shape();
    return cached;
  };
  return {
    what,
    schema: (definitions) => {
      if (!definitions.has(name)) {
        definitions.set(name, {});
        definitions.set(name, get().schema(definitions));
      }
      return { $ref: `#/definitions/${name}` };
    },
    decode: (node, reporter) => get().decode(node, reporter),
    print: (value) => printWith(get(), value),
  };
};

/**
 * Whether a mapping has one of `keys`, perhaps misspelt or by another name, so that the key is not also reported as missing. `others` are
 * the mapping's other valid keys, which never count as misspellings.
 */
export const attempted = (node: TreeNode, keys: readonly string[], others: readonly string[] = []): boolean =>
  node.type === 'map' &&
  (node.entries.some(
    ({ key: { text } }) => keys.includes(text) || (!others.includes(text) && nearestName(text, keys) !== undefined),
  ) ||
    keysMeantIn(node).some((key) => keys.includes(key)));

/** Any value: decoded once the algorithm is known. */
export const later: Shape<TreeNode> = { what: 'options', schema: () => ({ type: 'object' }), decode: (node) => node };
