/** The admission policies by name. Plug-ins add theirs before a scenario is read. */
import { createPolicyRegistry } from '../policy-registry.ts';
import { adaptiveLimit } from './adaptive-limit.ts';
import type { AdmissionPolicy } from './admission.ts';
import { expectedWait } from './expected-wait.ts';

const registry = createPolicyRegistry<AdmissionPolicy>('an admission policy', [expectedWait, adaptiveLimit]);

export const admissionPolicies: ReadonlyMap<string, AdmissionPolicy> = registry.byName;

/** Throws if the name is taken, a required member is missing, or a metric is declared wrongly. */
export const registerAdmission = registry.register;

/** Throws a RangeError for an unknown name. */
export const admissionNamed = registry.named;
