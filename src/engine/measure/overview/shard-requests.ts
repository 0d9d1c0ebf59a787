/** The clients' requests to each shard of a service, over time. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import { splitOver, windowLength, windowsOf } from '../windows.ts';
import type { HottestPart } from './peak-load/peak-load-result.ts';

const WINDOWS = 100;

/** `requests`: by the name of a part. Undefined without requests. */
export function hottestOf(kind: HottestPart['kind'], requests: ReadonlyMap<string, number>): HottestPart | undefined {
  const counts = [...requests].sort(([, a], [, b]) => b - a);
  const all = counts.reduce((sum, [, count]) => sum + count, 0);
  return all > 0 ? { kind, name: counts[0][0], share: counts[0][1] / all } : undefined;
}

export interface ShardRequests {
  /** By shard. A window counts by the share of it that lies in the period. */
  within(service: string, period: Period): Map<string, number>;
  hottest(service: string, period: Period): HottestPart | undefined;
}

export function watchShardRequests(trace: Trace, whole: Period): ShardRequests {
  const windows = windowsOf(whole, WINDOWS);
  const counts = new Map<string, Uint32Array>();
  const ofProbes = new Uint32Array(windows.count);
  const bySubject = trace.operations.bySubject(({ service, probe }) =>
    probe ? ofProbes : getOrCreate(counts, service, () => new Uint32Array(windows.count)),
  );
  trace.operations.take(({ count, subjects, changes, madeAt }) => {
    for (let i = 0; i < count; i++)
      if (changes[i] === INVOKED && isMeasured(whole, madeAt[i])) bySubject.get(subjects[i])[windows.at(madeAt[i])]++;
  });
  const within: ShardRequests['within'] = (service, { start, end }) => {
    const weights = new Float64Array(windows.count);
    splitOver(windows, start, end, (window, share) => {
      weights[window] = Math.round(share * (end - start)) / windowLength(windows, window);
    });
    const own = [...counts].filter(([shard]) => shard.startsWith(`${service}/`));
    return new Map(
      own.map(([shard, byWindow]) => [shard, byWindow.reduce((sum, each, w) => sum + weights[w] * each, 0)]),
    );
  };
  return { within, hottest: (service, period) => hottestOf('shard', within(service, period)) };
}
