/**
 * Advances simulated time over idle periods, while machine time and all timers stand still. O(1) for any length.
 *
 * A *fast-forward* ends shortly before the next scheduled event: a fault, its end, an admin operation, the end of the run. The requests
 * that fall into it are extrapolated from simulated requests of the same steady state. Until enough of those were simulated
 * (`sample-size.ts`), and while services are stalled, there are only *idle skips*, which end shortly before the
 * next request. Guards shorten or refuse a fast-forward that would change a result.
 */

import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { SteadyStateLatencies } from '../../../engine/measure/steady-state-latencies.ts';
import { kindOf, nodesOf } from '../../../engine/service-runtime/registry.ts';
import type { Load } from '../../../engine/workload/load.ts';
import { whyNeverIdle } from '../../../scenario/memory/shortcuts.ts';
import type { Simulation } from '../../build-simulation.ts';
import { type AlertGuard, createAlertGuard } from './alert-guard.ts';
import { createRequestDrain, type RequestDrain } from './drain-requests.ts';
import { longestIdleSkip } from './handshake-margin.ts';
import { findIdle, type IdleCluster, isUndisturbed, steadyStatesOf } from './idle-check.ts';
import { isPeriodic } from './is-periodic.ts';
import { createMachineUse, type MachineUse, type SkippedUse } from './machine-use.ts';
import { createRecoveryGuard, type RecoveryGuard } from './recovery-guard.ts';
import { createRiskBudget, type Offer, type RiskBudget } from './risk-budget.ts';
import { createSampleSize, type SampleSize } from './sample-size.ts';
import { watchSkipPeriod } from './skip-period.ts';
import { createLoadResumer, type ResumeLoads } from './skipped-requests.ts';
import { createTrafficSample, type TrafficSample } from './traffic-sample.ts';

/** The accepted chance that a run misses an event in skipped time. */
export const SKIP_CHANCE_MAX = 1e-6;
/** How often the cluster is checked. Not in step with probes, which tick at whole seconds. */
export const LOOK_EVERY: Micros = 370_000;
/** A cluster without clients that is not idle, but had no event in this many checks, is not checked until it can have changed. */
const QUIET_LOOKS = 3;
/** The least time that is simulated before a scheduled event. */
const LEAD_MIN: Micros = 2_000_000;
/** A shorter idle skip saves less than it costs. */
const IDLE_SKIP_MIN: Micros = 100_000;

/** Without `steady`, the source of extrapolated latencies, no time is simulated for the sake of samples. */
export const createTimeSkipper = (
  simulation: Simulation,
  steady?: SteadyStateLatencies,
  chanceMax = SKIP_CHANCE_MAX,
): TimeSkipper => new TimeSkipper(simulation, steady, chanceMax);

/** Machine time after which replicas have given up on their leader, and streams on the nodes that are down. */
const SETTLING: Micros = 15_000_000;

interface Stalls {
  /** Names the state while every service is stalled and no request is in flight. */
  state(): string | undefined;
  /** The time until the last fault or restart is long enough ago for a stall; not positive once it is. */
  settlesIn(): Micros;
}

/**
 * A stalled service, such as a store without a quorum, makes no progress until a fault ends. The time between two requests may then be
 * skipped. The requests are simulated, and fail.
 */
function watchStalls(simulation: Simulation): Stalls {
  const { kernel, trace } = simulation;
  const services = steadyStatesOf(simulation);
  let disturbedAt: Micros = kernel.machineNow;
  for (const kind of ['node', 'fault'] as const) {
    trace.subscribe(kind, () => {
      disturbedAt = kernel.machineNow;
    });
  }
  const settlesIn = (): Micros => disturbedAt + SETTLING - kernel.machineNow;
  return {
    settlesIn,
    state() {
      if (settlesIn() > 0 || !isUndisturbed(simulation)) return undefined;
      const running = services.map((service) => (service.laggingConnections?.() ? undefined : service.stalled?.()));
      return running.includes(undefined) ? undefined : `no quorum of ${running.flat().join()}`;
    },
  };
}

export class TimeSkipper {
  /** When to call `skip` again. */
  nextLook: Micros = 0;

  private readonly simulation: Simulation;
  private readonly steady: SteadyStateLatencies | undefined;
  private readonly loads: readonly Load[];
  private readonly skippable: boolean;
  private readonly periodic: boolean;
  /** The time that is simulated before a scheduled event: every client calls once and is answered. */
  private readonly lead: Micros;
  private readonly idleSkipMax: Micros;
  private readonly risk: RiskBudget;
  private readonly sample: SampleSize | undefined;
  private readonly traffic: TrafficSample | undefined;
  private readonly recovery: RecoveryGuard;
  private readonly alerts: AlertGuard;
  private readonly use: MachineUse;
  private readonly drain: RequestDrain;
  private readonly stalls: Stalls;
  private readonly periodOf: (idle: IdleCluster) => Micros | undefined;
  private readonly resume: ResumeLoads;
  private lastIdle: IdleCluster | undefined;
  /** The kernel's count of events at the last check that found the cluster busy, and the checks since that count changed. */
  private readonly quiet = { events: 0, looks: 0 };

  constructor(simulation: Simulation, steady: SteadyStateLatencies | undefined, chanceMax: number) {
    const { kernel, clients, scenario, cluster } = simulation;
    const calls = scenario.clients.map((client) => client.timeout + (client.kind === 'probe' ? client.every : 0));
    this.simulation = simulation;
    this.steady = steady;
    this.loads = clients.flatMap((client) => client.loads);
    this.skippable = whyNeverIdle(scenario) === undefined;
    this.periodic = isPeriodic(scenario);
    this.lead = Math.max(LEAD_MIN, ...calls);
    this.idleSkipMax = longestIdleSkip(scenario);
    this.risk = createRiskBudget(simulation, chanceMax);
    this.sample = steady && createSampleSize(simulation, steady);
    this.traffic = steady && createTrafficSample(kernel);
    this.recovery = createRecoveryGuard(simulation);
    this.alerts = createAlertGuard(simulation, steady);
    const loaded = scenario.services.filter((spec) => kindOf(spec).hasLoad).flatMap(nodesOf);
    this.use = createMachineUse(kernel, cluster, [...new Set(loaded)], simulation.channels?.busyOffsets);
    this.stalls = watchStalls(simulation);
    this.periodOf = watchSkipPeriod(simulation, this.periodic);
    this.resume = createLoadResumer(simulation);
    this.drain = createRequestDrain(simulation, this.loads, {
      isWanted: (length) => this.isWorthDraining(length),
      // The cluster may have left the state in which it was last found idle.
      release: (held) => this.resume(held, kernel.now, steady?.present === undefined ? undefined : this.lastIdle),
    });
  }

  /** The name of an alert that is too close to its threshold for a fast-forward. */
  get undecidedAlert(): string | undefined {
    return this.alerts.undecided;
  }

  /** What a machine would have done in the skipped time. */
  readonly skippedUse = (node: NodeId): SkippedUse => this.use.skipped(node);

  /** Skips as much as possible now, at most until `end`. Returns whether any time was skipped. */
  skip(end: Micros): boolean {
    this.nextLook = this.simulation.kernel.now + LOOK_EVERY;
    if (!this.skippable) return false;
    const idle = findIdle(this.simulation);
    if (idle !== undefined) return this.skipWhileIdle(idle, end);
    // A drain counts the checks, so those of a cluster with clients are all made.
    if (this.loads.length === 0) this.postponeWhileQuiet(end);
    // Where nothing is random, even a short drain would change the run.
    if (this.periodic) return false;
    this.drain.foundBusy(end);
    const state = this.stalls.state();
    return state !== undefined && this.skipToNextRequest(end, LOOK_EVERY, state, (length) => ({ length, take() {} }));
  }

  /** Leaves out the checks before the next event, such as an election timeout of days. The others keep their times. */
  private postponeWhileQuiet(end: Micros): void {
    const { quiet, simulation } = this;
    const { kernel } = simulation;
    quiet.looks = kernel.events === quiet.events ? quiet.looks + 1 : 0;
    quiet.events = kernel.events;
    if (quiet.looks < QUIET_LOOKS) return;
    const settlesIn = this.stalls.settlesIn();
    const wait = Math.min(Math.min(kernel.nextEvent, end) - kernel.now, settlesIn > 0 ? settlesIn : Infinity);
    this.nextLook = kernel.now + LOOK_EVERY * Math.max(1, Math.ceil(wait / LOOK_EVERY));
  }

  private skipWhileIdle(idle: IdleCluster, end: Micros): boolean {
    const { kernel, monitoring } = this.simulation;
    const isUnchanged = this.steady?.present === idle.state;
    this.lastIdle = idle;
    this.use.found(idle.state, this.steady?.presentButForHandshakes === idle.state, !isUnchanged);
    this.traffic?.found(idle, isUnchanged);
    this.sample?.found(idle.state);

    for (const load of this.loads) load.suspend();
    monitoring?.suspend();
    const from = kernel.now;
    const offer = this.offerFastForward(idle, end);
    const hasTraffic = this.traffic?.isEnoughFor(offer?.length ?? 0) !== false;
    const isReady = offer !== undefined && hasTraffic && !this.recovery.due && this.isSampled(offer.length, idle);
    const accepted = isReady ? this.beforeAlerts(offer, idle) : undefined;
    if (accepted !== undefined) this.fastForward(accepted, idle);
    this.resume(this.loads, from, idle);
    monitoring?.resume();
    // The run stops at every slow sync, so the requests that wait for it would be overrepresented in the samples.
    if (this.risk.awaitsSync) this.steady?.interrupt();

    const isLikelyLater = offer !== undefined || this.risk.awaitsSync;
    this.drain.foundIdle(accepted !== undefined ? 'skipped' : isLikelyLater ? 'too soon' : 'refused');
    return accepted !== undefined || (isLikelyLater && hasTraffic && !this.periodic && this.idleSkip(idle, end));
  }

  /** The longest fast-forward that the risk budget allows; undefined if that is too short. The loads must be suspended. */
  private offerFastForward(idle: IdleCluster, end: Micros): Offer | undefined {
    const { lead } = this;
    const { kernel } = this.simulation;
    const wanted = Math.min(Math.min(kernel.nextScheduled, end) - lead - kernel.now, Math.max(lead, idle.lengthMax));
    const period = wanted < lead ? undefined : this.periodOf(idle);
    if (period === undefined) return undefined;
    const { length, take } = this.risk.fastForward(wanted, lead + period, idle);
    const whole = Math.floor(length / period) * period;
    return whole >= lead ? { length: whole, take } : undefined;
  }

  private isSampled(length: Micros, { state, period }: IdleCluster): boolean {
    return this.sample?.isEnoughFor(length, state, this.periodic ? period : undefined) !== false;
  }

  /** The part of a fast-forward in which no alert changes. */
  private beforeAlerts(offer: Offer, idle: IdleCluster): Offer | undefined {
    const from = this.simulation.kernel.now + this.lead;
    const quiet = Math.max(0, this.alerts.quietUntil(from + offer.length, idle.state) - from);
    return quiet < offer.length ? this.offerFastForward(idle, from + quiet) : offer;
  }

  private fastForward({ length, take }: Offer, { state }: IdleCluster): void {
    const { kernel } = this.simulation;
    kernel.skip(length);
    take(length);
    this.use.fastForwarded(length, state);
    this.sample?.skipped(length, state);
    this.nextLook = kernel.now + LOOK_EVERY;
  }

  private idleSkip(idle: IdleCluster, end: Micros): boolean {
    const longest = idle.servers.reduce((most, { keepAlives }) => Math.max(most, keepAlives?.interval ?? 0), 0);
    const margin = longest === 0 ? LOOK_EVERY : longest;
    return this.skipToNextRequest(end, margin, idle.state, (wanted) => {
      const { length, take } = this.risk.idleSkip(wanted, idle);
      return { length: Math.floor(length / idle.phase) * idle.phase, take };
    });
  }

  /** Skips until `margin` before the next request, and for `idleSkipMax` at most. */
  private skipToNextRequest(end: Micros, margin: Micros, state: string, offer: (wanted: Micros) => Offer): boolean {
    const { kernel, monitoring } = this.simulation;
    this.nextLook = kernel.now + Math.min(margin, LOOK_EVERY);
    if (monitoring?.readsCpu()) return false;
    const next = Math.min(kernel.nextScheduled, end, kernel.now + this.idleSkipMax + margin);
    const { length: most, take } = offer(next - margin - kernel.now);
    const length = Math.floor(most);
    if (!(length >= IDLE_SKIP_MIN)) return false;
    kernel.skip(length);
    take(length);
    this.use.idleSkipped(length, state, () => kernel.run(next - 1));
    this.nextLook = next + Math.min(margin, LOOK_EVERY);
    return true;
  }

  /** Whether `length` would be fast-forwarded if the cluster were found idle. */
  private isWorthDraining(length: Micros): boolean {
    const state = this.steady?.present;
    if (this.recovery.due || this.alerts.isWaiting()) return false;
    return this.sample === undefined || state === undefined || this.sample.isEnoughFor(length, state);
  }
}
