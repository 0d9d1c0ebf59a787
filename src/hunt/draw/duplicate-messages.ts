/** Delivers every message from one group to the other a second time, after a long delay. */
import type { Micros } from '../../core/time.ts';
import type { PlanBuilder } from './plan-builder.ts';

/** A `count` that covers every message of a link. */
const ALL = 1000;

export const duplicateMessages = (
  builder: PlanBuilder,
  at: Micros,
  groups: readonly string[],
  length: Micros,
  by: Micros,
): void =>
  builder.fault(at, 'tamper', groups, length, { action: 'duplicate', by: Math.max(1, Math.round(by)), count: ALL });
