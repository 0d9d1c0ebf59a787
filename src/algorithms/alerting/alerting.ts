/**
 * The contract of an alerting rule: an expression over the metrics that a monitoring system has collected for a
 * service. It is evaluated at every evaluation interval. The states that an alert then passes through are the same for
 * all rules: see `alert-states.ts`.
 */
import type { CheckedAlgorithmEntry, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { AlgorithmEnvironment } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

/** The collected metrics of a service. Windows end at the newest sample that has arrived. */
export interface MonitoredService {
  readonly name: string;
  /** The share of failures among the requests that ended in the window. NaN if none ended. */
  errors(window: Micros): number;
  /** Requests that ended, per second. */
  requests(window: Micros): number;
  /** The latency at this quantile, in microseconds, including failures and timeouts. NaN if no request has ended. */
  latency(quantile: number, window: Micros): number;
  /** Cores in use divided by available cores. NaN if no core was available. */
  utilization(window: Micros): number;
  /** The mean number of requests queued at the service's servers. */
  queue(window: Micros): number;
  /** The number of servers that accept requests. */
  ready(): number;
  /** Machines that did not answer the newest scrape, and those that did. */
  silent(): readonly number[];
  answering(): readonly number[];
  nameOf(machine: number): string;
}

/** The subject of an alert: a machine, by its number, or the service as a whole. */
export type AlertElement = number;
export const WHOLE_SERVICE: AlertElement = -1;

export interface AlertExpression {
  /** The elements for which the expression is true. Each fires separately. */
  holds(service: MonitoredService): readonly AlertElement[];
  /** A one-line explanation for users: `store: errors 5.2 %, more than 5 %`. */
  explain(service: MonitoredService, element: AlertElement): string;
}

export interface AlertingRule extends CheckedAlgorithmEntry, MeteredAlgorithm {
  /** The option that every rule of this kind has. A scenario selects the kind by it. */
  readonly name: string;
  /** An example in the syntax of a scenario file. */
  readonly example: string;
  /** The length of the rule's look-back window. */
  window(options: ParameterValues): Micros;
  /** The metrics that the rule reads: request counts, server load, or whether machines answer scrapes. */
  reads(options: ParameterValues): 'requests' | 'load' | 'machines';
  /**
   * `objective`: the target share of successful requests, used if the options specify none. The simulator also calls `holds` to predict
   * an alert; the values that it records then do not count. `environment` is absent only in a test's own call.
   */
  create(options: ParameterValues, objective: number, environment?: AlgorithmEnvironment): AlertExpression;
}

/** The options that all alerts share, as in Prometheus rule files. */
export const ALERT_OPTIONS: Parameters = {
  service: {
    type: 'text',
    doc: 'the service that the alert watches (default: the changed service in an `analysis`, and elsewhere every service, each on its own)',
    optional: true,
  },
  for: {
    type: 'duration',
    knownAs: 'duration',
    doc: 'the alert fires once its condition has been true at every evaluation for this long',
    default: 0,
    source: 'Prometheus 3: for',
    min: 0,
  },
  keepFiringFor: {
    type: 'duration',
    doc: 'the alert keeps firing for this long after its condition was last true',
    default: 0,
    source: 'Prometheus 3: keep_firing_for',
    min: 0,
  },
  severity: {
    type: { oneOf: ['page', 'ticket'] },
    doc: 'page: the alert calls an operator at once. ticket: it can wait until the morning. In an `analysis`, both cause an immediate rollback',
    default: 'page',
    source: 'a choice: an alert normally needs immediate action',
  },
};
