/**
 * Finds the time at which a sample's episode was really over: no fault, change or repair is in progress, servers have started, replicas
 * have caught up, queues have drained, and each client has its usual share of lost and slow requests.
 */

import { MINUTE, type Micros } from '../../core/time.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isUpkeep } from '../../measure/steady-state-latencies.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { SampleTask } from './run-sample.ts';
import { lostOf, slowOf } from './sample-amounts.ts';
import type { SampleState } from './snapshots.ts';
import type { WindowCounts } from './watch-windows.ts';

export interface UsualLevels {
  /** By `client.operation`: the share of the requests that are lost or slow. Absent: none. */
  readonly badShares: Readonly<Record<string, number>>;
  readonly backlog: number;
}

export interface Activity {
  /** The faults, changes, repairs and starts of servers in progress. */
  readonly open: Set<string>;
  /** When a fault or change last began or ended, and when that or a reaction to it did. */
  causeEndedAt: Micros;
  lastAt: Micros;
  repairs: number;
}

/** Elections, repairs and new servers also occur in steady time. They are a reaction if they follow other activity this closely. */
const REACTION_GAP: Micros = MINUTE;

export function watchActivity(trace: Trace, { start, end, scenario }: SampleTask): Activity {
  const activity: Activity = { open: new Set(), causeEndedAt: 0, lastAt: end, repairs: 0 };
  const { open } = activity;
  const note = (time: Micros, name: string, isOpen: boolean): void => {
    if (time > scenario.duration) return;
    activity.lastAt = Math.max(activity.lastAt, time);
    if (isOpen) open.add(name);
    else open.delete(name);
  };
  const cause: typeof note = (time, name, isOpen) => {
    if (time <= scenario.duration) activity.causeEndedAt = time;
    note(time, name, isOpen);
  };
  const reaction: typeof note = (time, name, isOpen) => {
    if (time >= start && (open.size > 0 || time <= activity.lastAt + REACTION_GAP)) note(time, name, isOpen);
  };
  trace.subscribe('fault', ({ time, id, phase }) => cause(time, `fault ${id}`, phase === 'start'));
  trace.subscribe('release', ({ time, service, release, change }) =>
    cause(
      time,
      `release ${service} ${release}`,
      change !== 'done' && change !== 'rolled-back' && change !== 'superseded',
    ),
  );
  trace.subscribe('maintenance', ({ time, name, change }) => cause(time, `maintenance ${name}`, change !== 'over'));
  trace.subscribe('repair', ({ time, rule, change }) => {
    if (change === 'begun' && time >= start) activity.repairs++;
    if (change !== 'noticed') reaction(time, `repair ${rule}`, change === 'begun');
  });
  trace.subscribe('instance', ({ time, service, node, second, change }) =>
    reaction(time, `server ${service} ${node} ${second}`, change === 'requested' || change === 'started'),
  );
  trace.subscribe('node', ({ time, node, change }) => reaction(time, `node ${node}`, change === 'halt'));
  trace.subscribe('protocol', (observation) => isUpkeep(observation) || reaction(observation.time, 'protocol', false));
  return activity;
}

export const badShares = (all: readonly WindowCounts[], scenario: Scenario): Record<string, number> =>
  Object.fromEntries(
    all.flatMap((counts) => {
      const bad = lostOf(counts) + slowOf(counts, scenario);
      return bad > 0 ? [[`${counts.caller.client}.${counts.caller.f}`, bad / counts.made]] : [];
    }),
  );

/** The requests of a period, and the state at its end. */
interface ObservedPeriod {
  readonly counts: readonly WindowCounts[];
  readonly state: SampleState;
}

/** A share of bad requests is raised if it exceeds `factor` times the usual one plus `share`, by more than chance explains. */
const RAISED = { factor: 1.5, share: 0.0005, deviations: 3, requests: 2.5, ofFew: 0.3 };
/** A queue has drained if it holds at most `factor` times its usual messages, plus these. */
const DRAINED = { factor: 2, messages: 5 };

/** `tail`: the parts of the time after the episode. The answer is the end of the sample if the system has not recovered by then. */
export function recoveredAt(
  task: SampleTask,
  usual: UsualLevels,
  activity: Activity,
  before: ObservedPeriod,
  tail: readonly ObservedPeriod[],
): Micros {
  const { scenario, start, end } = task;
  if (activity.open.size > 0) return scenario.duration;
  const sharesBefore = badShares(before.counts, scenario);
  const isRaised = (counts: WindowCounts): boolean =>
    Object.entries(badShares([counts], scenario)).some(([name, share]) => {
      const expected = Math.max(usual.badShares[name] ?? 0, sharesBefore[name] ?? 0);
      // Extrapolated requests are no more evidence than the sample behind them.
      const evidence = Math.min(counts.made, counts.simulated + task.requests);
      const chance =
        RAISED.deviations * Math.sqrt(evidence * expected) + Math.min(RAISED.requests, RAISED.ofFew * evidence);
      return evidence * (share - RAISED.factor * expected - RAISED.share) > chance;
    });
  const firstWhen = (holds: (state: SampleState) => boolean): Micros =>
    tail.find(({ state }) => holds(state))?.state.time ?? scenario.duration;
  const backlogMax = DRAINED.factor * Math.max(usual.backlog, before.state.backlog) + DRAINED.messages;
  return Math.max(
    activity.lastAt,
    tail.findLast(({ counts }) => counts.some(isRaised))?.state.time ?? end,
    firstWhen(({ backlog }) => backlog <= backlogMax),
    firstWhen(({ faults }) => faults <= (start > 0 ? before.state.faults : 0)),
    firstWhen(({ unconverged }) => unconverged.every((service) => before.state.unconverged.includes(service))),
  );
}
