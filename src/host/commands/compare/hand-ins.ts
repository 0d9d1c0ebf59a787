/** `compare --algorithms FOLDER`: each one-function file that a class has handed in becomes a variant, with the student's name. */
import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { kindAtPath, ONE_FUNCTION_KINDS } from '../../../algorithms/one-function/kinds.ts';
import type { OneFunctionKind } from '../../../algorithms/one-function/one-function.ts';
import { exportedKinds, registerPlaceholder } from '../../../algorithms/one-function/source.ts';
import type { CompareAxis } from '../../../scenario/compare-spec.ts';
import type { Override } from '../../../scenario/parse-scenario.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { describeAxes, withValues } from '../../../simulation/compare/axes.ts';
import { findSolutions, type Solution } from '../../files/find-solutions.ts';
import { explain } from '../../files/input.ts';
import {
  compileOneFunction,
  freeName,
  kindsOfFile,
  OneFunctionError,
  oneFunctionNames,
} from '../../plugins/one-function-files.ts';
import { PluginFailure } from '../../plugins/plugin-failure.ts';
import { UsageError } from '../../process/usage-error.ts';

const messages = {
  unreadable: (folder: string, error: unknown) => `--algorithms: ${folder}: ${explain(error)}`,
  noFolder: (folder: string) => `--algorithms takes a folder, and ${folder} is a file: load one file with --plugin`,
  empty: (folder: string) => `--algorithms: ${folder} has no .js or .ts file that exports pick, scale or evict`,
  noPlace: ({ noun, key }: OneFunctionKind, services: number) =>
    services === 0
      ? `--algorithms: the files are of the kind ${noun}, and no service of the scenario has one`
      : `--algorithms: several services take a ${key}: choose one, as in --vary services.NAME.${key}=A_BUILT_IN_ONE`,
};

/** The folder, read for one kind of algorithm. */
interface HandInsOfKind {
  readonly kind: OneFunctionKind;
  /** `fault` also says why a file cannot be loaded, or is of another kind. */
  readonly files: readonly Solution[];
  /** How many of them export the function. */
  readonly count: number;
  readonly warnings: readonly string[];
}

/** The most frequent kind comes first. */
export type HandIns = readonly HandInsOfKind[];

function checked(file: Solution, kind: OneFunctionKind): Solution & { readonly isOfKind?: boolean } {
  if (file.fault !== undefined) return file;
  let kinds: OneFunctionKind[] = [];
  try {
    kinds = kindsOfFile(file.path);
    for (const each of [kind, ...kinds]) compileOneFunction(resolve(file.path), each);
    return { ...file, isOfKind: true };
  } catch (error) {
    const fault = error instanceof OneFunctionError ? error.message : `${file.path}: ${explain(error)}`;
    return { ...file, fault, isOfKind: kinds.includes(kind) };
  }
}

function readKind(folder: string, kind: OneFunctionKind): HandInsOfKind {
  const warnings: string[] = [];
  const isSolution = (text: string): boolean => exportedKinds(text).includes(kind);
  const files = findSolutions(folder, isSolution, (text) => warnings.push(text)).map((file) => checked(file, kind));
  return { kind, files, count: files.filter(({ isOfKind }) => isOfKind).length, warnings };
}

/** Runs none of the files. Keeps the kinds that are at least half as frequent as the most frequent one. Throws a UsageError. */
export function readHandIns(folder: string): HandIns {
  try {
    if (!statSync(folder).isDirectory()) throw new UsageError(messages.noFolder(folder));
    const all = Object.values(ONE_FUNCTION_KINDS)
      .map((kind) => readKind(folder, kind))
      .sort((a, b) => b.count - a.count);
    if (all[0].count === 0) throw new UsageError([messages.empty(folder), ...all[0].warnings].join('; it '));
    const kept = all.filter(({ count }) => 2 * count >= all[0].count);
    for (const text of new Set(kept.flatMap(({ warnings }) => warnings)))
      process.stderr.write(`fivenines: warning: --algorithms ${text}\n`);
    return kept;
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(messages.unreadable(folder, error));
  }
}

/** The files that can be loaded. */
export const soundFiles = (handIns: HandIns = []): string[] => [
  ...new Set(handIns.flatMap(({ files }) => files.flatMap(({ path, fault }) => (fault === undefined ? path : [])))),
];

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
  /** The index of the axis that the files have joined. */
  readonly axis: number;
  /** By the name of its algorithm. */
  readonly files: ReadonlyMap<string, Solution>;
}

/** Adds the files to the values of their axis. Their kind is one that is varied, or else the most frequent. `soundFiles` must have been loaded. */
export function withHandIns(axes: readonly CompareAxis[], handIns: HandIns, subject: HandInSubject): HandInAxes {
  const isVaried = ({ kind }: HandInsOfKind): boolean => axes.some(({ path }) => kindAtPath(path) === kind);
  const { kind, files: solutions } = handIns.find(isVaried) ?? handIns[0];
  const files = new Map<string, Solution>();
  for (const file of solutions) {
    const loaded = file.fault === undefined ? oneFunctionNames.get(resolve(file.path)) : undefined;
    const value = loaded ?? freeName(file.path, [kind]);
    if (loaded === undefined) registerPlaceholder(value, kind);
    files.set(value, file);
  }
  const path = pathFor(kind, [...files.keys()][0], axes, subject);
  const own = axes.find((axis) => axis.path === path) ?? { path, values: [] };
  const taken = describeAxes([own])[0].values.map(({ text }) => text);
  const added = [...files].map(([value, { name }]) => ({
    value,
    name: taken.includes(name) ? `${name} (handed in)` : name,
  }));
  const axis = axes.includes(own) ? axes.indexOf(own) : axes.length;
  return { axes: axes.toSpliced(axis, 1, withValues(own, added)), axis, files };
}

export interface HandInVariants {
  readonly axis: number;
  /** By variant: the student of each file of `--algorithms`, and why some of those files cannot run. */
  readonly students: ReadonlyMap<number, string>;
  readonly failures: ReadonlyMap<number, PluginFailure>;
}

/** `overrides`: by variant. */
export function handInVariants(handed: HandInAxes, overrides: readonly (readonly Override[])[]): HandInVariants {
  const { axes, axis, files } = handed;
  const students = new Map<number, string>();
  const failures = new Map<number, PluginFailure>();
  for (const [variant, settings] of overrides.entries()) {
    const file = files.get(settings.find(([path]) => path === axes[axis].path)?.[1] ?? '');
    if (file === undefined) continue;
    students.set(variant, file.name);
    if (file.fault !== undefined) failures.set(variant, new PluginFailure(file.fault));
  }
  return { axis, students, failures };
}

/** The variants that choose a loaded one-function file, which may also have come from `--plugin`. `overrides`: by variant. */
export function oneFunctionVariants(overrides: readonly (readonly Override[])[]): number[] {
  const names = new Set(oneFunctionNames.values());
  const isChosen = ([path, value]: Override): boolean => kindAtPath(path) !== undefined && names.has(value);
  return overrides.flatMap((settings, variant) => (settings.some(isChosen) ? variant : []));
}
