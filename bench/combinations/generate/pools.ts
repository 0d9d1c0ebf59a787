/** Pools of servers, each of which may call the stores and the pools that were added before it. */
import { autoscalingAlgorithms } from '../../../src/algorithms/autoscaling/registry.ts';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import { queueingDisciplines } from '../../../src/algorithms/queueing/registry.ts';
import { type Draw, drawAlgorithm, isMapping, type Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { type Constraints, callableServices, type Service, type System, servicesOf } from './system.ts';

/** Options with which each autoscaler acts within a run of a few minutes. */
const AUTOSCALER_OPTIONS: Readonly<Record<string, Mapping>> = {
  horizontal: { requests: '1/s', downWindow: '30s' },
  'step-scaling': { metric: 'cpu', upAfter: '15s', downAfter: '30s', warmup: '15s', downCooldown: '30s' },
  'target-tracking': { requests: '1/s', outAfter: '15s', inAfter: '30s', outCooldown: '15s', inCooldown: '30s' },
  scheduled: { plan: '00:00 3; 00:01 5; 00:02 2' },
  'queue-length': { downWindow: '30s' },
  predictive: { requests: '1/s', season: '1min', step: '15s', horizon: '15s', downWindow: '30s' },
  vertical: { minCores: 0.5 },
};

export function addPool(draw: Draw, system: System, name: string, constraints: Constraints): void {
  const fewest = constraints.redundant ? 3 : 1;
  const size = draw.integer(fewest, 6);
  // A scenario in which a pool calls a sharded store must be refused.
  const callable = callableServices(system).filter(({ entry }) => entry.shards === undefined || constraints.harsh);
  const { nodes, keys: placement } = placeService(draw, system.machines, name, size, draw.chance(0.25));
  const entry = {
    kind: 'pool',
    ...placement,
    serviceTime: draw.pick(['5ms', { exponential: '5ms' }, { lognormal: { median: '3ms', p99: '30ms' } }]),
    waitTime: draw.maybe(0.15, () => ({ exponential: '3ms' })),
    transport: draw.maybe(0.15, () => 'datagram'),
    queue: draw.maybe(0.3, () => drawHarmlessQueue(draw)),
    startUp: draw.maybe(0.3, () => ({ readiness: draw.seconds(1, 8), length: '10s', slowdown: 1 })),
    hiccup: draw.maybe(0.1, () => ({ chance: '2%', time: '50ms' })),
    weights: draw.maybe(0.15, () => nodes.map((_, i) => 1 + (i % 2))),
    ...draw.maybe(0.1, () => ({ price: 1, requestSize: '200B', responseSize: '20kB' })),
    propagateDeadline: draw.maybe(0.2, () => false),
    dropExpired: draw.maybe(0.2, () => true),
    calls: callable.length === 0 ? undefined : draw.list(1, 2, (i) => drawCall(draw, draw.pick(callable), i)),
    ...drawRouting(draw),
    ...drawCapacity(draw, nodes, fewest, placement.nodes === undefined),
    ...draw.maybe(constraints.harsh ? 0.4 : 0, () => drawOverload(draw)),
  };
  system.services.push({ name, kind: 'pool', nodes, entry, hasLeader: false });
}

const drawCall = (draw: Draw, { name, kind, entry }: Service, index: number): Mapping => ({
  target: name,
  write: kind === 'pool' && entry.kind !== 'cache' ? undefined : draw.chance(0.6),
  share: draw.maybe(0.2, () => '50%'),
  parallel: index > 0 ? draw.chance(0.5) : undefined,
  required: draw.maybe(0.15, () => false),
  retry: draw.maybe(0.3, () => ({ attempts: 3 })),
  ...draw.maybe(kind === 'pool' ? 0.2 : 0, () => drawConnections(draw)),
  hedge: draw.maybe(kind === 'pool' ? 0.15 : 0, () => ({ after: '20ms' })),
});

const OWN_SCHEDULES = [
  { every: '2s', countFrom: 'end', failWhenRefused: true, everyInTransition: '1s' },
  { every: '2s', connectOnly: true, everyWhileUnhealthy: '5s' },
];

/** The keys of a caller that tells failed connections from failed requests. */
const drawConnections = (draw: Draw): Mapping => ({
  connectTimeout: '300ms',
  retry: {
    attempts: 3,
    jitter: draw.chance(0.5),
    limitLast: draw.chance(0.5),
    backoffAfter: draw.pick(['any', 'refusal']),
    on: draw.pick([['refused'], ['refused', 'reset', 'error']]),
    server: draw.pick(['other', 'same', 'untried']),
  },
});

const drawRouting = (draw: Draw): Mapping => ({
  balancer: draw.maybe(0.7, () => drawAlgorithm(draw, balancingAlgorithms, { maglev: { tableSize: 1009 } })),
  balancers: draw.maybe(0.2, () => ({ instances: 2, poll: '1s', propagation: '100ms' })),
  healthChecks: draw.maybe(0.3, () => draw.pick([{ every: '3s' }, { every: '3s' }, ...OWN_SCHEDULES])),
  outlierEjection: draw.maybe(0.25, () =>
    draw.pick([{ baseTime: '10s', maxShare: '50%' }, { nginx: { http500: draw.chance(0.5) } }]),
  ),
  slowStart: draw.maybe(0.15, () => ({ window: '20s' })),
  circuitBreaker: draw.maybe(0.15, () => ({ minimum: 5 })),
});

/** An autoscaler, or a fixed number of servers that may leave nodes free. */
function drawCapacity(draw: Draw, nodes: readonly string[], fewest: number, hasOwnNodes: boolean): Mapping {
  if (!draw.chance(0.35)) {
    const initial = draw.maybe(0.4, () => draw.integer(fewest, nodes.length));
    return hasOwnNodes && initial !== undefined ? { instances: initial, spares: nodes.length - initial } : { initial };
  }
  return {
    autoscaler: drawAlgorithm(draw, autoscalingAlgorithms, AUTOSCALER_OPTIONS),
    [hasOwnNodes ? 'instances' : 'initial']: draw.maybe(0.5, () => nodes.length),
    scaling: {
      min: fewest,
      max: hasOwnNodes ? nodes.length : undefined,
      ...(nodes.length % 2 === 0
        ? { provisioning: '10s' }
        : { pools: [{ name: 'on-demand', nodes, provisioning: '10s' }] }),
    },
  };
}

/** With its defaults, CoDel rightly drops requests that wait behind a few slow calls, even in a healthy system. */
function drawHarmlessQueue(draw: Draw): Mapping {
  const { name, byWait } = draw.pick(queueingDisciplines.values());
  return { discipline: name, ...(byWait && { target: '1s', interval: '2s' }) };
}

const drawOverload = (draw: Draw): Mapping => ({
  serviceTime: draw.pick(['300ms', { pareto: { min: '100ms', shape: 1.2 } }]),
  concurrency: draw.integer(1, 2),
  queue: {
    discipline: drawAlgorithm(draw, queueingDisciplines),
    limit: draw.integer(0, 5),
    timeout: draw.maybe(0.5, () => draw.pick(['1ms', '400ms', { exponential: '1s' }])),
  },
  shedding: draw.maybe(0.5, () => ({ expectedWait: '200ms' })),
  drain: draw.pick(['0s', '1s']),
});

/** An operator resizes some pools. Only a harsh operator goes below the fewest servers that the system needs. */
export function addResizing(draw: Draw, system: System, { harsh, redundant }: Constraints): void {
  for (const { entry, nodes } of servicesOf(system, 'pool').filter((service) => service.entry.kind === 'pool')) {
    const fewest = harsh ? 0 : Math.min(nodes.length, redundant ? 3 : 1);
    entry.operations = draw.maybe(0.15, () =>
      draw.list(1, 2, () => ({ at: draw.seconds(5, 60), scale: draw.integer(fewest, nodes.length) })),
    );
  }
}

/** Called last. It extends the ejections, the zone-local routing and the retries that pools already have. */
export function addRoutingLimits(draw: Draw, system: System): void {
  for (const { entry } of servicesOf(system, 'pool')) {
    const { outlierEjection, balancer } = entry;
    if (isMapping(outlierEjection) && outlierEjection.nginx === undefined && draw.chance(0.7)) {
      entry.outlierEjection = { ...outlierEjection, earlyReturn: draw.pick(['passed-check', 'recovery']) };
    }
    if (isMapping(balancer) && isMapping(balancer.nearest) && draw.chance(0.6))
      entry.balancer = { nearest: { ...balancer.nearest, overprovisioning: 1.4 } };
    for (const caller of [entry, ...((entry.calls ?? []) as Mapping[])]) {
      if (isMapping(caller.retry) && draw.chance(0.3))
        caller.retry = { ...caller.retry, within: draw.pick(['400ms', '3s']) };
    }
  }
}

/** Called last. It extends settings that pools already have. */
export function addServerSettings(draw: Draw, system: System): void {
  for (const { entry } of servicesOf(system, 'pool').filter((service) => service.entry.kind === 'pool')) {
    const { startUp, rateLimit } = entry;
    if (startUp !== undefined && draw.chance(0.4)) entry.startUp = { ...(startUp as Mapping), cpu: '2s' };
    if (rateLimit === undefined || !draw.chance(0.5)) continue;
    entry.rateLimit = { ...(typeof rateLimit === 'object' ? rateLimit : { rate: rateLimit }), per: 'instance' };
  }
}

/** Lets the checks or the starts of a pool call a service that its requests need. An optional one may keep failing. */
export function addReadinessCalls(draw: Draw, system: System): void {
  for (const { entry } of servicesOf(system, 'pool').filter((service) => service.entry.kind === 'pool')) {
    const [{ target, required } = {} as Mapping] = (entry.calls ?? []) as Mapping[];
    if (target === undefined || required === false) continue;
    if (isMapping(entry.healthChecks) && !entry.healthChecks.connectOnly && draw.chance(0.5))
      entry.healthChecks = { ...entry.healthChecks, calls: [{ target }] };
    if (isMapping(entry.startUp) && draw.chance(0.5))
      entry.startUp = { ...entry.startUp, calls: [{ target, timeout: '1s' }], backoff: '1s..4s' };
  }
}
