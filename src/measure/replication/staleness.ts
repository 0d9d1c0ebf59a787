/**
 * How far a read is behind: a write that began after the one that it found had ended, and that was acknowledged before
 * the read began, is a *version* that it missed. Writes that are, or may be, concurrent with the read do not count.
 *
 * Source: k-staleness and t-visibility, Bailis et al., VLDB 2012.
 */
import type { Micros } from '../../core/time.ts';
import { hasMade, type KeyWrites, type OlderWrites } from './key-writes.ts';

export interface Staleness {
  /** How many it missed; 0 for a fresh read. */
  readonly versions: number;
  /** How long before the read the first of them had been acknowledged. */
  readonly time: Micros;
}

export function stalenessOf(writes: KeyWrites, found: unknown, invokedAt: Micros, older?: OlderWrites): Staleness {
  let versions = 0;
  let time = 0;
  const source = writes.findLast((write) => hasMade(write, found));
  const archived = source === undefined ? older : undefined;
  const endedAt = source?.endedAt ?? archived?.endedAt[lastThatMade(archived, found)] ?? Number.NEGATIVE_INFINITY;
  const count = (acknowledgedAt: Micros, writes = 1): void => {
    if (acknowledgedAt >= invokedAt) return;
    versions += writes;
    time = Math.max(time, invokedAt - acknowledgedAt);
  };
  for (let i = writes.length - 1; i >= 0 && writes[i].invokedAt > endedAt; i--)
    count(writes[i].endedAt, writes[i].count);
  if (archived !== undefined) {
    for (let i = archived.f.length - 1; i >= 0 && archived.invokedAt[i] > endedAt; i--) count(archived.endedAt[i]);
  }
  return { versions, time };
}

const lastThatMade = ({ value }: OlderWrites, found: unknown): number =>
  Array.isArray(found) ? value.findLastIndex((written) => found.includes(written)) : value.lastIndexOf(found);
