/** How each kind of service says the things that most kinds have. It follows from the usual words of their keys. */
import { depthOf, distanceTo, keyPathsOf, printPath } from './decode/key-paths.ts';
import type { Definitions } from './decode/shape.ts';
import { writtenKinds } from './service-formats.ts';
import { builtInVocabulary } from './vocabulary.ts';

/** By title: the key of some kind. */
export const COMMON_KEYS = {
  Size: 'instances',
  'Time of a request': 'serviceTime',
  'Queue limit': 'queueLimit',
  Errors: 'errors',
} as const;

/** The path of the nearest key of a kind that `name` stands for, at most one level deep. Undefined if it has none. */
export function keyOfKind(kind: string, name: string): string | undefined {
  const definitions: Definitions = new Map();
  const schema = writtenKinds().get(kind)?.(builtInVocabulary).schema(definitions) ?? {};
  const [nearest] = keyPathsOf(schema, definitions)
    .filter((path) => depthOf(path) <= 2 && distanceTo(path, name) !== undefined)
    .sort((a, b) => distanceTo(a, name)! - distanceTo(b, name)!);
  return nearest && printPath(nearest);
}
