/** Loads the plug-ins that export one function, `pick`, `scale` or `evict`. Their file gives them their name. */
import { readFileSync, writeSync } from 'node:fs';
import { parse } from 'node:path';
import { Script } from 'node:vm';
import type { FileLog } from '../../algorithms/one-function/file-scope.ts';
import type { OneFunctionKind } from '../../algorithms/one-function/one-function.ts';
import { ENDS_EARLY } from '../../algorithms/one-function/one-function.ts';
import {
  exportedKinds,
  type FileFactory,
  hasDefaultExport,
  isolated,
  LINES_BEFORE_FILE,
  nameOfAlgorithm,
  registerOneFunction,
  scriptOf,
  type WantedExport,
  whyNotOfKind,
} from '../../algorithms/one-function/source.ts';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { decodeText } from '../files/input.ts';
import { lineAside } from '../process/line-aside.ts';
import { shortPath } from './plugin-frames.ts';
import { stripTypes } from './typescript-hooks.ts';

/** The limit is for one file in one thread. A function is called thousands of times in a run. */
const LOGGED_LINES_MAX = 20;

/** The message begins with the place in the file. */
export class OneFunctionError extends Error {}

const names = new Map<string, string>();

/** What scenarios call the algorithm of a loaded file, by its absolute path. */
export const oneFunctionNames: ReadonlyMap<string, string> = names;

let isIsolating = false;

/** The files that this thread loads from now on freeze its built-ins when they first run. */
export function isolateOneFunctions(): void {
  isIsolating = true;
}

const textOf = (file: string): string => decodeText(readFileSync(file)) ?? readFileSync(file, 'utf8');

/** Empty for any other plug-in. */
export function kindsOfFile(file: string): OneFunctionKind[] {
  const text = textOf(file);
  return hasDefaultExport(text) ? [] : exportedKinds(text);
}

const nameOfFile = (file: string): string => nameOfAlgorithm(parse(file).name);

/** The name of the file, with a number if that is taken. Threads agree on it, because they load the same files in the same order. */
export function freeName(file: string, kinds: readonly OneFunctionKind[]): string {
  const own = nameOfFile(file);
  let name = own;
  for (let n = 2; kinds.some((kind) => kind.isRegistered(name)); n++) name = `${own}-${n}`;
  return name;
}

/** Parses the file without running any of it. Throws a OneFunctionError. */
export function compileOneFunction(file: string, kind: WantedExport): Script {
  const written = textOf(file);
  const fault = whyNotOfKind(written, kind);
  if (fault !== undefined) throw new OneFunctionError(`${shortPath(file)}: ${fault}`);
  try {
    const text = /\.m?ts$/.test(file) ? stripTypes(file) : written;
    return new Script(scriptOf(text, kind.functionName), { filename: file, lineOffset: -LINES_BEFORE_FILE });
  } catch (error) {
    const { stack = '', name, message } = error as Error;
    if (!stack.startsWith(`${file}:`)) throw new OneFunctionError(message.replace(file, shortPath(file)));
    // A bracket that is never closed shows only after the end of the file.
    const line = Number.parseInt(stack.slice(file.length + 1), 10);
    const lines = written.trimEnd().split('\n').length;
    const problem = line > lines ? ENDS_EARLY : `${name}: ${message}`;
    throw new OneFunctionError(`${shortPath(file)}:${Math.min(line, lines)}: ${problem}`);
  }
}

/** Writes the first lines that a file prints to standard error. */
export function logOfFile(file: string): FileLog {
  let logged = 0;
  return (line) => {
    if (logged++ < LOGGED_LINES_MAX) writeSync(2, lineAside(replaceHidden(`${shortPath(file)}: ${line()}`)));
  };
}

/** `kinds`: see `kindsOfFile`. The top level of the file runs only within simulations, where an endless loop in it is noticed. */
export function loadOneFunction(file: string, kinds: readonly OneFunctionKind[]): void {
  const name = freeName(file, kinds);
  const log = logOfFile(file);
  for (const kind of kinds) {
    const factory: FileFactory = compileOneFunction(file, kind).runInThisContext();
    registerOneFunction({ name, kind, factory: isIsolating ? isolated(factory) : factory, log });
  }
  names.set(file, name);
}

/** Throws if the file is a one-function algorithm whose name was taken, so that a scenario would get the other algorithm. */
export function requireOwnName(file: string): void {
  const name = nameOfFile(file);
  if ((names.get(file) ?? name) !== name)
    throw new OneFunctionError(
      `${shortPath(file)}: an algorithm named "${name}" is registered already: rename the file`,
    );
}
