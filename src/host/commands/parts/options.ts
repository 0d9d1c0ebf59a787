/** Option values, checked (yargs would turn `--runs abc` silently into NaN), and `--plugin`. */
import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import { SECOND } from '../../../core/time.ts';
import type { Parsed } from '../../../core/units/messages.ts';
import { parseDuration } from '../../../core/units/parse-duration.ts';
import { type IsolationModel, isolationModelsNamed } from '../../../engine/verify/isolation/models.ts';
import { explain } from '../../files/input.ts';
import { UsageError } from '../../process/usage-error.ts';
import { EXIT } from './exit.ts';

/** A whole number within bounds. */
export function wholeNumber(option: string, text: string | undefined, min: number, max: number): number | undefined {
  if (text === undefined) return undefined;
  const value = /^\d[\d_]*$/.test(text) ? Number(text.replaceAll('_', '')) : Number.NaN;
  if (!(value >= min && value <= max)) {
    throw new UsageError(`--${option} takes a whole number from ${min} to ${max}, not "${text}"`);
  }
  return value;
}

/** One or more of a closed list, separated by commas. */
export function choices<T extends string>(option: string, text: string | undefined, known: readonly T[]): T[] {
  if (text === undefined || text === '') return [];
  return text.split(',').map((part) => {
    const choice = known.find((name) => name === part.trim());
    if (choice === undefined)
      throw new UsageError(`--${option} takes any of ${known.join(', ')}, not "${part.trim()}"`);
    return choice;
  });
}

/** `--model` or `--consistency-models`. Repeating the option adds models. */
export function isolationModelsOf(option: string, given: string | string[]): IsolationModel[] {
  try {
    return isolationModelsNamed(given);
  } catch (error) {
    throw new UsageError(`--${option}: ${explain(error)}`);
  }
}

/** Options given twice arrive as arrays: the last one counts. */
export const last = (value: string | string[] | undefined): string | undefined =>
  Array.isArray(value) ? value[value.length - 1] : value;

/** `path=value` pairs of `--set`. */
export function settings(pairs: readonly string[]): [path: string, value: string][] {
  return pairs.map((pair) => {
    const at = pair.indexOf('=');
    if (at <= 0)
      throw new UsageError(`--set takes path=value, such as services.store.options.preVote=false, not "${pair}"`);
    return [pair.slice(0, at), pair.slice(at + 1)];
  });
}

/** An option that is off unless it is given. */
export const flag = (describe: string) => ({ boolean: true, default: false, describe }) as const;

export const SKIP_OPTIONS = {
  skip: {
    boolean: true,
    default: true,
    describe: 'Skip idle time and extrapolate steady periods (--no-skip simulates every second)',
  },
  'fast-forward': {
    boolean: true,
    describe:
      'Extrapolate the steady periods of busy services even in a short run; --no-fast-forward never extrapolates [in large runs]',
  },
} as const;

/** The overrides of `--set`, and the one that `--fast-forward` stands for. */
export function overridesOf({
  set,
  fastForward,
}: {
  set: readonly string[];
  fastForward?: boolean;
}): [path: string, value: string][] {
  return settings(fastForward === undefined ? set : [...set, `fastForward=${fastForward ? 'always' : 'never'}`]);
}

export const SET_OPTION = {
  set: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe: 'Override a scenario value, as path=value; repeatable',
  },
} as const;

export interface PluginArguments {
  readonly plugin: readonly string[];
}

export const PLUGIN_OPTION = {
  plugin: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe:
      'Load algorithms, protocols, faults, invariants and models from a .js or .ts module (executes its code); repeatable',
  },
} as const;

/**
 * Loads the `--plugin` modules, for every command that takes the option. Returns their absolute paths, so that other
 * threads can load them too. `handIns`: further files, whose algorithms no scenario names.
 */
export async function loadNamedPlugins(
  { plugin }: PluginArguments,
  handIns: readonly string[] = [],
): Promise<readonly string[]> {
  const files = [...plugin, ...handIns].map((file) => resolve(file));
  if (files.length === 0) return files;
  // Loaded on demand, because it imports every registry.
  const { loadPlugins } = await import('../../plugins/load-plugins.ts');
  const { guardPlugins, watchMainThread } = await import('../../plugins/guard-plugins.ts');
  const { requireOwnName } = await import('../../plugins/one-function-files.ts');
  try {
    guardPlugins(files);
    watchMainThread(files, EXIT.usage);
    await loadPlugins(files);
    for (const file of plugin) requireOwnName(resolve(file));
  } catch (error) {
    throw new UsageError(`--plugin: ${explain(error)}`);
  }
  loadedPlugins.push(...files);
  return files;
}

/** The absolute paths of the plug-ins that `loadNamedPlugins` has loaded. */
export const loadedPlugins: string[] = [];

export const PAGE_OPTION = {
  page: {
    boolean: true,
    default: true,
    describe: 'Write the HTML report, index.html (--no-page writes only the data files)',
  },
} as const;

type CamelCase<Name> = Name extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Name & string;
/** An option that takes one text gives a list if it is repeated. */
type ArgumentOf<Option> = Option extends { boolean: true }
  ? boolean
  : Option extends { array: true }
    ? string[]
    : string | string[];

/** The arguments that yargs makes of these options. */
export type ArgumentsOf<Options> = {
  [Name in keyof Options as Options[Name] extends { default: unknown } ? CamelCase<Name> : never]: ArgumentOf<
    Options[Name]
  >;
} & { [Name in keyof Options as CamelCase<Name>]?: ArgumentOf<Options[Name]> };

/** A required positional argument, and one that takes all remaining words. */
export const oneWord = (describe: string) => ({ type: 'string', demandOption: true, describe }) as const;
export const severalWords = (describe: string) => ({ ...oneWord(describe), array: true }) as const;

/** The value of an option with a unit, in base units; undefined if it is not given. Throws a UsageError for a bad value. */
export function quantityOption(
  option: string,
  given: string | string[] | undefined,
  parse: (text: string) => Parsed<number>,
): number | undefined {
  const text = last(given);
  if (text === undefined) return undefined;
  const parsed = parse(text);
  if (!parsed.ok) throw new UsageError(`--${option}: ${parsed.message}`);
  return parsed.value;
}

export function secondsOption(option: string, given: string | string[] | undefined): number | undefined {
  const micros = quantityOption(option, given, parseDuration);
  return micros === undefined ? undefined : micros / SECOND;
}

const JOBS_MAX = 512;

/** The number of threads that `--jobs` asks for. Default: one for each core. */
export const jobsOption = (given: string | string[] | undefined): number =>
  wholeNumber('jobs', last(given), 1, JOBS_MAX) ?? availableParallelism();
