/**
 * Checks the new servers of a release with alerting rules, and reports when one fires. Errors, requests and latencies
 * are those of the requests that reached new servers. Utilization and the ready count are those of the whole pool. New
 * servers have no history, so a window is cut to the time since they started.
 */

import { type ElementState, trackAlertStates } from '../../../algorithms/alerting/alert-states.ts';
import type { AlertElement } from '../../../algorithms/alerting/alerting.ts';
import { alertingRules } from '../../../algorithms/alerting/registry.ts';
import { randomStream } from '../../../core/random/random-stream.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { World } from '../../cluster/cluster.ts';
import { PRIORITY } from '../../kernel/kernel.ts';
import { hostedEnvironment } from '../hosted-environment.ts';
import { hasSample, queriesOf } from '../monitoring/alert-queries.ts';
import { watchScrapeReach } from '../monitoring/scrape-reach.ts';
import { type MonitoredTarget, ServiceMonitor } from '../monitoring/service-monitor.ts';
import type { ReleaseAnalysis } from './rollout-spec.ts';

/** A request that succeeds this soon after an evaluation is ordinary in-flight traffic, and is not worth another evaluation. */
const IN_FLIGHT_GRACE: Micros = SECOND;

/** The servers under analysis. */
export interface AnalysedServers {
  /** Whether one of them takes requests. */
  isServing(): boolean;
  /** Called before each evaluation, to count the open requests whose callers have timed out. */
  countTimeouts?(): void;
  /** Whether a request that arrived by this time is still to be counted. */
  hasOpenRequest?(arrivedBy: Micros): boolean;
}

export interface RunningAnalysis {
  /** A request that reached a new server has ended after so long. */
  count(answered: boolean, took: Micros): void;
  /** The same for extrapolated requests. */
  extrapolate: ServiceMonitor['extrapolate'];
  /** The names of the alerts that have not yet had a value for their metrics while a new server took requests. */
  unsampled(): string[];
  /**
   * When to ask again if the verdict is still open: an alert is pending or has no sample, or requests of the sample have not been
   * evaluated. The waits for a sample and for its requests end `limit` after `since`, the former also after the alert's window.
   */
  openUntil(since: Micros, limit: Micros): Micros | undefined;
  stop(): void;
}

/** Registers its events once, before the run begins. RangeError for an unknown rule. */
export function createAnalyst(
  { cluster, kernel, trace, seed }: World & { readonly seed: number },
  target: MonitoredTarget,
): (analysis: ReleaseAnalysis, failed: (reason: string) => void, servers: AnalysedServers) => RunningAnalysis {
  const answersScrape = watchScrapeReach({ cluster, kernel, trace });
  const random = randomStream(seed, `analysis/${target.name}/rules`);
  const tick = kernel.register((_a, _b, look) => (look as () => void)(), {
    name: 'an analysis of a release',
    routine: true,
  });

  return ({ every, objective, alerts }, failed, { isServing, countTimeouts, hasOpenRequest }) => {
    const rules = alerts.map((alert) => {
      const rule = alertingRules.get(alert.rule);
      if (rule === undefined) throw new RangeError(`unknown alerting rule ${alert.rule}`);
      const { options } = alert;
      return {
        alert,
        expression: rule.create(options, objective, hostedEnvironment(kernel, target.name, rule, random)),
        window: rule.window(options),
        reads: rule.reads(options),
        queries: queriesOf(alert, objective),
        isSampled: false,
        states: new Map<AlertElement, ElementState>(),
      };
    });
    const horizon = (reads: 'requests' | 'load'): Micros =>
      rules.reduce((most, rule) => (rule.reads === reads ? Math.max(most, rule.window) : most), 0);
    const monitor = new ServiceMonitor(
      { ...target, isServing },
      cluster,
      kernel,
      { requests: horizon('requests'), load: horizon('load'), scrapeInterval: every },
      answersScrape,
      kernel.now,
    );
    let isOver = false;
    let nextLook = kernel.now + every;
    /** The verdict covers the requests that arrived by this evaluation: the last one before it could first have passed. */
    let sampleEnd: Micros | undefined;
    let needsEvaluation = false;
    const lastLook = (): Micros => nextLook - every;

    const look = (): void => {
      if (isOver) return;
      const { now } = kernel;
      countTimeouts?.();
      needsEvaluation = false;
      monitor.scrape(false);
      monitor.showAt(now);
      nextLook = now + every;
      for (const rule of rules)
        rule.isSampled ||= isServing() && rule.queries.every((query) => hasSample(monitor, query));
      for (const { alert, expression, states } of rules) {
        trackAlertStates(states, expression.holds(monitor), now, alert, (element, change) => {
          if (isOver || change !== 'firing') return;
          isOver = true;
          failed(`${alert.name}: ${expression.explain(monitor, element)}`);
        });
      }
      if (!isOver) kernel.at(nextLook, PRIORITY.measure, tick, 0, 0, look);
    };
    kernel.at(nextLook, PRIORITY.measure, tick, 0, 0, look);

    return {
      count(answered, took) {
        monitor.count(answered, took);
        const isInSample = kernel.now - took <= (sampleEnd ?? lastLook());
        needsEvaluation ||= isInSample && (!answered || kernel.now > lastLook() + IN_FLIGHT_GRACE);
      },
      extrapolate: (...requests) => monitor.extrapolate(...requests),
      unsampled: () => rules.filter(({ isSampled }) => !isSampled).map(({ alert }) => alert.name),
      openUntil(since, limit) {
        const waited = kernel.now - since;
        const isOpen = rules.some(
          ({ states, isSampled, window }) =>
            states.size > 0 || (!isSampled && waited <= Math.min(window, limit) + every),
        );
        if (isOpen) return nextLook;
        sampleEnd ??= lastLook();
        if (waited > limit || !(needsEvaluation || hasOpenRequest?.(sampleEnd))) return undefined;
        const graceEnd = lastLook() + IN_FLIGHT_GRACE;
        return kernel.now < graceEnd ? Math.min(graceEnd, nextLook) : nextLook;
      },
      stop() {
        isOver = true;
      },
    };
  };
}
