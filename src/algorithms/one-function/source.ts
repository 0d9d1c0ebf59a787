/**
 * Turns the text of a one-function file into a script. Node and a lab's worker evaluate the same script, in the same scope, and so get the
 * same numbers. The scope keeps honest code repeatable; it is no sandbox.
 */
import { blame } from '../../core/blame.ts';
import { METRICS_EXAMPLE } from '../metric-registry.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';
import { exportedMetrics } from './exported-metrics.ts';
import { type FileLog, type FileScope, fileScope, scopedGlobals } from './file-scope.ts';
import { freezeBuiltIns, SHARED_GLOBALS } from './freeze-built-ins.ts';
import { ONE_FUNCTION_KINDS } from './kinds.ts';
import type { OneFunctionKind, SeededRandom, UserFunction } from './one-function.ts';

/** The value of the script. It evaluates the file, and returns what the file calls by the name of the function. */
export type FileFactory = ((scope: FileScope) => unknown) & Pick<MeteredAlgorithm, 'metrics'>;

/** The lines of the script that precede the file. Columns are those of the file. */
export const LINES_BEFORE_FILE = 1;

const NAME_LENGTH_MAX = 50;

const STATEMENT = String.raw`(?<=(?:^|[;}]|\*/)[ \t]*)`;
const DECLARATION = new RegExp(String.raw`${STATEMENT}export(?=\s+(?:async|function|const|let|var|class)\b)`, 'gm');
const LIST = new RegExp(String.raw`${STATEMENT}export\s*\{[\w\s,]*\}`, 'gm');
const DEFAULT_EXPORT = new RegExp(String.raw`${STATEMENT}export\s*(?:default\b|\{[^}]*\bdefault\b)`, 'm');
/** Such a comment would rename the file in stack traces. */
const SOURCE_URL = /(?<=\/\/[#@]\s*)sourceURL/g;
const BYTE_ORDER_MARK = /^\uFEFF/;

const exportOf = (name: string): RegExp =>
  new RegExp(
    String.raw`${STATEMENT}export\s*(?:(?:(?:async\s+)?function|const|let|var)\s+|\{[^}]*\b)${name}(?![\w$])`,
    'm',
  );

export const hasDefaultExport = (text: string): boolean => DEFAULT_EXPORT.test(text.replace(BYTE_ORDER_MARK, ''));

export const exportsName = (text: string, name: string): boolean =>
  exportOf(name).test(text.replace(BYTE_ORDER_MARK, ''));

/** The kinds whose functions the text exports. */
export const exportedKinds = (text: string): OneFunctionKind[] =>
  Object.values(ONE_FUNCTION_KINDS).filter(({ functionName }) => exportsName(text, functionName));

/** The function that a file must export, and what messages call such a file. */
export interface WantedExport {
  readonly functionName: string;
  readonly noun: string;
}

/** Why the text is no algorithm of this kind, as far as that shows without evaluating it. */
export function whyNotOfKind(text: string, { functionName, noun }: WantedExport): string | undefined {
  const wanted = `write \`export function ${functionName}(…) {…}\``;
  if (hasDefaultExport(text)) return `the ${noun} must have no default export: ${wanted}`;
  if (/^\s*import(?:\s+(?!type\b)\w|\s*[{*'"])/m.test(text))
    return `the ${noun} cannot import other files: copy what it needs into it`;
  if (exportsName(text, 'metrics') && exportedMetrics(text) === undefined)
    return `the ${noun} must write its metrics as plain values: \`export const metrics = ${METRICS_EXAMPLE}\``;
  return exportsName(text, functionName)
    ? undefined
    : `the ${noun} exports no function named ${functionName}: ${wanted}`;
}

/** What scenarios call the algorithm of a file with this name, without its extension: `Ada Lovelace` is `ada-lovelace`. */
export function nameOfAlgorithm(stem: string): string {
  const words =
    stem
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  const name = words.join('-').slice(0, NAME_LENGTH_MAX);
  // YAML would read the others as something other than a name.
  return /^[a-z]/.test(name) && !/^(true|false|null|none)$/.test(name) ? name : `file-${name}`;
}

/** The text without its exports, with every other character in its place. */
function bodyOf(text: string): string {
  const blank = (found: string): string => found.replace(/\S/g, ' ');
  return text.replace(BYTE_ORDER_MARK, '').replace(DECLARATION, blank).replace(LIST, blank).replace(SOURCE_URL, blank);
}

/** A private name that is longer than any that the text can spell, also with escapes. */
function unspelledName(text: string): string {
  const longest = (text.match(/#[\w\\{}]*/g) ?? []).reduce((most, { length }) => Math.max(most, length), 1);
  return `#${'_'.repeat(longest)}`;
}

/**
 * An expression whose value is a `FileFactory`. The shared globals are constants in it, so that a file cannot replace them. Stray
 * brackets cannot lead a file out of its scope: after the end of the class, the private name is a syntax error.
 */
export function scriptOf(text: string, name: string): string {
  const fence = unspelledName(text);
  const call = `(function () {\n${bodyOf(text)}\n;return ${name}; })()`;
  const file = `new class { ${fence}; value = ${call}; isClosed = ${fence} in this }().value`;
  const metrics = JSON.stringify(exportsName(text, 'metrics') ? exportedMetrics(text) : undefined);
  const factory = `Object.assign(({ ${scopedGlobals()} }) => ${file}, { metrics: ${metrics} })`;
  return `(() => { const { ${SHARED_GLOBALS} } = globalThis; return ${factory}; })()`;
}

/** A factory that freezes the built-ins of its thread before it evaluates the file. */
export function isolated(factory: FileFactory): FileFactory {
  const evaluate = (scope: FileScope): unknown => {
    freezeBuiltIns();
    return factory(scope);
  };
  return Object.assign(evaluate, { metrics: factory.metrics });
}

export interface StudentFile {
  readonly factory: FileFactory;
  readonly log: FileLog;
}

export interface OneFunctionFile extends StudentFile {
  /** What scenarios call the algorithm. */
  readonly name: string;
  readonly kind: OneFunctionKind;
}

/** Runs the top level of the file, and returns what it exports under the name of the function. */
export const evaluateFile = ({ factory, log }: StudentFile, random: SeededRandom): unknown =>
  factory(fileScope(random, log));

/** Registers the algorithm without evaluating the file. Throws if its name is taken. */
export function registerOneFunction(file: OneFunctionFile): void {
  const { name, kind } = file;
  const instantiate = (random: SeededRandom): UserFunction => {
    const exported = evaluateFile(file, random);
    if (typeof exported === 'function') return exported as UserFunction;
    throw blame(name, new TypeError(`the ${kind.noun} ${name} exports a ${kind.functionName} that is no function`));
  };
  kind.register(
    {
      name,
      metrics: file.factory.metrics,
      summary: `the function ${kind.functionName} of a file`,
      source: '',
      options: {},
    },
    instantiate,
  );
}

/** Makes a name valid in scenarios where its code must not run, or cannot. */
export const registerPlaceholder = (name: string, kind: OneFunctionKind): void =>
  registerOneFunction({ name, kind, factory: () => undefined, log: () => {} });
