/** Services of kind `pool` in scenario files. */

import { admissionNamed } from '../../../algorithms/admission/registry.ts';
import { autoscalingAlgorithms } from '../../../algorithms/autoscaling/registry.ts';
import { balancingAlgorithms, meteredBalancer } from '../../../algorithms/balancing/registry.ts';
import { cachePolicies } from '../../../algorithms/caching/registry.ts';
import { disciplineNamed } from '../../../algorithms/queueing/registry.ts';
import { nodesOf } from '../../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../../engine/service-runtime/service.ts';
import { idleServiceBreaker } from '../../../scenario/compile/idle-breakers.ts';
import { rulesOf } from '../../../scenario/compile/policy-metrics.ts';
import type { CompiledServices, ServiceFormat } from '../../../scenario/service-format.ts';
import { CACHE, cacheShape } from '../../cache/format/cache-shape.ts';
import { checkRecordedRequests } from '../../cache/format/check-recorded-requests.ts';
import { allowWrites, checkCacheClient, poolMetricNames } from '../../cache/format/compile-cache.ts';
import { poolKind } from '../kind.ts';
import type { PoolSpec } from '../pool.ts';
import { isPool } from '../pool.ts';
import { readinessDrafts } from '../readiness/format.ts';
import { isGuided, isSeries } from '../releases/release.ts';
import { checkDefaultKeys } from './check-default-keys.ts';
import { checkPoolLoad, holdingTime, poolCapacity, poolCpuDemand } from './check-pool-load.ts';
import { compilePool } from './compile-pool.ts';
import { lateScaling } from './compile-scaling.ts';
import { idleInPools } from './idle-settings.ts';
import { inheritSizes } from './inherit-sizes.ts';
import { allowProxiedWrites, configureBackends, LOAD_BALANCER, loadBalancerShape } from './load-balancer.ts';
import { poolMessages } from './messages.ts';
import { poolCost } from './pool-cost.ts';
import type { PoolDraft } from './pool-shape.ts';
import { poolShape } from './pool-shape.ts';
import { poolNodeCount } from './pool-size.ts';
import { printPool } from './print-pool.ts';

const isScaled = (service: ServiceSpec): boolean => isPool(service) && service.scaling !== undefined;

/**
 * Checks of pools against other services. Reports machines of an autoscaled pool that other services use as well. Two autoscalers could not
 * both decide whether a machine is paid for, and the utilization that an autoscaler sees is that of the whole machine.
 */
function checkSharedNodes({ services, drafts, places, reporter }: CompiledServices<PoolDraft>): void {
  const scaled = services.filter(isScaled);
  for (const [index, service] of scaled.entries()) {
    const written = drafts.find(({ name }) => name === service.name);
    if (written === undefined) continue;
    const own = new Set(nodesOf(service));
    const others = [...scaled.slice(0, index), ...services.filter((other) => !isScaled(other))];
    const other = others.find((each) => nodesOf(each).some((id) => own.has(id)));
    const shared = other && nodesOf(other).find((id) => own.has(id));
    if (other === undefined || shared === undefined) continue;
    const { name } = places.nodes[shared];
    const place = written.draft.nodes?.[0] ?? written.key;
    if (isScaled(other)) reporter.report(place, poolMessages.scaledTwice(name, other.name));
    else reporter.warn(place, poolMessages.scaledBesideOthers(name, other.name, service.name));
  }
}

export const poolFormat: ServiceFormat<PoolSpec, PoolDraft> = {
  kind: poolKind,
  knownAs: {
    pool: 'service deployment replicaset server http grpc web api app microservice stateless cluster upstream backend worker consumer resource',
    'load-balancer': 'lb proxy reverse-proxy gateway api-gateway ingress envoy haproxy nginx alb elb frontend',
    cache: 'redis memcached cdn varnish',
  },
  placeholder: '<pool>',
  distinctiveKeys: ['serviceTime', 'waitTime', 'balancer'],
  minimal: 'pool: {kind: pool, serviceTime: 1s}',
  shape: poolShape,
  presets: { [LOAD_BALANCER]: loadBalancerShape, [CACHE]: cacheShape },
  prepare: (drafts, reporter) => allowProxiedWrites(allowWrites(configureBackends(inheritSizes(drafts), reporter))),
  references: ({ consumes = [] }) => consumes,
  readinessCalls: readinessDrafts,
  nodeSelections: ({ scaling }) => scaling?.value.pools?.value.length ?? 0,
  nodeCount: poolNodeCount,
  instances: ({ initial }) => initial,
  compile: compilePool,
  check: checkSharedNodes,
  checkClient(...parts) {
    checkCacheClient(...parts);
    checkDefaultKeys(...parts);
  },
  checkRecording: checkRecordedRequests,
  responseTime: holdingTime,
  capacity: poolCapacity,
  cpuDemand: poolCpuDemand,
  checkLoad: checkPoolLoad,
  idleSettings: (scenario) => [
    ...idleInPools(scenario),
    ...scenario.services
      .filter(isPool)
      .flatMap((pool) => [
        ...idleServiceBreaker(pool.name, pool.routing.circuitBreaker, scenario),
        ...lateScaling(pool, scenario),
      ]),
  ],
  print: printPool,
  failsAtRandom: ({ releases }) => releases.some(isSeries),
  cost: poolCost,
  metricNames: poolMetricNames,
  serverPolicies: ({ queue, admission, releases }) => [
    ...releases.flatMap((release) => (isGuided(release) ? rulesOf(release.analysis?.alerts) : [])),
    disciplineNamed(queue.discipline),
    admission && admissionNamed(admission.name),
  ],
  meteredAlgorithms({ routing, scaling, cache }) {
    const balancer = balancingAlgorithms.get(routing.balancer);
    return [
      balancer && meteredBalancer(balancer, routing.options),
      scaling && autoscalingAlgorithms.get(scaling.algorithm),
      cache && cachePolicies.get(cache.policy.name),
    ];
  },
};
