/**
 * The contract of an alerting rule: an expression over what a monitoring system has collected of a service. It is looked at
 * every evaluation interval; what becomes of that, as time goes by, is the same for all rules: `alert-states.ts`.
 */
import type { OptionConflict, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';

/** What the monitoring system knows of a service. Windows end with the newest sample that has arrived. */
export interface MonitoredService {
  readonly name: string;
  /** Share of the requests that failed, of those that ended in the window. NaN if none did. */
  errors(window: Micros): number;
  /** Requests that ended, per second. */
  requests(window: Micros): number;
  /** Microseconds that so many of the answers took at most. NaN without any. */
  latency(quantile: number, window: Micros): number;
  /** Cores in use over cores there are. NaN if none was there. */
  utilization(window: Micros): number;
  /** Requests that wait at its servers, on average. */
  queue(window: Micros): number;
  /** Servers that take requests. */
  ready(): number;
  /** Machines that did not answer the newest scrape, and those that did. */
  silent(): readonly number[];
  answering(): readonly number[];
  nameOf(machine: number): string;
}

/** An element that an expression holds for: a machine by its number, or the service as a whole. */
export type AlertElement = number;
export const WHOLE_SERVICE: AlertElement = -1;

export interface AlertExpression {
  /** The elements for which it holds; each fires by itself. */
  holds(service: MonitoredService): readonly AlertElement[];
  /** For people, in one line: `store: errors 5.2 %, more than 5 %`. */
  explain(service: MonitoredService, element: AlertElement): string;
}

export interface AlertingRule {
  /** The option that a rule of this kind always has, by which a scenario chooses it. */
  readonly name: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  readonly source: string;
  /** As it stands in a scenario. */
  readonly example: string;
  readonly options: Parameters;
  /** Asked when a scenario is read, with defaults filled in, once each option is right by itself. */
  check?(options: ParameterValues): OptionConflict | undefined;
  /** How far back it looks. */
  window(options: ParameterValues): Micros;
  /** What it looks at: counts of requests, how hard servers work, or whether machines answer. */
  reads(options: ParameterValues): 'requests' | 'load' | 'machines';
  /** `objective`: share of the requests that are to be answered, where its options have none. */
  create(options: ParameterValues, objective: number): AlertExpression;
}

/** What every alert has, whatever its rule: as in Prometheus' rule files. */
export const ALERT_OPTIONS: Parameters = {
  service: {
    type: 'text',
    doc: 'the service that the alert watches (default: each service separately)',
    optional: true,
  },
  for: {
    type: 'duration',
    doc: 'the alert fires once its expression has been true at every evaluation for this long',
    default: 0,
    source: 'Prometheus 3: for',
    min: 0,
  },
  keepFiringFor: {
    type: 'duration',
    doc: 'the alert keeps firing for this long after its expression was last true',
    default: 0,
    source: 'Prometheus 3: keep_firing_for',
    min: 0,
  },
  severity: {
    type: { oneOf: ['page', 'ticket'] },
    doc: 'whether the alert pages an operator at once, or can wait until the morning',
    default: 'page',
    source: 'own: an alert normally needs immediate action',
  },
};
