/** What a run has of a harm other than downtime and lost requests, in the form that a search for causes and a picture need. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { sum } from '../../engine/measure/aggregate-runs.ts';
import { NO_SOURCE } from '../../engine/measure/causes/attribution.ts';
import type { LossMeasure } from '../../engine/measure/causes/measured-causes.ts';
import { NO_SCENARIO } from '../../engine/measure/intervals/fault-survey.ts';
import { findMetric } from '../../engine/measure/metric-families.ts';
import { sectionOf } from '../../engine/measure/metric-family.ts';
import { lookUpMetric } from '../../engine/measure/metrics.ts';
import { LOSS_SLOTS } from '../../engine/measure/overview/loss-bursts.ts';
import { SHARE_BINS } from '../../engine/measure/overview/overview-result.ts';
import type { HarmRow, LossBurst, RunResult } from '../../engine/measure/result.ts';
import { summarize } from '../../engine/measure/summarize.ts';
import type { Expectation } from '../../scenario/scenario.ts';
import { evaluateMetric, metricsNamedBy } from '../expectation.ts';
import type { LossRecord, TimedLoss } from './loss-record.ts';

export interface OtherHarm {
  /** They add up to the run's amount. */
  readonly losses: readonly TimedLoss[];
  /** See `HarmOverTime.of`. */
  readonly of?: readonly number[];
  /** The standard error of the loss of a slot in skipped or extrapolated time. All those slots err alike. Absent: it has none. */
  readonly slotError?: number;
  /** What one more harm in the sample would add to such a slot. A sample without any cannot rule that much out. Absent: nothing. */
  readonly slotStep?: number;
  /** The run has kept the times that are known. */
  readonly hasTimes: boolean;
}

/** A missed expectation counts in hundredths of its bound, so that a few per cent are noise, as a few lost requests are. */
const PARTS_OF_BOUND = 100;
/** The relative error of a sum of fractional counts. */
const ROUNDING = 1e-9;
/** About this part of the simulated time is the sample of a steady state. The rest has faults, or settles after them. */
const SAMPLED_PART = 0.5;
/** In standard errors. */
const BEYOND_SAMPLING = 3;
/** The picture of a count shows single instants. */
const COUNT_BINS = 200;

/** The events that a share is of, such as all reads. 1 for any other metric. */
function eventsOf(run: RunResult, measure: LossMeasure): number {
  const found = findMetric(measure);
  if (found?.metric.unit !== 'share') return 1;
  const measured = sectionOf(run, found.family)?.[found.service];
  const weight = measured === undefined ? undefined : found.metric.weight?.(measured as never);
  return weight ?? PARTS_OF_BOUND;
}

function amountIn(run: RunResult, measure: LossMeasure, expectations: readonly Expectation[]): number {
  const summary = summarize([run], NO_SCENARIO, metricsNamedBy(expectations));
  const expectation = expectations.find(({ expression }) => expression === measure);
  if (expectation === undefined) return (lookUpMetric(summary, measure) ?? 0) * eventsOf(run, measure);
  const { pass, undecided, value } = evaluateMetric(expectation, summary);
  if (pass || undecided || value === null) return 0;
  const distance = Math.abs(value - expectation.value);
  const parts = expectation.value === 0 ? distance : (PARTS_OF_BOUND * distance) / Math.abs(expectation.value);
  return Number.isFinite(parts) ? Math.max(1, parts) : PARTS_OF_BOUND;
}

const burstsOf = ({ violations, harmOverTime }: RunResult, measure: LossMeasure): readonly LossBurst[] =>
  measure === 'violations'
    ? violations.map(({ atSeconds, count = 1 }) => ({
        service: '',
        cause: '',
        startSeconds: Math.max(0, atSeconds),
        endSeconds: Math.max(0, atSeconds),
        count,
      }))
    : (harmOverTime?.[measure]?.bursts ?? []);

/** The harms of the sample are taken for a Poisson count. Each stands for `weight` estimated ones. */
function slotErrorOf(run: RunResult, measure: LossMeasure): number {
  const { virtualSeconds, skippedSeconds, fastForward } = run;
  const estimated = run.harmOverTime?.[measure]?.estimated;
  const ofService = fastForward?.jobs?.[findMetric(measure)?.service ?? ''] ?? fastForward;
  const seconds = ofService?.extrapolatedSeconds ?? skippedSeconds;
  if (estimated === undefined || seconds === 0) return 0;
  const weight = seconds / Math.max(1, SAMPLED_PART * (virtualSeconds - seconds));
  return Math.sqrt(estimated * weight) / ((LOSS_SLOTS * seconds) / virtualSeconds);
}

/** Only stale reads can be both rare and part of an idle state. */
function slotStepOf(
  { stores = {}, skippedSeconds, virtualSeconds }: RunResult,
  measure: LossMeasure,
): Pick<OtherHarm, 'slotStep'> {
  const store = Object.keys(stores).find((name) => measure === `stores.${name}.staleReads`);
  const weight = store === undefined ? undefined : stores[store].staleSampling?.weight;
  return weight === undefined ? {} : { slotStep: weight / ((LOSS_SLOTS * skippedSeconds) / virtualSeconds) };
}

/**
 * The losses of an experiment by slot, with those of `baseline` where the two differ only as their samples do. Each run estimates a whole
 * day from its own few minutes, so a source would otherwise be blamed for a difference at times at which it did nothing.
 */
export function withoutSamplingError(
  baseline: LossRecord,
  run: LossRecord,
  lost: readonly number[],
): readonly number[] {
  const ofBaseline = baseline.slotError ?? 0;
  const own = run.slotError ?? 0;
  const noise = BEYOND_SAMPLING * Math.sqrt(ofBaseline * ofBaseline + own * own);
  if (noise === 0) return lost;
  return lost.map((amount, slot) => (Math.abs(amount - baseline.lost[slot]) <= noise ? baseline.lost[slot] : amount));
}

/** `measure`: a metric that counts the harm, or the expression of one of `expectations`. */
export function otherHarmOf(run: RunResult, measure: LossMeasure, expectations: readonly Expectation[]): OtherHarm {
  const amount = amountIn(run, measure, expectations);
  const bursts = amount > 0 ? burstsOf(run, measure) : [];
  const timed = sum(bursts.map(({ count }) => count));
  // A restore can bring lost writes back.
  const scale = Math.min(1, amount / timed);
  const losses = bursts.map(({ count, ...burst }): TimedLoss => ({ ...NO_SOURCE, ...burst, amount: scale * count }));
  const rest: TimedLoss = {
    ...NO_SOURCE,
    service: findMetric(measure)?.service ?? '',
    cause: '',
    startSeconds: 0,
    endSeconds: run.virtualSeconds,
    amount: amount - timed,
    isUntimed: true,
  };
  const of = run.harmOverTime?.[measure]?.of;
  const slotError = slotErrorOf(run, measure);
  const isExpectation = expectations.some(({ expression }) => expression === measure);
  return {
    losses: rest.amount > ROUNDING * Math.max(1, amount) ? [...losses, rest] : losses,
    ...(of && { of }),
    ...(slotError > 0 && { slotError }),
    ...slotStepOf(run, measure),
    hasTimes: run.overview !== undefined || measure === 'violations' || isExpectation,
  };
}

/** The row of a picture for the metric. Undefined if the run has no such harm at a known time. */
export function harmRowOf(run: RunResult, metric: string): HarmRow | undefined {
  if (run.harmOverTime?.[metric] === undefined) return undefined;
  const { losses, of } = otherHarmOf(run, metric, []);
  const count = of === undefined ? COUNT_BINS : SHARE_BINS;
  const width = run.virtualSeconds / count;
  // A loss lies within one slot, but the start of a slot is rounded to microseconds.
  const binOf = ({ startSeconds, endSeconds }: TimedLoss): number =>
    Math.min(count - 1, Math.floor((startSeconds + endSeconds) / 2 / width + 1e-9));
  const byBin = new Map<number, TimedLoss[]>();
  for (const loss of losses) if (!loss.isUntimed) getOrCreate(byBin, binOf(loss), (): TimedLoss[] => []).push(loss);
  const bins = [...byBin]
    .sort(([a], [b]) => a - b)
    .map(([bin, own]) => {
      const amount = sum(own.map((loss) => loss.amount));
      const events = of?.slice((bin * LOSS_SLOTS) / count, ((bin + 1) * LOSS_SLOTS) / count);
      const lastSeconds = Math.max(...own.map(({ endSeconds }) => endSeconds));
      return {
        startSeconds: Math.min(...own.map(({ startSeconds }) => startSeconds)),
        endSeconds: of ? (bin + 1) * width : lastSeconds,
        amount,
        // Where all events have the harm, the two estimates can differ by their rounding.
        ...(events && { of: Math.max(amount, sum(events)), lastSeconds }),
      };
    });
  const found = findMetric(metric);
  const noun = found?.metric.loses?.split(' ').at(-1);
  const title = noun ? `Lost ${noun}s` : found ? (found.metric.summaryLabel ?? 'Late messages') : 'Late or failed';
  const untimed = losses.find(({ isUntimed }) => isUntimed)?.amount;
  return bins.length === 0 ? undefined : { metric, title, bins, ...(untimed && { untimed }) };
}
