/**
 * The classes of incidents that are active at the same time. Independent classes with rates rᵢ and lengths lᵢ are all active for a share
 * Π rᵢ lᵢ of the time, and that state is entered at the rate Π rᵢ lᵢ × Σ 1 / lᵢ. Every combination that meets in one service is a class,
 * unless it takes only a few of many stateless servers. Those, and pairs in different services, are pooled by their faults.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import { names } from './messages.ts';
import type { SingleClass } from './single-classes.ts';

export interface OverlapClass {
  readonly key: string;
  readonly name: string;
  readonly order: number;
  /** The expected overlaps of a run. */
  readonly count: number;
  /** The expected share of the time in them, which bounds the unavailability that they add. */
  readonly exposure: number;
  readonly combinations: readonly Combination[];
}

export interface Combination {
  readonly parts: readonly SingleClass[];
  readonly count: number;
}

/** An incident counts as active for this long after its cause has ended, since the system has yet to recover. */
export const RECOVERY: Micros = MINUTE;
const FEW_SHARE = 1 / 4;
const ORDER_MAX = 5;
/** Less than a microsecond a year. */
const EXPOSURE_MIN = 1e-14;
/** Where a service has very many classes, it has no further order once it has this many combinations. */
const COMBINATIONS_MAX = 20_000;

/** `lengthOf`: the mean length of an incident, where samples have measured it. The most exposed class comes first. */
export function overlapClasses(
  singles: readonly SingleClass[],
  duration: Micros,
  lengthOf: (single: SingleClass) => Micros,
): OverlapClass[] {
  const spans = new Map(singles.map((single) => [single, lengthOf(single) + RECOVERY]));
  const spanOf = (single: SingleClass): Micros => spans.get(single) as Micros;
  const seen = new Set<string>();
  const classes = new Map<string, OverlapClass & { count: number; exposure: number; combinations: Combination[] }>();
  const add = (key: string, name: () => string, parts: readonly SingleClass[], exposure: number): void => {
    const count = exposure * duration * parts.reduce((sum, part) => sum + 1 / spanOf(part), 0);
    const overlap = getOrCreate(classes, key, () => {
      return { key, name: name(), order: parts.length, count: 0, exposure: 0, combinations: [] };
    });
    overlap.count += count;
    overlap.exposure += exposure;
    overlap.combinations.push({ parts, count });
  };
  /** The factor by which the exposure of a combination changes if `next` joins it. */
  const factorOf = (parts: readonly SingleClass[], next: SingleClass): number => {
    if (next.times !== undefined && parts.some(({ times }) => times !== undefined)) return 0;
    if (parts.some((part) => part !== next && part.source === next.source)) return 0;
    const taken = parts.filter((part) => part === next).length;
    const free = next.repeats ? 1 : Math.max(0, 1 - taken / next.members);
    return (((next.count * spanOf(next)) / duration) * free) / (taken + 1);
  };

  for (const service of new Set(singles.flatMap(({ services }) => services))) {
    const own = singles.filter(({ services }) => services.includes(service));
    let level = own.map((single, last) => ({ parts: [single], last, exposure: factorOf([], single) }));
    for (let order = 2; order <= ORDER_MAX && level.length < COMBINATIONS_MAX; order++) {
      level = level
        .flatMap(({ parts, last, exposure }) =>
          own.slice(last).map((next, i) => ({
            parts: [...parts, next],
            last: last + i,
            exposure: exposure * factorOf(parts, next),
          })),
        )
        .filter(({ exposure }) => exposure > EXPOSURE_MIN);
      for (const { parts, exposure } of level) {
        const key = parts.map((part) => part.key).join(' & ');
        if (seen.has(key)) continue;
        seen.add(key);
        if (parts.every(({ reach, members }) => reach.isOneOfPool && order <= FEW_SHARE * members)) {
          const origins = parts.map(({ origin }) => origin);
          add(origins.join(' + '), () => names.inOnePool(origins), parts, exposure);
        } else add(key, () => names.overlap(parts.map(({ name }) => name)), parts, exposure);
      }
    }
  }
  singles.forEach((a, i) => {
    for (const b of singles.slice(i + 1)) {
      const exposure = factorOf([], a) * factorOf([a], b);
      if (exposure === 0 || a.services.some((service) => b.services.includes(service))) continue;
      const [first, second] = [a, b].map((part) => (part.hasSetLength ? part.origin : part.type)).sort();
      add(`${first} | ${second}`, () => names.apart(first, second), [a, b], exposure);
    }
  });
  return [...classes.values()].sort((a, b) => b.exposure - a.exposure || (a.key < b.key ? -1 : 1));
}
