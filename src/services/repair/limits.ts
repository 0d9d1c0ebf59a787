/** Whether automation may act now: a budget, a cool-down, and a stop when so much looks broken that it may be itself which is wrong. */
import { shareOf } from '../../core/maths/share-of.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { RepairLimits } from './repair.ts';

export interface LimitKeeper {
  /** The time from which on the budget allows one more action; now or earlier if it does. */
  affordable(): Micros;
  /** Until when that machine is to be left alone. */
  restsUntil(node: NodeId): Micros;
  /** Whether `broken` machines out of `of` are too many for automatic repair. */
  tooMany(broken: number, of: number): boolean;
  began(now: Micros): void;
  ended(node: NodeId, now: Micros): void;
}

export function createLimitKeeper({ budget, budgetPeriod, coolDown, maxBroken }: RepairLimits): LimitKeeper {
  /** When the latest actions began, as many as the budget is. */
  const latest: Micros[] = [];
  const rests = new Map<NodeId, Micros>();
  return {
    affordable: () => (latest.length < budget ? Number.NEGATIVE_INFINITY : latest[0] + budgetPeriod),
    restsUntil: (node) => rests.get(node) ?? Number.NEGATIVE_INFINITY,
    tooMany: (broken, of) => broken > Math.max(1, Math.floor(shareOf(maxBroken, of))),
    began(now) {
      latest.push(now);
      if (latest.length > budget) latest.shift();
    },
    ended(node, now) {
      rests.set(node, now + coolDown);
    },
  };
}
