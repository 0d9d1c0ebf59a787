/** The memory of the settings of a pool. */

import { autoscalingAlgorithms } from '../../algorithms/autoscaling/registry.ts';
import { balancerDeclares, balancingAlgorithms } from '../../algorithms/balancing/registry.ts';
import {
  declareSettings,
  memoryOfAlgorithm,
  NO_MEMORY,
  within,
} from '../../engine/service-runtime/declared-settings.ts';
import { beyondUsualRecovery } from '../../engine/service-runtime/failure-model.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import { callSettings } from '../../scenario/memory/call-settings.ts';
import { cacheSettings } from '../cache/settings.ts';
import { whyChecksAreLate } from './extrapolation/late-checks.ts';
import type { PoolSpec, QueueSpec, RoutingSpec, ScalingSpec } from './pool.ts';
import { DISCIPLINES } from './queues/disciplines.ts';

/** These timers make callers avoid or misjudge a server that works again. That loses no request by itself, so samples would not notice it. */
const routingSettings = declareSettings<RoutingSpec>({
  instances: NO_MEMORY,
  options: NO_MEMORY,
  panicThreshold: NO_MEMORY,
  edge: NO_MEMORY,
  view: { memory: ({ poll, propagation }) => beyondUsualRecovery(poll + propagation) },
  discovery: { memory: beyondUsualRecovery },
  healthChecks: {
    memory: ({ every, everyInTransition = every, everyWhileUnhealthy = every, healthyAfter }, { discovery }) =>
      beyondUsualRecovery(discovery + everyWhileUnhealthy + (healthyAfter - 1) * everyInTransition),
    drift: ({ queued }, _, { name }) =>
      queued && `the health checks of ${name} wait behind its requests, so they need every request`,
  },
  balancer: {
    memory: (balancer, { options }, { name }) =>
      memoryOfAlgorithm(`the balancer of ${name}`, balancingAlgorithms.get(balancer), options),
    drift: (_, routing, { name }) =>
      balancerDeclares(routing, 'sendsProbes')
        ? `the balancer of ${name} sends load probes, so it needs every request`
        : undefined,
  },
  outlierEjection: {
    memory: (rules) =>
      beyondUsualRecovery('failTimeout' in rules ? rules.failTimeout : Math.max(rules.baseTime, rules.maxTime)),
  },
  circuitBreaker: { memory: ({ open, window }) => beyondUsualRecovery(open + window) },
  slowStart: { memory: ({ window }) => window },
});

const queueSettings = declareSettings<QueueSpec>({
  limit: NO_MEMORY,
  target: NO_MEMORY,
  interval: NO_MEMORY,
  discipline: {
    memory: 0,
    drift: (discipline, _, { name }) =>
      DISCIPLINES[discipline].sharesCores && `${name} uses processor sharing, so no queue shows whether it is steady`,
  },
});

const scalingSettings = declareSettings<ScalingSpec>({
  options: NO_MEMORY,
  min: NO_MEMORY,
  max: NO_MEMORY,
  request: NO_MEMORY,
  nodePools: NO_MEMORY,
  every: { memory: (every) => every },
  metrics: { memory: ({ window, delay }, { every }) => every + window + delay },
  algorithm: {
    memory: (algorithm, { options }, { name }) =>
      memoryOfAlgorithm(`the autoscaler of ${name}`, autoscalingAlgorithms.get(algorithm), options),
  },
});

export const poolSettings = declareSettings<PoolSpec, keyof BaseSpec>({
  nodes: NO_MEMORY,
  weights: NO_MEMORY,
  initial: NO_MEMORY,
  transport: NO_MEMORY,
  serviceTime: NO_MEMORY,
  waitTime: NO_MEMORY,
  hiccup: NO_MEMORY,
  concurrency: NO_MEMORY,
  shedding: NO_MEMORY,
  dropExpired: NO_MEMORY,
  propagateDeadline: NO_MEMORY,
  drain: NO_MEMORY,
  consumes: NO_MEMORY,
  consumeOrder: NO_MEMORY,
  releases: NO_MEMORY,
  pricePerHour: NO_MEMORY,
  requestBytes: NO_MEMORY,
  responseBytes: NO_MEMORY,
  startUp: { memory: ({ slowdown, length, cpu = 0 }) => Math.max(slowdown > 0 ? length : 0, cpu) },
  routing: {
    memory: 0,
    drift: (_, spec, { system }) => whyChecksAreLate(spec, system),
    inner: routingSettings,
  },
  queue: within(queueSettings),
  scaling: within(scalingSettings),
  cache: within(cacheSettings),
  calls: within(callSettings),
});
