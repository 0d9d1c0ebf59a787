/** The names `policies.<owner>.<metric>` that a scenario has. */
import { hedgePolicies } from '../../algorithms/hedging/registry.ts';
import type { RequestPolicy } from '../../algorithms/request-policy.ts';
import type { CallPolicy } from '../../algorithms/retry/call-policy.ts';
import { retryPolicies } from '../../algorithms/retry/registry.ts';
import { policyFamily } from '../../engine/measure/policy-metrics.ts';
import { allCallsOf } from '../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';

export const policyMetricNames = (owner: string, policies: readonly (RequestPolicy | undefined)[]): string[] =>
  policies.flatMap((policy) =>
    Object.keys(policy?.metrics ?? {}).map((name) => `${policyFamily.section}.${owner}.${name}`),
  );

const policiesOf = ({ retry, hedge }: CallPolicy): (RequestPolicy | undefined)[] => [
  retry.policy && retryPolicies.get(retry.policy.name),
  hedge?.policy && hedgePolicies.get(hedge.policy.name),
];

/** Those of callers. A kind of service names those of its servers itself. */
export const callerPolicyMetrics = (services: readonly ServiceSpec[], clients: readonly ClientSpec[]): string[] => [
  ...clients.flatMap((client) => policyMetricNames(client.name, policiesOf(client))),
  ...services.flatMap((service) => policyMetricNames(service.name, allCallsOf(service).flatMap(policiesOf))),
];
