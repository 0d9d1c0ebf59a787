/**
 * Each key of a compiled scenario declares for how long the past matters to it, and what it needs to have simulated. The tables are typed
 * over the keys of their spec, so a key without an entry does not compile. `scenario/memory/shortcuts.ts` reads them.
 */
import { type AlgorithmEntry, defaultValues, type Memory, type ParameterValues } from '../../core/parameters.ts';
import { HOUR, type Micros } from '../../core/time.ts';
import { beyondUsualRecovery } from './failure-model.ts';
import type { SystemSpec } from './service-kind.ts';

export interface SettingContext {
  /** The service or client that has the setting. */
  readonly name: string;
  readonly system: SystemSpec & { readonly duration: Micros };
}

/** A question about a key. It is asked only if the key is present. */
type Question<Value, Spec, Answer> = (value: Value, spec: Spec, context: SettingContext) => Answer;

/** `subject`: such as "the autoscaler of web". */
export interface UsedAlgorithm {
  readonly subject: string;
  readonly entry: AlgorithmEntry | undefined;
  readonly options: ParameterValues;
}

/** The answers that are texts are clauses that follow "because". Undefined means that there is no obstacle. */
export interface Declaration<Value, Spec> {
  /** Samples of an estimate wait this long before and after their incident. A memory for ever rules the estimate out. */
  readonly memory: 0 | Question<Value, Spec, Memory>;
  /** Why its state can change under a steady load without a sign of that. Neither a fast-forward nor an estimate is then chosen. */
  readonly drift?: Question<Value, Spec, string | undefined>;
  /** Its `drift` is a mechanism that chance triggers too rarely for samples to meet it. */
  readonly isRareTrigger?: true;
  /** Its `drift` loses requests between incidents, which a chained run would miss. */
  readonly losesInQuietTime?: true;
  /** Why every request has to be simulated, also in the samples of an estimate. */
  readonly everyRequest?: Question<Value, Spec, string | undefined>;
  /** Why no time can be skipped as idle. */
  readonly neverIdle?: Question<Value, Spec, string | undefined>;
  /** The algorithm that it chooses. */
  readonly algorithm?: Question<Value, Spec, UsedAlgorithm>;
  /** The table of the keys inside it, or inside each of its items. */
  readonly inner?: DeclaredSettings;
}

type KeyOf<Spec> = Spec extends unknown ? keyof Spec : never;
type ValueAt<Spec, Key> = Spec extends unknown ? (Key extends keyof Spec ? NonNullable<Spec[Key]> : never) : never;

/** `Elsewhere`: the keys that another table declares. */
export type SettingsTable<Spec, Elsewhere = never> = {
  readonly [Key in Exclude<KeyOf<Spec>, Elsewhere>]: Declaration<ValueAt<Spec, Key>, Spec>;
};

/** A table without its types, and without the keys that declare `NO_MEMORY`. */
export type DeclaredSettings = readonly (readonly [key: string, Declaration<unknown, unknown>])[];

/** The past matters for seconds at most, or only while it shows in lost requests, queues or pending work, which samples wait for. */
export const NO_MEMORY = { memory: 0 } as const;

export const declareSettings = <Spec, Elsewhere = never>(table: SettingsTable<Spec, Elsewhere>): DeclaredSettings =>
  (Object.entries(table) as unknown as DeclaredSettings).filter(([, declaration]) => declaration !== NO_MEMORY);

/** For a key whose value has keys of its own. */
export const within = (inner: DeclaredSettings): { readonly memory: 0; readonly inner: DeclaredSettings } => ({
  memory: 0,
  inner,
});

export const forEverIf = (reason: string | undefined | false): Memory => (reason ? { forEver: reason } : 0);

/** For state that also changes while nothing disturbs the system. */
export const followsTimeIf = (reason: string | undefined): Memory =>
  reason ? { forEver: reason, followsTime: true } : 0;

/** For state that every request can change for good. */
export const drifting = <Value, Spec>(why: Question<Value, Spec, string | undefined>): Declaration<Value, Spec> => ({
  memory: (...question) => forEverIf(why(...question)),
  drift: why,
});

/** For a key that chooses an algorithm, and has the memory of that algorithm. */
export const choosesAlgorithm = <Value, Spec>(
  algorithm: Question<Value, Spec, UsedAlgorithm>,
): Declaration<Value, Spec> => ({
  algorithm,
  memory: (...question) => memoryOfAlgorithm(algorithm(...question)),
});

/**
 * A plug-in that declares nothing is taken to remember for as long as its longest option of
 * the type `duration`. An algorithm that remembers for an hour or more follows the course of the load, which no short sample has.
 */
function memoryOfAlgorithm({ subject, entry, options: given }: UsedAlgorithm): Memory {
  if (entry === undefined) return 0;
  const options = defaultValues(entry.options, given);
  const { memory = longestDuration(entry, options) } = entry;
  const declared = typeof memory === 'function' ? memory(options) : memory;
  if (typeof declared !== 'number') return { ...declared, forEver: `${subject} ${declared.forEver}` };
  return declared >= HOUR
    ? { forEver: `${subject} depends on the load of earlier hours`, followsTime: true }
    : beyondUsualRecovery(declared);
}

const longestDuration = ({ options }: AlgorithmEntry, values: ParameterValues): Micros =>
  Math.max(0, ...Object.keys(values).map((name) => (options[name].type === 'duration' ? Number(values[name]) : 0)));
