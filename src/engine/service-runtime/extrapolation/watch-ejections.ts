/**
 * Outlier ejection and circuit breakers in the fast-forward. Both *exclude* servers for a while: an ejection one server at one caller,
 * and an open breaker all of them. Exclusions that recur without a new cause are part of the steady state, so samples count them.
 * Requests are simulated only until the exclusions have adapted to a disturbance.
 */

import { erlangLoss } from '../../../core/maths/erlang-loss.ts';
import { gammaQuantile } from '../../../core/maths/gamma-quantile.ts';
import { MINUTE, type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { World } from '../../cluster/cluster.ts';
import type { RoutingObservation } from '../../kernel/observation.ts';
import type { ExtrapolatorContext, RoutineCycle } from './extrapolator.ts';

/** Where exclusions have lasting effects, one suggests another. After this long without one they count as too rare to matter. */
const RECURRENCE: Micros = 30 * MINUTE;
/** A server that returns is ejected again within about this time, if it still fails. */
const PROBATION: Micros = 10 * SECOND;
/** With fewer exclusions than this in force on average, a system without any is as good as steady. */
const IN_FORCE_MIN = 0.05;
/** Fewer outages than this say nothing about their size. */
const OUTAGES_MIN = 3;
/** With this many outages in a sample, its own variance bounds their losses. */
const OUTAGES_MEASURED = 20;
const CONFIDENCE = 0.95;

/** What a tally holds of exclusions. */
export interface ExclusionCounts {
  readonly begun: number;
  readonly excludedSeconds: number;
  /** The periods in which a caller could send nothing, and the calls that it refused in them. */
  readonly outages: number;
  readonly refused: number;
}

interface Exclusion {
  /** Undefined for an open breaker. */
  readonly server: RoutingObservation['server'];
  readonly since: Micros;
  /** It ends then at the latest. A caller that crashes does not report the end. */
  readonly until: Micros;
}

export interface ExcludedService extends Pick<World, 'kernel' | 'trace'> {
  readonly name: string;
  /** The first and the longest time of an ejection, and the time of an open breaker. 0: those are not watched. */
  readonly times: { readonly first: Micros; readonly longest: Micros; readonly breaker: Micros };
  /** A rule repairs ejected servers, or they lose cache entries. Samples cannot show what follows from that. */
  readonly hasLastingEffects: boolean;
  /** See `Extrapolator.isUnused`. */
  isUnused?(node: number): boolean;
}

export class EjectionWatch {
  /** See `ExclusionCounts`. */
  outages = 0;
  /** The cluster's timers have to run until then, to end the ejections that no longer need requests. */
  timersUntil = Number.NEGATIVE_INFINITY;
  private readonly context: ExcludedService;
  private readonly options: ExtrapolatorContext;
  /** By caller and server. */
  private readonly open = new Map<string, Exclusion>();
  /** The callers that are refusing calls. */
  private readonly refusing = new Set<number>();
  /** The ejections without an active fault: by caller, those of the caller with the most, and all. */
  private readonly routine = { byCaller: new Map<number, number>(), most: 0, all: 0 };
  private readonly activeFaults = new Set<number>();
  /** The length of all exclusions that have ended. */
  private ended: Micros = 0;
  /** The last disturbance or change of a release, and the longest exclusion that began after it; 0 without any. */
  private cause = { time: Number.NEGATIVE_INFINITY, longest: 0 };
  /** The servers of the exclusions that began after `cause`. */
  private readonly excluded = new Set<Exclusion['server']>();
  private releasedAt = Number.NEGATIVE_INFINITY;
  private heldUntil = Number.NEGATIVE_INFINITY;
  private mayRecurUntil = Number.NEGATIVE_INFINITY;

  constructor(context: ExcludedService, options: ExtrapolatorContext) {
    const { trace, name } = context;
    this.context = context;
    this.options = options;
    trace.subscribe('routing', (observation) => observation.service === name && this.observe(observation));
    const causeMayHaveEnded = (): void => {
      this.mayRecurUntil = Number.NEGATIVE_INFINITY;
    };
    trace.subscribe('fault', ({ id, phase }) => {
      if (phase === 'start') this.activeFaults.add(id);
      if (phase !== 'end') return;
      this.activeFaults.delete(id);
      causeMayHaveEnded();
    });
    trace.subscribe('suspicion', causeMayHaveEnded);
    trace.subscribe('release', ({ time, change }) => {
      this.releasedAt = time;
      if (change === 'done' || change === 'rolled-back') causeMayHaveEnded();
    });
  }

  /** Whether the exclusions may not be in their steady state. */
  needsRequests(): boolean {
    const { now } = this.context.kernel;
    this.update();
    this.dropUnused();
    let { longest } = this.cause;
    for (const { since } of this.open.values()) {
      if (since < this.cause.time) return true;
      longest = Math.max(longest, now - since);
    }
    const isAdapting = longest > 0 && now < this.cause.time + 2 * this.settling(longest);
    return isAdapting || now < Math.max(this.heldUntil, this.mayRecurUntil);
  }

  /** The total so far. Only its differences within simulated time have a meaning. */
  excludedSeconds(): number {
    this.update();
    this.dropUnused();
    let sum = this.ended;
    for (const { since } of this.open.values()) sum += this.context.kernel.now - since;
    return toSeconds(sum);
  }

  /** Undefined if exclusions were rare in a sample of this length. */
  cycleOf({ begun, excludedSeconds, outages, refused }: ExclusionCounts, seconds: number): RoutineCycle | undefined {
    if (excludedSeconds < IN_FORCE_MIN * seconds) return undefined;
    const { longest, breaker } = this.context.times;
    // Little's law gives the mean length.
    const length = Math.ceil(Math.min(Math.max(longest, breaker), (excludedSeconds * SECOND) / begun));
    return { length, settling: this.settling(length), burst: outages >= OUTAGES_MIN ? refused / outages : 1 };
  }

  /**
   * See `Pressure.allEjected`; for ejections of a fixed length that may take every server. The remaining servers get the requests of
   * an ejected one, so a caller ejects at a constant rate until it has none left: Erlang's loss system. That does not hold under a fault,
   * where the same server is ejected again and again.
   */
  allEjected({ excludedSeconds, outages }: ExclusionCounts, seconds: number, servers: number): number {
    const { most, all } = this.routine;
    if (!(excludedSeconds > 0) || all === 0 || outages >= OUTAGES_MEASURED || this.activeFaults.size > 0) return 0;
    const length = toSeconds(this.context.times.first);
    const ejections = ((excludedSeconds / length) * most) / all;
    return erlangLoss(servers, (gammaQuantile(ejections + 1, CONFIDENCE) * length) / seconds);
  }

  /** A server that health checks have removed gets no request when its ejection ends, so a sample that loses nothing need not wait for that. */
  private dropUnused(): void {
    const { kernel, isUnused } = this.context;
    if (!this.options.isSample) return;
    const servers = [...this.excluded, ...[...this.open.values()].map(({ server }) => server)];
    const areUnused = servers.length > 0 && servers.every((server) => server !== undefined && isUnused?.(server));
    if (!areUnused || !this.options.isLossFree()) return;
    for (const { since, until } of this.open.values()) {
      this.ended += kernel.now - since;
      this.timersUntil = Math.max(this.timersUntil, until);
    }
    this.open.clear();
    this.excluded.clear();
    this.cause.longest = 0;
  }

  private countRoutine(caller: number): void {
    const { routine } = this;
    const count = (routine.byCaller.get(caller) ?? 0) + 1;
    routine.byCaller.set(caller, count);
    routine.most = Math.max(routine.most, count);
    routine.all++;
  }

  /** How long it takes until exclusions last for `length`. Each ejection by Envoy's rules is longer than the last by the first. */
  private settling(length: Micros): Micros {
    const { first, longest, breaker } = this.context.times;
    const ejections = first > 0 ? Math.max(1, Math.min(length, longest) / first) : 0;
    return Math.ceil(PROBATION + Math.max(breaker, (first * ejections * (ejections + 1)) / 2));
  }

  private observe({ time, node, server, event }: RoutingObservation): void {
    if (event === 'ejected' || event === 'breaker-open') {
      const { longest, breaker } = this.context.times;
      const length = event === 'ejected' ? longest : breaker;
      if (length === 0) return;
      const key = `${node}/${server}`;
      this.update();
      this.close(key, time);
      const until = time + length + PROBATION;
      this.open.set(key, { server, since: time, until });
      this.excluded.add(server);
      this.cause.longest ||= 1;
      if (event === 'ejected' && this.activeFaults.size === 0) this.countRoutine(node);
      if (this.context.hasLastingEffects && event === 'ejected') this.mayRecurUntil = time + RECURRENCE;
      if (this.needsRequests()) this.options.wake();
    } else if (event === 'returned' || event === 'breaker-closed') {
      this.update();
      this.close(`${node}/${server}`, time);
      this.refusing.delete(node);
    } else if ((event === 'no-backend' || event === 'breaker-refused') && !this.refusing.has(node)) {
      this.refusing.add(node);
      this.outages++;
    }
  }

  private close(key: string, time: Micros): void {
    const exclusion = this.open.get(key);
    if (exclusion === undefined) return;
    this.open.delete(key);
    this.ended += time - exclusion.since;
    if (exclusion.since < this.cause.time) this.heldUntil = Math.max(this.heldUntil, time + PROBATION);
    else this.cause.longest = Math.max(this.cause.longest, time - exclusion.since);
  }

  private update(): void {
    const time = Math.max(this.options.disturbedAt(), this.releasedAt);
    if (time !== this.cause.time) {
      this.cause = { time, longest: 0 };
      this.excluded.clear();
    }
    for (const [key, { until }] of this.open) if (until <= this.context.kernel.now) this.close(key, until);
  }
}
