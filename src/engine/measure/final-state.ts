/** Whether the requests of a run succeed again after its disturbances, and how soon. */

import { firstIndex } from '../../core/first-index.ts';
import { groupBy } from '../../core/group-by.ts';
import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import { ANSWERED } from '../kernel/observations/observation-columns.ts';
import type { Trace } from '../kernel/trace.ts';
import { mean, sum } from './aggregate-runs.ts';
import { LATENCY_WINDOWS } from './latency.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import type { SecondsSpan } from './overview/overview-result.ts';
import { RECOVERED_SHARE } from './recovery-time.ts';
import type { RunResult, WindowLatency } from './result.ts';
import { splitOver, type Windows, windowsOf } from './windows.ts';

/** The name of `FinalState.answered` among the metrics. */
export const ANSWERED_AT_END = 'answeredAtEnd';

export interface FinalFailure {
  /** `time`: only the probes fail. */
  readonly measure: 'time' | 'requests';
  /** The share of the last requests that fail. */
  readonly share: number;
  readonly sinceSeconds: number;
  /** It has failed for the last tenth of the run, in which no disturbance began or ended. Otherwise the run may only have ended too early. */
  readonly isLasting: boolean;
  readonly hasActiveFault: boolean;
}

export interface FinalState {
  /** The share of the requests of the last tenth of the run that succeeded. Absent without any. */
  readonly answered?: number;
  /** The longest time for which requests went on failing after a disturbance had ended. Absent if none ended, or nothing failed. */
  readonly recoverySeconds?: number;
  /** The longest period in which the requests of users failed more than at the start of the run. */
  readonly longestIncident?: SecondsSpan;
  /** Present if it fails much more at the end than before its first disturbance. */
  readonly failure?: FinalFailure;
}

export interface FinalStateSummary {
  /** The mean of the runs that have it. */
  readonly answered?: number;
  /** The longest of all runs. */
  readonly recoverySeconds?: number;
  /** `runs`: those that fail at their end. `share` is their mean. `isLasting`: they are the runs that did not recover. */
  readonly failure?: Pick<FinalFailure, 'measure' | 'share' | 'isLasting'> & { readonly runs: number };
}

/** A fault, a planned change or a step of the traffic. `end`: Infinity if it lasts, or if that is not known. */
export interface DisturbedPeriod extends Period {
  readonly isFault?: boolean;
}

const TENTH = LATENCY_WINDOWS / 10;
const TICKS_MIN = 2000;
/** A system that fails less than this many times as much as at its start has a steady loss. */
const WORSE = 2;
/** Fewer failures are chance. */
const FAILURES_MIN = 3;
/** If this many failures are expected, there is none in one of a thousand cases. */
const MISSING_FAILURES = 7;
/** A share is taken from about this many requests. */
const REQUESTS_PER_SHARE = 50;
/** A system has recovered when so many requests in a row succeed: the most, or as many as have this chance of a steady loss. */
const GOOD_IN_A_ROW = { most: 30, least: 3, chance: 0.05 };
/** Without a steady loss, failures belong to a disturbance even after such a pause: a share of the run, but no longer than this. */
const ONSET = { share: 0.02, most: 10 * SECOND };
/** If more of the failures follow no disturbance closely, one of them may have a late effect. */
const UNEXPLAINED_MAX = 0.2;
/** Failures have ended with another disturbance if they go on for this share of the time until its end. */
const ENDS_WITH_OTHER = 0.9;

/** An extrapolated span may hold a few failures in hours, which is no incident. */
const BACKGROUND_LOSS = 0.001;

interface Failures {
  readonly start: Micros;
  end: Micros;
  count: number;
}

/** The failed requests of either the probes or the other clients. */
class FailureLog {
  /** By the window in which they were made, so that those which hang at the end count where they began. */
  readonly byWindow: number[];
  /** By the tick in which they ended, as a picture has them. Extrapolated spans have negative keys. */
  readonly byEnd = new Map<number, Failures>();
  readonly windows: Windows;
  readonly tick: Micros;

  constructor(period: Period) {
    this.windows = windowsOf(period, LATENCY_WINDOWS);
    this.byWindow = new Array<number>(this.windows.count).fill(0);
    this.tick = Math.max(1, Math.min(SECOND, Math.floor((period.end - period.start) / TICKS_MIN)));
  }

  add(madeAt: Micros, endedAt: Micros): void {
    this.byWindow[this.windows.at(madeAt)]++;
    const time = Math.min(endedAt, this.windows.end);
    const entry = this.byEnd.get(Math.floor(time / this.tick));
    if (entry === undefined) this.byEnd.set(Math.floor(time / this.tick), { start: time, end: time, count: 1 });
    else {
      entry.end = time;
      entry.count++;
    }
  }

  addOver(start: Micros, end: Micros, count: number): void {
    this.byEnd.set(-1 - this.byEnd.size, { start, end, count });
    splitOver(this.windows, start, Math.max(end, start + 1), (window, share) => {
      this.byWindow[window] += share * count;
    });
  }
}

/** Those failures beside the answers. */
class Outcomes {
  readonly lost: readonly number[];
  readonly made: number[];
  readonly windows: Windows;
  /** Requests a microsecond, on average. */
  private readonly rate: number;
  private readonly tick: Micros;
  private readonly failures: readonly Failures[];

  constructor({ windows, byWindow, byEnd, tick }: FailureLog, answers: readonly WindowLatency[]) {
    this.windows = windows;
    this.tick = tick;
    this.failures = [...byEnd.values()].sort((a, b) => a.end - b.end);
    this.lost = byWindow;
    this.made = [...byWindow];
    for (const { startSeconds, seconds, count } of answers)
      this.made[windows.at((startSeconds + seconds / 2) * SECOND)] += count;
    this.rate = sum(this.made) / (windows.end - windows.start);
  }

  /** The share of failures in the windows from `from` to before `to`. Undefined without requests. */
  lossIn(from: number, to?: number): number | undefined {
    const made = sum(this.made.slice(from, to));
    return made === 0 ? undefined : sum(this.lost.slice(from, to)) / made;
  }

  /** The steady share of failures: before `firstStart`, or in the first tenth. */
  usualLoss(firstStart: Micros): number {
    const first = this.lossIn(0, TENTH) ?? 0;
    return Math.min(first, this.lossIn(0, this.windows.at(firstStart)) ?? first);
  }

  /**
   * The first window of the failures that last until the end. Undefined if the last requests succeed. From the window `quiet` on
   * no disturbance begins or ends, and failures may come in waves.
   */
  failingSince(usual: number, quiet: number): number | undefined {
    const most = Math.max(1 - RECOVERED_SHARE, WORSE * usual);
    const isBad = (from: number, to: number): boolean => (this.lossIn(from, to) ?? 0) > most;
    let since = this.windows.count;
    while (since > 0) {
      const from = this.blockBefore(since);
      if (!isBad(from, since) && !(since - TENTH >= quiet && isBad(since - TENTH, since))) break;
      since = from;
    }
    return sum(this.lost.slice(since)) >= FAILURES_MIN && !this.hasJustRecovered(Math.max(since, quiet))
      ? since
      : undefined;
  }

  /** Whether more requests have succeeded since the last failure than chance allows, and for longer than in any pause from `from` on. */
  private hasJustRecovered(from: number): boolean {
    const lossy = this.lost.flatMap((count, window) => (count > 0 ? window : []));
    const after = lossy[lossy.length - 1] + 1;
    const pauses = lossy.slice(1).map((window, i) => (lossy[i] >= from ? window - lossy[i] - 1 : 0));
    const share = this.lossIn(this.blockBefore(after), after) ?? 0;
    return (
      share * sum(this.made.slice(after)) > MISSING_FAILURES && this.windows.count - after > Math.max(0, ...pauses)
    );
  }

  /** The first of the windows before `to` that have enough requests for a share, but no more than a tenth of the run. */
  blockBefore(to: number): number {
    let from = to - 1;
    while (from > Math.max(0, to - TENTH) && sum(this.made.slice(from, to)) < REQUESTS_PER_SHARE) from--;
    return from;
  }

  /** Failures with a longer pause between them are not of one incident. */
  private longestPause(usual: number): Micros {
    const { windows, rate, tick } = this;
    const inARow = Math.max(GOOD_IN_A_ROW.least, Math.min(GOOD_IN_A_ROW.most, GOOD_IN_A_ROW.chance / usual));
    const onset = usual > 0 ? 0 : Math.min(ONSET.most, ONSET.share * (windows.end - windows.start));
    return Math.max(inARow / rate, 2 * tick, onset);
  }

  private isUnusual({ start, end, count }: Failures, usual: number, least = this.tick): boolean {
    const steady = usual * this.rate * Math.max(end - start, least);
    return count > WORSE * steady + 3 * Math.sqrt(steady);
  }

  /** When the failures end that go on after `time`. */
  recoveredAt(time: Micros, usual: number): Micros {
    const { failures } = this;
    const gap = this.longestPause(usual);
    let recovered = time;
    for (let i = firstIndex(failures, ({ end }) => end > time); i < failures.length; i++) {
      if (failures[i].start > recovered + gap) break;
      if (this.isUnusual(failures[i], usual)) recovered = failures[i].end;
    }
    return recovered;
  }

  /** Undefined if many of the additional failures do not stand out from the steady ones. Without a disturbance, most failures must stand out, since a steady loss has bursts too. */
  longestIncident(usual: number, isDisturbed: boolean): SecondsSpan | undefined {
    // Beside a steady loss, only a block of many requests shows a higher one.
    const length = Math.max(this.tick, usual > 0 ? REQUESTS_PER_SHARE / this.rate : 0);
    const pause = Math.max(this.longestPause(usual), 2 * length);
    const blocks = [...groupBy(this.failures, ({ end }) => Math.floor(end / length)).values()]
      .map((own) => ({ start: own[0].start, end: own[own.length - 1].end, count: sum(own.map(({ count }) => count)) }))
      .filter((block) => this.isUnusual(block, Math.max(usual, BACKGROUND_LOSS), length));
    let longest: Period = { start: 0, end: 0 };
    let current: Period = { start: 0, end: -Infinity };
    for (const { start, end } of blocks) {
      current = { start: start > current.end + pause ? start : current.start, end };
      if (end - current.start > longest.end - longest.start) longest = current;
    }
    const additional = sum(this.lost) - (isDisturbed ? usual * sum(this.made) : 0);
    const isClear = sum(blocks.map(({ count }) => count)) >= (1 - UNEXPLAINED_MAX) * additional;
    return isClear && longest.end > 0
      ? { startSeconds: toSeconds(longest.start), endSeconds: toSeconds(longest.end) }
      : undefined;
  }

  /** The share of the failures that lie outside the periods, which are in the order of their starts, and are not steady ones. */
  shareOutside(periods: readonly Period[], usual: number): number {
    let next = 0;
    let coveredUntil = -Infinity;
    let outside = 0;
    for (const { start, end, count } of this.failures) {
      while (next < periods.length && periods[next].start <= end)
        coveredUntil = Math.max(coveredUntil, periods[next++].end);
      if (start > coveredUntil) outside += count;
    }
    return (outside - WORSE * usual * sum(this.made)) / sum(this.lost);
  }
}

/**
 * In seconds. A disturbance is left out if a later one may be why requests still fail.
 * None is known if failures come much later, or go on with a lasting fault.
 */
function recoveryTimes(outcomes: Outcomes, all: readonly DisturbedPeriod[], usual: number): number[] {
  const { windows } = outcomes;
  const hasEnded = ({ end }: Period): boolean => end >= windows.start && end < windows.end;
  const felt = all.map((each) => (hasEnded(each) ? { ...each, end: outcomes.recoveredAt(each.end, usual) } : each));
  const last = Math.max(0, windows.count - TENTH);
  const goesOn = sum(outcomes.lost.slice(last)) >= FAILURES_MIN && (outcomes.lossIn(last) ?? 0) > WORSE * usual;
  if ((goesOn && !all.every(hasEnded)) || outcomes.shareOutside(felt, usual) > UNEXPLAINED_MAX) return [];
  const ends = all.map(({ end }) => end).sort((a, b) => a - b || 0);
  return all.flatMap((disturbance, i) => {
    const { end } = disturbance;
    const recovered = felt[i].end;
    if (!hasEnded(disturbance) || recovered >= windows.end) return [];
    for (let later = i + 1; later < all.length && all[later].start <= recovered; later++)
      if (recovered > end && all[later].end > end) return [];
    const nextEnd = ends[firstIndex(ends, (other) => other > end)] ?? Infinity;
    return recovered - end >= ENDS_WITH_OTHER * (nextEnd - end) ? [] : toSeconds(recovered - end);
  });
}

function finalFailure(
  outcomes: Outcomes,
  all: readonly DisturbedPeriod[],
  usual: number,
): Omit<FinalFailure, 'measure'> | undefined {
  const { windows } = outcomes;
  const lastChange = all.reduce(
    (last, { start, end }) => Math.max(last, end < windows.end ? end : start),
    windows.start,
  );
  const quiet = windows.at(lastChange);
  const since = outcomes.failingSince(usual, quiet);
  if (since === undefined) return undefined;
  const last = Math.max(0, windows.count - TENTH);
  const isLasting = since <= last && lastChange <= windows.bound(last);
  return {
    share: outcomes.lossIn(isLasting ? last : outcomes.blockBefore(windows.count)) ?? 0,
    sinceSeconds: toSeconds(windows.bound(since)),
    isLasting,
    hasActiveFault: all.some(({ isFault, end }) => isFault && end >= windows.end),
  };
}

/** Call the result after the run. `probes`: the names of the clients that are probes. */
export function watchFinalState(
  trace: Trace,
  period: Period,
  probes: ReadonlySet<string>,
): (answers: readonly WindowLatency[], disturbances: readonly DisturbedPeriod[]) => FinalState {
  const ofUsers = new FailureLog(period);
  const ofProbes = new FailureLog(period);
  const logs = trace.operations.bySubject(({ probe }) => (probe ? ofProbes : ofUsers));
  trace.operations.take(({ count, subjects, changes, madeAt, times }) => {
    for (let i = 0; i < count; i++)
      if (changes[i] > ANSWERED && isMeasured(period, madeAt[i])) logs.get(subjects[i]).add(madeAt[i], times[i]);
  });
  trace.subscribe('extrapolation', ({ from, time, requests }) => {
    for (const { caller, failures } of requests) {
      const count = sum(failures.map((each) => each.count));
      if (count > 0) (caller.probe ? ofProbes : ofUsers).addOver(from, time, count);
    }
  });
  return (answers, disturbances) => {
    trace.operations.flush();
    const all = disturbances.filter(({ start }) => start < period.end).sort((a, b) => a.start - b.start);
    let longestIncident: SecondsSpan | undefined;
    const states = [ofUsers, ofProbes].flatMap((log) => {
      const own = answers.filter(({ client }) => probes.has(client) === (log === ofProbes));
      if (own.length + log.byEnd.size === 0) return [];
      const outcomes = new Outcomes(log, own);
      const lastLoss = outcomes.lossIn(Math.max(0, log.windows.count - TENTH));
      if (log.byEnd.size === 0) return { lastLoss, recoveries: [] };
      const usual = outcomes.usualLoss(all[0]?.start ?? period.end);
      if (log === ofUsers) longestIncident = outcomes.longestIncident(usual, all.length > 0);
      if (all.length === 0) return { lastLoss, recoveries: [] };
      const failure = finalFailure(outcomes, all, usual);
      const measure = log === ofProbes ? ('time' as const) : ('requests' as const);
      return { lastLoss, recoveries: recoveryTimes(outcomes, all, usual), failure: failure && { measure, ...failure } };
    });
    const lastLoss = states[0]?.lastLoss;
    const recoveries = states.flatMap((state) => state.recoveries);
    const failures = states.flatMap((state) => ('failure' in state && state.failure) || []);
    const failure = failures.find(({ isLasting }) => isLasting) ?? failures.at(0);
    return {
      ...(lastLoss !== undefined && { answered: 1 - lastLoss }),
      ...(longestIncident && { longestIncident }),
      ...(recoveries.length > 0 && { recoverySeconds: recoveries.reduce((a, b) => Math.max(a, b)) }),
      ...(failure && { failure }),
    };
  };
}

/** A fault that is still active in some of the runs has only been cut off by their end. Undefined if there is nothing to say. */
export function summarizeFinalStates(runs: readonly RunResult[]): FinalStateSummary | undefined {
  const recoveries = runs.flatMap(({ finalState }) => finalState?.recoverySeconds ?? []);
  const failing = runs.flatMap(({ finalState }) => finalState?.failure ?? []);
  const lasting = failing.filter(({ isLasting }) => isLasting);
  const unrecovered = lasting.filter(({ hasActiveFault }) => !hasActiveFault || lasting.length === runs.length);
  const shown = unrecovered.length > 0 ? unrecovered : failing;
  const answered = runs.flatMap(({ finalState }) => finalState?.answered ?? []);
  if (answered.length + recoveries.length + shown.length === 0) return undefined;
  // A run that collapsed before its first disturbance has no failure of its own, but has not recovered either.
  const least = unrecovered.reduce((low, { share }) => Math.min(low, share), Infinity);
  const collapsedEarly = runs.filter(
    ({ finalState }) => !finalState?.failure && 1 - (finalState?.answered ?? 1) >= least,
  );
  const failure = shown.length > 0 && {
    measure: shown[0].measure,
    share: mean(shown.map(({ share }) => share)),
    isLasting: unrecovered.length > 0,
    runs: shown.length + collapsedEarly.length,
  };
  return {
    ...(answered.length > 0 && { answered: mean(answered) }),
    ...(recoveries.length > 0 && { recoverySeconds: recoveries.reduce((a, b) => Math.max(a, b)) }),
    ...(failure && { failure }),
  };
}
