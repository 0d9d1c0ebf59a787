/** One workload as a service of the draft. */
import type { Check, ImportedSystem } from '../system.ts';
import { type AssumedLoad, serviceMilliseconds, speedOf } from './assumed-load.ts';
import { type DraftService, isProxy, isStore, titleOf } from './call-graph.ts';
import { assumed, from, inBraces, indent, pairs, section } from './lines.ts';

/** A quarter of the default price of a machine, which has four cores. */
const DOLLARS_PER_CORE_HOUR = 0.048;
/** The default timeout of a call. */
const CALL_TIMEOUT_SECONDS = 5;
const IN_A_ROW_MAX = 1000;

export interface DraftContext {
  readonly platform: ImportedSystem['platform'];
  readonly load: AssumedLoad;
  nameOf(workload: number): string;
  /** The services that users' requests reach. */
  readonly reached: ReadonlySet<DraftService>;
}

export const instancesOf = ({ workload }: DraftService): number => workload.autoscaler?.min ?? workload.replicas ?? 1;

/** The check that takes an instance out of rotation. A failed liveness probe does so by restarting it. */
export const rotationCheck = ({ workload }: DraftService): Check | undefined => workload.readiness ?? workload.liveness;

function placementLines(service: DraftService, { platform }: DraftContext): string[] {
  const { replicas, autoscaler, placement, cpuLimit } = service.workload;
  const instances = `instances: ${instancesOf(service)}`;
  const speed = speedOf(service);
  const size = cpuLimit === undefined ? {} : { cores: Math.ceil(cpuLimit), speed: speed === 1 ? undefined : speed };
  return [
    autoscaler !== undefined
      ? from(instances, 'minReplicas')
      : replicas === undefined
        ? assumed(instances, 'the input has no number')
        : from(instances, 'replicas'),
    placement === 'zones'
      ? from('zones: [a, b, c]', 'spread over zones')
      : placement === 'pinned'
        ? from('zones: [a]', platform === 'compose' ? 'the one host' : 'pinned to one zone')
        : assumed('zones: [a]', 'the worst case, as no rule spreads it over zones'),
    ...section('node', [
      ...pairs(size).map((line) => from(line, 'CPU limit')),
      ...(isStore(service) ? [priceLine(service)] : []),
    ]),
  ];
}

function priceLine({ workload: { cpuRequest } }: DraftService): string {
  const price = Number(((cpuRequest ?? 1) * DOLLARS_PER_CORE_HOUR).toFixed(5));
  return assumed(
    `price: ${price}`,
    `US dollars an hour for ${cpuRequest === undefined ? 'one core' : 'its CPU request'}`,
  );
}

function scalingLines({ workload: { autoscaler, cpuRequest } }: DraftService): string[] {
  if (autoscaler === undefined) return [];
  const { min, max, options } = autoscaler;
  const hasTarget = 'cpu' in options || 'cores' in options;
  const line = `autoscaler: {horizontal: ${inBraces(hasTarget ? options : { cpu: '80%', ...options })}}`;
  return [
    hasTarget ? from(line, 'HorizontalPodAutoscaler') : assumed(line, 'a CPU target in place of its own metrics'),
    from(`scaling: ${inBraces({ min, max, request: cpuRequest })}`, 'HorizontalPodAutoscaler'),
  ];
}

function lifecycleLines(service: DraftService, { platform }: DraftContext): string[] {
  const { startSeconds, drainSeconds, readiness } = service.workload;
  const check = rotationCheck(service);
  const checks = check && {
    every: `${check.everySeconds}s`,
    timeout: `${Math.min(check.timeoutSeconds, check.everySeconds)}s`,
    unhealthyAfter: Math.min(IN_A_ROW_MAX, check.failures),
    healthyAfter: Math.min(IN_A_ROW_MAX, check.successes),
  };
  const probe =
    platform !== 'kubernetes' ? 'healthcheck' : readiness === undefined ? 'livenessProbe' : 'readinessProbe';
  return [
    startSeconds === undefined
      ? assumed('startUp: {readiness: 5s}', 'the time to start')
      : from(`startUp: {readiness: ${startSeconds}s}`, 'initialDelaySeconds'),
    ...(drainSeconds === undefined ? [] : [from(`drain: ${drainSeconds}s`, 'grace period')]),
    ...(checks === undefined ? [] : [from(`healthChecks: ${inBraces(checks)}`, probe)]),
  ];
}

/** The store behind a cache: the only one that all its callers call. Undefined for other services, and if there is no such store. */
function originOf(service: DraftService, { reached }: DraftContext): DraftService | undefined {
  if (service.workload.software?.role !== 'cache' || service.calls.length > 0) return undefined;
  const callees = [...reached]
    .map(({ calls }) => calls.map(({ target }) => target))
    .filter((all) => all.includes(service));
  const common = callees[0]?.filter((target) => isStore(target) && callees.every((all) => all.includes(target)));
  return common?.length === 1 ? common[0] : undefined;
}

const cacheLines = (origin: DraftService): string[] => [
  'kind: cache',
  assumed(`origin: ${origin.name}`, 'the store that its callers also call'),
  assumed('mode: look-aside'),
  assumed('capacity: 64MiB', 'the default of memcached'),
  assumed('ttl: 5min'),
];

function callLines(service: DraftService, context: DraftContext): string[] {
  const { load } = context;
  const cached = service.calls.map(({ target }) => originOf(target, context));
  return service.calls.flatMap(({ target, isAssumed }, index) => {
    // The calls to a cache stand for those to its origin.
    if (cached.includes(target)) return [];
    const seconds = load.timeoutSeconds(target);
    const call = (part: number, write?: string): string => {
      const percent = Math.max(0.01, Number((100 * part * load.shareOf(service, target)).toPrecision(3)));
      const timeout = seconds > CALL_TIMEOUT_SECONDS ? `${seconds}s` : undefined;
      return `- ${inBraces({ target: target.name, share: percent === 100 ? undefined : `${percent}%`, write, timeout })}`;
    };
    const how = isProxy(service) && service.calls.length > 1 ? 'an even share' : 'a required call';
    const why = isAssumed ? 'nothing in the input calls it' : `${how}; the input only names the host`;
    return [
      assumed(call(1), why),
      ...(isStore(cached[index] ?? target) ? [assumed(call(0.1, 'true'), 'the share of writes')] : []),
    ];
  });
}

/** Off-the-shelf software is not released every week. */
export const isReleased = ({ workload }: DraftService): boolean =>
  workload.software === undefined && workload.rollout !== undefined;

function releaseLines(service: DraftService): string[] {
  if (!isReleased(service)) return [];
  return [
    assumed('- every: 1w'),
    ...indent([
      ...pairs(service.workload.rollout ?? {}).map((line) => from(line, 'update strategy, or its default')),
      assumed('bad: {chance: 5%, errors: 20%, revertAfter: 30min}'),
    ]),
  ];
}

function poolLines(service: DraftService, context: DraftContext): string[] {
  const isMoved = context.platform !== 'compose' && service.workload.autoscaler === undefined;
  const origin = originOf(service, context);
  return [
    ...(origin === undefined ? ['kind: pool'] : cacheLines(origin)),
    ...placementLines(service, context),
    ...(isMoved ? [assumed('spares: 1', 'room to start an instance elsewhere')] : []),
    priceLine(service),
    ...(service.workload.recorded?.(context.nameOf) ?? [
      assumed(`serviceTime: {exponential: ${serviceMilliseconds(service)}ms}`, 'CPU time of a request'),
      assumed('concurrency: 100'),
      ...section('calls', callLines(service, context)),
    ]),
    ...scalingLines(service),
    ...lifecycleLines(service, context),
    ...section('releases', releaseLines(service)),
  ];
}

export function serviceLines(service: DraftService, context: DraftContext): string[] {
  const { software } = service.workload;
  const title = `${titleOf(service.workload)}${software === undefined ? '' : `, which runs ${software.name}`}`;
  const note = context.reached.has(service)
    ? ''
    : '. No request reaches it: add it to the calls of a service, or add a client';
  const head = [`# ${title}${note}`, `${service.name}:`];
  if (software?.role !== 'store') return [...head, ...indent(poolLines(service, context))];
  const copies = Math.min(3, instancesOf(service));
  const quorum = copies === 3 ? {} : { options: inBraces({ copies, readQuorum: 1, writeQuorum: 1 }) };
  const model = { ...software.model, ...(software.model.replication === 'quorum' && quorum) };
  const lines = pairs(model).map((line, i) =>
    assumed(line, i === 0 ? 'the instances form one cluster that fails over by itself' : undefined),
  );
  return [...head, ...indent(['kind: replicated-store', ...lines, ...placementLines(service, context)])];
}
