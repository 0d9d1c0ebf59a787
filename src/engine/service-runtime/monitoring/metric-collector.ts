/** Collects the metrics of all monitored services from the trace, into one `ServiceMonitor` per service. */

import type { Micros } from '../../../core/time.ts';
import type { World } from '../../cluster/cluster.ts';
import { ANSWERED, INVOKED } from '../../kernel/observations/observation-columns.ts';
import { isUpkeep } from '../../measure/steady-state-latencies.ts';
import { longestWindow, watchesService } from './alert-watch.ts';
import type { MonitoringSpec } from './monitoring.ts';
import { watchScrapeReach } from './scrape-reach.ts';
import { type MonitoredTarget, ServiceMonitor } from './service-monitor.ts';

export interface MetricCollector {
  /** By service name. */
  readonly monitors: ReadonlyMap<string, ServiceMonitor>;
  /** The time of the last event other than a keep-alive or an answered request. */
  disturbedAt(): Micros;
  /** Takes a sample of every service. */
  scrape(): void;
}

/** Requests that end before `start` are not counted. */
export function collectMetrics(
  { cluster, kernel, trace }: World,
  spec: MonitoringSpec,
  targets: readonly MonitoredTarget[],
  start: Micros,
): MetricCollector {
  const { scrapeInterval } = spec;
  const answersScrape = watchScrapeReach({ cluster, kernel, trace });
  const monitors = new Map(
    targets.map((target) => {
      const alerts = spec.alerts.filter((alert) => watchesService(alert, target.name));
      const horizon = {
        requests: longestWindow(alerts, 'requests'),
        load: longestWindow(alerts, 'load'),
        scrapeInterval,
      };
      return [target.name, new ServiceMonitor(target, cluster, kernel, horizon, answersScrape, start)];
    }),
  );

  let disturbedAt = start;
  const disturb = (time: Micros): void => {
    disturbedAt = Math.max(disturbedAt, time);
  };
  trace.subscribe('node', ({ time }) => disturb(time));
  trace.subscribe('fault', ({ time }) => disturb(time));
  trace.subscribe('protocol', (observation) => {
    if (!isUpkeep(observation)) disturb(observation.time);
  });
  const called = new Map(targets.flatMap(({ name, calledAs }) => calledAs.map((as) => [as, monitors.get(name)])));
  const monitorOfCaller = trace.operations.bySubject(({ service }) => ({ monitor: called.get(service) }));
  trace.operations.take(({ count, subjects, changes, times, madeAt }) => {
    for (let row = 0; row < count; row++) {
      const change = changes[row];
      if (change === INVOKED || times[row] < start) continue;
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

  return {
    monitors,
    disturbedAt: () => disturbedAt,
    scrape() {
      trace.operations.flush();
      // Requests that a disturbance has slowed down end by the second sample after it.
      const calm = disturbedAt < kernel.now - 2 * scrapeInterval;
      for (const monitor of monitors.values()) monitor.scrape(calm);
    },
  };
}
