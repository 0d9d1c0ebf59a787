/**
 * Plans that reached states which no run before them had reached, and how often each state has been met since. Plans
 * whose states are met rarely are worth most, and those that were tried often less and less: the energy of AFLFast
 * (Böhme, Pham & Roychoudhury, CCS 2016) in a tournament, which needs no weights over the whole corpus.
 */
import type { Micros } from '../../core/time.ts';
import type { Draw } from '../draw/draw.ts';
import type { Plan } from '../plan.ts';

/**
 * What a run met, and when, in 32 bits: some 4 million names, and the time in parts of that in which there is trouble. Names
 * are hashes: two of some thousands that are known to a campaign seldom fall together.
 */
const TIME_BITS = 10;
const LAST = (1 << TIME_BITS) - 1;

/** `end`: of the troubles. What comes later is marked as if it came then. */
export const markOf = (hash: number, time: Micros, end: Micros): number =>
  (hash << TIME_BITS) | Math.max(0, Math.min(LAST, Math.floor((LAST * time) / end)));

/** The same whenever it was met. */
export const nameOf = (mark: number): number => mark >> TIME_BITS;

/** At most a thousandth of `end` before it was met. */
export const timeOfMark = (mark: number, end: Micros): Micros => Math.floor(((mark & LAST) * end) / LAST);

export interface Corpus {
  /** Notes the marks of what a run met; the plan is kept if some of it was new, which is answered. */
  add(plan: () => Plan, marks: readonly number[]): boolean;
  /** A plan to go on from; undefined while there is none. */
  choose(draw: Draw): Choice | undefined;
  readonly size: number;
}

export interface Choice {
  readonly plan: Plan;
  /** Mark of the rarest of what it was the first to meet. */
  readonly mark: number;
}

interface Entry {
  readonly plan: Plan;
  /** Marks of what it was the first to meet. */
  readonly discovered: readonly number[];
  chosen: number;
}

const SIZE_MAX = 4096;
const TOURNAMENT = 6;
/** States of an entry that its worth is told by. */
const LOOKED_AT = 8;

export function createCorpus(): Corpus {
  const met = new Map<number, number>();
  const entries: Entry[] = [];
  let next = 0;

  const timesMet = (mark: number): number => met.get(nameOf(mark)) ?? 0;
  const rarestOf = (marks: readonly number[]): number => {
    let rarest = marks[0];
    for (let i = 1; i < marks.length && i < LOOKED_AT; i++)
      if (timesMet(marks[i]) < timesMet(rarest)) rarest = marks[i];
    return rarest;
  };

  /** The smaller the better. */
  const commonness = ({ discovered, chosen }: Entry): number => {
    return timesMet(rarestOf(discovered)) * (1 + chosen);
  };

  return {
    add(plan, marks) {
      const discovered = marks.filter((mark) => !met.has(nameOf(mark)));
      for (const mark of marks) met.set(nameOf(mark), timesMet(mark) + 1);
      if (discovered.length === 0) return false;
      entries[next % SIZE_MAX] = { plan: plan(), discovered, chosen: 0 };
      next++;
      return true;
    },
    choose(draw) {
      if (entries.length === 0) return undefined;
      let best = draw.pick(entries);
      for (let i = 1; i < TOURNAMENT; i++) {
        const candidate = draw.pick(entries);
        if (commonness(candidate) < commonness(best)) best = candidate;
      }
      best.chosen++;
      return { plan: best.plan, mark: rarestOf(best.discovered) };
    },
    get size() {
      return entries.length;
    },
  };
}
