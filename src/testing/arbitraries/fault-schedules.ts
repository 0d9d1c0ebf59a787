/** Faults at random times, for tests that make everything else themselves. */
import * as fc from 'fast-check';
import { faultArbitrary } from '../../hunt/arbitraries/fault-arbitrary.ts';
import type { PlanLimits } from '../../hunt/arbitraries/plan-limits.ts';
import type { PlannedFault } from '../../hunt/plan.ts';
import { limitsOf } from './plans.ts';

export interface FaultScheduleOptions {
  /** Faults at most. Default 12. */
  readonly faults?: number;
  /** Machines that faults may name, `n1` to `n<machines>`. Default 3. */
  readonly machines?: number;
  /** Names from `fivenines list faults`. Default: what consensus protocols bear. */
  readonly kinds?: readonly string[];
  /** Faults strike within this, in microseconds. Default 6 s. */
  readonly duration?: number;
  /** Kinds of messages that are lost, held up or doubled singly, such as `raft/append`. Default: any message. */
  readonly messages?: readonly string[];
}

/**
 * Shrinks to fewer faults, and each to a plain kind that strikes one machine by name at a round time.
 *
 * @example
 * fc.property(faultSchedules({ machines: 3 }), (faults) => {
 *   expect(runCluster(raft, planOf(raft, { faults }))).toHoldInvariants();
 * });
 */
export function faultSchedules(options: FaultScheduleOptions = {}): fc.Arbitrary<readonly PlannedFault[]> {
  const { faults, machines = 3, kinds, duration, messages } = options;
  const bounds: Partial<PlanLimits> = {
    ...(kinds === undefined ? {} : { faultKinds: kinds }),
    ...(duration === undefined ? {} : { duration }),
    ...(messages === undefined ? {} : { messages }),
  };
  const limits = limitsOf({ name: '', options: {} }, bounds);
  return inOrderOfTime(faultArbitrary(limits, machines), faults ?? limits.faults);
}

/**
 * Lists in order of time; shrink to fewer, then each element as its arbitrary does. Elements at the same time keep the
 * order in which they were drawn.
 */
export const inOrderOfTime = <T extends { readonly at: number }>(
  element: fc.Arbitrary<T>,
  maxLength: number,
): fc.Arbitrary<readonly T[]> =>
  fc.array(element, { maxLength, size: 'max' }).map(
    (items) => [...items].sort((a, b) => a.at - b.at),
    // Lists that were drawn elsewhere shrink as well.
    (value) => {
      if (!Array.isArray(value)) throw new TypeError('not a list');
      return value as T[];
    },
  );
