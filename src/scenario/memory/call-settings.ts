/** The memory of the settings that clients and the calls of services have in common, and of those that only calls have. */

import { hedgePolicies } from '../../algorithms/hedging/registry.ts';
import { budgetWindow } from '../../algorithms/retry/budgets.ts';
import type { CallPolicy, CircuitBreakerSpec, HedgeSpec, RetrySpec } from '../../algorithms/retry/call-policy.ts';
import { CONNECTION_BACKOFF_MAX } from '../../algorithms/retry/connection-backoff.ts';
import { retryPolicies } from '../../algorithms/retry/registry.ts';
import type { Micros } from '../../core/time.ts';
import {
  declareSettings,
  forEverIf,
  NO_MEMORY,
  type SettingContext,
  type SettingsTable,
} from '../../engine/service-runtime/declared-settings.ts';
import type { CallSpec } from '../../engine/service-runtime/egress.ts';
import { beyondUsualRecovery } from '../../engine/service-runtime/failure-model.ts';
import { hedgeMemory } from './hedge-memory.ts';
import { obstacles } from './messages.ts';
import { declarePolicy } from './policy-memory.ts';

export const breakerMemory = ({ open, window }: CircuitBreakerSpec): Micros => open + beyondUsualRecovery(window);

const retrySettings = declareSettings<Pick<RetrySpec, 'policy' | 'within'>>({
  policy: declarePolicy('retry policy', retryPolicies),
  within: NO_MEMORY,
});

const hedgeSettings = declareSettings<HedgeSpec, 'after' | 'budget'>({
  policy: declarePolicy('hedging policy', hedgePolicies),
  cancel: NO_MEMORY,
});

const whyUnbounded = (timeout: Micros, _: unknown, { name }: SettingContext): string | undefined =>
  timeout === Infinity ? obstacles.noTimeout(name) : undefined;

export const policySettings: SettingsTable<CallPolicy> = {
  // Every shortcut relies on a time by which the requests that have met a fault are over.
  timeout: {
    memory: (...question) => forEverIf(whyUnbounded(...question)),
    everyRequest: whyUnbounded,
    neverIdle: whyUnbounded,
  },
  attemptTimeout: NO_MEMORY,
  connectTimeout: NO_MEMORY,
  retry: { memory: (retry) => beyondUsualRecovery(budgetWindow(retry)), inner: retrySettings },
  hedge: { memory: (_, __, { system }) => hedgeMemory(system), inner: hedgeSettings },
  circuitBreaker: { memory: breakerMemory, neverIdle: (_, __, { name }) => obstacles.limitedCall(name) },
  // What connections remember depends on all callers of a service, so `service-settings.ts` declares it with the service.
  connections: { memory: 0, neverIdle: (_, __, { name }) => obstacles.limitedCall(name) },
  persistentConnections: NO_MEMORY,
  // A caller that backs off leaves out a server that works again, which need not lose a request.
  sharedConnection: { memory: () => CONNECTION_BACKOFF_MAX },
};

export const callSettings = declareSettings<CallSpec>({
  ...policySettings,
  target: NO_MEMORY,
  share: NO_MEMORY,
  write: NO_MEMORY,
  parallel: NO_MEMORY,
  correlated: NO_MEMORY,
  required: NO_MEMORY,
  onEndpoint: NO_MEMORY,
  endpoints: NO_MEMORY,
  choice: NO_MEMORY,
  fanOut: NO_MEMORY,
  isFallback: NO_MEMORY,
  holdConnection: NO_MEMORY,
  // The target declares these two as its `callersLag`.
  dns: NO_MEMORY,
  proxy: NO_MEMORY,
});
