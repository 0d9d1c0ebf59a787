/** The reader's own algorithm in a worker. Only the worker that the page has built around its code can run it; the others know its name. */

import { ONE_FUNCTION_KINDS } from '../../algorithms/one-function/kinds.ts';
import type { FunctionName } from '../../algorithms/one-function/one-function.ts';
import {
  type FileFactory,
  LINES_BEFORE_FILE,
  type OneFunctionFile,
  registerOneFunction,
  scriptOf,
  whyNotOfKind,
} from '../../algorithms/one-function/source.ts';
import { getOrCreate } from '../../core/get-or-create.ts';

/** The global variable that holds the `FileFactory`. */
const FACTORY = 'fiveninesOwnAlgorithm';

/** `code` goes before that of the engine. The file begins after `linesBefore` of its lines. */
export type OwnScript = { readonly code: string; readonly linesBefore: number } | { readonly fault: string };

export function ownScript(text: string, name: FunctionName): OwnScript {
  const fault = whyNotOfKind(text, ONE_FUNCTION_KINDS[name]);
  if (fault !== undefined) return { fault };
  return { code: `globalThis.${FACTORY} = ${scriptOf(text, name)};\n`, linesBefore: LINES_BEFORE_FILE };
}

const names = new Map<FunctionName, string>();

/** Registers the algorithm at the first call. Its name is `mine`, unless a plug-in of the page has taken that. */
export const ownAlgorithm = (functionName: FunctionName, log: OneFunctionFile['log']): string =>
  getOrCreate(names, functionName, () => {
    const kind = ONE_FUNCTION_KINDS[functionName];
    let name = 'mine';
    for (let n = 2; kind.isRegistered(name); n++) name = `mine-${n}`;
    const factory: FileFactory = Reflect.get(globalThis, FACTORY) ?? (() => undefined);
    registerOneFunction({ name, kind, factory, log });
    return name;
  });
