/** Clamps a decision to the bounds, and appends the resulting change of replicas to its reason. */
import type { Micros } from '../../../core/time.ts';
import { formatDecimal, formatDuration } from '../../../core/units/format-quantity.ts';
import type { ReplicaBounds, ScalingDecision, ScalingObservation } from '../autoscaler.ts';

/** `wanted`: instances, whole; `because`: the first half of the reason. */
export function decide(
  { replicas: current }: ScalingObservation,
  { min, max }: ReplicaBounds,
  wanted: number,
  because: string,
): ScalingDecision {
  const replicas = Math.max(min, Math.min(max, wanted));
  const bound = wanted > max ? ` (${wanted} wanted, at most ${max})` : ` (${wanted} wanted, at least ${min})`;
  const outcome = replicas === current ? `stays at ${current}` : `${current} → ${replicas}`;
  return { replicas, reason: `${because}: ${outcome}${replicas === wanted ? '' : bound}` };
}

/** Three significant digits: 1234, 56.7, 0.123. */
const short = (value: number): string => formatDecimal(value, value >= 100 ? 0 : value >= 10 ? 1 : value >= 1 ? 2 : 3);

/** Formats the values in a reason. They are short, because reasons are read in lists of hundreds. */
export const say = {
  percent: (share: number) => `${Math.round(share * 100)} %`,
  cores: (cores: number) => `${short(cores)} ${cores === 1 ? 'core' : 'cores'}`,
  rate: (perSecond: number) => `${short(perSecond)}/s`,
  count: short,
  duration: (time: Micros) => formatDuration(time),
  seconds: (seconds: number) => formatDuration(Math.round(seconds * 1e6)),
  /** `cpu 91 % of a target of 60 %`. */
  ofTarget: (what: string, value: string, target: string) => `${what} ${value} of a target of ${target}`,
} as const;
