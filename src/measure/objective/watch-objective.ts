/**
 * Counts the requests that miss the objective. Slow ones are read off the run's latency histograms, which include skipped and
 * extrapolated requests. One bucket can have values on both sides of the limit. It is divided as its simulated requests were, so the
 * count is exact where every request was simulated.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { HistogramData } from '../../core/statistics/histogram.ts';
import { toSeconds } from '../../core/time.ts';
import { ANSWERED } from '../../kernel/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import type { ObjectiveSpec, RunObjective } from './objective.ts';

/** The simulated latencies near the limit: how often each was seen, by microseconds. */
type NearLimit = Map<number, number>;

/** A bucket is at most 1/64 of its values wide. */
const NEAR = 1 / 60;

/** The returned function takes the run's latencies and its unanswered requests, both by `client.operation`. */
export function watchObjective(
  trace: Trace,
  { share, within, clients }: ObjectiveSpec,
  period: Period,
): (latency: Readonly<Record<string, HistogramData>>, unanswered: Readonly<Record<string, number>>) => RunObjective {
  const near = new Map<string, NearLimit>();
  if (within !== undefined) {
    const nearOf = trace.operations.bySubject(({ client, f }) => getOrCreate(near, `${client}.${f}`, () => new Map()));
    trace.operations.take(({ count, subjects, changes, times, madeAt }) => {
      for (let i = 0; i < count; i++) {
        const latency = times[i] - madeAt[i];
        if (Math.abs(latency - within) > NEAR * within || changes[i] !== ANSWERED || !isMeasured(period, madeAt[i]))
          continue;
        const seen = nearOf.get(subjects[i]);
        seen.set(latency, (seen.get(latency) ?? 0) + 1);
      }
    });
  }
  const counts = ([name]: readonly [string, unknown]): boolean =>
    clients.includes(name.slice(0, name.lastIndexOf('.')));
  return (latency, missing) => {
    trace.operations.flush();
    const unanswered = Object.entries(missing)
      .filter(counts)
      .reduce((sum, [, count]) => sum + count, 0);
    let [answered, slow] = [0, 0];
    for (const [name, histogram] of Object.entries(latency).filter(counts)) {
      answered += histogram.count;
      if (within !== undefined) slow += countAbove(histogram, toSeconds(within), near.get(name));
    }
    const limit = within === undefined ? {} : { withinSeconds: toSeconds(within) };
    return { share, ...limit, requests: answered + unanswered, unanswered, slow: Math.round(slow) };
  };
}

function countAbove({ buckets }: HistogramData, limit: number, simulated: NearLimit = new Map()): number {
  let above = 0;
  for (const [count, least, greatest] of buckets) {
    if (least > limit) above += count;
    else if (greatest > limit) {
      let [inside, over] = [0, 0];
      for (const [micros, times] of simulated) {
        const latency = toSeconds(micros);
        if (latency >= least && latency <= greatest) inside += times;
        if (latency > limit && latency <= greatest) over += times;
      }
      above += count * (inside > 0 ? over / inside : (greatest - limit) / (greatest - least));
    }
  }
  return above;
}
