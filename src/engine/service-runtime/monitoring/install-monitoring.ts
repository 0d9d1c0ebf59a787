/**
 * A monitoring system modelled on Prometheus. It scrapes services and machines at every scrape interval (`metric-collector.ts`),
 * evaluates its alerts at every evaluation interval (`alert-watch.ts`), and publishes those that fire or resolve.
 *
 * It runs on simulated time rather than on a node, so it never fails (see `scrape-reach.ts`). The time skipper asks it how long
 * it would stay quiet, so that no firing or resolution is skipped.
 */

import type { RandomStream } from '../../../core/random/random-stream.ts';
import { randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { World } from '../../cluster/cluster.ts';
import { type Kernel, PRIORITY } from '../../kernel/kernel.ts';
import type { Trace } from '../../kernel/trace.ts';
import { hostedEnvironment } from '../hosted-environment.ts';
import { AlertWatch, watchesService } from './alert-watch.ts';
import { extrapolateMonitoring, type MonitoringPace, type MonitoringTimers } from './extrapolate-monitoring.ts';
import type { IdleRanges } from './idle-views.ts';
import { collectMetrics, type MetricCollector } from './metric-collector.ts';
import type { MonitoringSpec } from './monitoring.ts';
import { drawSchedule, lastTick, type MonitoringSchedule } from './monitoring-schedule.ts';
import type { MonitoredTarget } from './service-monitor.ts';

export interface Monitoring {
  /** Cancels the next scrape and evaluation, before time is skipped. */
  suspend(): void;
  /** Continues after `suspend`. The `skip` observation for the time in between must have been published. */
  resume(): void;
  /**
   * When an alert would next fire or resolve if the cluster stayed idle and all requests were answered from now on; `until` or
   * later if none would before then.
   */
  quietUntil(until: Micros): Micros;
  /** The name of an alert that could fire or resolve by chance while the cluster is idle, if there is one. */
  undecided(rangesOf: (service: string) => IdleRanges): string | undefined;
  /** Whether an alert depends on the CPU time between requests, which must then be simulated. */
  readsCpu(): boolean;
  /** Starts to count for the statistical fast-forward. `random` is for sampling noise. */
  extrapolate(random: RandomStream): MonitoringPace;
  /** A call from the server of a pool to `service` has ended. */
  countCall(service: string, answered: boolean, took: Micros): void;
}

/**
 * Call before `cluster.boot`. Monitoring begins at `start`, the time of the boot, and assumes a healthy history before it.
 * Throws a RangeError for an unknown rule.
 */
export function installMonitoring(
  { cluster, kernel, trace }: World,
  spec: MonitoringSpec,
  targets: readonly MonitoredTarget[],
  start: Micros,
  seed: number,
): Monitoring {
  const schedule = drawSchedule(spec, start, seed);
  const collector = collectMetrics({ cluster, kernel, trace }, spec, targets, start);
  const { monitors } = collector;
  const watches = spec.alerts.flatMap((alert) =>
    [...monitors.values()]
      .filter(({ name }) => watchesService(alert, name))
      .map(
        (monitor) =>
          new AlertWatch(alert, monitor, spec.objective, schedule, (rule) =>
            hostedEnvironment(kernel, monitor.name, rule, randomStream(seed, `alert/${alert.name}/${monitor.name}`)),
          ),
      ),
  );
  const { suspend, resume, restart, nextEvaluation } = startTimers(kernel, trace, schedule, collector, watches);

  return {
    suspend,
    resume,
    extrapolate: (random) => extrapolateMonitoring([...monitors.values()], watches, { suspend, restart }, random),
    countCall(service, answered, took) {
      if (kernel.now >= start) monitors.get(service)?.count(answered, took);
    },
    readsCpu: () => watches.some(({ monitor }) => monitor.readsCpu),
    undecided: (rangesOf) => watches.find((watch) => watch.isUndecided(rangesOf(watch.monitor.name)))?.alert.name,
    quietUntil(until) {
      const { now } = kernel;
      trace.operations.flush();
      if (watches.some((watch) => watch.isLoadUnsettled())) return now;
      let quiet = until;
      for (const monitor of monitors.values()) {
        monitor.supposingRest(until, () => {
          for (const watch of watches) {
            if (watch.monitor !== monitor) continue;
            const last = Math.min(quiet, watch.settledAt(now, collector.disturbedAt()));
            quiet = watch.predictChange(nextEvaluation(), last) ?? quiet;
          }
        });
      }
      return quiet;
    },
  };
}

/** Schedules the recurring scrapes and evaluations. */
function startTimers(
  kernel: Kernel,
  trace: Trace,
  { scrapes, evaluations }: MonitoringSchedule,
  collector: MetricCollector,
  watches: readonly AlertWatch[],
): Pick<Monitoring, 'resume'> & MonitoringTimers & { nextEvaluation(): Micros } {
  /** The first evaluation that has not run yet. After skipped time it may be long past. */
  let nextEvaluation = evaluations.phase;
  const nextScrape = (): Micros => lastTick(scrapes, kernel.now) + scrapes.every;
  const evaluate = (watch: AlertWatch, at: Micros): void =>
    watch.evaluate(at, (element, change) =>
      trace.publish({
        kind: 'alert',
        time: kernel.now,
        alert: watch.alert.name,
        service: watch.monitor.name,
        change,
        ...(element < 0 ? {} : { nodes: [element] }),
        reason: watch.explain(element),
      }),
    );

  const scrape = kernel.register(
    () => {
      collector.scrape();
      scrapeEvent = kernel.at(nextScrape(), PRIORITY.measure, scrape);
    },
    { name: 'monitoring scrapes metrics', routine: true },
  );
  const evaluation = kernel.register(
    () => {
      for (const watch of watches) evaluate(watch, kernel.now);
      nextEvaluation = kernel.now + evaluations.every;
      evaluationEvent = kernel.at(nextEvaluation, PRIORITY.measure, evaluation);
    },
    { name: 'monitoring evaluates its alerts', routine: true },
  );
  let scrapeEvent = kernel.at(scrapes.phase, PRIORITY.measure, scrape);
  let evaluationEvent = kernel.at(nextEvaluation, PRIORITY.measure, evaluation);

  return {
    nextEvaluation: () => nextEvaluation,
    suspend() {
      kernel.cancelScheduled(scrapeEvent);
      kernel.cancelScheduled(evaluationEvent);
    },
    restart() {
      nextEvaluation = lastTick(evaluations, kernel.now) + evaluations.every;
      scrapeEvent = kernel.at(nextScrape(), PRIORITY.measure, scrape);
      evaluationEvent = kernel.at(nextEvaluation, PRIORITY.measure, evaluation);
    },
    resume() {
      const last = lastTick(evaluations, kernel.now);
      if (nextEvaluation <= last) {
        // No change was predicted for the skipped evaluations. One that results from the extrapolated counts is published now.
        for (const watch of watches) {
          const until = Math.min(last, watch.settledAt(nextEvaluation, collector.disturbedAt()));
          for (let at = nextEvaluation; at <= until; at += evaluations.every) evaluate(watch, at);
        }
        nextEvaluation = last + evaluations.every;
      }
      scrapeEvent = kernel.at(nextScrape(), PRIORITY.measure, scrape);
      evaluationEvent = kernel.at(nextEvaluation, PRIORITY.measure, evaluation);
    },
  };
}
