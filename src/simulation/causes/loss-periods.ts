/**
 * Divides the time of a run into *periods*, whose losses are explained one by one. A period is all the time in which the attribution by
 * timing suspects the same sources. The suspects only order the experiments and keep unrelated losses apart; they decide no cause.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import { MINUTE, type Micros, SECOND } from '../../core/time.ts';
import { sum } from '../../engine/measure/aggregate-runs.ts';
import { LOSS_SLOTS } from '../../engine/measure/overview/loss-bursts.ts';
import type { SecondsSpan } from '../../engine/measure/result.ts';
import { type LossRecord, slotAt, spreadOverSlots, type TimedLoss } from './loss-record.ts';
import { isUnattributed, type LossSource, sourcesMeantBy } from './loss-sources.ts';

export interface LossPeriod {
  /** The run with all sources. */
  readonly run: LossRecord;
  /** Positions of sources, ascending. */
  readonly suspects: readonly number[];
  readonly slots: readonly number[];
  readonly loss: number;
}

/** Losses belong together while their gaps are below this share of the run. */
const GAP = 0.02;
/** Backlogs drain and callers back off for about this long after a source has ended. */
export const AFTERMATH: Micros = MINUTE;

/** An *episode* is a series of losses without a longer gap than this, which is the usual time between two probes. */
const EPISODE_GAP_SECONDS = 1;

type Joined<Span> = SecondsSpan & { readonly parts: Span[] };

export const joinSpans = <Span extends SecondsSpan>(
  spans: readonly Span[],
  { seconds }: Pick<LossRecord, 'seconds'>,
): Joined<Span>[] => joinWithin(spans, GAP * seconds);

export const episodesOf = (losses: readonly TimedLoss[]): Joined<TimedLoss>[] =>
  joinWithin(losses, EPISODE_GAP_SECONDS);

/** In the order of time. */
function joinWithin<Span extends SecondsSpan>(spans: readonly Span[], gapSeconds: number): Joined<Span>[] {
  const joined: { startSeconds: number; endSeconds: number; readonly parts: Span[] }[] = [];
  for (const span of spans.toSorted((a, b) => a.startSeconds - b.startSeconds)) {
    const last = joined.at(-1);
    if (last === undefined || span.startSeconds - last.endSeconds > gapSeconds) {
      joined.push({ startSeconds: span.startSeconds, endSeconds: span.endSeconds, parts: [span] });
      continue;
    }
    last.endSeconds = Math.max(last.endSeconds, span.endSeconds);
    last.parts.push(span);
  }
  return joined;
}

/** Whether the source acts within the span, or has done so shortly before. */
export const reaches = ({ start, end = Infinity }: LossSource, { startSeconds, endSeconds }: SecondsSpan): boolean =>
  start <= endSeconds * SECOND && startSeconds * SECOND <= end + AFTERMATH;

type Suspicion = SecondsSpan & { readonly suspects: readonly number[] };

/** The losses that are attributed to a source, and then the others that began within reach of a source that attribution cannot name. */
function suspicionsOf(run: LossRecord, sources: readonly LossSource[]): [Suspicion[], Suspicion[]] {
  const bySuspects = new Map<string, { suspects: number[]; losses: TimedLoss[] }>();
  const timed = run.losses.filter(({ isUntimed }) => !isUntimed);
  for (const loss of timed.length > 0 ? timed : run.losses) {
    const suspects = sourcesMeantBy(sources, loss, loss.endSeconds * SECOND);
    getOrCreate(bySuspects, suspects.join(), () => ({ suspects, losses: [] })).losses.push(loss);
  }
  const all = [...bySuspects.values()].flatMap(({ suspects, losses }) =>
    joinSpans(losses, run).map((span) => ({ ...span, suspects })),
  );
  const unattributed = all
    .filter(({ suspects }) => suspects.length === 0)
    .map((span) => {
      const onset = { startSeconds: span.startSeconds, endSeconds: span.parts[0].endSeconds };
      const last = sources.findLastIndex(
        (source) => (run.isUnattributed || isUnattributed(source)) && reaches(source, onset),
      );
      return { ...span, suspects: last < 0 ? [] : [last] };
    });
  return [all.filter(({ suspects }) => suspects.length > 0), unattributed];
}

/** The largest loss first. Every slot is in one period, so that losses which another run has at other times still count. */
export function lossPeriodsOf(run: LossRecord, sources: readonly LossSource[]): LossPeriod[] {
  const bySlot = Array.from({ length: LOSS_SLOTS }, () => new Set<number>());
  const mark = (spans: readonly Suspicion[]): void => {
    const isTaken = bySlot.map(({ size }) => size > 0);
    for (const { startSeconds, endSeconds, suspects } of spans)
      for (let slot = slotAt(startSeconds, run); slot <= slotAt(endSeconds, run); slot++)
        if (!isTaken[slot]) for (const suspect of suspects) bySlot[slot].add(suspect);
  };
  const [attributed, unattributed] = suspicionsOf(run, sources);
  // The last tenth of a run has too few losses to divide.
  if (run.failingSince !== undefined) {
    const suspects = new Set([...attributed, ...unattributed].flatMap((each) => each.suspects));
    return [{ ...wholeRun(run), suspects: [...suspects].sort((a, b) => a - b) }];
  }
  mark(attributed);
  mark(unattributed);
  // A lost request may be counted one slot early, and the same outage may come a little later in another run.
  mark(
    [...attributed, ...unattributed].map(({ suspects, startSeconds, endSeconds }) => ({
      suspects,
      startSeconds: startSeconds - run.seconds / LOSS_SLOTS,
      endSeconds: endSeconds + GAP * run.seconds,
    })),
  );
  const periods = new Map<string, { suspects: number[]; slots: number[] }>();
  bySlot.forEach((set, slot) => {
    const suspects = [...set].sort((a, b) => a - b);
    getOrCreate(periods, suspects.join(), () => ({ suspects, slots: [] })).slots.push(slot);
  });
  return [...periods.values()]
    .map((period) => ({ ...period, run, loss: lossIn(period, run.lost) }))
    .filter(({ loss }) => loss > 1e-9)
    .sort((a, b) => b.loss - a.loss);
}

export const wholeRun = (run: LossRecord): LossPeriod => ({
  run,
  suspects: [],
  slots: run.lost.map((_, slot) => slot),
  loss: sum(run.lost),
});

export const lossIn = ({ slots }: Pick<LossPeriod, 'slots'>, lost: readonly number[]): number =>
  slots.reduce((total, slot) => total + (lost[slot] ?? 0), 0);

/** The parts of a run's losses that lie in the period. */
export function lossesIn({ slots }: LossPeriod, run: LossRecord): TimedLoss[] {
  const own = new Set(slots);
  const width = run.seconds / LOSS_SLOTS;
  return run.losses.flatMap((loss) => {
    const within: number[] = [];
    let part = 0;
    spreadOverSlots(loss, run, (slot, share) => {
      if (!own.has(slot)) return;
      within.push(slot);
      part += share;
    });
    if (part === 0) return [];
    const startSeconds = Math.max(loss.startSeconds, within[0] * width);
    const endSeconds = Math.min(loss.endSeconds, (within[within.length - 1] + 1) * width);
    return { ...loss, startSeconds, endSeconds, amount: part * loss.amount };
  });
}
