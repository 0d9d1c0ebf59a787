/**
 * A cause is what changes the outcome: the fault that is blamed most, and any other with a tenth of the blame, must add to the loss.
 * Two faults can each be enough for the same outage, and then removing one changes nothing. So a fault passes if it adds to the loss
 * with all the others present, or with some of them removed.
 */

import { getOrCreate } from '../../../src/core/get-or-create.ts';
import type { Outcome } from '../simulate.ts';
import { type Finding, unless } from './finding.ts';

const BLAME_SHARE_MIN = 0.1;
/** A fault must add this share of the loss that it is blamed for. */
const EFFECT_SHARE_MIN = 0.1;
/** Removing a fault shifts later random draws, which changes the loss by about one election: requests, and seconds. */
const NOISE = { lostRequests: 10, downtime: 3 } as const;

/** The empty one comes first. */
const subsetsOf = (names: readonly string[]): string[][] =>
  Array.from({ length: 1 << names.length }, (_, bits) => names.filter((_, i) => (bits >> i) & 1));

/** `simulateWithout` runs the scenario without the faults of these names. */
export function blamesWhatMatters(
  outcome: Outcome,
  names: readonly string[],
  simulateWithout: (names: readonly string[]) => Outcome,
): Finding[] {
  const outcomes = new Map([['', outcome]]);
  return (['lostRequests', 'downtime'] as const).flatMap((table) => {
    const lossWithout = (removed: readonly string[]): number =>
      getOrCreate(outcomes, removed.toSorted().join(), () => simulateWithout(removed)).result.summary.causes?.[table]
        .total ?? 0;
    const blamed = (outcome.result.summary.causes?.[table].bySource ?? []).filter(
      ({ name, amount, share }) => names.includes(name) && share >= BLAME_SHARE_MIN && amount >= NOISE[table],
    );
    return blamed.flatMap(({ name, amount }) =>
      unless(
        subsetsOf(names.filter((other) => other !== name)).some(
          (removed) => lossWithout(removed) - lossWithout([...removed, name]) >= EFFECT_SHARE_MIN * amount,
        ),
        'a fault that is blamed changes the outcome',
        () =>
          `${name} is blamed for ${amount} of ${lossWithout([])} (${table}), and ${lossWithout([name])} are lost without it`,
      ),
    );
  });
}
