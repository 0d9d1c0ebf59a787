/** The mappings that a decoder is inside of, so that a hint can name a key of an enclosing one. */

import type { Problem } from '../problems/problem.ts';
import { createReporter, type Reporter, unlessTooMany } from '../problems/reporter.ts';
import type { MapNode, TreeNode } from '../yaml/tree.ts';
import type { Fields } from './record.ts';

export interface RecordScope {
  readonly map: MapNode;
  readonly fields: Fields;
}

const stacks = new WeakMap<Reporter, RecordScope[]>();
const trials = new WeakSet<Reporter>();
const meant = new WeakMap<TreeNode, string[]>();

/** The outermost first. A record adds itself while it decodes its keys. */
export function scopesOf(reporter: Reporter): RecordScope[] {
  let stack = stacks.get(reporter);
  if (stack === undefined) {
    stack = [];
    stacks.set(reporter, stack);
  }
  return stack;
}

/** The problems that `decode` finds. They have no hints for keys, which would need further trials. */
export function tryDecoding(decode: (reporter: Reporter) => unknown): readonly Problem[] {
  const reporter = createReporter();
  trials.add(reporter);
  unlessTooMany(() => decode(reporter));
  return reporter.problems;
}

export const isTrial = (reporter: Reporter): boolean => trials.has(reporter);

/** The keys of a mapping that hints have suggested. They are not also reported as missing. */
export const keysMeantIn = (map: TreeNode): readonly string[] => meant.get(map) ?? [];

export const noteKeyMeant = (map: MapNode, key: string): void => void meant.set(map, [...keysMeantIn(map), key]);
