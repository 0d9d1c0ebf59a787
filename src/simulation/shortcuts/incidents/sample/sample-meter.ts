/** Measures a sample, or one phase of a chain: what clients lose from the start of its episode, and whether the system has returned. */

import { MINUTE, type Micros, SECOND, toSeconds } from '../../../../core/time.ts';
import type { Trace } from '../../../../engine/kernel/trace.ts';
import type { RunResult } from '../../../../engine/measure/result.ts';
import { kindOf } from '../../../../engine/service-runtime/registry.ts';
import { sumOf } from '../sums.ts';
import type { SampleOutcome, SampleTask } from './run-sample.ts';
import { amountsOf, downIn, lostOf } from './sample-amounts.ts';
import { callRatesBetween, loadBetween, type SampleLoad, type Snapshots } from './snapshots.ts';
import { type Activity, type ObservedPeriod, ratiosIn, recoveredAt, watchActivity } from './watch-recovery.ts';
import { type TimeWindow, type WindowCounts, watchWindows } from './watch-windows.ts';

/** The time after the episode is cut at these shares. The system must have recovered before its last part. */
export const TAIL_PARTS = [1 / 32, 1 / 8, 1 / 4, 1 / 2, 1];
/** A system that loses this share of its requests beyond the usual has collapsed. */
export const COLLAPSE_SHARE = 0.3;
/** Queues may end a steady sample with this many messages, plus this share of the requests. */
const DRAINED = { messages: 50, share: 0.002 };
const BEFORE: Micros = 10 * MINUTE;
const SUMS_LEAD: Micros = 10 * MINUTE;

function windowsOf({ scenario, start, end, lasting = { from: start, to: end } }: SampleTask) {
  const { duration, clients, services } = scenario;
  // A request that was made before the incident can fail in it.
  const reach = Math.max(...clients.map((client) => client.timeout + (client.kind === 'probe' ? client.every : 0)));
  // So can a message, which may wait for much longer than a request.
  const hasSums = services.some((spec) => kindOf(spec).metrics?.sums !== undefined);
  const lead = hasSums ? Math.max(reach, Math.min(SUMS_LEAD, duration - end)) : reach;
  const from = Math.round(Math.max(start / 2, start - lead));
  const tailFrom = duration > end ? end : start;
  const edges = TAIL_PARTS.map((share) => tailFrom + Math.ceil(share * (duration - tailFrom)));
  return {
    measured: { from, to: duration },
    lastQuarter: { from: lasting.to - (lasting.to - lasting.from) / 4, to: lasting.to },
    before: { from: Math.max(Math.round(from / 2), from - BEFORE), to: from },
    loadUntil: end > start ? end : edges[1],
    tail: edges.map((to, i) => ({ from: edges[i - 1] ?? tailFrom, to })),
  };
}

export interface MeasuredSample {
  readonly outcome: SampleOutcome;
  /** It has collapsed, and nothing is in progress that could end that. */
  readonly isStuck: boolean;
}

/** When the measured time begins, and the times at which the measurement needs a snapshot. For a phase, the task has its times. */
export function timesOf(task: SampleTask): { readonly from: Micros; readonly looks: readonly Micros[] } {
  const { before, tail, loadUntil } = windowsOf(task);
  const looks = [before.from, before.to, tail[0].from, task.start, loadUntil, ...tail.map(({ to }) => to)];
  return { from: before.to, looks };
}

export type SampleMeter = (result: RunResult, snapshots: Snapshots) => MeasuredSample;

/** Call it before the run, and the returned function after it. */
export function watchSample(trace: Trace, task: SampleTask, isPhase: boolean): SampleMeter {
  const { measured, lastQuarter, before, tail } = windowsOf(task);
  const run = { from: isPhase ? before.from : (task.thinnedUntil ?? 0), to: task.scenario.duration };
  const counts = watchWindows(trace, [run, measured, lastQuarter, before, ...tail]);
  const activity = watchActivity(trace, task);
  return (result, snapshots) => measure(task, isPhase, counts(), activity, result, snapshots);
}

function measure(
  task: SampleTask,
  isPhase: boolean,
  [inRun, inMeasured, inLastQuarter, inBefore, ...inTail]: readonly WindowCounts[][],
  activity: Activity,
  result: RunResult,
  snapshots: Snapshots,
): MeasuredSample {
  const { scenario, start, end, usual } = task;
  const { duration, clients } = scenario;
  const { measured, lastQuarter, before, tail, loadUntil } = windowsOf(task);
  const periodOf = ({ from, to }: TimeWindow, own: readonly WindowCounts[]): ObservedPeriod => ({
    counts: own,
    first: snapshots.at(from),
    state: snapshots.at(to),
  });
  const parts = tail.map((window, i) => periodOf(window, inTail[i]));
  const final = parts[parts.length - 1];
  const lostShare = (own: readonly WindowCounts[]): number => sumOf(own, lostOf) / sumOf(own, ({ made }) => made) || 0;
  const hasCollapsed = lostShare(final.counts) > COLLAPSE_SHARE + lostShare(inBefore);
  const isSteady =
    !hasCollapsed && final.state.backlog <= DRAINED.messages + DRAINED.share * sumOf(inMeasured, ({ made }) => made);
  const recovered =
    usual && duration > end ? recoveredAt(task, usual, activity, periodOf(before, inBefore), parts) : end;
  const countsProbes = clients.every(({ kind }) => kind === 'probe');
  const counted = inLastQuarter.filter(({ caller }) => countsProbes || !caller.probe);
  const byName = <T>(own: readonly WindowCounts[], of: (each: WindowCounts) => T): Record<string, T> =>
    Object.fromEntries(own.map((each) => [`${each.caller.client}.${each.caller.f}`, of(each)]));
  const load = loadBetween(snapshots.at(start), snapshots.at(loadUntil), scenario, result);
  const outcome: SampleOutcome = {
    window: measured,
    amounts: amountsOf(task, result, measured, inMeasured, isPhase),
    lasting: {
      down: 4 * downIn(result, lastQuarter),
      lost: 4 * sumOf(counted, (each) => lostOf(each) * task.scales[each.caller.client]),
      seconds: 4 * toSeconds(lastQuarter.to - lastQuarter.from),
    },
    isClean: inRun.every((each) => lostOf(each) === 0),
    lengthSeconds: toSeconds((activity.causeEndedAt > start ? activity.causeEndedAt : end) - start),
    recoverySeconds: toSeconds(recovered - end),
    hasReturned: usual === undefined ? isSteady : duration === task.horizon || recovered <= tail[tail.length - 1].from,
    levels: { ratios: ratiosIn(periodOf(measured, inMeasured), scenario), backlog: final.state.backlog },
    calls: callRatesBetween(snapshots.at(measured.from), snapshots.at(measured.to)),
    repairs: activity.repairs,
    latency: byName(inMeasured, ({ latencies }) => latencies.toData()),
    simulated: byName(inRun, ({ simulated }) => simulated),
    utilization: utilizationOf(load, result),
    load,
    mayTip: result.fastForward?.mayTip,
    outages: result.fastForward?.outages,
    slow: result.fastForward?.slow,
    unmeasuredShare: unmeasuredShareOf(result),
    failovers: result.failovers.filter(
      ({ startSeconds }) => startSeconds * SECOND >= measured.from && (!isPhase || startSeconds * SECOND < duration),
    ),
    violations: result.violations,
    system: result.system,
    events: result.events,
    fingerprint: result.fingerprint,
  };
  return {
    outcome,
    isStuck: hasCollapsed && activity.open.size === 0 && activity.lastAt <= tail[tail.length - 1].from,
  };
}

const unmeasuredShareOf = ({ fastForward }: RunResult): number =>
  Math.max(
    0,
    ...Object.values(fastForward?.clients ?? {}).map(
      ({ unmeasuredFailures = 0, requests }) => unmeasuredFailures / requests || 0,
    ),
  );

const utilizationOf = (load: SampleLoad, { system }: RunResult): SampleOutcome['utilization'] =>
  Object.fromEntries(
    Object.entries(load).map(([name, nodes]) => {
      const slots = system?.services[name]?.slotUtilization ?? 0;
      const bandwidth = system?.services[name]?.bandwidthUtilization ?? 0;
      const busy = Math.max(slots, bandwidth, ...nodes.map(({ busyShare }) => busyShare));
      const servers = sumOf(nodes, ({ onShare }) => onShare);
      return [name, { slots, busy, servers: Math.max(1, servers) }];
    }),
  );
