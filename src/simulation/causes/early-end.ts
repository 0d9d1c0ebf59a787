/** An experiment ends once its losses are over: no source is left to act, and no request has failed for a while. */

import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import { ANSWERED } from '../../engine/kernel/observations/observation-columns.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import { sum } from '../../engine/measure/aggregate-runs.ts';
import { availabilityOfMeasure, type LossMeasure } from '../../engine/measure/causes/measured-causes.ts';
import { UNANSWERED } from '../../engine/measure/measured-requests.ts';
import type { SecondsSpan } from '../../engine/measure/overview/overview-result.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import { memoryOf, whyPastMatters } from '../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { AFTERMATH } from './loss-periods.ts';
import { type ExaminedRun, examinedPartOf, type LossRecord, slotAt } from './loss-record.ts';
import type { LossSource } from './loss-sources.ts';
import { isLoadSteady } from './traffic-sources.ts';

export interface EarlyEnd {
  /** When the sources, and the losses of the unchanged run, are over. */
  readonly from: Micros;
  /** For how long after that, and after its own last failure, the experiment goes on. */
  readonly quiet: Micros;
  /** `LossRecord.ended` of the unchanged run, which stands in for the time that is left out. */
  readonly ended: readonly number[];
}

/** Undefined if a loss could still follow a quiet time. Other harms are known only at the end of a run. */
export function earlyEndOf(
  scenario: Scenario,
  sources: readonly LossSource[],
  unchanged: LossRecord,
  measure: LossMeasure,
): EarlyEnd | undefined {
  // The steps of the clients' rates are sources, and have their own ends.
  const forgetsItsPast = whyPastMatters(scenario, ['arrivals']) === undefined;
  const isEligible = measure === availabilityOfMeasure(measure) && isLoadSteady(scenario) && forgetsItsPast;
  if (!isEligible || unchanged.loss === 0) return undefined;
  const lastLoss = SECOND * unchanged.losses.reduce((last, { endSeconds }) => Math.max(last, endSeconds), 0);
  const from = sources.reduce((last, { end = Infinity }) => Math.max(last, end), lastLoss);
  const quiet = AFTERMATH + memoryOf(scenario) + Math.max(...scenario.clients.map(({ timeout }) => timeout));
  return from + quiet < scenario.duration ? { from, quiet, ended: unchanged.ended } : undefined;
}

/** The result says whether the run can end at a time. A run that skips time is cheap, and goes on. */
export function watchQuiet(trace: Trace, kernel: Kernel, { from, quiet }: EarlyEnd): () => boolean {
  let last = from;
  trace.operations.take(({ count, changes, times }) => {
    for (let i = 0; i < count; i++) if (changes[i] > ANSWERED) last = Math.max(last, times[i]);
  });
  return () => {
    trace.operations.flush();
    return kernel.skipped === 0 && kernel.now >= last + quiet;
  };
}

/** The run that was stopped at `stop`, as if it had gone on without a loss. Its in-flight requests are no losses. */
export function completedRun(run: RunResult, stop: Micros, { quiet, ended: usual }: EarlyEnd): ExaminedRun {
  const seconds = run.virtualSeconds;
  const isBefore = ({ startSeconds }: SecondsSpan): boolean => startSeconds <= toSeconds(stop - quiet);
  const stopSlot = slotAt(toSeconds(stop), { seconds });
  const { counts, time } = run.availability;
  const lost = counts.failed + counts.unknown - (run.errors[UNANSWERED] ?? 0);
  const incidents = run.incidents.filter(isBefore);
  const lostOverTime = run.lostOverTime && {
    ...run.lostOverTime,
    lost: run.lostOverTime.lost.map((count, slot) => (slot < stopSlot ? count : 0)),
    ended: run.lostOverTime.ended.map((count, slot) => (slot < stopSlot ? count : usual[slot])),
    bursts: run.lostOverTime.bursts.filter(isBefore),
  };
  const requests = lostOverTime ? sum(lostOverTime.ended) : (counts.attempted * seconds) / toSeconds(stop);
  return {
    ...examinedPartOf(run),
    incidents,
    lostOverTime,
    ...(lost === 0 && { lostRequests: [] }),
    availability: {
      time: time && 1 - sum(incidents.map(({ downSeconds }) => downSeconds)) / seconds,
      requests: 1 - lost / requests,
    },
  };
}
