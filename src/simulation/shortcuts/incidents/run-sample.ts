/** Runs one sample, which is an ordinary run, and measures what clients lose from the start of its episode until it is really over. */

import type { HistogramData } from '../../../core/statistics/histogram.ts';
import { MINUTE, type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { RunSystem } from '../../../engine/measure/causes/attribution.ts';
import type { Failover, RunResult, Violation } from '../../../engine/measure/result.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import { whyNoFastForward } from '../../../scenario/memory/shortcuts.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { runScenario } from '../../run-scenario.ts';
import { type Amounts, amountsOf, downIn, lostOf } from './sample-amounts.ts';
import { loadBetween, type SampleLoad, Snapshots } from './snapshots.ts';
import { sumOf } from './sums.ts';
import {
  type Activity,
  type ObservedPeriod,
  ratiosIn,
  recoveredAt,
  type UsualLevels,
  watchActivity,
} from './watch-recovery.ts';
import { type TimeWindow, type WindowCounts, watchWindows } from './watch-windows.ts';

/** Plain data. The seed is that of the scenario. */
export interface SampleTask {
  readonly scenario: Scenario;
  /** When the first disturbance begins, and when the cause of the last one is expected to end. A steady sample measures this time. */
  readonly start: Micros;
  readonly end: Micros;
  /** The end of the long run, beyond which nothing is lost. */
  readonly horizon: Micros;
  /** See `SampleOptions`. */
  readonly requests: number;
  readonly standsFor?: number;
  readonly isClean?: boolean;
  readonly bootsIdle?: boolean;
  /** The services that its disturbances act on. Absent in a sample of steady time, and in one of the start of the run. */
  readonly disturbed?: readonly string[];
  /** What the system has to return to. Absent in a sample of steady time. */
  readonly usual?: UsualLevels;
  /** For a bad change: the time that a later revert would extend. Absent: from `start` to `end`. */
  readonly lasting?: TimeWindow;
  /** The share of the load that the scenario has, and by client, the requests that each of its own stands for. */
  readonly loadShare: number;
  readonly scales: Readonly<Record<string, number>>;
  /** See `meanRatesOf`. Absent: all requests are counted. */
  readonly rates?: readonly (number | null)[];
}

/** Plain data. */
export interface SampleOutcome {
  /** The time that the amounts cover. */
  readonly window: TimeWindow;
  readonly amounts: Amounts;
  /** What the last quarter of the incident lost, times four: the loss that grows with its length. */
  readonly lasting: { readonly down: number; readonly lost: number; readonly seconds: number };
  /** Whether no request of the whole run was lost, however early. */
  readonly isClean: boolean;
  /** From `start` until the last fault or change had ended, and from `end` until the system had recovered. */
  readonly lengthSeconds: number;
  readonly recoverySeconds: number;
  /** False if the system did not recover. For steady time: if it collapsed, or a backlog grew. */
  readonly hasReturned: boolean;
  readonly levels: UsualLevels;
  /** The repair actions that began. */
  readonly repairs: number;
  readonly latency: Readonly<Record<string, HistogramData>>;
  /** By `client.operation`: the requests that were simulated in the run. */
  readonly simulated: Readonly<Record<string, number>>;
  /** By service: the utilization of its slots, that or the utilization of its busiest node if it is higher, and its mean number of servers. */
  readonly utilization: Readonly<
    Record<string, { readonly slots: number; readonly busy: number; readonly servers: number }>
  >;
  /** From `start` to `end`. */
  readonly load: SampleLoad;
  /** A service that a burst could tip into a retry storm in the time that a steady sample stands for. */
  readonly mayTip?: string;
  /** A bound on the share of a client's requests that fail in outages too rare for the sample: see `ClientSampling.unmeasuredFailures`. */
  readonly unmeasuredShare?: number;
  readonly failovers: readonly Failover[];
  readonly violations: readonly Violation[];
  readonly system: RunSystem | undefined;
  readonly events: number;
  readonly fingerprint: string;
}

/** A sample that has not returned is repeated with this many times its time after the episode, at most that often. */
const LONGER = { factor: 6, times: 4 };
/** The time after the episode is cut at these shares. The system must have recovered before its last part. */
const TAIL_PARTS = [1 / 32, 1 / 8, 1 / 4, 1 / 2, 1];
/** A system that loses this share of its requests beyond the usual has collapsed. */
export const COLLAPSE_SHARE = 0.3;
/** Queues may end a steady sample with this many messages, plus this share of the requests. */
const DRAINED = { messages: 50, share: 0.002 };
const BEFORE: Micros = 10 * MINUTE;
const SUMS_LEAD: Micros = 10 * MINUTE;

export function runSample(task: SampleTask): SampleOutcome {
  let tail = task.scenario.duration - task.end;
  let events = 0;
  for (let attempts = 0; ; attempts++) {
    const duration = Math.min(task.horizon, task.end + tail);
    const { outcome, isStuck } = attempt({ ...task, scenario: { ...task.scenario, duration } });
    events += outcome.events;
    if (outcome.hasReturned || tail === 0 || attempts === LONGER.times || (isStuck && attempts > 0))
      return { ...outcome, events };
    tail *= LONGER.factor;
  }
}

/** Runs a sample that ended at `until` again, event for event, to see it over time. */
export const overviewOfSample = (task: SampleTask, until: Micros): RunResult['overview'] =>
  attempt({ ...task, scenario: { ...task.scenario, duration: until } }, true).overview;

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
    tail: edges.map((to, i) => ({ from: edges[i - 1] ?? tailFrom, to })),
  };
}

/** `isStuck`: it has collapsed, and nothing is in progress that could end that. */
function attempt(
  task: SampleTask,
  keepsOverview = false,
): { readonly outcome: SampleOutcome; readonly isStuck: boolean } & Pick<RunResult, 'overview'> {
  const { scenario, start, end, usual } = task;
  const { duration, clients } = scenario;
  const { measured, lastQuarter, before, tail } = windowsOf(task);
  const loadUntil = end > start ? end : tail[1].to;
  const snapshots = new Snapshots([
    before.from,
    before.to,
    tail[0].from,
    start,
    loadUntil,
    ...tail.map(({ to }) => to),
  ]);
  let counts!: ReturnType<typeof watchWindows>;
  let activity!: Activity;
  const result = runScenario(scenario, scenario.seed, {
    skip: whyNoFastForward(scenario) === undefined,
    fastForward: scenario.fastForward ?? 'always',
    sample: {
      requests: task.requests,
      standsFor: task.standsFor,
      bootsIdle: task.bootsIdle,
      focus: { from: measured.from, isClean: task.isClean === true },
    },
    inspector: snapshots,
    overview: keepsOverview,
    watch(trace) {
      counts = watchWindows(trace, [{ from: 0, to: duration }, measured, lastQuarter, before, ...tail]);
      activity = watchActivity(trace, task);
    },
  }) as RunResult;

  const [inRun, inMeasured, inLastQuarter, inBefore, ...inTail] = counts();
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
  const byName = <T>(own: readonly WindowCounts[], of: (each: WindowCounts) => T): Record<string, T> =>
    Object.fromEntries(own.map((each) => [`${each.caller.client}.${each.caller.f}`, of(each)]));
  const load = loadBetween(snapshots.at(start), snapshots.at(loadUntil), scenario, result);
  const outcome: SampleOutcome = {
    window: measured,
    amounts: amountsOf(task, result, measured, inMeasured),
    lasting: {
      down: 4 * downIn(result, lastQuarter),
      lost:
        4 *
        sumOf(inLastQuarter, (each) =>
          countsProbes || !each.caller.probe ? lostOf(each) * task.scales[each.caller.client] : 0,
        ),
      seconds: 4 * toSeconds(lastQuarter.to - lastQuarter.from),
    },
    isClean: inRun.every((each) => lostOf(each) === 0),
    lengthSeconds: toSeconds((activity.causeEndedAt > start ? activity.causeEndedAt : end) - start),
    recoverySeconds: toSeconds(recovered - end),
    hasReturned: usual === undefined ? isSteady : duration === task.horizon || recovered <= tail[tail.length - 1].from,
    levels: { ratios: ratiosIn(periodOf(measured, inMeasured), scenario), backlog: final.state.backlog },
    repairs: activity.repairs,
    latency: byName(inMeasured, ({ latencies }) => latencies.toData()),
    simulated: byName(inRun, ({ simulated }) => simulated),
    utilization: utilizationOf(load, result),
    load,
    mayTip: result.fastForward?.mayTip,
    unmeasuredShare: unmeasuredShareOf(result),
    failovers: result.failovers.filter(({ startSeconds }) => startSeconds * SECOND >= measured.from),
    violations: result.violations,
    system: result.system,
    events: result.events,
    fingerprint: result.fingerprint,
  };
  return {
    outcome,
    overview: result.overview,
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
      const busy = Math.max(slots, ...nodes.map(({ busyShare }) => busyShare));
      return [
        name,
        {
          slots,
          busy,
          servers: Math.max(
            1,
            sumOf(nodes, ({ onShare }) => onShare),
          ),
        },
      ];
    }),
  );
