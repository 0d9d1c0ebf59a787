/**
 * User uptime: Σ uptime(u) / Σ (uptime(u) + downtime(u)) over users u. After a success (failure) a user is up (down)
 * until evidence to the contrary. A user without a request for longer than the 99th percentile of inter-arrival times
 * is inactive, neither up nor down, until the next evidence.
 *
 * Source: Hauer et al., "Meaningful Availability", NSDI 2020, §4.2–4.3.
 *
 * Evidence is a request, from when it was made and with the outcome that it had in the end (`measured-requests.ts`): a
 * user whose request fails is down while waiting. The percentile is taken over all gaps between successive requests of
 * one user, if there are no more than `calibration` requests; in a longer run over the gaps among the first
 * `calibration` of them, from when on requests need not be kept. Beyond those, memory grows with changes of a user's
 * state, not with requests.
 *
 * Time is skipped only where every request would have been answered. Which users would have made requests meanwhile,
 * and their first and last times, follow from the extrapolated count (`extrapolated-requests.ts`).
 */
import { valueOfRank } from '../../../core/statistics/value-of-rank.ts';
import type { Micros } from '../../../core/time.ts';
import { ANSWERED, type Caller, INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { InOrder, isMeasured, type Period } from '../measured-requests.ts';
import { countsProbes, type ObservedClient } from '../observed-client.ts';
import { type ExtrapolatedRequests, firstAndLastRequest, gapsOf } from './extrapolated-requests.ts';
import { ExtrapolatedUsers } from './extrapolated-users.ts';
import type { UptimeCurve } from './uptime-curve.ts';

const CALIBRATION = 1 << 20;
export const INACTIVITY_PERCENTILE = 0.99;
const UNKNOWN: Micros = -1;

/** 1 up, −1 down, 0 inactive. */
type UserState = 1 | -1 | 0;

/** Made by the users `first`, `first + step`, … */
export interface ExtrapolatedUserRequests extends ExtrapolatedRequests {
  readonly first: number;
  readonly step: number;
}

/** Which callers' operations count, and as which users: `first + step × own`. A zone is the only user of its probe. */
interface Callers {
  readonly counts: boolean;
  readonly first: number;
  readonly step: number;
}

/**
 * Watches every operation that counts as a request. Each client has its own users, and the probes of different zones
 * are different users.
 */
export function watchUsers(trace: Trace, clients: readonly ObservedClient[], period: Period): () => UptimeCurve {
  const probesToo = countsProbes(clients);
  const activity = new UserActivity(period);
  const gaps = new ExtrapolatedUsers(clients.filter(({ probe }) => probe === undefined || probesToo));
  const inOrder = new InOrder((madeAt, user, outcome) =>
    activity.record(user, gaps.withoutGaps(madeAt), outcome === OK),
  );
  let users = 0;
  const offsets = new Map<string, number>();
  for (const { name, users: own, zones } of clients) {
    offsets.set(name, users);
    users += Math.max(own, zones.length, 1);
  }
  const clientOf = new Map(clients.map((client) => [client.name, client]));
  const usersOf = trace.operations.bySubject(({ client, probe, zone }: Caller): Callers => {
    const offset = offsets.get(client) ?? 0;
    if (!probe) return { counts: true, first: offset, step: 1 };
    return { counts: probesToo, first: offset + (clientOf.get(client)?.zones.indexOf(zone) ?? 0), step: 0 };
  });
  /** Users are dealt out to the machines of a client in turn. */
  const usersIn = (client: string, zone: string): Pick<ExtrapolatedUserRequests, 'first' | 'step' | 'users'> => {
    const { zones, users: own, probe } = clientOf.get(client) ?? { zones: [zone], users: 1 };
    const machine = zones.indexOf(zone);
    const first = (offsets.get(client) ?? 0) + machine;
    if (probe !== undefined || own <= machine) return { first, step: 1, users: 1 };
    return { first, step: zones.length, users: Math.ceil((own - machine) / zones.length) };
  };
  trace.operations.take(({ count, subjects, changes, users: own, madeAt, ages }) => {
    for (let i = 0; i < count; i++) {
      const { counts, first, step } = usersOf.get(subjects[i]);
      if (!counts || !isMeasured(period, madeAt[i])) continue;
      const user = first + step * own[i];
      if (changes[i] === INVOKED) inOrder.made(madeAt[i], user);
      else inOrder.ended(madeAt[i], user, changes[i] === ANSWERED ? OK : 0, ages[i]);
    }
  });
  trace.subscribe('skip', ({ from, time, credits }) => {
    const length = time - from;
    const machines = new Map<number, ExtrapolatedUserRequests>();
    for (const { client, zone, probe, rhythm, count } of credits) {
      if (count === 0 || (probe && !probesToo)) continue;
      const of = usersIn(client, zone);
      const requests = count + (machines.get(of.first)?.requests ?? 0);
      machines.set(of.first, { ...of, requests, length, rhythm: rhythm && { ...rhythm, first: rhythm.first - from } });
    }
    for (const extrapolated of machines.values()) activity.credit(from, extrapolated);
  });
  trace.subscribe('extrapolation', (observation) => gaps.add(observation));
  return () => {
    trace.operations.flush();
    inOrder.endAll(0);
    return gaps.splice(activity.finish(gaps.withoutGaps(period.end)), activity.cutoff);
  };
}

/**
 * Tracks when each user was up. It runs for every request, and is a class because shared closure variables are checked
 * at every use.
 */
export class UserActivity {
  private readonly period: Period;
  private readonly calibration: number;
  /** By user: what is known, and since when. */
  private states = new Int8Array(SMALLEST);
  private lastTimes = new Float64Array(SMALLEST);
  private readonly changes: Change[] = [];
  /** Requests until the cutoff is known: there may be a million. */
  private kept: Requests = { times: new Float64Array(SMALLEST), marks: new Int32Array(SMALLEST), count: 0 };
  /** Credits until then, each with the number of requests kept before it. */
  private keptCredits: KeptCredit[] = [];
  private spread = 0;
  /** After so long without a request a user is inactive; `UNKNOWN` until it is calibrated. */
  cutoff: Micros = UNKNOWN;

  constructor(period: Period, calibration = CALIBRATION) {
    this.period = period;
    this.calibration = calibration;
  }

  /** A user's request and its outcome, by when it was made; times never decrease. `user` is a whole number from 0. */
  record(user: number, time: Micros, ok: boolean): void {
    if (user >= this.states.length) this.makeRoomFor(user);
    if (this.cutoff !== UNKNOWN) this.advance(user, time, ok ? 1 : -1);
    else this.keep(user, time, ok);
  }

  /** From `time` on requests were made and answered that are not recorded one by one. */
  credit(time: Micros, extrapolated: ExtrapolatedUserRequests): void {
    if (this.cutoff !== UNKNOWN) this.advanceExtrapolated(time, extrapolated);
    else this.keptCredits.push({ after: this.kept.count, time, extrapolated });
  }

  /** To be called once. */
  finish(end: Micros = this.period.end): UptimeCurve {
    // Calibration may replace the tables with larger ones.
    if (this.cutoff === UNKNOWN) this.calibrate();
    const { states, lastTimes, period } = this;
    for (let user = 0; user < states.length; user++) {
      this.move(Math.min(lastTimes[user] + this.cutoff, end), user, 0);
    }
    return toCurve(this.changes, period.start, end);
  }

  private keep(user: number, time: Micros, ok: boolean): void {
    if (this.kept.count === this.kept.times.length) this.kept = enlarged(this.kept);
    const { kept } = this;
    kept.times[kept.count] = time;
    kept.marks[kept.count++] = (user << 1) | (ok ? OK : 0);
    if (kept.count === this.calibration) this.calibrate();
  }

  private advance(user: number, time: Micros, to: UserState): void {
    const { states, lastTimes, cutoff } = this;
    if (states[user] !== 0 && time - lastTimes[user] > cutoff) this.move(lastTimes[user] + cutoff, user, 0);
    if (states[user] !== to) this.move(time, user, to);
    lastTimes[user] = time;
  }

  private move(time: Micros, user: number, to: UserState): void {
    const from = this.states[user] as UserState;
    if (from === to) return;
    this.changes.push({ time, from, to });
    this.states[user] = to;
  }

  private advanceExtrapolated(time: Micros, extrapolated: ExtrapolatedUserRequests): void {
    const { first, step, users } = extrapolated;
    for (let k = 0; k < users; k++) {
      const between = firstAndLastRequest(extrapolated, this.spread++);
      if (between === undefined) continue;
      const user = first + k * step;
      if (user >= this.states.length) this.makeRoomFor(user);
      this.advance(user, time + between.first, 1);
      this.lastTimes[user] = time + between.last;
    }
  }

  /** Finds the cutoff, and goes through what was kept until then. */
  private calibrate(): void {
    const { kept, keptCredits } = this;
    const { times, marks, count } = kept;
    this.cutoff = gapPercentile(kept, extrapolatedGaps(keptCredits, this.period), keptCredits, this.states.length);
    let next = 0;
    for (let i = 0; i <= count; i++) {
      for (; next < keptCredits.length && keptCredits[next].after === i; next++) {
        this.advanceExtrapolated(keptCredits[next].time, keptCredits[next].extrapolated);
      }
      if (i < count) this.advance(marks[i] >>> 1, times[i], (marks[i] & OK) > 0 ? 1 : -1);
    }
    this.kept = { times: new Float64Array(0), marks: new Int32Array(0), count: 0 };
    this.keptCredits = [];
  }

  private makeRoomFor(user: number): void {
    let size = this.states.length;
    while (size <= user) size *= 2;
    const { states, lastTimes } = this;
    this.states = new Int8Array(size);
    this.states.set(states);
    this.lastTimes = new Float64Array(size);
    this.lastTimes.set(lastTimes);
  }
}

/** Each with its time, and its user × 2, plus 1 if it was answered: there are fewer users than requests. */
interface Requests {
  readonly times: Float64Array;
  readonly marks: Int32Array;
  count: number;
}

interface KeptCredit {
  readonly after: number;
  readonly time: Micros;
  readonly extrapolated: ExtrapolatedUserRequests;
}

const OK = 1;
const SMALLEST = 1024;

function enlarged({ times, marks, count }: Requests): Requests {
  const larger = { times: new Float64Array(2 * count), marks: new Int32Array(2 * count), count };
  larger.times.set(times);
  larger.marks.set(marks);
  return larger;
}

interface Change {
  readonly time: Micros;
  readonly from: UserState;
  readonly to: UserState;
}

/** A share of the gaps must not be more than there are. */
const ROUNDING = 1 - 1e-12;
/** The number of samples that represent the gaps between a machine's extrapolated requests. */
const EXTRAPOLATED_GAPS = 256;

/**
 * The smallest gap that at least 99 % of the gaps do not exceed; Infinity if no user made two requests. Gaps that end
 * in skipped time count among the extrapolated ones.
 */
function gapPercentile(
  { times, marks, count }: Requests,
  extrapolated: readonly WeightedGap[],
  credits: readonly KeptCredit[],
  users: number,
): Micros {
  const last = new Int32Array(users).fill(-1);
  const gaps = new Float64Array(count);
  let found = 0;
  let next = 0;
  let since = 0;
  for (let i = 0; i < count; i++) {
    for (; next < credits.length && credits[next].after <= i; next++) since = credits[next].after;
    const user = marks[i] >>> 1;
    const before = last[user];
    last[user] = i;
    if (before >= since) gaps[found++] = times[i] - times[before];
  }
  // One gap among a million is found without sorting them.
  if (credits.length === 0 && found > 0) {
    return valueOfRank(gaps.subarray(0, found), Math.ceil(INACTIVITY_PERCENTILE * found * ROUNDING));
  }
  const recorded = gaps.subarray(0, found).sort();
  const all = extrapolated.reduce((sum, { weight }) => sum + weight, found);
  if (all === 0) return Number.POSITIVE_INFINITY;
  const wanted = INACTIVITY_PERCENTILE * all * ROUNDING;
  let i = 0;
  let j = 0;
  let seen = 0;
  let gap = 0;
  while (seen < wanted && i + j < found + extrapolated.length) {
    const takesRecorded = j === extrapolated.length || (i < found && recorded[i] <= extrapolated[j].gap);
    gap = takesRecorded ? recorded[i] : extrapolated[j].gap;
    seen += takesRecorded ? 1 : extrapolated[j].weight;
    if (takesRecorded) i++;
    else j++;
  }
  return gap;
}

interface WeightedGap {
  readonly gap: Micros;
  readonly weight: number;
}

/** Ascending. All that was skipped of a machine's time has one rhythm. A gap counts only if it also begins within the period. */
function extrapolatedGaps(credits: readonly KeptCredit[], { start, end }: Period): WeightedGap[] {
  const machines = new Map<number, ExtrapolatedUserRequests>();
  for (const { extrapolated } of credits) {
    const { requests, length } = machines.get(extrapolated.first) ?? { requests: 0, length: 0 };
    machines.set(extrapolated.first, {
      ...extrapolated,
      requests: requests + extrapolated.requests,
      length: length + extrapolated.length,
    });
  }
  const gaps = [...machines.values()].flatMap((of) =>
    gapsOf(of, EXTRAPOLATED_GAPS).map((gap) => ({
      gap,
      weight: (Math.max(0, 1 - gap / (end - start)) * of.requests) / EXTRAPOLATED_GAPS,
    })),
  );
  return gaps.sort((a, b) => a.gap - b.gap);
}

function toCurve(changes: Change[], start: Micros, end: Micros): UptimeCurve {
  changes.sort((a, b) => a.time - b.time);
  const times = [start];
  const up = [0];
  const down = [0];
  for (const { time, from, to } of changes) {
    let last = times.length - 1;
    if (time > times[last]) {
      last = times.push(time) - 1;
      up.push(up[last - 1]);
      down.push(down[last - 1]);
    }
    up[last] += Number(to === 1) - Number(from === 1);
    down[last] += Number(to === -1) - Number(from === -1);
  }
  if (times[times.length - 1] < end) {
    times.push(end);
    up.push(0);
    down.push(0);
  }
  return { times: Float64Array.from(times), up: Float64Array.from(up), down: Float64Array.from(down) };
}
