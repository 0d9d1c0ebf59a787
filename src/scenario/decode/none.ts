/**
 * `none` turns off anything optional. A part that is absent by default is an `optionalPart`. This file is for a key that is off at some
 * value: a switch, a limit, or an amount or a list that is zero or empty by default.
 */
import type { TreeNode } from '../yaml/tree.ts';
import { withDeclaration } from './setting.ts';
import type { JsonSchema, Shape } from './shape.ts';

export const NONE = { name: 'none', knownAs: 'off disabled disable false no never' } as const;

export const NONE_SCHEMA: JsonSchema = withDeclaration({ const: NONE.name }, { knownAs: NONE.knownAs });

export const isNone = (node: TreeNode): boolean => node.type === 'scalar' && node.text === NONE.name;

/** Whether a default, as it is written, is zero or an empty list. */
export const isOff = (text: string): boolean => /^(?:0[a-zA-Z%/]*|\[\])$/.test(text);

/** `none` means the same as `text`, which is a scalar, `[]` or `{}`. */
export const noneAs = <T>(text: string, shape: Shape<T>): Shape<T> => ({
  ...shape,
  schema: (definitions) => ({ anyOf: [shape.schema(definitions), NONE_SCHEMA] }),
  decode: (node, reporter) => {
    if (node.type !== 'scalar' || node.text !== NONE.name) return shape.decode(node, reporter);
    if (text === '[]') return shape.decode({ ...node, type: 'list', items: [] }, reporter);
    return shape.decode(text === '{}' ? { ...node, type: 'map', entries: [] } : { ...node, text }, reporter);
  },
});

/** For the length of a queue, which may be up to a billion. No run has the memory to reach that. */
export const noneAsLargest = (length: Shape<number>): Shape<number> => noneAs('1000000000', length);
