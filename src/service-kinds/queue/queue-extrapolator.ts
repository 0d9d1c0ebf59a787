/**
 * A queue in the statistical fast-forward. Only a short, steady backlog is extrapolated. Every message is simulated while a backlog
 * builds up or drains, while consumers join or leave, and while there is no consumer.
 */

import { createHistogram } from '../../core/statistics/histogram.ts';
import { type Micros, SECOND, toSeconds } from '../../core/time.ts';
import { callsPerRequest } from '../../engine/service-runtime/calls/call-entries.ts';
import { callFlow, totalOf } from '../../engine/service-runtime/calls/call-flow.ts';
import type {
  Extrapolator,
  ExtrapolatorContext,
  Pressure,
} from '../../engine/service-runtime/extrapolation/extrapolator.ts';
import { Rounder, type Tally } from '../../engine/service-runtime/extrapolation/tally.ts';
import type { InstallContext, SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import { averageRate } from '../../scenario/compile/peak-rate.ts';
import type { Queue } from './install-queue.ts';
import type { ExtrapolatedMessages } from './message-ledger.ts';
import { deliveryLimitOf } from './queue.ts';

/** The tally has these counts, then the times that messages waited for their first delivery and spent in consumers, then the log's. */
const COUNTS = ['enqueued', 'dead', 'expired', 'redelivery', 'duplicate', 'rejection', 'late'] as const;
const AT = Object.fromEntries(COUNTS.map((name, i) => [name, i])) as Record<(typeof COUNTS)[number], number>;
const WAITED = COUNTS.length;
const IN_CONSUMER = COUNTS.length + 1;
const OWN = COUNTS.length + 2;

/** A sample has about this many messages, however few of the requests send one. */
const SAMPLE_MESSAGES = 1000;
/** With more redeliveries for each message, the consumers are in an outage. */
const REDELIVERIES_MAX = 0.2;
/** A message that is older than its timeout and this many retry delays is behind a backlog, or blocks a partition. */
const ROUTINE_RETRIES = 4;

/** The share of all requests that enqueue a message. A closed loop counts as one request a second for each of its callers. */
function messageShare(queue: string, { services, clients }: SystemSpec, duration: Micros): number {
  const rateOf = (client: ClientSpec): number => {
    if (client.kind === 'probe') return (client.zones.length * SECOND) / client.every;
    return client.kind === 'open' ? averageRate(client.arrivals, duration) : client.users;
  };
  const flow = callFlow(services, clients, rateOf, (call) => (call.isFallback ? 0 : callsPerRequest(call)));
  return totalOf(flow.get(queue)) / clients.reduce((sum, client) => sum + rateOf(client), 0);
}

function pressureOf({ counts }: Tally, { spec: { retryDelay } }: Queue): Pressure {
  // Messages of a single server wait for the share of their time that it is busy. With several, the pool reports a higher utilization.
  const waiting = counts[WAITED] / (counts[WAITED] + counts[IN_CONSUMER]) || 0;
  const fails = counts[AT.redelivery] + counts[AT.dead] > REDELIVERIES_MAX * counts[AT.enqueued];
  const cycle = counts[AT.redelivery] > 0 ? { length: retryDelay, settling: 2 * retryDelay, burst: 1 } : undefined;
  return { peak: fails ? 1 : waiting, mean: waiting, resource: 'consumers', waiting, cycle };
}

/** `ofLog`: the extrapolator of its replicas. */
export function queueExtrapolator(
  queue: Queue,
  ofLog: Extrapolator,
  context: InstallContext,
  { duration, isSample, actingFaults }: ExtrapolatorContext,
): Extrapolator {
  const { kernel, cluster, system } = context;
  const { spec, ledger, log } = queue;
  const within = spec.objective?.within ?? Infinity;
  let counts = new Float64Array(OWN);
  let latency = createHistogram();
  ledger.watchers.push({
    opened: () => counts[AT.enqueued]++,
    waited(time) {
      counts[WAITED] += time;
    },
    happened: (event) => event === 'rebalance' || counts[AT[event]]++,
    closed(_id, sentAt, fate, inConsumer) {
      counts[IN_CONSUMER] += inConsumer;
      if (fate === 'dead' || fate === 'expired') counts[AT[fate]]++;
      if (fate !== 'processed') return;
      latency.record(toSeconds(kernel.now - sentAt));
      if (kernel.now - sentAt > within) counts[AT.late]++;
    },
  });
  const rounders = COUNTS.map(() => new Rounder());
  const share = messageShare(spec.name, system, duration);
  const logTally = (tally: Tally): Tally => ({ counts: tally.counts.subarray(OWN), histograms: [] });
  const isGroupSettled = (): boolean => {
    const leader = log.leader() as number;
    const reaches = (node: number): boolean =>
      cluster.isRunning(node) && cluster.connected(leader, node) && cluster.connected(node, leader);
    return queue.leader()?.dispatcher?.isSettled(reaches) === true;
  };
  const isEmpty = (): boolean => queue.leader()?.isIdle === true && isGroupSettled();

  return {
    reactionTimes: ofLog.reactionTimes,
    routesByKey: spec.partitions !== undefined,
    regime: (exact) => `${ofLog.regime(exact)} ${queue.slots()}`,
    sampleSize: () => (share > 0 ? SAMPLE_MESSAGES / share : 0),
    callersLag: ofLog.callersLag,
    needsRequests() {
      // Without a leader, no message enters or leaves. Only a sample does without the age of the oldest one.
      if (isSample && log.leader() === undefined && actingFaults() === '') return ofLog.needsRequests();
      const [oldest = kernel.now] = ledger.open.values();
      if (kernel.now - oldest > Math.min(spec.ackTimeout, deliveryLimitOf(spec)) + ROUTINE_RETRIES * spec.retryDelay)
        return `${spec.name} had a backlog`;
      return (
        ofLog.needsRequests() ??
        (isGroupSettled() ? undefined : `the consumers of ${spec.name} were changing or missing`)
      );
    },
    isIdle: () => isEmpty() && ofLog.isIdle(),
    isSettled: () => isEmpty() && ofLog.isSettled?.() === true,
    backlog: () => ledger.open.size + ofLog.backlog(),
    beginWindow() {
      counts = new Float64Array(OWN);
      latency = createHistogram();
      ofLog.beginWindow();
    },
    endWindow: () => ({
      counts: Float64Array.of(...counts, ...ofLog.endWindow().counts),
      histograms: [createHistogram(latency.toData())],
    }),
    pressure(tally, seconds) {
      const own = pressureOf(tally, queue);
      const other = ofLog.pressure(logTally(tally), seconds);
      return { ...(own.peak > other.peak ? own : other), cycle: own.cycle };
    },
    extrapolate(estimate) {
      const { rates, distributions } = estimate;
      const inner = ofLog.extrapolate({ ...estimate, rates: rates.subarray(OWN), distributions: [] });
      ledger.extrapolatedWaiting = rates[WAITED] / SECOND;
      for (const watcher of ledger.watchers) watcher.extrapolating?.((rates[WAITED] + rates[IN_CONSUMER]) / SECOND);
      return {
        ...inner,
        finish(from, load) {
          inner.finish(from, load);
          const whole = Object.fromEntries(COUNTS.map((name, i) => [name, rounders[i].round(rates[i] * load)]));
          const messages = { from, counts: whole as ExtrapolatedMessages['counts'], latency: distributions[0] };
          for (const watcher of ledger.watchers) watcher.extrapolated?.(messages);
        },
      };
    },
  };
}
