/**
 * A monitoring system as Prometheus is one: every scrape interval it asks services and machines for their figures, every
 * evaluation interval it looks at its alerts, and publishes what begins to fire and what is resolved. Both intervals begin
 * somewhere (stream `monitoring`), so that faults at round times are noticed neither at best nor at worst.
 *
 * It does not fail and is cut off from nobody. It lives on the calendar, and whoever skips calendar asks it for how long it would
 * keep quiet: nothing that fires or is resolved is ever skipped.
 */

import { type AlertChange, type ElementState, trackAlertStates } from '../../algorithms/alerting/alert-states.ts';
import type { AlertElement, AlertExpression } from '../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../algorithms/alerting/registry.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { EventHandle } from '../../kernel/event-queue.ts';
import { type Kernel, PRIORITY } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { ANSWERED, MADE } from '../../kernel/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isUpkeep } from '../../measure/steady-state-latencies.ts';
import { type IdleRanges, idleViews } from './idle-views.ts';
import type { AlertSpec, MonitoringSpec } from './monitoring.ts';
import { type MonitoredTarget, ServiceMonitor } from './service-monitor.ts';

export interface Monitoring {
  /** Takes it off the calendar. */
  suspend(): void;
  /** Goes on after `suspend`, now. What was skipped meanwhile has been published (`skip`). */
  resume(): void;
  /**
   * When an alert would begin to fire or be resolved if the cluster stayed at rest and all requests were answered from now on;
   * `until` or later if none would before then.
   */
  quietUntil(until: Micros): Micros;
  /** The name of an alert that could fire or resolve by chance while the cluster is idle, if there is one. */
  undecided(rangesOf: (service: string) => IdleRanges): string | undefined;
  /** Whether an alert depends on the CPU time between requests, which must then be simulated. */
  readsCpu(): boolean;
  /** A call from the server of a pool to `service` has ended. */
  countCall(service: string, answered: boolean, took: Micros): void;
}

/** Prometheus 3: scrape_timeout. A machine that is paused for less answers late. */
const SCRAPE_TIMEOUT = 10 * SECOND;

/** An alert as it watches one service. */
interface Watch {
  readonly alert: AlertSpec;
  readonly expression: AlertExpression;
  readonly window: Micros;
  readonly reads: 'requests' | 'load' | 'machines';
  readonly monitor: ServiceMonitor;
  states: Map<AlertElement, ElementState>;
}

/** Ticks at `phase`, `phase + every`, … */
interface Rhythm {
  readonly phase: Micros;
  readonly every: Micros;
}

/** The last tick that is not after `time`; may lie before the first. */
const lastTick = ({ phase, every }: Rhythm, time: Micros): Micros => phase + Math.floor((time - phase) / every) * every;

/**
 * Before `cluster.boot`. It starts to watch at `start`, where the cluster has booted, and takes it that all went well before.
 * RangeError for an unknown rule.
 */
export function installMonitoring(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  spec: MonitoringSpec,
  targets: readonly MonitoredTarget[],
  start: Micros,
  seed: number,
): Monitoring {
  const { scrapeInterval, evaluationInterval, delay } = spec;
  const random = randomStream(seed, 'monitoring');
  const rhythmOf = (every: Micros): Rhythm => ({ phase: start + Math.floor(random() * every), every });
  const scrapes = rhythmOf(scrapeInterval);
  const evaluations = rhythmOf(evaluationInterval);

  const paused = new Map<NodeId, Micros>();
  const answers = (node: NodeId): boolean =>
    cluster.isUp(node) && kernel.now - (paused.get(node) ?? kernel.now) < SCRAPE_TIMEOUT;
  const monitors = new Map(targets.map((target) => [target.name, monitorOf(target)]));
  const watches = spec.alerts.flatMap((alert) =>
    [...monitors.values()].filter(({ name }) => watchesService(alert, name)).map((monitor) => watchOf(alert, monitor)),
  );

  function monitorOf(target: MonitoredTarget): ServiceMonitor {
    const looks = (at: Watch['reads']): Micros =>
      Math.max(
        0,
        ...spec.alerts
          .filter((alert) => watchesService(alert, target.name) && ruleOf(alert).reads(alert.options) === at)
          .map((alert) => ruleOf(alert).window(alert.options)),
      );
    return new ServiceMonitor(
      target,
      cluster,
      kernel,
      { requests: looks('requests'), load: looks('load'), scrapeInterval },
      answers,
      start,
    );
  }

  function watchOf(alert: AlertSpec, monitor: ServiceMonitor): Watch {
    const rule = ruleOf(alert);
    const expression = rule.create(alert.options, spec.objective);
    // Lets the monitor learn what the rule reads (`readsCpu`) before any time is skipped.
    expression.holds(monitor);
    return {
      alert,
      expression,
      window: rule.window(alert.options),
      reads: rule.reads(alert.options),
      monitor,
      states: new Map(),
    };
  }

  /** Since when nothing but keep-alives and answered requests has happened. */
  let disturbed = start;
  const disturb = (time: Micros): void => {
    disturbed = Math.max(disturbed, time);
  };
  trace.subscribe('node', ({ time, node, change }) => {
    if (change === 'pause') paused.set(node, time);
    else if (change !== 'wipe') paused.delete(node);
    disturb(time);
  });
  trace.subscribe('fault', ({ time }) => disturb(time));
  trace.subscribe('protocol', (observation) => {
    if (!isUpkeep(observation)) disturb(observation.time);
  });
  const called = new Map(targets.flatMap(({ name, calledAs }) => calledAs.map((as) => [as, monitors.get(name)])));
  const monitorOfCaller = trace.operations.bySubject(({ service }) => ({ monitor: called.get(service) }));
  trace.operations.take(({ count, subjects, changes, times, madeAt }) => {
    for (let row = 0; row < count; row++) {
      const change = changes[row];
      if (change === MADE || times[row] < start) continue;
      monitorOfCaller.get(subjects[row]).monitor?.count(change === ANSWERED, times[row] - madeAt[row]);
      if (change !== ANSWERED) disturb(times[row]);
    }
  });
  trace.subscribe('skip', ({ from, credits }) => {
    for (const monitor of monitors.values()) {
      let requests = 0;
      for (const { service, count } of credits) if (service === monitor.name) requests += count;
      monitor.credit(from, requests);
    }
  });

  function evaluate(watch: Watch, at: Micros, changed: (element: AlertElement, change: AlertChange) => void): void {
    const sample = lastTick(scrapes, at - delay);
    if (sample < scrapes.phase) return;
    watch.monitor.showAt(sample, at - delay - sample);
    trackAlertStates(watch.states, watch.expression.holds(watch.monitor), at, watch.alert, changed);
  }

  const publishOf =
    ({ alert, expression, monitor }: Watch) =>
    (element: AlertElement, change: AlertChange): void =>
      trace.publish({
        kind: 'alert',
        time: kernel.now,
        alert: alert.name,
        service: monitor.name,
        change,
        ...(element < 0 ? {} : { nodes: [element] }),
        reason: expression.explain(monitor, element),
      });

  /**
   * After this evaluation at rest nothing changes any more: all windows are full of rest, and what was pending or kept firing
   * has had its time.
   */
  function settledAt({ window, alert, states }: Watch, now: Micros): Micros {
    const late = delay + scrapeInterval + evaluationInterval;
    const full = disturbed + window + late;
    if (full < now && states.size === 0) return now;
    return Math.max(full, now + late) + alert.for + alert.keepFiringFor + evaluationInterval;
  }

  const handles: { scrape: EventHandle | undefined; evaluation: EventHandle | undefined } = {
    scrape: undefined,
    evaluation: undefined,
  };
  /** The next of each that has not been; after skipped calendar they may be long past. */
  let nextEvaluation = evaluations.phase;

  const scrape = kernel.register(
    () => {
      trace.operations.flush();
      // What took long because of it has ended by the sample after.
      const calm = disturbed < kernel.now - 2 * scrapeInterval;
      for (const monitor of monitors.values()) monitor.scrape(calm);
      scheduleScrape();
    },
    { name: 'monitoring asks for figures' },
  );
  const evaluation = kernel.register(
    () => {
      for (const watch of watches) evaluate(watch, kernel.now, publishOf(watch));
      nextEvaluation = kernel.now + evaluationInterval;
      scheduleEvaluation();
    },
    { name: 'monitoring evaluates its alerts' },
  );
  function scheduleScrape(): void {
    handles.scrape = kernel.at(lastTick(scrapes, kernel.now) + scrapeInterval, PRIORITY.measure, scrape);
  }
  function scheduleEvaluation(): void {
    handles.evaluation = kernel.at(nextEvaluation, PRIORITY.measure, evaluation);
  }
  handles.scrape = kernel.at(scrapes.phase, PRIORITY.measure, scrape);
  scheduleEvaluation();

  return {
    countCall(service, answered, took) {
      if (kernel.now >= start) monitors.get(service)?.count(answered, took);
    },
    readsCpu: () => watches.some(({ monitor }) => monitor.readsCpu),
    undecided: (rangesOf) =>
      watches.find((watch) => isUndecided(watch, rangesOf(watch.monitor.name), spec))?.alert.name,
    suspend() {
      for (const handle of [handles.scrape, handles.evaluation]) {
        if (handle !== undefined) kernel.cancelScheduled(handle);
      }
    },
    resume() {
      const { now } = kernel;
      const last = lastTick(evaluations, now);
      if (nextEvaluation <= last) {
        // Nothing was to change in the meantime; where windows turn out a little fuller than expected, it does now.
        for (const watch of watches) {
          const until = Math.min(last, settledAt(watch, nextEvaluation));
          for (let at = nextEvaluation; at <= until; at += evaluationInterval) evaluate(watch, at, publishOf(watch));
        }
        nextEvaluation = last + evaluationInterval;
      }
      scheduleScrape();
      scheduleEvaluation();
    },
    quietUntil(until) {
      const { now } = kernel;
      trace.operations.flush();
      const mayChange = ({ reads, window, monitor, expression }: Watch): boolean =>
        reads === 'load' && !monitor.staysAtRest(window, () => expression.holds(monitor).length > 0);
      if (watches.some(mayChange)) return now;
      let quiet = until;
      for (const monitor of monitors.values()) {
        monitor.supposingRest(until, () => {
          for (const watch of watches)
            if (watch.monitor === monitor) quiet = Math.min(quiet, firstChange(watch, quiet));
        });
      }
      return quiet;
    },
  };

  /** Evaluates what is to come, without leaving a trace. */
  function firstChange(watch: Watch, until: Micros): Micros {
    const { states } = watch;
    const last = Math.min(until, settledAt(watch, kernel.now));
    let changes = 0;
    watch.states = new Map([...states].map(([element, state]) => [element, { ...state }]));
    let at = nextEvaluation;
    for (; at <= last && changes === 0; at += evaluationInterval) evaluate(watch, at, () => changes++);
    watch.states = states;
    return changes === 0 ? until : at - evaluationInterval;
  }
}

function isUndecided({ reads, window, expression, monitor }: Watch, ranges: IdleRanges, spec: MonitoringSpec): boolean {
  if (reads === 'machines' || window <= spec.scrapeInterval) return false;
  const mayBeEmpty = ranges.requests(window)[0] < 1 || window < 2 * spec.scrapeInterval;
  const views = idleViews(monitor, ranges, mayBeEmpty);
  // Counters are extrapolated through skipped time. Latencies and CPU use keep their present values, so these have to agree too.
  if (reads === 'load') views.push(monitor);
  return new Set(views.map((view) => expression.holds(view).length > 0)).size > 1;
}

const watchesService = ({ service }: AlertSpec, name: string): boolean => service === undefined || service === name;

function ruleOf({ rule }: AlertSpec) {
  const known = alertingRules.get(rule);
  if (known === undefined) throw new RangeError(`unknown alerting rule ${rule}`);
  return known;
}
