/** When the failed requests of a run began, and how many requests succeeded between them. `request-incidents.ts` makes incidents of that. */

import { firstIndex } from '../../../core/first-index.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import { ANSWERED, type Caller } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { sum } from '../aggregate-runs.ts';
import { LATENCY_WINDOWS } from '../latency.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import { splitOver, type Windows, windowsOf } from '../windows.ts';

const TICKS_MIN = 2000;
/** The log forgets the successes before this many ticks that had any, which is over an hour or the whole run. */
const TICKS_KEPT = 4096;

/** The failed requests that began in one tick, or in one extrapolated span. */
export interface Failures {
  /** When the first and the last of them began. */
  start: Micros;
  end: Micros;
  count: number;
  /** When the last of them ended. */
  endedAt: Micros;
  /** The successes of the run until `start`, and until `end`. */
  successesBefore: number;
  successesUntil: number;
  /** The time of the first success from `end` on. Infinity while there is none. */
  nextSuccess: Micros;
}

/** The successes of one tick or one skipped span, which are taken to be evenly spread from `first` to `last`. */
interface Successes {
  readonly first: Micros;
  last: Micros;
  /** Those of the run before `first`. */
  readonly before: number;
}

/** The outcomes of some clients. Outcomes must come in the order of their ends. */
export class OutcomeLog {
  readonly windows: Windows;
  readonly tick: Micros;
  /** The failed requests by the window in which they began, so that those which hang at the end count where they began. */
  readonly byWindow: number[];
  /** When the first failed request ended. */
  firstFailureAt: Micros = Infinity;
  /** The number of all successes, the latest entry, and the end of its tick. The loop over the requests updates the first two itself. */
  successes = 0;
  latest: Successes = { first: -Infinity, last: -Infinity, before: 0 };
  tickEnd: Micros = -Infinity;
  private readonly history: Successes[] = [];
  /** By tick. Extrapolated spans have negative keys. */
  private readonly byStart = new Map<number, Failures>();
  private readonly awaitingSuccess = new Set<Failures>();

  constructor(period: Period) {
    this.windows = windowsOf(period, LATENCY_WINDOWS);
    this.byWindow = new Array<number>(this.windows.count).fill(0);
    this.tick = Math.max(1, Math.min(SECOND, Math.floor((period.end - period.start) / TICKS_MIN)));
  }

  /** Begins an entry for the successes from `first` on. */
  beginSuccesses(first: Micros): void {
    if (this.history.length === 2 * TICKS_KEPT) this.history.splice(0, TICKS_KEPT);
    this.latest = { first, last: first, before: this.successes };
    this.history.push(this.latest);
    this.tickEnd = first + this.tick;
    if (this.awaitingSuccess.size === 0) return;
    for (const failures of this.awaitingSuccess) failures.nextSuccess = Math.max(first, failures.end);
    this.awaitingSuccess.clear();
  }

  addFailure(madeAt: Micros, endedAt: Micros): void {
    this.firstFailureAt = Math.min(this.firstFailureAt, endedAt);
    this.byWindow[this.windows.at(madeAt)]++;
    this.addFailures(Math.floor(madeAt / this.tick), madeAt, madeAt, 1).endedAt = endedAt;
  }

  /** The requests of a span that was skipped or extrapolated. */
  addSpan(start: Micros, end: Micros, answered: number, failed: number): void {
    if (answered > 0) {
      this.beginSuccesses(start);
      this.latest.last = end;
      this.successes += answered;
      this.tickEnd = -Infinity;
    }
    if (failed === 0) return;
    this.firstFailureAt = Math.min(this.firstFailureAt, start);
    this.addFailures(-1 - this.byStart.size, start, end, failed).endedAt = end;
    splitOver(this.windows, start, Math.max(end, start + 1), (window, share) => {
      this.byWindow[window] += share * failed;
    });
  }

  /** In the order of their starts. */
  failures(): Failures[] {
    return [...this.byStart.values()].sort((a, b) => a.start - b.start);
  }

  private addFailures(key: number, start: Micros, end: Micros, count: number): Failures {
    let own = this.byStart.get(key);
    if (own === undefined) {
      own = {
        start: Infinity,
        end: -Infinity,
        count: 0,
        endedAt: end,
        successesBefore: 0,
        successesUntil: 0,
        nextSuccess: Infinity,
      };
      this.byStart.set(key, own);
    }
    own.count += count;
    if (start < own.start) {
      own.start = start;
      own.successesBefore = this.successesAround(start).before;
    }
    if (end <= own.end) return own;
    const { before, next } = this.successesAround(end);
    own.end = end;
    own.successesUntil = before;
    own.nextSuccess = next;
    if (next < Infinity) return own;
    this.awaitingSuccess.add(own);
    // The next success must begin an entry, to be noticed.
    this.tickEnd = -Infinity;
    return own;
  }

  /** The number of successes before a time, and when the next one came. */
  private successesAround(time: Micros): { readonly before: number; readonly next: Micros } {
    if (time > this.latest.last) return { before: this.successes, next: Infinity };
    const at = firstIndex(this.history, ({ last }) => last >= time);
    const { first, last, before } = this.history[at];
    if (time <= first) return { before, next: first };
    const count = (this.history[at + 1]?.before ?? this.successes) - before;
    return { before: before + (count * (time - first)) / (last - first), next: time };
  }
}

/** The requests of one caller in skipped or extrapolated time. */
interface SpanPart {
  readonly caller: Pick<Caller, 'probe' | 'client'>;
  readonly answered: number;
  readonly failed: number;
}

export interface OutcomeLogs {
  readonly ofUsers: OutcomeLog;
  readonly ofProbes: OutcomeLog;
  /** Those of each client among the users. Empty if there is only one. */
  readonly byClient: ReadonlyMap<string, OutcomeLog>;
}

/** Flush `trace.operations` before reading the logs. `users`: the names of the clients that are no probes. */
export function watchOutcomes(trace: Trace, period: Period, users: readonly string[] = []): OutcomeLogs {
  const ofUsers = new OutcomeLog(period);
  const ofProbes = new OutcomeLog(period);
  const byClient = new Map(users.length > 1 ? users.map((name) => [name, new OutcomeLog(period)]) : []);
  const logsOf = ({ probe, client }: Pick<Caller, 'probe' | 'client'>): OutcomeLog[] => {
    const own = byClient.get(client);
    return probe ? [ofProbes] : own ? [ofUsers, own] : [ofUsers];
  };
  const bySubject = trace.operations.bySubject(logsOf);
  const known: OutcomeLog[][] = [];
  trace.operations.take(({ count, subjects, changes, madeAt, times }) => {
    // Most requests succeed, and cost no call here.
    for (let i = 0; i < count; i++) {
      if (changes[i] < ANSWERED || times[i] < period.start) continue;
      known[subjects[i]] ??= bySubject.get(subjects[i]);
      const logs = known[subjects[i]];
      for (let at = 0; at < logs.length; at++) {
        const log = logs[at];
        if (changes[i] === ANSWERED) {
          if (times[i] >= log.tickEnd) log.beginSuccesses(times[i]);
          log.latest.last = times[i];
          log.successes++;
        } else if (isMeasured(period, madeAt[i])) log.addFailure(madeAt[i], times[i]);
      }
    }
  });
  const addSpans = (from: Micros, to: Micros, parts: readonly SpanPart[]): void => {
    const totals = new Map<OutcomeLog, { answered: number; failed: number }>();
    for (const { caller, answered, failed } of parts)
      for (const log of logsOf(caller)) {
        const total = getOrCreate(totals, log, () => ({ answered: 0, failed: 0 }));
        total.answered += answered;
        total.failed += failed;
      }
    for (const [log, { answered, failed }] of totals) log.addSpan(from, to, answered, failed);
  };
  trace.subscribe('skip', ({ from, time, credits }) =>
    addSpans(
      from,
      time,
      credits.map((caller) => ({ caller, answered: caller.count, failed: 0 })),
    ),
  );
  trace.subscribe('extrapolation', ({ from, time, requests }) =>
    addSpans(
      from,
      time,
      requests.map(({ caller, answered, failures }) => ({
        caller,
        answered,
        failed: sum(failures.map(({ count }) => count)),
      })),
    ),
  );
  return { ofUsers, ofProbes, byClient };
}
