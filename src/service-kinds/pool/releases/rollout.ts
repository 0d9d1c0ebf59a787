/**
 * One release in progress in which old and new servers run side by side: rolling with surge, blue-green, or canary. This file has
 * its phases; `replace-servers.ts` starts and stops the servers.
 *
 * A rollout is level-triggered: `reconcile` looks at the current state of the pool and takes the steps that are possible now. It
 * therefore continues through crashes and scaling. It does not wait for a machine that is down, which gets its version when it is back.
 *
 * A release is done only when its analysis has a verdict, as with an inline or post-promotion analysis of Argo Rollouts.
 */
import type { Micros } from '../../../core/time.ts';
import type { ReleaseObservation } from '../../../engine/kernel/observation.ts';
import type { RunningAnalysis } from '../../../engine/service-runtime/rollouts/analyse-release.ts';
import { canarySize, type VersionCounts } from './canary-size.ts';
import { type CanaryStrategy, type GuidedRelease, type ReplacementLimits, routesTraffic } from './release.ts';
import {
  type createUpdateOrder,
  isAvailable,
  type ReplaceablePool,
  replaceServers,
  runsVersion,
} from './replace-servers.ts';
import { scaleInProportion } from './rolling-update.ts';

export type ReleaseChange = Omit<ReleaseObservation, 'kind' | 'time' | 'service'>;

export type Milestone = 'promotion' | 'end';

interface RolloutAnalysis extends Pick<RunningAnalysis, 'openUntil' | 'stop'> {
  /** The release has got so far without a rollback. */
  passed(milestone: Milestone): void;
}

/** Analyses the servers of a version until it is stopped. Calls `failed` at most once, if they do badly. */
export type Analyse = (
  release: GuidedRelease,
  version: number,
  failed: (reason: string) => void,
) => RolloutAnalysis | undefined;

/** What a rollout needs from its controller. */
export interface RolloutHost {
  readonly clock: { readonly now: Micros };
  readonly pool: ReplaceablePool;
  readonly updateOrder: ReturnType<typeof createUpdateOrder>;
  readonly analyse: Analyse;
  publish(change: ReleaseChange): void;
  /** Has `reconcile` called at this time at the latest. */
  reconcileAt(time: Micros): void;
}

/** A blue-green release is rolled back at once, with as many extra servers as that takes. */
const ALL_AT_ONCE: ReplacementLimits = { surge: { share: 1 }, unavailable: { value: 0 } };

export class Rollout {
  isFinished = false;

  private readonly host: RolloutHost;
  private readonly pool: ReplaceablePool;
  private readonly release: GuidedRelease;
  readonly version: number;
  /** The version to which a rollback returns. */
  private readonly previous: number;
  /** `standby`: a blue-green release has switched and keeps its old servers. `back`: it is being rolled back. */
  private phase: 'forward' | 'standby' | 'back' = 'forward';
  /** The number of completed canary steps. */
  private step = 0;
  /** The end of the current canary pause or of the standby; undefined outside them. */
  private until: Micros | undefined;
  /** The highest number of available new servers so far. */
  private mostAvailable = 0;
  /** The progress deadline counts from this time. */
  private progressAt: Micros;
  private stalled = false;
  /** A traffic router splits the requests between this version and the others. */
  private isRouted = false;
  private analysis: RolloutAnalysis | undefined;
  /** When all servers were first updated, so that only the verdict of the analysis was missing. */
  private completeAt: Micros | undefined;

  constructor(host: RolloutHost, release: GuidedRelease, version: number, previous: number) {
    this.host = host;
    this.pool = host.pool;
    this.release = release;
    this.version = version;
    this.previous = previous;
    this.progressAt = this.now;
  }

  begin(): void {
    const { kind } = this.release.strategy;
    this.route(routesTraffic(this.release) ? 0 : undefined);
    this.host.publish({ release: this.version, change: 'begun', detail: kind });
    if (kind !== 'blue-green') this.beginAnalysis();
    this.host.reconcileAt(this.now);
  }

  reconcile(): void {
    this.checkProgress();
    const { strategy } = this.release;
    const all = { updated: this.machines().length, kept: 0 };
    if (this.phase === 'back') {
      const limits = strategy.kind === 'blue-green' ? ALL_AT_ONCE : strategy;
      if (this.replace(this.previous, all, limits)) this.finish('rolled-back');
    } else if (strategy.kind === 'blue-green') this.advanceBlueGreen(strategy.keep);
    else if (strategy.kind === 'canary' && this.step < strategy.steps.length) this.advanceCanary(strategy);
    else {
      // The stable servers keep their share of the traffic until the new version is at full size.
      if (this.isRouted && !this.replace(this.version, { ...all, kept: all.updated }, strategy)) return;
      this.route(undefined);
      const isComplete = this.completeAt !== undefined || this.replace(this.version, all, strategy);
      if (isComplete && this.hasVerdict()) this.finish('done');
    }
  }

  /** Leaves the servers as they are. */
  finish(change: 'done' | 'rolled-back' | 'superseded'): void {
    if (change === 'done') this.analysis?.passed('end');
    this.analysis?.stop();
    this.isFinished = true;
    this.host.publish({ release: this.version, change });
  }

  /** Gives way to a release that needs one server per machine and unsplit traffic. */
  abort(): void {
    this.stopSecondServers(this.machines());
    this.route(undefined);
    this.finish('superseded');
  }

  /** The version for a server that is added now, for example by the autoscaler. */
  versionToStart(): number {
    const { version, previous, phase, step } = this;
    if (phase !== 'forward') return phase === 'back' ? previous : version;
    const { strategy } = this.release;
    if (strategy.kind === 'blue-green') return previous;
    const machines = this.machines();
    const stable = this.countStable(machines);
    if (strategy.kind === 'canary' && step < strategy.steps.length) {
      const { kept } = canarySize(strategy, strategy.steps[step].share, machines.length + 1);
      return stable < kept ? previous : version;
    }
    if (machines.length === 0) return version;
    const updated = machines.length - stable;
    const sizes = scaleInProportion([updated, stable], machines.length, machines.length + 1);
    return sizes[0] > updated ? version : previous;
  }

  private beginAnalysis(): void {
    this.analysis = this.host.analyse(this.release, this.version, (reason) => this.rollBack(reason));
  }

  /** Without a verdict, it asks to reconcile as soon as there may be one. */
  private hasVerdict(): boolean {
    this.completeAt ??= this.now;
    const next = this.analysis?.openUntil(this.completeAt, this.release.progressDeadline);
    if (next !== undefined) this.host.reconcileAt(next + 1);
    return next === undefined;
  }

  /** Also in place of `begin`, for a release that was completed earlier. */
  rollBack(reason: string): void {
    if (this.isFinished || this.phase === 'back') return;
    this.analysis?.stop();
    this.host.publish({ release: this.version, change: 'failed', detail: reason });
    if (this.phase === 'standby') this.swapServers(this.machines(), false);
    if (this.isRouted) this.route(0);
    this.phase = 'back';
    this.host.reconcileAt(this.now);
  }

  /** Reports a stall if no new server has become available within the progress deadline. */
  private checkProgress(): void {
    const { release, version, host } = this;
    const available = this.countAvailable();
    if (available > this.mostAvailable) {
      this.mostAvailable = available;
      this.progressAt = this.now;
      this.stalled = false;
    }
    if (this.phase !== 'forward' || (this.until ?? this.completeAt) !== undefined || this.stalled) return;
    const deadline = this.progressAt + release.progressDeadline;
    if (this.now < deadline) {
      host.reconcileAt(deadline);
      return;
    }
    this.stalled = true;
    host.publish({ release: version, change: 'stalled', detail: 'no new server has become available in time' });
    if (release.analysis !== undefined) this.rollBack('the progress deadline is over');
  }

  /** Counts the available new servers, and asks to reconcile when any ready server reaches `minReady`. */
  private countAvailable(): number {
    const { pool, release } = this;
    let available = 0;
    for (const machine of this.machines()) {
      for (const server of [pool.first(machine), pool.second(machine)]) {
        if (server === undefined || server.readySince === Number.POSITIVE_INFINITY) continue;
        if (!isAvailable(server, release, this.now)) this.host.reconcileAt(server.readySince + release.minReady);
        else if (server.version === this.version) available++;
      }
    }
    return available;
  }

  private advanceCanary(strategy: CanaryStrategy): void {
    const step = strategy.steps[this.step];
    const machines = this.machines();
    const goal = canarySize(strategy, step.share, machines.length);
    if (this.countStable(machines) < goal.kept) {
      // The pool has lost stable servers, for example by scaling in.
      this.replace(this.previous, { updated: goal.kept, kept: machines.length - goal.kept }, strategy);
      if (this.countStable(machines) < goal.kept) return;
    }
    if (!this.replace(this.version, goal, strategy)) return;
    if (this.isRouted) this.route(step.share);
    this.pauseCanary(step.for, `${goal.updated + goal.kept} servers, ${goal.updated} of them new`);
    if (this.step === strategy.steps.length) this.analysis?.passed('promotion');
  }

  private pauseCanary(duration: Micros, detail: string): void {
    if (this.until === undefined) {
      this.until = this.now + duration;
      this.host.publish({ release: this.version, change: 'step', detail });
    }
    if (this.now < this.until) {
      this.host.reconcileAt(this.until);
      return;
    }
    this.until = undefined;
    this.progressAt = this.now;
    this.step++;
    this.host.reconcileAt(this.now);
  }

  private advanceBlueGreen(keep: Micros): void {
    const machines = this.machines();
    if (this.phase === 'forward') {
      if (!this.startGreenServers(machines)) return;
      this.swapServers(machines, true);
      this.phase = 'standby';
      this.until = this.now + keep;
      this.host.publish({ release: this.version, change: 'switched' });
      this.beginAnalysis();
    }
    if (this.now < (this.until ?? 0)) {
      this.host.reconcileAt(this.until ?? 0);
      return;
    }
    if (!this.hasVerdict()) return;
    this.stopSecondServers(machines);
    this.finish('done');
  }

  /** Starts a hidden new server beside each old one. Returns whether all of them are available. */
  private startGreenServers(machines: readonly number[]): boolean {
    const { pool, version, release } = this;
    for (const machine of machines) {
      const second = pool.second(machine);
      if (second !== undefined && second.version !== version) pool.stopSecond(machine, release.preStop);
      if (!runsVersion(pool, machine, version)) pool.startSecond(machine, version, true);
    }
    return machines.every(
      (machine) =>
        pool.down(machine) ||
        isAvailable(pool.second(machine), release, this.now) ||
        (pool.second(machine) === undefined && pool.first(machine).version === version),
    );
  }

  /** Moves the pool towards `goal`. Returns whether it has reached it. */
  private replace(version: number, goal: VersionCounts, limits: ReplacementLimits): boolean {
    const machines = this.host.updateOrder(this.machines(), version);
    return replaceServers(this.pool, { release: this.release, version, limits, machines, goal, now: this.now });
  }

  private swapServers(machines: readonly number[], hideOld: boolean): void {
    for (const machine of machines) if (this.pool.second(machine) !== undefined) this.pool.swap(machine, hideOld);
  }

  private stopSecondServers(machines: readonly number[]): void {
    const { pool, release } = this;
    for (const machine of machines) if (pool.second(machine) !== undefined) pool.stopSecond(machine, release.preStop);
  }

  private route(share: number | undefined): void {
    this.isRouted = share !== undefined;
    this.pool.route(this.version, share);
  }

  private countStable(machines: readonly number[]): number {
    return machines.filter((machine) => this.pool.first(machine).version !== this.version).length;
  }

  /** The machines that should run a server. */
  private machines(): number[] {
    const machines: number[] = [];
    for (let machine = 0; machine < this.pool.size; machine++) if (this.pool.wanted(machine)) machines.push(machine);
    return machines;
  }

  private get now(): Micros {
    return this.host.clock.now;
  }
}
