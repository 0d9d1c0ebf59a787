/** The metrics that registered algorithms declare, and the checks of declarations and of recorded values. */

import { addToRegistry, checkMembers, type RegisteredKind, whileInRegistry } from '../core/add-to-registry.ts';
import type { Parameter, Parameters, ParameterValue } from '../core/parameters.ts';
import type { MeteredAlgorithm, PolicyMetric, RecordMetric } from './own-metrics.ts';

let metrics: ReadonlyMap<string, PolicyMetric> = new Map();

/** The metrics of all registered algorithms, by name. Each change makes a new map. */
export const policyMetrics = (): ReadonlyMap<string, PolicyMetric> => metrics;

/** An option that declares `limits`. */
export interface LimitingOption {
  readonly algorithm: string;
  readonly option: string;
  readonly parameter: Parameter;
  /** The name and the title of its counter. */
  readonly metric: string;
  readonly title: string;
  readonly alternative: ParameterValue;
}

const limiting = new Map<string, LimitingOption>();

/** Those of all registered algorithms. */
export const limitingOptions = (): LimitingOption[] => [...limiting.values()];

/** Throws a TypeError that says what is wrong with a declaration. */
function limitingOptionsOf(entry: MeteredAlgorithm & { readonly options?: Parameters }): LimitingOption[] {
  const { name: algorithm, options, metrics: declared = {} } = entry;
  return Object.entries(options ?? {}).flatMap(([option, parameter]) => {
    if (parameter?.limits === undefined) return [];
    const { counter: metric, alternative } = parameter.limits ?? {};
    const refuse = (need: string): never => {
      throw new TypeError(`the option "${option}" of ${algorithm} declares \`limits\`, and needs ${need}`);
    };
    if (parameter.default === undefined) refuse('a default');
    if (alternative === undefined || typeof alternative !== typeof parameter.default)
      refuse('an `alternative` of the same type as its default');
    if (declared[metric]?.measures !== 'sum')
      refuse("a `counter` that names one of its `metrics` with measures: 'sum'");
    return { algorithm, option, parameter, metric, title: declared[metric].title, alternative };
  });
}

const CHOICES = {
  measures: ['sum', 'mean', 'quantiles'],
  unit: ['seconds', 'share', 'bytes', 'count', 'number'],
  better: ['lower', 'higher', undefined],
} as const;

/** Results use these names themselves. */
const RESERVED = ['series', 'withoutTotals'];

export const METRICS_EXAMPLE = "{ picks: { title: 'picks', measures: 'sum', unit: 'count' } }";

function problemOf(name: string, metric: PolicyMetric): string | undefined {
  if (!/^[a-z][A-Za-z\d]*$/.test(name) || name in {} || RESERVED.includes(name))
    return 'needs another name of letters and digits';
  if (typeof metric?.title !== 'string') return 'needs a text as its title';
  for (const [key, choices] of Object.entries<readonly unknown[]>(CHOICES)) {
    if (!choices.includes(metric[key as keyof typeof CHOICES]))
      return `needs \`${key}\` to be one of ${choices.filter(Boolean).join(', ')}`;
  }
  const { measures, unit, better } = metrics.get(name) ?? metric;
  if (better && metric.better && better !== metric.better)
    return `is better when ${better} in another algorithm: choose another name`;
  if (measures === metric.measures && unit === metric.unit) return undefined;
  return `${measures === 'quantiles' ? 'has' : 'is a'} ${measures} with the unit ${unit} in another algorithm: choose another name`;
}

/** Throws a TypeError that says what is wrong with a declaration. */
export function checkMetrics(metered: MeteredAlgorithm): void {
  const { name: algorithm, metrics: declared } = metered;
  if (typeof (declared ?? {}) !== 'object' || (Array.isArray(declared) && declared.length > 0))
    throw new TypeError(`the metrics of ${algorithm} must be an object such as ${METRICS_EXAMPLE}`);
  for (const [name, metric] of Object.entries(declared ?? {})) {
    const problem = problemOf(name, metric);
    if (problem !== undefined) throw new TypeError(`the metric "${name}" of ${algorithm} ${problem}`);
  }
  limitingOptionsOf(metered);
}

/** The first declaration of a name gives it its title. */
export function declareMetrics(algorithm: MeteredAlgorithm): void {
  const added = Object.entries(algorithm.metrics ?? {}).filter(([name]) => !metrics.has(name));
  if (added.length > 0) metrics = new Map([...metrics, ...added]);
  for (const each of limitingOptionsOf(algorithm)) limiting.set(`${each.algorithm}.${each.option}`, each);
}

/** `addToRegistry` for an algorithm that may declare metrics. */
export function addWithMetrics<T extends MeteredAlgorithm>(
  registry: Map<string, T>,
  entry: T,
  kind: RegisteredKind,
): void {
  const metered = { ...kind, hasMetrics: true };
  checkMembers(entry, metered);
  checkMetrics(entry);
  addToRegistry(registry, entry, metered);
  declareMetrics(entry);
}

/** `whileInRegistry` for an algorithm that may declare metrics. */
export function whileWithMetrics<T extends MeteredAlgorithm, R>(registry: Map<string, T>, entry: T, act: () => R): R {
  checkMetrics(entry);
  const added = Object.keys(entry.metrics ?? {}).filter((name) => !metrics.has(name));
  declareMetrics(entry);
  try {
    return whileInRegistry(registry, entry, act);
  } finally {
    if (added.length > 0) metrics = new Map([...metrics].filter(([name]) => !added.includes(name)));
  }
}

/** Algorithms that record as one, such as the versions of a protocol. */
export const meteredTogether = (name: string, parts: readonly (MeteredAlgorithm | undefined)[]): MeteredAlgorithm => ({
  name,
  metrics: Object.assign({}, ...parts.map((part) => part?.metrics)),
});

/** A `record` that checks its arguments and keeps nothing, for hosts that do not measure. */
export const checkingRecord =
  ({ name: algorithm, metrics: declared }: MeteredAlgorithm): RecordMetric =>
  (name, value) => {
    if (!declared || !Object.hasOwn(declared, name))
      throw new RangeError(`${algorithm} records "${name}", which is not among its \`metrics\``);
    if (Number.isFinite(value)) return;
    const shown = typeof value === 'string' ? `"${value}"` : value;
    throw new RangeError(`${algorithm} records ${shown} as "${name}", and not a number`);
  };
