/** The retry policies by name. Plug-ins add theirs before a scenario is read. */
import { createPolicyRegistry } from '../policy-registry.ts';
import { retryBudget } from './retry-budget.ts';
import type { RetryPolicy } from './retry-policy.ts';
import { tokenBucket } from './token-bucket.ts';

const registry = createPolicyRegistry<RetryPolicy>('a retry policy', [retryBudget, tokenBucket]);

export const retryPolicies: ReadonlyMap<string, RetryPolicy> = registry.byName;

/** Throws if the name is taken, a required member is missing, or a metric is declared wrongly. */
export const registerRetryPolicy = registry.register;

/** Throws a RangeError for an unknown name. */
export const retryPolicyNamed = registry.named;
