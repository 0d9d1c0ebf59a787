/**
 * How many replicas a metric asks for, as Kubernetes counts them (kubernetes/kubernetes,
 * pkg/controller/podautoscaler/replica_calculator.go).
 */
import type { Micros } from '../../../core/time.ts';
import type { ObservedInstance, ScalingObservation } from '../autoscaler.ts';

export type ReplicaProposal =
  | {
      readonly ok: true;
      readonly replicas: number;
      /** The metric's value over the instances that count: in per cent of the request, or in thousandths. */
      readonly value: number;
    }
  | { readonly ok: false; readonly message: string };

interface InstanceMetric {
  /** Per cent of the request, or thousandths; whole. */
  readonly value: (samples: readonly Sample[]) => number;
  readonly target: number;
  /** Thousandths that an instance without a sample is taken to use before scaling down. */
  readonly whenMissing: (sample: Sample) => number;
  /** Missing samples count as zero even if the ratio is exactly 1. */
  readonly strict: boolean;
  readonly rules: ReadinessRules | undefined;
}

const sum = (samples: readonly Sample[], of: 'used' | 'requested'): number =>
  samples.reduce((total, sample) => total + sample[of], 0);

/**
 * Replicas from a metric that each instance reports (replica_calculator.go, GetResourceReplicas and
 * calcPlainMetricReplicas): ⌈ratio × instances⌉, ratio = metric / target. What is not known is assumed in the direction
 * that dampens the change: missing samples are high before scaling down and zero before scaling up, unready instances are
 * zero before scaling up. If that brings the ratio within the tolerance or turns the direction, nothing changes. CPU in use
 * as a share of the request; `target` in per cent.
 */
export const replicasByUtilization = (
  observation: ScalingObservation,
  target: number,
  tolerance: number,
  rules: ReadinessRules,
): ReplicaProposal =>
  propose(observation, tolerance, {
    value: (samples) => Math.floor((sum(samples, 'used') * 100) / sum(samples, 'requested')),
    target,
    whenMissing: ({ requested }) => Math.floor((requested * Math.max(100, target)) / 100),
    strict: false,
    rules,
  });

/** Average of what instances report; `target` in thousandths. `rules`: given for CPU. */
export const replicasByAverage = (
  observation: ScalingObservation,
  target: number,
  tolerance: number,
  rules?: ReadinessRules,
): ReplicaProposal =>
  propose(observation, tolerance, {
    value: (samples) => Math.floor(sum(samples, 'used') / samples.length),
    target,
    whenMissing: () => target,
    strict: true,
    rules,
  });

function propose(
  { instances, now, replicas }: ScalingObservation,
  tolerance: number,
  metric: InstanceMetric,
): ReplicaProposal {
  const { ready, unready, missing } = groupInstances(instances, now, metric.rules);
  if (ready.length === 0) return { ok: false, message: 'no metrics of ready instances' };
  const value = metric.value(ready);
  const keep: ReplicaProposal = { ok: true, replicas, value };
  const ratio = value / metric.target;
  const unreadyCount = unready.length > 0 && ratio > 1;
  if (!unreadyCount && missing.length === 0)
    return withinTolerance(ratio, tolerance) ? keep : { ...keep, replicas: Math.ceil(ratio * ready.length) };

  const counted = [...ready];
  if (ratio < 1) counted.push(...missing.map((sample) => ({ ...sample, used: metric.whenMissing(sample) })));
  else if (ratio > 1 || metric.strict) counted.push(...missing);
  if (unreadyCount) counted.push(...unready.map((sample) => ({ ...sample, used: 0 })));

  const damped = metric.value(counted) / metric.target;
  const turned = (ratio < 1 && damped > 1) || (ratio > 1 && damped < 1);
  if (withinTolerance(damped, tolerance) || turned) return keep;
  const proposed = Math.ceil(damped * counted.length);
  const backwards = (damped < 1 && proposed > replicas) || (damped > 1 && proposed < replicas);
  return backwards ? keep : { ...keep, replicas: proposed };
}

/** In thousandths. */
export interface Sample {
  readonly instance: ObservedInstance;
  readonly used: number;
  readonly requested: number;
}

export interface InstanceGroups {
  readonly ready: readonly Sample[];
  /** Pending, or not to be trusted yet. */
  readonly unready: readonly Sample[];
  /** Running, without a sample. */
  readonly missing: readonly Sample[];
}

export interface ReadinessRules {
  readonly cpuInitializationPeriod: Micros;
  readonly initialReadinessDelay: Micros;
}

/**
 * Which instances a metric is averaged over (kubernetes/kubernetes, pkg/controller/podautoscaler/replica_calculator.go,
 * groupPods). Failed and terminating ones are left out altogether.
 *
 * CPU gets special care, since starting costs CPU: an instance is unready while it is not ready or its sample reaches back
 * to before it became so, within `cpuInitializationPeriod` of its start; later on only if it has never been ready. `rules`
 * absent: the metric is not CPU, and every instance with a sample counts.
 */
function groupInstances(
  instances: readonly ObservedInstance[],
  now: Micros,
  rules: ReadinessRules | undefined,
): InstanceGroups {
  const ready: Sample[] = [];
  const unready: Sample[] = [];
  const missing: Sample[] = [];
  for (const instance of instances) {
    if (instance.terminating || instance.phase === 'failed') continue;
    const used = thousandths(instance.usage?.cores ?? 0);
    const sample = { instance, used, requested: thousandths(instance.request) };
    if (instance.phase === 'pending') unready.push(sample);
    else if (instance.usage === undefined) missing.push(sample);
    else if (rules !== undefined && isUnready(instance, instance.usage, now, rules)) unready.push(sample);
    else ready.push(sample);
  }
  return { ready, unready, missing };
}

function isUnready(
  { ready, startedAt, readinessChangedAt }: ObservedInstance,
  { sampledAt, window }: NonNullable<ObservedInstance['usage']>,
  now: Micros,
  { cpuInitializationPeriod, initialReadinessDelay }: ReadinessRules,
): boolean {
  if (startedAt + cpuInitializationPeriod > now) return !ready || sampledAt < readinessChangedAt + window;
  return !ready && startedAt + initialReadinessDelay > readinessChangedAt;
}

/**
 * Replicas from a metric of the whole service (replica_calculator.go). The target is for the whole
 * (GetObjectMetricReplicas, GetExternalMetricReplicas with a value) or for each instance (…PerPodMetricReplicas).
 * Object and external metrics differ only in their source. This function returns ⌈value / target × ready instances⌉,
 * with both values in thousandths.
 */
export function replicasByTotal(
  { replicas, instances }: ScalingObservation,
  value: number,
  target: number,
  tolerance: number,
): ReplicaProposal {
  const ratio = value / target;
  if (replicas === 0) return { ok: true, replicas: Math.ceil(ratio), value };
  if (withinTolerance(ratio, tolerance)) return { ok: true, replicas, value };
  const ready = instances.filter(({ phase, ready }) => phase === 'running' && ready).length;
  return { ok: true, replicas: Math.ceil(ratio * ready), value };
}

/** ⌈value / target⌉. Both in thousandths; the proposal's value is per instance. */
export function replicasByShare(
  { replicas }: ScalingObservation,
  value: number,
  target: number,
  tolerance: number,
): ReplicaProposal {
  const wanted = Math.ceil(value / target);
  if (replicas === 0) return { ok: true, replicas: wanted, value };
  const near = withinTolerance(value / (target * replicas), tolerance);
  return { ok: true, replicas: near ? replicas : wanted, value: Math.ceil(value / replicas) };
}

/** Converts to whole thousandths, like Kubernetes' `Quantity.MilliValue`. A positive value gives at least 1. */
export const thousandths = (value: number): number => (value > 0 ? Math.max(1, Math.round(value * 1000)) : 0);

/** `Tolerances.isWithin`, with its rounding: 88 / 80 is within 10 %, although |1 − 88 / 80| is above 0.1 in floating point. */
const withinTolerance = (ratio: number, tolerance: number): boolean => 1 - tolerance <= ratio && ratio <= 1 + tolerance;
