/** The hedging policies by name. Plug-ins add theirs before a scenario is read. */
import { createPolicyRegistry } from '../policy-registry.ts';
import { afterDelay } from './after-delay.ts';
import type { HedgePolicy } from './hedge-policy.ts';

const registry = createPolicyRegistry<HedgePolicy>('a hedging policy', [afterDelay]);

export const hedgePolicies: ReadonlyMap<string, HedgePolicy> = registry.byName;

/** Throws if the name is taken, a required member is missing, or a metric is declared wrongly. */
export const registerHedgePolicy = registry.register;

/** Throws a RangeError for an unknown name. */
export const hedgePolicyNamed = registry.named;
