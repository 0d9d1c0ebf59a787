/**
 * Rolls the occurrences of one configuration change out and back. It shares its schedule (`recurrence.ts`) and its analysis
 * (`analyse-release.ts`) with releases, but starts and stops no server: a node with a bad configuration fails requests at its gate.
 *
 * The analysis sees only the errors that the change causes, so it is not run for a harmless change. Such a change has no effect on
 * the cluster and needs no events of its own.
 */

import { shareOf } from '../../../core/maths/share-of.ts';
import { type RandomStream, randomStream } from '../../../core/random/random-stream.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { World } from '../../cluster/cluster.ts';
import { type HandlerId, PRIORITY } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { EventHandle } from '../../kernel/queue/event-queue.ts';
import { createTrace } from '../../kernel/trace.ts';
import type { RunConfigChanges, RunRollback } from '../../measure/config-changes/config-metrics.ts';
import { type Health, SERVING } from '../../measure/incidents/health.ts';
import { scheduleSeries } from '../recurrence.ts';
import { nodesOf } from '../registry.ts';
import type { RequestGate } from '../request-gate/request-gate.ts';
import { createAnalyst, type RunningAnalysis } from '../rollouts/analyse-release.ts';
import type { Service } from '../service.ts';
import type { ConfigChangeSpec, ConfigDefect } from './config-change.ts';

export interface ConfigWorld extends World {
  readonly seed: number;
  /** The end of the measured period. Nothing is counted after it. */
  readonly end: Micros;
}

/** A bad change, from its start until it is rolled back. */
interface BadChange {
  readonly defect: ConfigDefect;
  readonly start: Micros;
  /** The share of the nodes that have it, and those nodes. Undefined: all nodes, also those that start later. */
  reach: number;
  nodes: Set<NodeId> | undefined;
  shows: boolean;
  analysis?: RunningAnalysis;
  removeRule?: () => void;
  /** The steps that a rollback cancels. */
  readonly steps: EventHandle[];
}

const UNSAMPLED = {
  stage: (change: string, alert: string) =>
    `a stage of the configuration change ${change} ended before its analysis had a sample for ${alert}: the stage was too short, or its nodes got no request`,
  bake: (change: string, alert: string) =>
    `the configuration change ${change} ended before its analysis had a sample for ${alert}, so that alert could not roll it back`,
};

export class ConfigRollout {
  /** See `RunResult.blindSafeguards`. */
  readonly blindSafeguards = new Set<string>();
  private readonly world: ConfigWorld;
  private readonly spec: ConfigChangeSpec;
  private readonly service: Service;
  private readonly gate: RequestGate;
  private readonly random: RandomStream;
  private readonly step: HandlerId;
  private readonly analyse: ReturnType<typeof createAnalyst>;
  /** From the start of a change until all nodes have it. */
  private readonly length: Micros;
  private activeBad: BadChange | undefined;
  private busyUntil: Micros = Number.NEGATIVE_INFINITY;
  private readonly measured = {
    begun: 0,
    skipped: 0,
    bad: 0,
    rollouts: [] as number[],
    rollbacks: [] as RunRollback[],
  };

  constructor(world: ConfigWorld, spec: ConfigChangeSpec, service: Service, gate: RequestGate) {
    const { kernel, seed, end } = world;
    const { name, target, at, recurrence, bad } = spec;
    const what = `configuration change “${name}”`;
    this.world = world;
    this.spec = spec;
    this.service = service;
    this.gate = gate;
    this.random = randomStream(seed, `changes/config/${name}/errors`);
    this.length = spec.stages.reduce((sum, stage) => sum + spec.propagation + stage.for, spec.propagation);
    this.step = kernel.register((_a, _b, action) => (action as () => void)(), { name: `a step of ${what}` });
    const monitored = { name: target, calledAs: [target], nodes: nodesOf(service.spec) };
    this.analyse = createAnalyst(world, {
      ...monitored,
      machines: () => service.view.replicas(),
      ...service.monitored,
    });
    // The observers of the run's trace would take the occurrences for releases or maintenance.
    const occurrences = createTrace();
    occurrences.subscribe('series', ({ time, change }) => {
      if (time < end && (change === 'begun' || change === 'skipped')) this.measured[change]++;
    });
    scheduleSeries(kernel, occurrences, seed, {
      id: `config/${name}`,
      what,
      at,
      recurrence,
      chance: bad?.chance ?? 0,
      isBusy: () => kernel.now < this.busyUntil,
      begin: (_number, isBad) => {
        if (kernel.now >= end) return;
        if (isBad && bad !== undefined) this.beginBad(bad);
        else this.beginHarmless();
      },
    });
  }

  result(): RunConfigChanges {
    if (this.activeBad === undefined) return this.measured;
    const { start, reach } = this.activeBad;
    return { ...this.measured, unfinished: { seconds: toSeconds(this.world.end - start), reach } };
  }

  private beginHarmless(): void {
    const { kernel, end } = this.world;
    const { analysis, bake } = this.spec;
    this.busyUntil = kernel.now + this.length + (analysis === undefined ? 0 : bake);
    if (kernel.now + this.length < end) this.measured.rollouts.push(toSeconds(this.length));
  }

  private beginBad(defect: ConfigDefect): void {
    const { stages, propagation, analysis, bake } = this.spec;
    const start = this.world.kernel.now;
    const change: BadChange = { defect, start, reach: 0, nodes: new Set(), shows: defect.after === 0, steps: [] };
    const plan = (delay: Micros, action: () => void): void => {
      change.steps.push(...this.after(delay, action));
    };
    const update = (delay: Micros, action: () => void): void =>
      plan(delay, () => {
        action();
        this.apply(change);
      });
    this.measured.bad++;
    this.activeBad = change;
    this.busyUntil = Number.POSITIVE_INFINITY;
    // Steps of the same instant run in this order, so a stage is not pushed at the moment of a rollback.
    plan(propagation + defect.after + defect.revertAfter, () => this.rollBack(change, 'operator'));
    let arrival = propagation;
    for (const stage of stages) {
      update(arrival, () => this.extend(change, stage.share));
      arrival += stage.for + propagation;
    }
    update(arrival, () => {
      this.extend(change, 1);
      this.measured.rollouts.push(toSeconds(this.length));
    });
    if (!change.shows) update(propagation + defect.after, () => (change.shows = true));
    if (analysis === undefined) return;
    update(propagation, () => {
      change.analysis = this.analyse(analysis, () => this.rollBack(change, 'analysis'), { isServing: () => true });
    });
    update(this.length + bake, () => {
      this.warnIfUnsampled(change, 'bake');
      this.stopAnalysis(change);
    });
  }

  private warnIfUnsampled({ analysis }: BadChange, ended: keyof typeof UNSAMPLED): void {
    for (const alert of analysis?.unsampled() ?? []) this.blindSafeguards.add(UNSAMPLED[ended](this.spec.name, alert));
  }

  /** Adds running nodes in the order of the service's list, until the share is reached. */
  private extend(change: BadChange, share: number): void {
    const { nodes } = change;
    if (nodes !== undefined) this.warnIfUnsampled(change, 'stage');
    if (share === 1 || nodes === undefined) {
      Object.assign(change, { reach: 1, nodes: undefined });
      return;
    }
    const { cluster } = this.world;
    const wanted = this.service.monitored?.machines?.() ?? this.service.view.replicas();
    const count = Math.ceil(shareOf(share, wanted.length));
    for (const node of wanted) if (nodes.size < count && cluster.isRunning(node)) nodes.add(node);
    change.reach = Math.max(change.reach, Math.min(1, nodes.size / Math.max(1, wanted.length)));
  }

  /** Replaces the change's rule at the gate. */
  private apply(change: BadChange): void {
    const { nodes, shows, defect, analysis } = change;
    const description = `bad configuration change “${this.spec.name}”`;
    const state = nodes === undefined && defect.errors === 1 ? 'down' : 'degraded';
    const source = { kind: 'config-change', description };
    const health: Health = shows && defect.errors > 0 ? { state, cause: 'bad configuration', source } : SERVING;
    const rejects = (node: NodeId): boolean => {
      if (nodes !== undefined && !nodes.has(node)) return false;
      const fails = shows && this.random() < defect.errors;
      analysis?.count(!fails, 0);
      return fails;
    };
    change.removeRule?.();
    if (health === SERVING && analysis === undefined) return;
    const needsRequests = analysis && `${description} is being analysed`;
    const marks = health === SERVING ? undefined : { word: 'bad config', nodes: nodes && [...nodes] };
    change.removeRule = this.gate.add({ description, health, marks, needsRequests, rejects });
  }

  private stopAnalysis(change: BadChange): void {
    change.analysis?.stop();
    change.analysis = undefined;
  }

  /** A rollback goes to all nodes at once. */
  private rollBack(change: BadChange, by: RunRollback['by']): void {
    const { kernel } = this.world;
    for (const step of change.steps) kernel.cancelScheduled(step);
    this.stopAnalysis(change);
    this.after(this.spec.propagation, () => {
      change.removeRule?.();
      this.busyUntil = kernel.now;
      this.activeBad = undefined;
      this.measured.rollbacks.push({ by, seconds: toSeconds(kernel.now - change.start), reach: change.reach });
    });
  }

  /** Returns the event, or none if it would fall after the measured period. */
  private after(delay: Micros, action: () => void): EventHandle[] {
    const { kernel, end } = this.world;
    return kernel.now + delay < end ? [kernel.at(kernel.now + delay, PRIORITY.workload, this.step, 0, 0, action)] : [];
  }
}
