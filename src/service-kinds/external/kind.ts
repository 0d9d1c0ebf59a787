/** The kind `external`: a dependency without nodes, which is up or down and answers after a drawn latency. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import { type Health, SERVING, sampleHealth } from '../../engine/measure/incidents/health.ts';
import { means } from '../../engine/measure/metric-meaning.ts';
import { TimerProcess } from '../../engine/service-runtime/calls/policy/timer-process.ts';
import type { CallerSite, Egress } from '../../engine/service-runtime/egress.ts';
import {
  type Extrapolator,
  type ExtrapolatorContext,
  NO_PRESSURE,
} from '../../engine/service-runtime/extrapolation/extrapolator.ts';
import { groupOf } from '../../engine/service-runtime/service.ts';
import type { InstallContext, ServiceKind } from '../../engine/service-runtime/service-kind.ts';
import type { ExternalSpec } from './external.ts';
import { externalEvents } from './external-events.ts';
import { Outages } from './outages.ts';
import { externalSettings } from './settings.ts';

/** A sample is large enough to have `errors` of the errors that the scenario states, or else has `requestsMax` requests. */
const SAMPLE = { errors: 10, requestsMax: 50_000 };

/**
 * An external service in the statistical fast-forward. It is up or down, and counts nothing: its callers do. `errors`: the share of the calls
 * that fail while the service is up.
 */
function externalExtrapolator(outages: Outages, errors: number, { disturb }: ExtrapolatorContext): Extrapolator {
  outages.listeners.push(disturb);
  return {
    reactionTimes: { fault: 0, step: 0 },
    regime: () => (outages.isDown ? 'down' : 'up'),
    sampleSize: () => (errors === 0 || outages.isDown ? 0 : Math.min(SAMPLE.requestsMax, SAMPLE.errors / errors)),
    needsRequests: () => undefined,
    isIdle: () => true,
    isSettled: () => true,
    backlog: () => 0,
    skew: () => 1,
    pressure: () => NO_PRESSURE,
    beginWindow() {},
    endWindow: () => ({ counts: new Float64Array(0), histograms: [] }),
    extrapolate: () => ({ finish() {} }),
  };
}

export const externalKind: ServiceKind<ExternalSpec, Outages> = {
  name: 'external',
  settings: externalSettings,
  callable: { connect, ignoresSharing: () => true, ignoredKeys: { keys: 'an external service treats all keys alike' } },
  fastForward: { keepsMetrics: () => true },
  metrics: {
    section: 'external',
    position: 120,
    title: 'External services',
    metrics: {
      uptime: means('share', 'higher'),
      outages: means('count', 'lower'),
      downtime: means('seconds', 'lower'),
    },
  },
  failures: {
    needs: ({ name }) => ({ kind: 'outside', name }),
    outages: ({ availability, meanOutage }) =>
      availability > 0 && availability < 1 ? { availability, meanOutage } : undefined,
    only: (spec, occurrences) => ({
      ...spec,
      table: undefined,
      availability: spec.availability === 0 ? 0 : 1,
      outages: occurrences.filter(({ id }) => id === spec.name).map(({ at, length }) => ({ at, length })),
    }),
    reduction: { leastShare: () => 0 },
    datedOutages: ({ outages }) => outages,
    steadyFailures: ({ errors, latency }, { timeout }) => errors + createDistribution(latency).survival(timeout),
  },
  plannedEvents: externalEvents,
  nodes: () => [],
  install(spec, { kernel, seed }) {
    const outages = new Outages(kernel, spec, seed);
    const source = { kind: 'outage', description: `outage of ${spec.name}` };
    const down: Health = { state: 'down', cause: 'dependency', source };
    return {
      spec,
      groups: [outages],
      view: { name: spec.name, replicas: () => [], leader: () => undefined },
      health: (context) => [
        sampleHealth(context, {
          name: spec.name,
          nodes: [],
          health: () => (outages.isDown ? down : SERVING),
          onChange: (listener) => outages.listeners.push(() => listener(kernel.now)),
        }),
      ],
      extrapolator: (context) => externalExtrapolator(outages, spec.errors, context),
      longestWork: () => createDistribution(spec.latency).quantile(0.999),
      monitored: { ready: () => (outages.isDown ? 0 : 1) },
    };
  },
  observe:
    (groups, { period }) =>
    () =>
      Object.fromEntries(groups.map((outages) => [outages.name, measureOutages(outages, period.end)])),
};

function measureOutages({ all }: Outages, end: Micros): Record<string, number> {
  const begun = all.filter(({ start }) => start < end);
  const down = begun.reduce((sum, outage) => sum + Math.min(outage.end, end) - outage.start, 0);
  return { uptime: 1 - down / end, outages: begun.length, downtime: toSeconds(down) };
}

/**
 * No message is sent: the outcome of an attempt is drawn when it is made, from the stream `external/<service>/<process>`, and a timer
 * delivers it. Faults of the network therefore do not affect these calls.
 */
function connect(spec: ExternalSpec, { name, service, node }: CallerSite, context: InstallContext): Egress {
  const { cluster, kernel, seed } = context;
  const latencies = createDistribution(spec.latency);
  const random = randomStream(seed, `external/${spec.name}/${name}`);
  let timers: TimerProcess | undefined;
  let outages: Outages;
  const process = cluster.addProcess({
    name,
    service,
    node,
    transport: 'datagram',
    create(environment) {
      outages = groupOf(externalKind, context.service(spec.name));
      timers = new TimerProcess(environment);
      return timers;
    },
    ended() {
      timers = undefined;
    },
  });
  return {
    process,
    call({ timeout }, done) {
      if (timers === undefined) return;
      const since = kernel.now;
      const latency = Math.max(1, Math.round(latencies.sample(random)));
      const isError = random() < spec.errors;
      const { isDown } = outages;
      const symptom = isDown ? 'no-answer' : isError ? 'error' : latency > timeout ? 'slow' : undefined;
      timers.after(isDown && spec.duringOutage === 'timeout' ? timeout : Math.min(latency, timeout), () => {
        if (symptom === undefined) done(true);
        else done(false, { service: spec.name, symptom, caller: node, since, until: kernel.now });
      });
    },
  };
}
