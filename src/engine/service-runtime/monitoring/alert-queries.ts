/** What an alert asks of its service. It is found by evaluating the rule, which works for the rules of plug-ins too. */
import type { MonitoredService } from '../../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../../algorithms/alerting/registry.ts';
import { detachedEnvironment } from '../../../algorithms/inert-environment.ts';
import type { Micros } from '../../../core/time.ts';
import { watchesService } from './alert-watch.ts';
import type { AlertSpec, MonitoringSpec } from './monitoring.ts';

export type QueriedMetric = 'errors' | 'requests' | 'latency' | 'utilization' | 'queue' | 'ready' | 'up';

export interface AlertQuery {
  readonly metric: QueriedMetric;
  /** 0 for `ready` and `up`. */
  readonly window: Micros;
}

/** Whether the alert's condition holds for a service that answers its queries in this way. For `up` it has one machine, or none if NaN. */
export function holdsWith(
  { rule, options }: AlertSpec,
  objective: number,
  answer: (query: AlertQuery) => number,
): boolean {
  const ask = (metric: QueriedMetric, window = 0): number => answer({ metric, window });
  const service: MonitoredService = {
    name: '',
    errors: (window) => ask('errors', window),
    requests: (window) => ask('requests', window),
    latency: (_, window) => ask('latency', window),
    utilization: (window) => ask('utilization', window),
    queue: (window) => ask('queue', window),
    ready: () => ask('ready'),
    silent: () => (ask('up') === 0 ? [0] : []),
    answering: () => (ask('up') > 0 ? [0] : []),
    nameOf: String,
  };
  const found = alertingRules.get(rule);
  return (found?.create(options, objective, detachedEnvironment(found)).holds(service).length ?? 0) > 0;
}

/** With repetitions. A condition of several terms may stop at the first, so low and high values are tried. */
export function queriesOf(alert: AlertSpec, objective: number): AlertQuery[] {
  const queries: AlertQuery[] = [];
  for (const value of [0, 1, Infinity]) {
    holdsWith(alert, objective, (query) => {
      queries.push(query);
      return value;
    });
  }
  return queries;
}

/** The name of the first alert that reads this metric of the service. */
export const alertThatReads = (
  monitoring: MonitoringSpec | undefined,
  service: string,
  metric: QueriedMetric,
): string | undefined =>
  monitoring?.alerts.find(
    (alert) =>
      watchesService(alert, service) && queriesOf(alert, monitoring.objective).some((query) => query.metric === metric),
  )?.name;

/** Whether the service has a value for the query. */
export function hasSample(service: MonitoredService, { metric, window }: AlertQuery): boolean {
  if (metric === 'up') return true;
  return !Number.isNaN(metric === 'latency' ? service.latency(0.5, window) : service[metric](window));
}
