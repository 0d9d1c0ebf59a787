/**
 * How a fault, an algorithm or a workload describes its own options, once: the scenario schema, `fivenines list`,
 * the JSON Schema for editors and the docs are all derived from these descriptors.
 */
import type { DistributionSpec } from './distributions/distribution.ts';

export type ParameterType =
  | 'boolean'
  | 'integer'
  | 'number'
  /** 0..1, written `10%` or `0.1`. */
  | 'share'
  /** Microseconds, written `150ms`. */
  | 'duration'
  /** Written `1s..2s`. */
  | 'duration-range'
  /** A random duration: `150ms` or `{lognormal: {median: 1ms, p99: 8ms}}`. */
  | 'random-duration'
  /** Bytes, written `2GiB`. */
  | 'size'
  /** Per second, written `500/s`. */
  | 'rate'
  /** Bytes per second, written `10MiB/s`. */
  | 'bandwidth'
  /** Parts per million, written `200ppm`. */
  | 'ppm'
  | 'text'
  /** Name or role of nodes: `n1`, `leader of store`, `zone a`. */
  | 'target'
  | { readonly oneOf: readonly string[] };

export interface Range {
  readonly min: number;
  readonly max: number;
}

export type ParameterValue = boolean | number | string | Range | DistributionSpec;

export interface Parameter {
  readonly type: ParameterType;
  /** Its name in the charts of a comparison. Absent: its key in words. */
  readonly title?: string;
  /** A one-line description. */
  readonly doc: string;
  /** Absent: the parameter is required, unless `optional`. */
  readonly default?: ParameterValue;
  readonly optional?: boolean;
  /** With `optional`: the parameter is off if it is absent, so a scenario may write `none`. */
  readonly offIfAbsent?: boolean;
  /** An operator chooses its value, and no guarantee rests on it. The searches for causes and remedies may try other values. */
  readonly tunable?: boolean;
  /**
   * For an option whose default limits or protects. `counter`: the algorithm's metric, a sum, that counts how often it acted. If a scenario
   * leaves the option out and the count is large, `run` and `compare` try `alternative`, and name the default if the answer moves.
   */
  readonly limits?: { readonly counter: string; readonly alternative: ParameterValue };
  /** What other tools call it, separated by spaces. An error message leads from these words to the parameter. */
  readonly knownAs?: string;
  /** For an option that a scenario has to set: a value in YAML, which the algorithm's example in `fivenines list` shows. */
  readonly example?: string;
  /** Where the default comes from ("etcd 3.4", "dissertation §9.6"). */
  readonly source?: string;
  /** Inclusive bounds for numbers (in base units). */
  readonly min?: number;
  readonly max?: number;
  /**
   * The values to try when configurations are drawn at random, including the default. The first is the usual one for
   * small, short runs. Absent: only the default.
   */
  readonly swarm?: readonly ParameterValue[];
}

export type Parameters = Readonly<Record<string, Parameter>>;
/** Parameter values by name, defaults filled in. */
export type ParameterValues = Readonly<Record<string, ParameterValue>>;

/** An algorithm by its name in the registry of its kind. */
export interface AlgorithmChoice {
  readonly name: string;
  /** Defaults filled in. */
  readonly options: ParameterValues;
}

/** Returns the given values, completed with the descriptors' defaults. Parameters that have neither are omitted. */
export function defaultValues(parameters: Parameters, given: ParameterValues = {}): ParameterValues {
  const values: Record<string, ParameterValue> = {};
  for (const name in parameters) {
    // A hunt passes thousands of differently shaped records, and reading an absent key is slow for each new shape.
    const value = (Object.hasOwn(given, name) ? given[name] : undefined) ?? parameters[name].default;
    if (value !== undefined) values[name] = value;
  }
  return values;
}

/** A conflict between options that are valid on their own, or a text option that cannot be parsed. */
export interface OptionConflict {
  /** The name of the option to change. */
  readonly option: string;
  /** What is wrong, in one sentence without a full stop. */
  readonly message: string;
  /** A description of valid input. */
  readonly expected: string;
}

type ValueOfType<Type> = Type extends { readonly oneOf: readonly (infer Word)[] }
  ? Word
  : Type extends keyof OtherValues
    ? OtherValues[Type]
    : number;
type OtherValues = {
  boolean: boolean;
  text: string;
  target: string;
  'duration-range': Range;
  'random-duration': DistributionSpec;
};

/** The types of the values that `Declared` describes, with defaults filled in and in base units. */
export type ValuesOf<Declared extends Parameters> = {
  readonly [Name in keyof Declared]: ValueOfType<Declared[Name]['type']>;
};

/**
 * For how long the past matters: a duration in microseconds, or for ever, with the reason. `followsTime`: the state also changes while
 * nothing disturbs the system, so a run without its quiet time says nothing about it.
 */
export type Memory = number | { readonly forEver: string; readonly followsTime?: true };

/** What the registry entries of all kinds of algorithms have. */
export interface AlgorithmEntry {
  /** Kebab-case, as scenarios write it. */
  readonly name: string;
  /** What other tools call it, separated by spaces. An error message leads from these words to `name`. */
  readonly knownAs?: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  /** The paper that describes the algorithm, or the system that implements it. */
  readonly source: string;
  /**
   * What may surprise a user: a weakness that the source has too, or a choice that the source leaves open. Whole sentences, which
   * `fivenines list` and the reference show.
   */
  readonly caveat?: string;
  readonly options: Parameters;
  /**
   * For how long past requests and faults affect its decisions, apart from the data that it holds and from which node leads. 0 means
   * seconds at most. The reason for `forEver` is a predicate, such as "never removes servers". Long scenarios choose their method by
   * this. Absent: as long as its longest option of the type `duration`.
   */
  readonly memory?: Memory | ((options: ParameterValues) => Memory);
  /**
   * For how many microseconds it must observe the system before it works as intended. A scenario with a shorter `warmup` gets a
   * warning. Absent: 0.
   */
  readonly learningTime?: number | ((options: ParameterValues) => number);
}

/** A built-in algorithm must declare its memory. */
export type BuiltIn<Entry extends AlgorithmEntry> = Entry & Required<Pick<AlgorithmEntry, 'memory'>>;

/** The first entries of a registry. */
export const builtInsByName = <Entry extends AlgorithmEntry>(entries: readonly BuiltIn<Entry>[]): Map<string, Entry> =>
  new Map(entries.map((entry) => [entry.name, entry]));

export interface CheckedAlgorithmEntry extends AlgorithmEntry {
  /** Checks the options for conflicts when a scenario is read. Defaults are filled in, and each option is valid on its own. */
  check?(options: ParameterValues): OptionConflict | undefined;
}
