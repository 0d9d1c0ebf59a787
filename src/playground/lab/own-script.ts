/** The reader's file as the first part of a worker's script. */
import {
  type FileFactory,
  isolated,
  LINES_BEFORE_FILE,
  scriptOf,
  type WantedExport,
  whyNotOfKind,
} from '../../algorithms/one-function/source.ts';

/** The global variable that holds the `FileFactory`. */
const FACTORY = 'fiveninesOwnAlgorithm';

/** `code` goes before that of the engine. The file begins after `linesBefore` of its lines. */
export type OwnScript = { readonly code: string; readonly linesBefore: number } | { readonly fault: string };

export function ownScript(text: string, wanted: WantedExport): OwnScript {
  const fault = whyNotOfKind(text, wanted);
  if (fault !== undefined) return { fault };
  return { code: `globalThis.${FACTORY} = ${scriptOf(text, wanted.functionName)};\n`, linesBefore: LINES_BEFORE_FILE };
}

let own: FileFactory | undefined;

/** It freezes the built-ins of the worker. In a worker without the reader's file, it exports nothing. */
export function ownFactory(): FileFactory {
  const found: FileFactory | undefined = Reflect.get(globalThis, FACTORY);
  // The file could keep state on it from one run to the next.
  Reflect.deleteProperty(globalThis, FACTORY);
  own ??= found && isolated(found);
  return own ?? (() => undefined);
}
