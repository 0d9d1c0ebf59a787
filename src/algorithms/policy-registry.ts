/** What the registries of the policies share: the check of their metrics, and the look-up for a run. */
import { addToRegistry, checkMembers } from '../core/add-to-registry.ts';
import { type BuiltIn, builtInsByName } from '../core/parameters.ts';
import type { PolicyEnvironment, PolicyMetric, PolicySite, RequestPolicy } from './request-policy.ts';

const metrics = new Map<string, PolicyMetric>();

/** The metrics of all registered policies, by name. */
export const policyMetrics: ReadonlyMap<string, PolicyMetric> = metrics;

const CHOICES = {
  measures: ['sum', 'mean'],
  unit: ['seconds', 'share', 'count', 'number'],
  better: ['lower', 'higher', undefined],
} as const;

/** Results use these names themselves. */
const RESERVED = ['series', 'withoutTotals'];

function problemOf(name: string, metric: PolicyMetric): string | undefined {
  if (!/^[a-z][A-Za-z\d]*$/.test(name) || name in {} || RESERVED.includes(name))
    return 'needs another name of letters and digits';
  if (typeof metric?.title !== 'string') return 'needs a text as its title';
  for (const [key, choices] of Object.entries<readonly unknown[]>(CHOICES)) {
    if (!choices.includes(metric[key as keyof typeof CHOICES]))
      return `needs \`${key}\` to be one of ${choices.filter(Boolean).join(', ')}`;
  }
  const { measures, unit } = metrics.get(name) ?? metric;
  if (measures === metric.measures && unit === metric.unit) return undefined;
  return `is a ${measures} with the unit ${unit} in another policy: choose another name`;
}

/** Throws a TypeError that says what is wrong with a declaration. */
export function checkPolicyMetrics(policy: RequestPolicy): void {
  for (const [name, metric] of Object.entries(policy.metrics ?? {})) {
    const problem = problemOf(name, metric);
    if (problem !== undefined) throw new TypeError(`the metric "${name}" of ${policy.name} ${problem}`);
  }
}

function declareMetrics(policy: RequestPolicy): void {
  for (const [name, metric] of Object.entries(policy.metrics ?? {})) if (!metrics.has(name)) metrics.set(name, metric);
}

export interface PolicyRegistry<Policy> {
  readonly byName: ReadonlyMap<string, Policy>;
  /** Throws if the name is taken, a required member is missing, or a metric is declared wrongly. */
  register(policy: Policy): void;
  /** Throws a RangeError for an unknown name. */
  named(name: string): Policy;
}

/** `called`: the name of the kind in messages, with its article. */
export function createPolicyRegistry<Policy extends RequestPolicy>(
  called: string,
  builtIn: readonly BuiltIn<Policy>[],
): PolicyRegistry<Policy> {
  const kind = { called, needs: ['options', 'create(environment, options)'] };
  const byName = builtInsByName<Policy>(builtIn);
  builtIn.forEach(declareMetrics);
  return {
    byName,
    register(policy) {
      checkMembers(policy, kind);
      checkPolicyMetrics(policy);
      addToRegistry(byName, policy, kind);
      declareMetrics(policy);
    },
    named(name) {
      const policy = byName.get(name);
      if (policy === undefined) throw new RangeError(`${name} is not ${called}`);
      return policy;
    },
  };
}

const discard = (): void => {};

export const environmentOf = (policy: RequestPolicy, { now, random, recorder }: PolicySite): PolicyEnvironment => ({
  now,
  random,
  record: recorder?.(policy) ?? discard,
});
