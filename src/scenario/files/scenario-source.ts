/** The parser's input is text. It never opens a file itself; the caller supplies a function that does. */
import type { Problem } from '../problems/problem.ts';
import type { TreeNode } from '../yaml/tree.ts';

export type ReadFile = (relativePath: string) => FileText | { readonly ok: false; readonly message: string };

/** What was read from a file, by the options that it was read with: see `extract.ts`. */
export type Extract = Record<string, unknown>;

/** A long file is read in chunks with arbitrary boundaries. Each iteration restarts at the beginning of the file. */
export type FileText = ({ readonly text: string } | { readonly pieces: Iterable<string> }) & {
  readonly ok: true;
  /** Stands in for the text. */
  readonly extract?: Extract;
  /** Receives what is read from the text. */
  readonly collect?: Extract;
};

/** Thrown between two pieces: what follows cannot be read. The message says why, as `is not a text file`. */
export class UnreadableRest extends Error {}

export interface ScenarioSource {
  /** The file name as messages show it. */
  readonly name: string;
  readonly text: string;
  /** The SHA-256 hash of the file's bytes, 64 hex digits. Results only repeat it. Default: an empty string. */
  readonly sha256?: string;
  /** Reads a file that the scenario names, relative to the scenario's folder. Without it, none can be named. */
  readonly readFile?: ReadFile;
  /** If `text` was joined from several files: their tree, so that problems point into the files as they are written. */
  readonly joined?: {
    readonly text: string;
    readonly tree: TreeNode;
    /** The first file alone. */
    readonly own?: TreeNode;
    readonly warnings: readonly Problem[];
  };
}

/** Whether a path that a scenario names stays inside the scenario's folder, on every operating system. */
export const isSafePath = (path: string): boolean => {
  if (path === '' || path.length > 255 || /[\\:\p{Cc}]/u.test(path) || path.startsWith('~')) return false;
  // An absolute path begins with an empty segment.
  return path.split('/').every((segment) => segment !== '' && segment !== '..');
};
