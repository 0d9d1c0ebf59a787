/** The names `policies.<owner>.<metric>` that a scenario has. */

import { alertingRules } from '../../algorithms/alerting/registry.ts';
import { detectionAlgorithms } from '../../algorithms/detection/registry.ts';
import { hedgePolicies } from '../../algorithms/hedging/registry.ts';
import type { MeteredAlgorithm } from '../../algorithms/own-metrics.ts';
import type { RequestPolicy } from '../../algorithms/request-policy.ts';
import type { CallPolicy } from '../../algorithms/retry/call-policy.ts';
import { retryPolicies } from '../../algorithms/retry/registry.ts';
import { declarationOf, namesOf as namesInFamily } from '../../engine/measure/metric-family.ts';
import { policyFamily } from '../../engine/measure/policy-metrics.ts';
import { CONTROL_PLANE } from '../../engine/service-runtime/control-plane/install-control-plane.ts';
import { watchesService } from '../../engine/service-runtime/monitoring/alert-watch.ts';
import type { AlertSpec } from '../../engine/service-runtime/monitoring/monitoring.ts';
import { allCallsOf } from '../../engine/service-runtime/registry.ts';
import { repairActions } from '../../engine/service-runtime/repair/actions.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import type { Scenario } from '../scenario.ts';
import { formatOf } from '../service-formats.ts';

const namesOf = (owner: string, policies: readonly (MeteredAlgorithm | undefined)[]): string[] =>
  policies
    .flatMap((policy) => Object.entries(policy?.metrics ?? {}))
    .flatMap(([name, metric]) =>
      namesInFamily({ section: policyFamily.section, metrics: { [name]: declarationOf(metric) } }, owner),
    );

const policiesOf = ({ retry, hedge }: CallPolicy): (RequestPolicy | undefined)[] => [
  retry.policy && retryPolicies.get(retry.policy.name),
  hedge?.policy && hedgePolicies.get(hedge.policy.name),
];

const policiesAt = (service: ServiceSpec): (MeteredAlgorithm | undefined)[] => [
  ...(formatOf(service).serverPolicies?.(service) ?? []),
  ...allCallsOf(service).flatMap(policiesOf),
];

const algorithmsOf = (service: ServiceSpec) => formatOf(service).meteredAlgorithms?.(service) ?? [];

export const rulesOf = (alerts: readonly AlertSpec[] = []): (MeteredAlgorithm | undefined)[] =>
  alerts.map(({ rule }) => alertingRules.get(rule));

type MeteredParts = Pick<Scenario, 'services' | 'clients' | 'monitoring' | 'repair' | 'controlPlane' | 'configChanges'>;

const alertsOn = ({ monitoring, configChanges = [] }: MeteredParts, service: string): AlertSpec[] => [
  ...(monitoring?.alerts ?? []).filter((alert) => watchesService(alert, service)),
  ...configChanges.flatMap(({ target, analysis }) => (target === service && analysis?.alerts) || []),
];

const controlPlaneAlgorithms = ({ controlPlane, repair = [] }: MeteredParts): (MeteredAlgorithm | undefined)[] => [
  controlPlane?.detection && detectionAlgorithms.get(controlPlane.detection.detector),
  ...repair.flatMap((rule) => rule.do.map(({ name }) => repairActions.get(name))),
];

export const policyMetricNames = (parts: MeteredParts): string[] => [
  ...parts.clients.flatMap((client) => namesOf(client.name, policiesOf(client))),
  ...parts.services.flatMap((service) =>
    namesOf(service.name, [
      ...algorithmsOf(service),
      ...policiesAt(service),
      ...rulesOf(alertsOn(parts, service.name)),
    ]),
  ),
  ...namesOf(CONTROL_PLANE, controlPlaneAlgorithms(parts)),
];

/** A metric that two algorithms of the service declare, so that their values would be mixed. */
export function clashingMetric(service: ServiceSpec): { metric: string; algorithms: readonly string[] } | undefined {
  const earlier = policiesAt(service);
  for (const algorithm of algorithmsOf(service)) {
    if (algorithm === undefined) continue;
    for (const metric of Object.keys(algorithm.metrics ?? {})) {
      const other = earlier.find((each) => each?.metrics?.[metric] !== undefined);
      if (other !== undefined) return { metric, algorithms: [other.name, algorithm.name] };
    }
    earlier.push(algorithm);
  }
  return undefined;
}
