/** The reader's file as the first part of a worker's script. */
import {
  type FileFactory,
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

/** In a worker without the reader's file, it exports nothing. */
export const ownFactory = (): FileFactory => Reflect.get(globalThis, FACTORY) ?? (() => undefined);
