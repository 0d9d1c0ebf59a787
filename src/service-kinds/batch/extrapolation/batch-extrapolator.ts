/**
 * A batch cluster in the statistical fast-forward. Jobs take minutes or hours where requests take milliseconds, so the cluster keeps a
 * pace of its own: at every tick it decides whether its jobs are simulated or extrapolated, whatever happens to the clients' requests.
 *
 *   settling ── backlog gone ──▶ sampling ── enough, and nothing planned ──▶ gap: held back ──▶ gap: lead-in
 *       ▲                         │     ▲                                                             │
 *       └──── a disturbance ──────┘     └─────────────────────────────────────────────────────────────┘
 */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { World } from '../../../engine/cluster/cluster.ts';
import { type HandlerId, PRIORITY } from '../../../engine/kernel/kernel.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { JobFastForward } from '../../../engine/measure/fast-forward/fast-forward-result.ts';
import {
  type Extrapolator,
  type ExtrapolatorContext,
  NO_PRESSURE,
} from '../../../engine/service-runtime/extrapolation/extrapolator.ts';
import { fastForwardMessages } from '../../../engine/service-runtime/extrapolation/messages.ts';
import { Rounder, type Tally } from '../../../engine/service-runtime/extrapolation/tally.ts';
import type { ArrivalSpec } from '../../../engine/workload/client.ts';
import type { Batch } from '../install-batch.ts';
import { JobCounter, OF_CLASS, TOTAL } from './job-counter.ts';
import { JobGap } from './job-gap.ts';
import { JobSample, type SampleLimits } from './job-sample.ts';
import { JobSchedule } from './job-schedule.ts';

export interface BatchWorld extends World {
  /** An alert on the cluster's backlog or utilization. It would see an empty cluster in a gap, so nothing is extrapolated. */
  readonly loadAlert?: string;
}

/** Beyond this many regimes, the one with the shortest sample is forgotten. */
const REGIMES_MAX = 16;
/** A gap is worth its drain and its lead-in if it lasts this many times as long as the lead-in. */
const GAP_LEADS = 2;
const NOTHING: Tally = { counts: new Float64Array(0), histograms: [] };

/** Jobs do not depend on the clients' load, so the cluster adds nothing to the regimes and samples of requests. */
export function batchExtrapolator(batch: Batch, world: BatchWorld, context: ExtrapolatorContext): Extrapolator {
  const watched = world.loadAlert && fastForwardMessages.watchedJobs(batch.name, world.loadAlert);
  const pace = batch.sources.length > 0 && watched === undefined ? new JobPace(batch, world, context) : undefined;
  const isIdle = (): boolean => pace?.isIdle() ?? true;
  return {
    reactionTimes: { fault: SECOND, step: 0 },
    regime: () => '',
    needsRequests: () => watched ?? (context.hasClients ? undefined : pace?.reason),
    isIdle,
    isSettled: isIdle,
    backlog: () => 0,
    pressure: () => NO_PRESSURE,
    beginWindow() {},
    endWindow: () => NOTHING,
    extrapolate: () => ({ finish() {} }),
    jobs: pace && (() => pace.result()),
  };
}

class JobPace {
  /** Why jobs are simulated in the present tick; undefined in a gap. */
  reason: string | undefined;
  private readonly batch: Batch;
  private readonly world: BatchWorld;
  private readonly context: ExtrapolatorContext;
  private readonly schedule: JobSchedule;
  private readonly counter: JobCounter;
  private readonly handler: HandlerId;
  private readonly samples = new Map<string, JobSample>();
  private readonly rounders = new Map<string, Rounder>();
  private readonly simulated = new Map<string, Micros>();
  private extrapolated: Micros = 0;
  private sampledJobs = 0;
  /** The present tick, and the regime at its start. */
  private tick = -1;
  private regime = '';
  private gap: JobGap | undefined;
  private isDisturbed = true;
  /** The first tick since the last disturbance at which no task was waiting. */
  private drainedAt: Micros | undefined;
  private isSteady = false;

  constructor(batch: Batch, world: BatchWorld, context: ExtrapolatorContext) {
    const { cluster, kernel, trace } = world;
    const jobs = batch.sources.map(({ spec }) => spec);
    this.batch = batch;
    this.world = world;
    this.context = context;
    this.schedule = new JobSchedule(jobs, context.duration);
    this.counter = new JobCounter(batch.spec, jobs, cluster, trace, kernel.now);
    this.handler = kernel.register(() => this.endTick(), { name: 'batch fast-forward', routine: true });
    kernel.at(0, PRIORITY.workload, this.handler);
    const nodes = new Set(batch.spec.nodes);
    const disturb = (): void => {
      this.isDisturbed = true;
    };
    const disturbAt = ({ node }: { readonly node: NodeId }): unknown => nodes.has(node) && disturb();
    for (const kind of ['fault', 'maintenance'] as const) trace.subscribe(kind, disturb);
    for (const kind of ['node', 'suspicion'] as const) trace.subscribe(kind, disturbAt);
  }

  isIdle(): boolean {
    const { jobs, cores } = this.counter.follower;
    return this.gap !== undefined && this.gap.endsAt === undefined && jobs.size === 0 && cores === 0;
  }

  result(): JobFastForward {
    const simulated = [...this.simulated].sort(([, a], [, b]) => b - a);
    return {
      extrapolatedSeconds: toSeconds(this.extrapolated),
      sampledJobs: this.sampledJobs,
      simulatedBecause: Object.fromEntries(simulated.map(([reason, time]) => [reason, toSeconds(time)])),
    };
  }

  private endTick(): void {
    const { schedule, counter, context } = this;
    const { kernel } = this.world;
    const tally = counter.end(kernel.now);
    const regime = this.regimeNow();
    if (this.isDisturbed || regime !== this.regime) {
      this.isSteady = false;
      this.drainedAt = undefined;
    }
    this.regime = regime;
    if (this.tick >= 0) this.account(tally);
    this.tick++;
    if (this.gap !== undefined) this.continueGap(this.gap);
    if (this.gap === undefined) this.reason = this.whyUnsteady() ?? this.tryGap();
    this.isDisturbed = false;
    counter.begin(kernel.now);
    if (kernel.now < context.duration)
      kernel.at(Math.min(context.duration, schedule.timeOf(this.tick + 1)), PRIORITY.workload, this.handler);
  }

  /** Schedulers prefer some machines, so no two states are taken to be symmetric. */
  private regimeNow(): string {
    const { cluster } = this.world;
    const speeds = this.batch.spec.nodes.map((node) => (cluster.isRunning(node) ? cluster.speedOf(node) : 0));
    return `${speeds} ${this.context.actingFaults()}`;
  }

  private account(tally: Tally): void {
    const { counter, gap, reason = '' } = this;
    const phase = this.schedule.phaseOf(this.tick);
    const length = tally.counts[TOTAL.time];
    if (gap !== undefined) {
      this.extrapolated += length;
      gap.add(phase, tally);
      return;
    }
    this.simulated.set(reason, (this.simulated.get(reason) ?? 0) + length);
    if (!this.isSteady) return;
    const longest = Math.max(counter.longest, this.world.kernel.now - this.oldestSubmission());
    getOrCreate(this.samples, this.regime, () => this.newSample(tally)).add(phase, tally, longest);
    counter.classes.forEach((_, jobClass) => {
      this.sampledJobs += tally.counts[counter.classAt(jobClass) + OF_CLASS.submitted];
    });
  }

  private oldestSubmission(): Micros {
    const [oldest] = this.counter.follower.jobs.values();
    return oldest?.submittedAt ?? this.world.kernel.now;
  }

  /** A disturbance is over when the queue has been empty once, and all jobs of that time have ended. */
  private whyUnsteady(): string | undefined {
    if (this.isSteady) return undefined;
    const { batch } = this;
    const { now } = this.world.kernel;
    if (this.drainedAt === undefined && this.counter.follower.waiting === 0 && batch.tasks().waiting === 0)
      this.drainedAt = now;
    if (this.drainedAt === undefined && !this.isDisturbed) return fastForwardMessages.queuedJobs(batch.name);
    this.isSteady = this.drainedAt !== undefined && this.oldestSubmission() > this.drainedAt;
    return this.isSteady ? undefined : fastForwardMessages.disturbedJobs(batch.name);
  }

  /** Begins a gap, or returns why not. */
  private tryGap(): string | undefined {
    const { batch, counter, world } = this;
    const sample = this.samples.get(this.regime);
    if (sample === undefined) return fastForwardMessages.samplingJobs(batch.name);
    const lead = Math.max(1, Math.ceil(sample.longest / this.schedule.tickLength));
    const obstacle = this.obstacleWithin(sample, GAP_LEADS * lead + 1, true);
    if (obstacle !== undefined) return obstacle;
    const rounder = (name: string): Rounder => getOrCreate(this.rounders, name, () => new Rounder());
    const parts = { spec: batch.spec, sources: batch.sources, counter, rounder, ...world };
    this.gap = new JobGap(parts, sample, lead, world.kernel.now);
    return undefined;
  }

  private continueGap(gap: JobGap): void {
    const { schedule, tick } = this;
    const isOver = tick === gap.endsAt;
    const phase = schedule.phaseOf(tick - 1);
    if (isOver || schedule.phaseOf(tick) !== phase) gap.publish(phase, this.world.kernel.now, !isOver);
    if (isOver) this.gap = undefined;
    else if (gap.endsAt !== undefined) return;
    else if (this.isSteady && this.obstacleWithin(gap.sample, gap.lead + 1, false) === undefined) return;
    else gap.release(tick);
    this.context.wake();
  }

  /** Why the next `ticks` ticks cannot all be extrapolated. */
  private obstacleWithin(sample: JobSample, ticks: number, isStart: boolean): string | undefined {
    for (const phase of this.schedule.phasesOf(this.tick, ticks)) {
      const obstacle = sample.obstacle(phase, isStart);
      if (obstacle !== undefined) return obstacle;
    }
    const planned = Math.min(this.world.kernel.nextPlanned, this.context.duration);
    const isNear = this.schedule.timeOf(this.tick + ticks) > planned;
    return isNear ? fastForwardMessages.disturbedJobs(this.batch.name) : undefined;
  }

  private newSample(like: Tally): JobSample {
    const { samples } = this;
    if (samples.size >= REGIMES_MAX)
      samples.delete([...samples].reduce((a, b) => (b[1].length < a[1].length ? b : a))[0]);
    return new JobSample(like, this.limitsNow());
  }

  private limitsNow(): SampleLimits {
    const { spec, sources } = this.batch;
    const { cluster } = this.world;
    const capacity = { cores: 0, memory: 0 };
    spec.nodes.forEach((node, machine) => {
      if (!cluster.isRunning(node)) return;
      capacity.cores += cluster.topology.nodes[node].machine.cores;
      capacity.memory += spec.memory[machine];
    });
    const rarest = sources
      .map(({ spec: { name, arrivals } }) => ({ name, every: spacingOf(arrivals) }))
      .reduce((a, b) => (b.every > a.every && Number.isFinite(b.every) ? b : a), { name: '', every: 0 });
    return { service: spec.name, duration: this.context.duration, capacity, rarest };
  }
}

/** The mean time between independent arrivals. The jobs of one burst are not independent. Infinity if no job arrives. */
function spacingOf(arrivals: ArrivalSpec): Micros {
  if (arrivals.kind === 'diurnal') return (2 * SECOND) / (arrivals.low + arrivals.high);
  if (arrivals.kind !== 'on-off') return 'rate' in arrivals ? SECOND / arrivals.rate : Number.POSITIVE_INFINITY;
  const on = createDistribution(arrivals.on).mean;
  const off = createDistribution(arrivals.off).mean;
  return (on + off) * Math.max(1, SECOND / (arrivals.rate * on));
}
