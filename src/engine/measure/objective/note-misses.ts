/** The times of the requests that miss the objective, whether they were simulated, skipped or extrapolated. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import type { HistogramData } from '../../../core/statistics/histogram.ts';
import { toSeconds } from '../../../core/time.ts';
import { ANSWERED, INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { sum } from '../aggregate-runs.ts';
import type { HarmLog, HarmOrigin, TimedEvents } from '../harm-log.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import type { ExtrapolatedRequest, SteadyStateLatencies } from '../steady-state-latencies.ts';
import { countAbove, type NearLimit } from './count-above.ts';
import { covers, type ObjectiveSpec } from './objective.ts';

export interface MissContext {
  readonly period: Period;
  readonly harms: HarmLog;
  /** By `client.operation`. */
  readonly near: ReadonlyMap<string, NearLimit>;
  readonly steady: Pick<SteadyStateLatencies, 'latencies'> | undefined;
}

/** Answers that were not simulated. */
interface DerivedAnswers {
  readonly service: string;
  readonly times: TimedEvents;
  /** Present for skipped requests, whose latencies are known only at the end. Otherwise `times` has only the slow answers. */
  readonly skipped?: { readonly state: string; readonly request: ExtrapolatedRequest };
}

const nameOf = ({ client, f }: Pick<ExtrapolatedRequest, 'client' | 'f'>): string => `${client}.${f}`;
const slowAt = (service: string): HarmOrigin => ({ service: service.split('/')[0], cause: 'slow response' });
const failedAt = (service: string): HarmOrigin => ({ service: service.split('/')[0], cause: 'failed requests' });

/** The result is called once, at the end, with the run's count of slow requests and its latencies by `client.operation`. */
export function noteMisses(
  trace: Trace,
  objective: ObjectiveSpec,
  { period, harms, near, steady }: MissContext,
): (slow: number, latency: Readonly<Record<string, HistogramData>>) => void {
  const { within = Infinity } = objective;
  const series = harms.of('objective.badRequests');
  const derived = new Map<string, DerivedAnswers>();
  const timesOf = (service: string, skipped?: DerivedAnswers['skipped']): TimedEvents =>
    getOrCreate(derived, JSON.stringify([service, skipped]), () => ({
      service,
      skipped,
      times: series.undecidedEvents(),
    })).times;
  /** No answer takes longer than `most` seconds. */
  const slowShare = (name: string, latencies: HistogramData, most = Infinity): number => {
    const cut = countAbove(latencies, most);
    return Math.max(0, countAbove(latencies, toSeconds(within), near.get(name)) - cut) / (latencies.count - cut) || 0;
  };
  let simulatedSlow = 0;

  const origins = trace.operations.bySubject((caller) => ({
    counts: covers(objective, nameOf(caller)),
    slow: slowAt(caller.service),
    service: caller.service,
  }));
  trace.operations.take(({ count, subjects, changes, times, madeAt, failures }) => {
    for (let i = 0; i < count; i++) {
      if (changes[i] === INVOKED || !isMeasured(period, madeAt[i])) continue;
      const { counts, slow, service } = origins.get(subjects[i]);
      if (!counts) continue;
      // A request that hangs has missed the objective at its deadline, long before it ends.
      const decidedAt = Math.min(times[i], madeAt[i] + within);
      series.judge(decidedAt);
      if (changes[i] !== ANSWERED) series.add(decidedAt, 1, failedAt(failures[i]?.service ?? service));
      else if (times[i] > decidedAt) {
        series.add(decidedAt, 1, slow);
        simulatedSlow++;
      }
    }
  });
  trace.subscribe('skip', ({ from, time, state, credits }) => {
    for (const { service, client, zone, f, count } of credits) {
      const request = { client, zone, f };
      if (!covers(objective, nameOf(request))) continue;
      series.judgeOver(from, time, count);
      if (within < Infinity) timesOf(service, { state, request }).add(from, time, count);
    }
  });
  trace.subscribe('extrapolation', ({ from, time, requests }) => {
    for (const { caller, answered, latencies, latencyLimit, failures } of requests) {
      const name = nameOf(caller);
      if (!covers(objective, name)) continue;
      const failed = sum(failures.map(({ count }) => count));
      series.judgeOver(from, time, answered + failed);
      for (const { count, failure } of failures)
        series.addOver(from, time, count, failedAt(failure?.service ?? caller.service));
      if (within === Infinity) continue;
      const shares = latencies.map(
        ({ histogram, weight }) => weight * slowShare(name, histogram.toData(), latencyLimit),
      );
      timesOf(caller.service).add(from, time, answered * sum(shares));
    }
  });

  return (slow, latency) => {
    const shareOf = ({ skipped }: DerivedAnswers): number => {
      if (skipped === undefined) return 1;
      const name = nameOf(skipped.request);
      const latencies = steady?.latencies(skipped.state, skipped.request) ?? latency[name];
      return latencies === undefined ? 0 : slowShare(name, latencies);
    };
    const parts = Array.from(derived.values(), (answers) => ({ ...answers, share: shareOf(answers) }));
    const expected = sum(parts.map(({ times, share }) => share * times.count));
    // Histograms hold whole requests, so the metric differs a little from the expected number.
    const scale = expected > 0 ? (slow - simulatedSlow) / expected : 0;
    for (const { service, times, share } of parts) series.addShare(times, scale * share, slowAt(service));
  };
}
