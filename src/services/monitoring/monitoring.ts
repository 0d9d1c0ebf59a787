/** Who watches the services, and what makes somebody look: plain data. */
import type { AlertTiming } from '../../algorithms/alerting/alert-states.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';

export interface MonitoringSpec {
  /** How often machines and services are asked for their figures. */
  readonly scrapeInterval: Micros;
  /** From there to where alerts are evaluated. */
  readonly delay: Micros;
  readonly evaluationInterval: Micros;
  /** Share of the requests that are to be answered over `period`. */
  readonly objective: number;
  readonly period: Micros;
  /** Share of the error budget from which on an incident is worth a page. */
  readonly significant: number;
  readonly alerts: readonly AlertSpec[];
}

export interface AlertSpec extends AlertTiming {
  readonly name: string;
  /** In the registry of `algorithms/alerting/`. */
  readonly rule: string;
  readonly options: ParameterValues;
  /** Absent: every service, each by itself. */
  readonly service?: string;
  readonly severity: 'page' | 'ticket';
}

/** A client's call that timed out is counted when it does: what an alert may take beside its own intervals. */
const LAST_FAILURES: Micros = 60_000_000;

/**
 * How long after the end of an incident an alert may begin to fire for it: figures are late, and `for` goes on as long as
 * windows remember.
 */
export const latenessOf = ({ scrapeInterval, delay, evaluationInterval }: MonitoringSpec, alert: AlertSpec): Micros =>
  scrapeInterval + delay + evaluationInterval + alert.for + LAST_FAILURES;
