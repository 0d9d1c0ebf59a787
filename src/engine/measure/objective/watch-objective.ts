/**
 * Counts the requests that miss the objective. Slow ones are read off the run's latency histograms, which include skipped and
 * extrapolated requests. The count is exact where every request was simulated.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import type { HistogramData } from '../../../core/statistics/histogram.ts';
import { toSeconds } from '../../../core/time.ts';
import { ANSWERED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { ClientSampling } from '../fast-forward/fast-forward-result.ts';
import { type RunSampling, weightOf } from '../fast-forward/sampling-error.ts';
import type { HarmLog } from '../harm-log.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import type { SteadyStateLatencies } from '../steady-state-latencies.ts';
import { countAbove, type NearLimit } from './count-above.ts';
import { noteMisses } from './note-misses.ts';
import { covers, type ObjectiveSampling, type ObjectiveSpec, type RunObjective } from './objective.ts';

/** A bucket is at most 1/64 of its values wide. */
const NEAR = 1 / 60;

/** The requests of a run, by `client.operation`. */
export interface CountedRequests {
  readonly latency: Readonly<Record<string, HistogramData>>;
  readonly unanswered: Readonly<Record<string, number>>;
  /** The simulated answers, where others were derived from them. */
  readonly simulated: Readonly<Record<string, number>>;
  /** Absent unless the run was fast-forwarded. */
  readonly sampling?: RunSampling;
}

export function watchObjective(
  trace: Trace,
  objective: ObjectiveSpec,
  period: Period,
  harms?: HarmLog,
  steady?: Pick<SteadyStateLatencies, 'latencies'>,
): (requests: CountedRequests) => RunObjective {
  const { share, within, clients } = objective;
  const near = new Map<string, NearLimit>();
  const noteSlow = harms && noteMisses(trace, objective, { period, harms, near, steady });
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
  const counts = ([name]: readonly [string, unknown]): boolean => covers(objective, name);
  return (requests) => {
    const { latency, unanswered: missing } = requests;
    trace.operations.flush();
    const unanswered = Object.entries(missing)
      .filter(counts)
      .reduce((sum, [, count]) => sum + count, 0);
    let answered = 0;
    let slow = 0;
    const slowOf = new Map<string, number>();
    for (const [name, histogram] of Object.entries(latency).filter(counts)) {
      answered += histogram.count;
      if (within !== undefined) slowOf.set(name, countAbove(histogram, toSeconds(within), near.get(name)));
      slow += slowOf.get(name) ?? 0;
    }
    const limit = within === undefined ? {} : { withinSeconds: toSeconds(within) };
    const sampling = samplingOf(requests, clients, slowOf);
    const counted = { requests: answered + unanswered, unanswered, slow: Math.round(slow) };
    noteSlow?.(counted.slow, latency);
    return { share, ...limit, ...counted, ...(sampling && { sampling }) };
  };
}

/** `slowOf` is empty without a latency limit. Idle skipping proves that requests are answered, and estimates only their latencies. */
function samplingOf(
  { latency, simulated, sampling }: CountedRequests,
  clients: readonly string[],
  slowOf: ReadonlyMap<string, number>,
): ObjectiveSampling | undefined {
  const slowVariance = (name: string): number => {
    const share = (slowOf.get(name) ?? 0) / latency[name].count || 0;
    return share * (1 - share);
  };
  const ofSkipped = (name: string): ObjectiveSampling[] => {
    if (!Object.hasOwn(simulated, name)) return [];
    const sampled = simulated[name];
    const weight = (latency[name].count - sampled) / Math.max(1, sampled);
    return [{ sampled, weight, variance: weight * (weight + 1) * sampled * slowVariance(name) }];
  };
  const ofExtrapolated = ([client, own]: readonly [string, ClientSampling]): ObjectiveSampling[] => {
    if (!clients.includes(client) || own.extrapolated === 0) return [];
    const names = [...slowOf.keys()].filter((name) => name.slice(0, name.lastIndexOf('.')) === client);
    const slow = names.reduce((sum, name) => sum + (slowVariance(name) * latency[name].count) / own.requests, 0);
    return [
      {
        sampled: own.sampled,
        weight: weightOf(own),
        variance: own.failureVariance + (own.weightSquares + own.extrapolated) * slow,
      },
    ];
  };
  const parts = sampling ? Object.entries(sampling).flatMap(ofExtrapolated) : [...slowOf.keys()].flatMap(ofSkipped);
  if (parts.length === 0) return undefined;
  return parts.reduce((a, b) => ({
    sampled: a.sampled + b.sampled,
    weight: Math.max(a.weight, b.weight),
    variance: a.variance + b.variance,
  }));
}
