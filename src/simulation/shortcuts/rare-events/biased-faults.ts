/**
 * The faults of a scenario under failure biasing: the same injections, lengths and effects as
 * `engine/faults/schedule-faults.ts`, at other times. Every source of failures is memoryless, so the next failure and its time
 * are redrawn at each failure and each repair. Every other choice (lengths, random targets, effects) follows its
 * unbiased distribution.
 *
 * Nothing is injected before the first `beginCycle`.
 */
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { Distribution, DistributionSpec } from '../../../core/distributions/distribution.ts';
import type { Micros } from '../../../core/time.ts';
import type { FaultSpec } from '../../../engine/faults/fault.ts';
import { createFaultTimers } from '../../../engine/faults/fault-timers.ts';
import { createOccurrences } from '../../../engine/faults/occurrences.ts';
import { type FaultMember, type PreparedFault, prepareFault } from '../../../engine/faults/prepare-fault.ts';
import { createRepairers, type Repairers } from '../../../engine/faults/repairers.ts';
import type { FaultEngine } from '../../../engine/faults/schedule-faults.ts';
import { createStreams } from '../../../engine/faults/streams.ts';
import type { FaultWorld } from '../../../engine/faults/world.ts';
import type { EventHandle } from '../../../engine/kernel/queue/event-queue.ts';
import {
  biasedStage,
  drawFailure,
  drawVictim,
  type FailureStage,
  plainStage,
  ratioOfFailure,
  ratioOfSurvival,
} from './failure-biasing.ts';

export interface BiasingPolicy {
  /** In (0, 1); 0 for no bias. */
  readonly bias: number;
  /** Failures at most that are biased in a cycle. */
  readonly failuresMax: number;
  /** Whether the rare event has happened. The rest of the cycle is then unbiased. */
  readonly reached: () => boolean;
  /**
   * How long a further failure would matter, if that is not the time until the next fault ends: 0 if it would not, Infinity until then.
   * Any estimate leaves the result unbiased.
   */
  readonly exposure?: () => Micros;
  /** The first failure of a cycle comes at once. The estimate uses only the mean of the time before it. */
  readonly skipsIdleTime?: boolean;
}

export interface BiasedFaults extends FaultEngine {
  /** Nothing is broken. */
  quiet(): boolean;
  /** Only while quiet: draws the first failure of a new cycle. */
  beginCycle(): void;
  /** When the first failure of this cycle was injected. */
  readonly firstInjection: Micros | undefined;
  /** The failures of this cycle. */
  readonly failures: number;
  /** The likelihood of this cycle without bias, divided by that with bias. The result does not change afterwards. */
  likelihoodRatio(): LikelihoodRatio;
  /** Failures a microsecond while everything is up. */
  readonly restRate: number;
}

/** The likelihood ratio up to a simulated time. */
export type LikelihoodRatio = (time: Micros) => number;

interface Source {
  readonly fault: PreparedFault;
  readonly member: FaultMember;
  readonly path: string;
  /** Injections per microsecond. */
  readonly rate: number;
  readonly length: Distribution | undefined;
  readonly meanLength: Micros;
  /** Shared by the sources of a fault. All repairers are free when nothing is broken, so cycles stay independent. */
  readonly repairers: Repairers | undefined;
  /** With `mtbf`, while it is down; in the past otherwise. */
  downUntil: Micros;
}

/** What has been broken and when it will be repaired. */
interface Broken {
  readonly until: Micros;
  readonly meanLength: Micros;
}

/** A stage of the cycle, and the likelihood ratio of all before it. */
interface PastStage {
  readonly since: Micros;
  readonly before: number;
  readonly stage: FailureStage | undefined;
}

/** The share of the choice of the next failure that is uniform. The rest goes by rate. */
const EVEN_SHARE = 0.5;

/** RangeError on a fault that has a memory (see `compile-rare-events.ts`). */
export function biasFaults(world: FaultWorld, faults: readonly FaultSpec[], policy: BiasingPolicy): BiasedFaults {
  const { kernel, cluster, services, seed } = world;
  const agenda = createFaultTimers(kernel);
  const occurrences = createOccurrences(world, agenda);
  const stream = createStreams(seed);
  const stages = stream('rare-events/stages');
  const sources = faults.flatMap((spec) => sourcesOf(prepareFault(spec, { topology: cluster.topology, services })));
  const restRate = rateOf(sources);
  const owner = faults.length;
  let broken: Broken[] = [];
  let history: PastStage[] = [];
  let ratio = 1;
  let firstInjection: Micros | undefined;
  let failures = 0;
  let pending: EventHandle | undefined;
  let missed = 0;
  let longestExposure: Micros = 0;

  const up = (): Source[] => sources.filter(({ downUntil }) => downUntil <= kernel.now);
  const stillBroken = (): Broken[] => broken.filter(({ until }) => until > kernel.now);
  const active = (): boolean => firstInjection !== undefined && failures < policy.failuresMax && !policy.reached();

  const stageFrom = (rate: number): FailureStage => {
    const horizon = broken.reduce((least, { until }) => Math.min(least, until - kernel.now), Number.POSITIVE_INFINITY);
    if (policy.bias === 0 || !active()) return plainStage(rate, horizon);
    const exposure = Math.ceil(policy.exposure?.() ?? Number.POSITIVE_INFINITY);
    if (exposure > 0 && Number.isFinite(exposure)) {
      // The short remainders of an exposure that was underestimated get little bias.
      longestExposure = Math.max(longestExposure, exposure);
      return biasedStage(rate, Math.min(horizon, exposure), longestExposure, policy.bias);
    }
    if (exposure === 0 || broken.length === 0) return plainStage(rate, horizon);
    // As if all repairs were exponential.
    const meanHorizon = 1 / broken.reduce((sum, { meanLength }) => sum + 1 / meanLength, 0);
    if (policy.exposure !== undefined) longestExposure = Math.max(longestExposure, meanHorizon);
    return biasedStage(rate, horizon, meanHorizon, policy.bias);
  };

  /** A failure or a repair has come: draws what comes next. */
  const nextStage = (): void => {
    broken = stillBroken();
    const candidates = up();
    const rate = rateOf(candidates);
    const since = kernel.now;
    if (pending !== undefined) agenda.cancel(pending);
    pending = undefined;
    if (rate === 0 && broken.length === 0) return;
    const stage = rate === 0 ? undefined : stageFrom(rate);
    const before = ratio;
    history.push({ since, before, stage });
    const wait = stage === undefined ? undefined : drawFailure(stage, stages);
    if (wait !== undefined && stage !== undefined) {
      // At least a microsecond, or failures could keep simulated time from advancing.
      const isAtOnce = policy.skipsIdleTime === true && firstInjection === undefined;
      pending = agenda.at(since + (isAtOnce ? 1 : Math.max(1, Math.round(wait))), owner, () => {
        ratio = before * ratioOfFailure(stage);
        fail(candidates);
        nextStage();
      });
      return;
    }
    const repaired = Math.min(
      since + (stage?.horizon ?? Number.POSITIVE_INFINITY),
      ...broken.map(({ until }) => until),
    );
    pending = agenda.at(repaired, owner, () => {
      ratio = before * (stage === undefined ? 1 : ratioOfSurvival(stage, repaired - since));
      nextStage();
    });
  };

  const fail = (candidates: readonly Source[]): void => {
    const rates = candidates.map(({ rate }) => rate);
    const victim = drawVictim(rates, policy.bias === 0 ? 0 : EVEN_SHARE, stages);
    ratio *= victim.ratio;
    firstInjection ??= kernel.now;
    failures++;
    inject(candidates[victim.index]);
  };

  const inject = (source: Source): void => {
    const { fault, member, path, length, meanLength, repairers } = source;
    const { spec, kind, parameters } = fault;
    const repairWait = repairers?.wait(kernel.now) ?? 0;
    const lasts = length === undefined ? undefined : repairWait + Math.max(0, Math.round(length.sample(stream(path))));
    const affected = occurrences.inject({
      name: spec.name,
      kind,
      targets: member.targets,
      parameters,
      length: lasts,
      repairWait,
      choices: stream(`${path}/choices`),
      effects: stream(`${path}/effects`),
    });
    if (affected === undefined) missed++;
    else repairers?.assign(kernel.now, lasts ?? 0);
    if (spec.schedule.type === 'mtbf') source.downUntil = kernel.now + (lasts ?? 0);
    const until = spec.schedule.type === 'mtbf' ? source.downUntil : endOfLast(affected !== undefined, kind.lasting);
    if (until > kernel.now) broken.push({ until, meanLength: Math.max(1, meanLength) });
  };
  const endOfLast = (affected: boolean, lasting: boolean): Micros =>
    affected && lasting ? (occurrences.active().at(-1)?.until ?? Number.POSITIVE_INFINITY) : kernel.now;

  return {
    ...occurrences,
    stop() {
      if (pending !== undefined) agenda.cancel(pending);
      pending = undefined;
      occurrences.heal();
    },
    missed: () => missed,
    quiet: () => stillBroken().length === 0 && occurrences.active().length === 0,
    beginCycle() {
      history = [];
      ratio = 1;
      firstInjection = undefined;
      failures = 0;
      longestExposure = 0;
      nextStage();
    },
    get firstInjection() {
      return firstInjection;
    },
    get failures() {
      return failures;
    },
    likelihoodRatio() {
      const past = history;
      return (time) => ratioAt(past, time);
    },
    restRate,
  };
}

function sourcesOf(fault: PreparedFault): Source[] {
  const { spec, kind, parameters, members } = fault;
  const { schedule } = spec;
  const gap = schedule.type === 'mtbf' ? schedule.mtbf : schedule.type === 'every' ? schedule.gap : undefined;
  if (gap?.kind !== 'exponential') throw new RangeError(`fault ${spec.name} is not memoryless: it cannot be biased`);
  const lasts = schedule.type === 'mtbf' ? schedule.repair : spec.length;
  const length = lasts === undefined ? undefined : createDistribution(lasts);
  const meanLength = lasts === undefined ? (kind.naturalLength?.(parameters, 1) ?? 0) : typicalLength(lasts);
  const repairers = createRepairers(schedule);
  return members.map((member) => ({
    fault,
    member,
    path: member.name === '' ? `faults/${spec.name}` : `faults/${spec.name}/${member.name}`,
    rate: 1 / gap.mean,
    length,
    meanLength,
    repairers,
    downUntil: Number.NEGATIVE_INFINITY,
  }));
}

/** The mean, or the median where there is none. */
function typicalLength(spec: DistributionSpec): Micros {
  const { mean, quantile } = createDistribution(spec);
  return Number.isFinite(mean) ? mean : quantile(0.5);
}

const rateOf = (sources: readonly Source[]): number => sources.reduce((sum, { rate }) => sum + rate, 0);

function ratioAt(history: readonly PastStage[], time: Micros): number {
  const past = history.findLast(({ since }) => since <= time);
  if (past === undefined) return 1;
  return past.stage === undefined ? past.before : past.before * ratioOfSurvival(past.stage, time - past.since);
}
