/** Follows what clients write and read, key by key: staleness, and, where there is no log, writes that are lost. */
import { toSeconds } from '../../core/time.ts';
import { isMeasured } from '../measured-requests.ts';
import { createWrittenKeys } from './key-writes.ts';
import { lostFrom } from './lost-writes-by-key.ts';
import { stalenessOf } from './staleness.ts';
import type { StoreFigures } from './store-metrics.ts';
import type { StoreWatch } from './watch-stores.ts';

export const watchKeys: StoreWatch = (trace, { name, period, left }) => {
  const written = createWrittenKeys();
  const seen = { reads: 0, stale: 0, versions: 0, time: 0 };

  trace.subscribe('operation', (operation) => {
    const { service, type, f, key, value, invokedAt } = operation;
    if (service !== name) return;
    if (f !== 'read') {
      written.note(operation);
      return;
    }
    if (type !== 'ok' || !isMeasured(period, invokedAt)) return;
    const { versions, time } = stalenessOf(written.of(key), value, invokedAt, written.older(key));
    seen.reads++;
    if (versions > 0) seen.stale++;
    seen.versions = Math.max(seen.versions, versions);
    seen.time = Math.max(seen.time, time);
  });

  const staleness = (): StoreFigures =>
    seen.reads === 0
      ? {}
      : {
          staleReads: seen.stale / seen.reads,
          versionsBehind: seen.versions,
          secondsBehind: toSeconds(seen.time),
        };
  return () => {
    if (left === undefined) return staleness();
    let lostWrites = 0;
    for (const key of written.keys()) {
      const value = left(key);
      lostWrites += lostFrom(written.relevantTo(key, value), value).filter(({ invokedAt }) =>
        isMeasured(period, invokedAt),
      ).length;
    }
    return { lostWrites, ...staleness() };
  };
};
