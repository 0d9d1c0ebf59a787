/** One alert as it watches one service: evaluates its rule, and predicts what it would do while the cluster is idle. */
import { type AlertChange, type ElementState, trackAlertStates } from '../../../algorithms/alerting/alert-states.ts';
import type {
  AlertElement,
  AlertExpression,
  AlertingRule,
  MonitoredService,
} from '../../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../../algorithms/alerting/registry.ts';
import type { AlgorithmEnvironment } from '../../../algorithms/algorithm-environment.ts';
import { detachedEnvironment } from '../../../algorithms/inert-environment.ts';
import type { RecordMetric } from '../../../algorithms/own-metrics.ts';
import type { Micros } from '../../../core/time.ts';
import { type IdleRanges, idleViews } from './idle-views.ts';
import type { AlertSpec, MonitoringSpec } from './monitoring.ts';
import { lastTick, type MonitoringSchedule } from './monitoring-schedule.ts';
import type { ServiceMonitor } from './service-monitor.ts';

export class AlertWatch {
  readonly alert: AlertSpec;
  readonly monitor: ServiceMonitor;
  private readonly schedule: MonitoringSchedule;
  private readonly expression: AlertExpression;
  private readonly window: Micros;
  private readonly reads: 'requests' | 'load' | 'machines';
  /** The elements that are pending or firing. */
  private states = new Map<AlertElement, ElementState>();
  /** False while the rule is asked for a prediction. */
  private isEvaluating = false;

  constructor(
    alert: AlertSpec,
    monitor: ServiceMonitor,
    objective: MonitoringSpec['objective'],
    schedule: MonitoringSchedule,
    environmentOf: (rule: AlertingRule) => AlgorithmEnvironment = detachedEnvironment,
  ) {
    const rule = ruleOf(alert);
    this.alert = alert;
    this.monitor = monitor;
    this.schedule = schedule;
    const environment = environmentOf(rule);
    const record: RecordMetric = (metric, value) => {
      if (this.isEvaluating) environment.record(metric, value);
    };
    this.expression = rule.create(alert.options, objective, { ...environment, record });
    // Lets the monitor learn what the rule reads (`readsCpu`) before any time is skipped.
    this.expression.holds(monitor);
    this.window = rule.window(alert.options);
    this.reads = rule.reads(alert.options);
  }

  /** Evaluates the rule on the last sample that is visible at time `at`. */
  evaluate(at: Micros, changed: (element: AlertElement, change: AlertChange) => void): void {
    const { scrapes, delay } = this.schedule;
    const sample = lastTick(scrapes, at - delay);
    if (sample < scrapes.phase) return;
    this.monitor.showAt(sample, at - delay - sample);
    this.isEvaluating = true;
    const elements = this.expression.holds(this.monitor);
    this.isEvaluating = false;
    trackAlertStates(this.states, elements, at, this.alert, changed);
  }

  explain(element: AlertElement): string {
    return this.expression.explain(this.monitor, element);
  }

  /**
   * The time after which evaluations of an idle cluster change nothing: the window holds only samples from after `disturbedAt`, and
   * the alert's `for` and `keepFiringFor` have run out.
   */
  settledAt(now: Micros, disturbedAt: Micros): Micros {
    const { scrapes, evaluations, delay } = this.schedule;
    const lag = delay + scrapes.every + evaluations.every;
    const windowIdleAt = disturbedAt + this.window + lag;
    if (windowIdleAt < now && this.states.size === 0) return now;
    return Math.max(windowIdleAt, now + lag) + this.alert.for + this.alert.keepFiringFor + evaluations.every;
  }

  /** The first evaluation from `first` to `last` at which the alert would fire or resolve. Leaves the alert's state as it is. */
  predictChange(first: Micros, last: Micros): Micros | undefined {
    const { states } = this;
    const { every } = this.schedule.evaluations;
    this.states = new Map([...states].map(([element, state]) => [element, { ...state }]));
    let changes = 0;
    let at = first;
    for (; at <= last && changes === 0; at += every) this.evaluate(at, () => changes++);
    this.states = states;
    return changes === 0 ? undefined : at - every;
  }

  /** Whether an element is pending or firing. */
  isActive(): boolean {
    return this.states.size > 0;
  }

  /** Whether the rule holds for none of these views of the service. */
  staysQuiet(views: readonly MonitoredService[]): boolean {
    return views.every((view) => this.expression.holds(view).length === 0);
  }

  /** Whether the rule holds for some of these views of the service, but not for all. */
  differsBetween(views: readonly MonitoredService[]): boolean {
    return new Set(views.map((view) => this.expression.holds(view).length > 0)).size > 1;
  }

  /** Whether the rule reads load and could change its result as its window fills with idle samples. */
  isLoadUnsettled(): boolean {
    const { reads, window, monitor, expression } = this;
    return reads === 'load' && !monitor.staysIdle(window, () => expression.holds(monitor).length > 0);
  }

  /** Whether the alert could fire or resolve by chance while the cluster is idle. */
  isUndecided(ranges: IdleRanges): boolean {
    const { reads, window, monitor } = this;
    const scrapeInterval = this.schedule.scrapes.every;
    if (reads === 'machines' || window <= scrapeInterval) return false;
    const mayBeEmpty = ranges.requests(window)[0] < 1 || window < 2 * scrapeInterval;
    const views = idleViews(monitor, ranges, mayBeEmpty);
    // Counters are extrapolated through skipped time. Latencies and CPU use keep their present values, so these have to agree too.
    if (reads === 'load') views.push(monitor);
    return this.differsBetween(views);
  }
}

export const watchesService = ({ service }: AlertSpec, name: string): boolean =>
  service === undefined || service === name;

/** The longest window among the alerts that read this kind of data; 0 if there is none. */
export const longestWindow = (alerts: readonly AlertSpec[], reads: 'requests' | 'load'): Micros =>
  Math.max(
    0,
    ...alerts
      .filter((alert) => ruleOf(alert).reads(alert.options) === reads)
      .map((alert) => ruleOf(alert).window(alert.options)),
  );

function ruleOf({ rule }: AlertSpec) {
  const known = alertingRules.get(rule);
  if (known === undefined) throw new RangeError(`unknown alerting rule ${rule}`);
  return known;
}
