/** Settings without effect: what makes them idle, and the check that warns of them. */
import type { MonitoredService } from '../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../algorithms/alerting/registry.ts';
import { autoscalingAlgorithms } from '../../algorithms/autoscaling/registry.ts';
import type { CallPolicy } from '../../algorithms/retry/call-policy.ts';
import type { PoolSpec } from '../../services/pool/pool.ts';
import { DISCIPLINES } from '../../services/pool/queues/disciplines.ts';
import { type ServiceSpec, servicesOfKind } from '../../services/service.ts';
import { offered } from '../cost-estimate.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import { type Idleness, sentences } from '../sentences.ts';
import { entryOf, type TreeNode } from '../yaml/tree.ts';
import { checkAlertWindows } from './check-alert-windows.ts';
import { isWatched } from './compile-control-plane.ts';

export interface Idle {
  /** Keys from the root of the file; a number counts the items of a list. */
  readonly path: readonly (string | number)[];
  readonly why: Idleness;
}

/** What is idle in a scenario if the file says it: defaults are not checked for, since nobody wrote them. */
export type IdleRule = (scenario: Scenario) => readonly Idle[];

const LINKS = ['same-node', 'same-rack', 'same-zone', 'cross-zone', 'cross-region'] as const;

const usesDatagrams = (service: ServiceSpec): boolean => 'transport' in service && service.transport === 'datagram';

const idleLinks = ({ topology, services }: Scenario): Idle[] => {
  const links = (key: string) => ['topology', 'links', key] as const;
  const regions = new Set(topology.nodes.map(({ region }) => region));
  const zones = new Map(topology.nodes.map(({ zone, region }) => [zone, region]));
  const idle: Idle[] = [];
  if (regions.size === 1) idle.push({ path: links('cross-region'), why: 'one-region' });
  if (zones.size === regions.size) idle.push({ path: links('cross-zone'), why: 'one-zone' });
  if (!services.some(usesDatagrams)) {
    for (const link of LINKS) {
      for (const key of ['duplicate', 'reorder']) idle.push({ path: [...links(link), key], why: 'streams-only' });
    }
  }
  return idle;
};

/** Links between places that there are not, disks that nobody writes to, checks of stores where there is none. */
const idleInTopology = (scenario: Scenario): readonly Idle[] => {
  const { services, topology } = scenario;
  const idle = idleLinks(scenario);
  if (Object.keys(topology.links.regionPairs).length === 0) {
    idle.push({ path: ['topology', 'links', 'round-trip-jitter'], why: 'no-round-trips' });
  }
  if (!services.some(({ kind }) => kind === 'worker-group'))
    idle.push({ path: ['verify', 'oneLeader'], why: 'no-workers' });
  if (services.some(({ kind }) => kind === 'replicated-store')) return idle;
  idle.push({ path: ['topology', 'node', 'disk'], why: 'no-store-writes' });
  const isWatched = services.some(({ kind }) => kind === 'membership');
  for (const check of ['logs', 'linearizability', 'steadyLeader', ...(isWatched ? [] : ['liveness'])]) {
    idle.push({ path: ['verify', check], why: 'no-store' });
  }
  return idle;
};

const looksAtPriorities = ({ queue, shedding }: PoolSpec): boolean =>
  DISCIPLINES[queue.discipline].byPriority === true ||
  (shedding !== undefined && shedding.exempt !== Number.POSITIVE_INFINITY);

const decidesOnNumber = (algorithm: string): boolean => autoscalingAlgorithms.get(algorithm)?.decides === undefined;

const idleInPool = (pool: PoolSpec, { clients, maintenance }: Scenario): Idle[] => {
  const { queue, startUp, routing, scaling, releases, calls } = pool;
  const at = (...path: readonly (string | number)[]) => ['services', pool.name, ...path];
  const idle: Idle[] = [];
  const { byWait, byPriority } = DISCIPLINES[queue.discipline];
  if (!byWait) {
    idle.push({ path: at('queue', 'target'), why: 'codel-only' }, { path: at('queue', 'interval'), why: 'codel-only' });
  }
  if (byPriority && clients.every(({ priorities }) => priorities === undefined)) {
    idle.push({ path: at('queue'), why: 'one-priority' });
  }
  if (startUp.length === 0 && startUp.slowdown > 0)
    idle.push({ path: at('startUp', 'slowdown'), why: 'slow-for-no-time' });
  if (startUp.slowdown === 0 && startUp.length > 0) idle.push({ path: at('startUp', 'length'), why: 'not-slower' });
  if (scaling === undefined && releases.length === 0 && maintenance === undefined)
    idle.push({ path: at('drain'), why: 'nothing-drains' });
  if (routing.options.load === 'in-flight') {
    idle.push(
      { path: at('balancers', 'poll'), why: 'own-load' },
      { path: at('balancers', 'propagation'), why: 'own-load' },
    );
  }
  const { healthChecks, outlierEjection } = routing;
  if (healthChecks !== undefined && healthChecks.timeout > healthChecks.every) {
    idle.push({ path: at('healthChecks', 'every'), why: 'checks-wait' });
  }
  if (
    outlierEjection !== undefined &&
    'baseTime' in outlierEjection &&
    outlierEjection.baseTime > outlierEjection.maxTime
  ) {
    idle.push({ path: at('outlierEjection', 'baseTime'), why: 'above-max-time' });
  }
  if (scaling !== undefined && scaling.min === scaling.max && decidesOnNumber(scaling.algorithm)) {
    idle.push({ path: at('autoscaler'), why: 'always-as-many' });
  }
  if (calls[0]?.parallel) idle.push({ path: at('calls', 0, 'parallel'), why: 'first-call' });
  return idle;
};

/** Parts of a pool that another part makes meaningless. */
const idleInPools = (scenario: Scenario): readonly Idle[] => {
  const pools = servicesOfKind(scenario.services, 'pool');
  const idle = pools.flatMap((pool) => idleInPool(pool, scenario));
  if (pools.some(looksAtPriorities)) return idle;
  return [
    ...idle,
    ...scenario.clients.map(({ name }): Idle => ({ path: ['clients', name, 'priorities'], why: 'priorities-unread' })),
  ];
};

/** What is about the tasks of a job among themselves, where each job has one. */
const idleInBatches = ({ services, jobs = [] }: Scenario): readonly Idle[] => {
  const single = jobs.filter(({ tasks }) => tasks.max === 1);
  return [
    ...single.filter(({ gang }) => gang).map(({ name }): Idle => ({ path: ['jobs', name, 'gang'], why: 'one-task' })),
    ...servicesOfKind(services, 'batch')
      .filter(({ name }) => jobs.every((job) => job.target !== name || single.includes(job)))
      .map(({ name }): Idle => ({ path: ['services', name, 'speculation'], why: 'one-task' })),
  ];
};

const idleInPolicy = (
  { timeout, attemptTimeout, retry, hedge }: CallPolicy,
  path: Idle['path'],
  target: ServiceSpec | undefined,
): Idle[] => {
  const idle: Idle[] = [];
  if (retry.attempts === 1) {
    idle.push({ path: [...path, 'retry', 'backoff'], why: 'one-attempt' });
    idle.push({ path: [...path, 'retry', 'budget'], why: 'one-attempt' });
  }
  if (hedge === undefined) return idle;
  // The last attempt has all the time that is left.
  const longest = retry.attempts === 1 ? timeout : attemptTimeout;
  if ('time' in hedge.after && hedge.after.time >= longest)
    idle.push({ path: [...path, 'hedge', 'after'], why: 'too-late' });
  if (target?.kind === 'pool' && target.nodes.length === 1) idle.push({ path: [...path, 'hedge'], why: 'one-server' });
  return idle;
};

/** How callers retry and hedge, where nothing is left of it: of clients, and of the calls that a pool makes. */
const idleInCalls = ({ services, clients }: Scenario): readonly Idle[] => {
  const named = new Map(services.map((service) => [service.name, service]));
  return [
    ...clients.flatMap((client) => idleInPolicy(client, ['clients', client.name], named.get(client.target))),
    ...servicesOfKind(services, 'pool').flatMap(({ name, calls }) =>
      calls.flatMap((call, index) => idleInPolicy(call, ['services', name, 'calls', index], named.get(call.target))),
    ),
  ];
};

/** A control plane with nothing to watch over. */
const idleControlPlane = ({ services, repair }: Scenario): readonly Idle[] =>
  repair !== undefined || services.some(isWatched) ? [] : [{ path: ['controlPlane'], why: 'nobody-watched' }];

/** A service that nobody calls, as monitoring sees its requests. */
const UNCALLED: MonitoredService = {
  ...{
    name: '',
    errors: () => Number.NaN,
    requests: () => 0,
    latency: () => Number.NaN,
    utilization: () => Number.NaN,
  },
  ...{ queue: () => 0, ready: () => 0, silent: () => [], answering: () => [], nameOf: String },
};

/** Alerts that can never fire, and monitoring for nobody. */
const idleInAlerts = ({ monitoring, clients, services }: Scenario): readonly Idle[] => {
  if (monitoring === undefined) return [{ path: ['monitoring'], why: 'no-alerts' }];
  const { alerts, objective } = monitoring;
  const called = offered(services, clients, () => 1);
  return alerts.flatMap(({ name, rule, options, service }): Idle[] => {
    const known = alertingRules.get(rule);
    if (known?.reads(options) !== 'requests') return [];
    const path = ['alerts', name];
    if (service === undefined ? called.size === 0 : !called.has(service)) {
      const fires = known.create(options, objective).holds(UNCALLED).length > 0;
      return fires ? [] : [{ path, why: 'never-called' }];
    }
    const budget = 1 - ((options.objective as number | undefined) ?? objective);
    const beyond = rule === 'burnRate' && (options.burnRate as number) * budget >= 1;
    return beyond ? [{ path: [...path, 'burnRate'], why: 'beyond-budget' }] : [];
  });
};

const RULES: readonly IdleRule[] = [
  idleControlPlane,
  idleInTopology,
  idleInPools,
  idleInBatches,
  idleInCalls,
  idleInAlerts,
];

/** The value at a path; undefined if the file does not have it. */
const find = (tree: TreeNode, path: Idle['path']): TreeNode | undefined =>
  path.reduce<TreeNode | undefined>((node, step) => {
    if (typeof step === 'number') return node?.type === 'list' ? node.items[step] : undefined;
    return node?.type === 'map' ? entryOf(node, step)?.value : undefined;
  }, tree);

/**
 * Warns of settings without effect: legal, and meant to do something. Each rule says where one would stand and why it would
 * be idle; whether it stands there is looked up here. What a single value cannot mean at all is an error where it is
 * decoded.
 */
export const checkEffects = (scenario: Scenario, tree: TreeNode, reporter: Reporter) => {
  for (const { path, why } of RULES.flatMap((rule) => rule(scenario))) {
    const node = find(tree, path);
    if (node !== undefined) reporter.warn(node.key ?? node, sentences.idle(String(path.at(-1)), why));
  }
  checkAlertWindows(scenario, tree, reporter);
};
