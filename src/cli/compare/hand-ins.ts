/** `compare --algorithms FOLDER`: each one-function file of a folder becomes a variant, which is named after the file. */
import { readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { kindAtPath } from '../../algorithms/one-function/kinds.ts';
import type { OneFunctionKind } from '../../algorithms/one-function/one-function.ts';
import { registerPlaceholder } from '../../algorithms/one-function/source.ts';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { explain } from '../../host/files/input.ts';
import {
  compileOneFunction,
  freeName,
  kindsOfFile,
  OneFunctionError,
  oneFunctionNames,
} from '../../host/plugins/one-function-files.ts';
import { PluginFailure } from '../../host/plugins/plugin-failure.ts';
import type { CompareAxis } from '../../scenario/compare-spec.ts';
import type { Override } from '../../scenario/parse-scenario.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { withValues } from '../../simulation/compare/axes.ts';
import { UsageError } from '../exit.ts';

const CODE = /\.m?[jt]s$/;

const messages = {
  unreadable: (folder: string, error: unknown) => `--algorithms: ${folder}: ${explain(error)}`,
  noFolder: (folder: string) => `--algorithms takes a folder, and ${folder} is a file: load one file with --plugin`,
  empty: (folder: string) => `--algorithms: ${folder} has no .js or .ts file that exports pick, scale or evict`,
  leftOut: (names: readonly string[]) =>
    `--algorithms leaves out what is no .js or .ts file: ${replaceHidden(names.join(', '))}`,
  noPlace: ({ noun, key }: OneFunctionKind, services: number) =>
    services === 0
      ? `--algorithms: the files are of the kind ${noun}, and no service of the scenario has one`
      : `--algorithms: several services take a ${key}: choose one, as in --vary services.NAME.${key}=A_BUILT_IN_ONE`,
};

export interface HandIns {
  /** What most of the files are. */
  readonly kind: OneFunctionKind;
  /** `fault`: why the file cannot be loaded, or is of another kind. */
  readonly files: readonly { readonly path: string; readonly fault?: string }[];
}

/** Warns of the other entries, since each may be the work of a student. */
function filesIn(folder: string): string[] {
  try {
    if (!statSync(folder).isDirectory()) throw new UsageError(messages.noFolder(folder));
    const names = readdirSync(folder)
      .filter((name) => !name.startsWith('.'))
      .sort();
    const isCode = (name: string): boolean =>
      CODE.test(name) && statSync(join(folder, name), { throwIfNoEntry: false })?.isFile() === true;
    const others = names.filter((name) => !isCode(name));
    if (others.length > 0) process.stderr.write(`fivenines: warning: ${messages.leftOut(others)}\n`);
    return names.filter(isCode).map((name) => join(folder, name));
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(messages.unreadable(folder, error));
  }
}

function faultOf(path: string, kind: OneFunctionKind): string | undefined {
  try {
    compileOneFunction(resolve(path), kind);
    return undefined;
  } catch (error) {
    if (error instanceof OneFunctionError) return error.message;
    throw error;
  }
}

/** Runs none of the files. Throws a UsageError. */
export function readHandIns(folder: string): HandIns {
  const paths = filesIn(folder);
  const kinds = paths.flatMap(kindsOfFile);
  const count = (kind: OneFunctionKind): number => kinds.filter((each) => each === kind).length;
  const [kind] = kinds.toSorted((a, b) => count(b) - count(a));
  if (kind === undefined) throw new UsageError(messages.empty(folder));
  return { kind, files: paths.map((path) => ({ path, fault: faultOf(path, kind) })) };
}

/** The scenario that the files are ranked on. */
export interface HandInSubject {
  readonly scenario: Scenario;
  /** Whether it is still valid with this setting. */
  accepts(setting: Override): boolean;
}

/** The setting that the files take: the one of their kind that is varied already, or else the only one that accepts `value`. */
function pathFor(kind: OneFunctionKind, value: string, axes: readonly CompareAxis[], subject: HandInSubject): string {
  const varied = axes.find(({ path }) => kindAtPath(path) === kind);
  if (varied !== undefined) return varied.path;
  const paths = subject.scenario.services
    .map(({ name }) => `services.${name}.${kind.key}`)
    .filter((path) => subject.accepts([path, value]));
  if (paths.length !== 1) throw new UsageError(messages.noPlace(kind, paths.length));
  return paths[0];
}

export interface HandInAxes {
  readonly axes: readonly CompareAxis[];
  /** By the name of its algorithm: why a file cannot run, or undefined if it can. */
  readonly faults: ReadonlyMap<string, PluginFailure | undefined>;
}

/** Adds the files to the values of their axis. Those without a fault must have been loaded. */
export function withHandIns(
  axes: readonly CompareAxis[],
  { kind, files }: HandIns,
  subject: HandInSubject,
): HandInAxes {
  const faults = new Map<string, PluginFailure | undefined>();
  const added = files.map(({ path: file, fault }) => {
    const value = fault === undefined ? (oneFunctionNames.get(resolve(file)) as string) : freeName(file, [kind]);
    if (fault !== undefined) registerPlaceholder(value, kind);
    faults.set(value, fault === undefined ? undefined : new PluginFailure(fault));
    return { value, name: basename(file) };
  });
  const path = pathFor(kind, added[0].value, axes, subject);
  const own = axes.find((axis) => axis.path === path) ?? { path, values: [] };
  const whole = withValues(own, added);
  return { axes: axes.includes(own) ? axes.with(axes.indexOf(own), whole) : [...axes, whole], faults };
}

export interface HandInVariants {
  /** The variants that are files of `--algorithms`, and why some of those cannot run. */
  readonly handedIn?: ReadonlySet<number>;
  readonly failures?: ReadonlyMap<number, PluginFailure>;
}

/** `overrides`: by variant. */
export function handInVariants({ faults }: HandInAxes, overrides: readonly (readonly Override[])[]): HandInVariants {
  const handedIn = new Set<number>();
  const failures = new Map<number, PluginFailure>();
  for (const [variant, settings] of overrides.entries()) {
    const own = settings.find(([path, value]) => kindAtPath(path) !== undefined && faults.has(value));
    if (own === undefined) continue;
    handedIn.add(variant);
    const fault = faults.get(own[1]);
    if (fault !== undefined) failures.set(variant, fault);
  }
  return { handedIn, failures };
}
