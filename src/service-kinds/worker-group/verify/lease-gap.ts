/**
 * The order of the leaders of a worker group. Fencing hides a leader that steps down too late and a token that is too small,
 * so both are checked on the workers' own roles. A worker that was paused may act on old answers for one takeover time.
 */

import { MILLISECOND, type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { CHANGES_TIMERS, hasAnyEffect } from '../../../engine/kernel/observations/fault-effects.ts';
import { hasEnded, watchProcesses } from '../../../engine/kernel/observations/process-state.ts';
import type { Trace } from '../../../engine/kernel/trace.ts';
import type { CheckedElection } from '../../../engine/verify/checked-service.ts';
import type { Invariant, InvariantContext } from '../../../engine/verify/invariant.ts';

export const leaseGap: Invariant = {
  name: 'lease-gap',
  statement:
    'In a worker group, a new leader has a greater fencing token than the previous one. It starts to lead only after the previous one has stopped, with at least the gap that the election recipe guarantees.',
  source: 'Gray & Cheriton, Leases (SOSP 1989); Burrows, Chubby (OSDI 2006), §2.4: sequencers and lock-delay',
  cost: 'always',
  appliesTo: ({ elections, verify }) => verify.oneLeader === true && elections.length > 0,
  watch(trace, context) {
    const finishers = context.system.elections.map((group) => watchGroup(trace, group, context));
    return (end) => {
      for (const finish of finishers) finish(end);
    };
  },
};

/** The time in which one worker leads with one token. */
interface Tenure {
  readonly node: NodeId;
  readonly token: number;
  end: Micros | undefined;
  /** The first leader with a greater token. */
  successor: { readonly node: NodeId; readonly start: Micros } | undefined;
}

function watchGroup(
  trace: Pick<Trace, 'subscribe'>,
  { name, nodes, takeover, exclusive, gap = exclusive ? 0 : Number.NEGATIVE_INFINITY, drift }: CheckedElection,
  { nodeName, report }: InvariantContext,
): (end: Micros) => void {
  const tolerance = MILLISECOND + 4 * drift * takeover;
  let tenures: Tenure[] = [];
  let newest: Tenure | undefined;
  let areClocksRight = true;
  /** By node: up to when a pause or a graceful stop excuses it. */
  const excusedUntil = new Map<NodeId, Micros>();
  const isExcused = (node: NodeId, time: Micros): boolean => !areClocksRight || time <= (excusedUntil.get(node) ?? -1);

  /** Judges the tenures that have a successor and, at the end of the run, those that still last. */
  const judge = (now: Micros, isOver = false): void => {
    tenures = tenures.filter(({ node, end, successor }) => {
      if (successor === undefined || (end === undefined && !isOver)) return true;
      const actual = successor.start - (end ?? now);
      if (actual >= gap - tolerance || isExcused(node, end ?? now)) return false;
      const when = `${toSeconds(Math.abs(actual))} s ${actual < 0 ? 'before' : 'after'} ${nodeName(node)} stopped`;
      const bound = gap < 0 ? `an overlap of at most ${toSeconds(-gap)} s` : `a gap of ${toSeconds(gap)} s`;
      report(now, `${name}: ${nodeName(successor.node)} began to lead ${when}; the recipe guarantees ${bound}`);
      return false;
    });
  };
  const end = (time: Micros, node: NodeId): void => {
    for (const tenure of tenures) if (tenure.node === node) tenure.end ??= time;
    judge(time);
  };
  const begin = (time: Micros, node: NodeId, token: number): void => {
    const isStale = newest !== undefined && (token < newest.token || (token === newest.token && node !== newest.node));
    if (newest !== undefined && isStale && gap >= 0 && !isExcused(node, time) && !isExcused(newest.node, time)) {
      const before = `${nodeName(newest.node)} had led with token ${newest.token}`;
      report(time, `${name}: ${nodeName(node)} began to lead with token ${token} after ${before}`);
    }
    if (isStale) return;
    tenures = tenures.filter((tenure) => tenure.token < token);
    for (const tenure of tenures) tenure.successor ??= { node, start: time };
    newest = { node, token, end: undefined, successor: undefined };
    // A worker that finds its own record need not wait for itself.
    tenures = [...tenures.filter((tenure) => tenure.node !== node), newest];
    judge(time);
  };

  trace.subscribe('fault', ({ effects, losesData }) => {
    areClocksRight &&= !hasAnyEffect(effects, CHANGES_TIMERS) && losesData !== true;
  });
  watchProcesses(trace, name, ({ time, node, state, change }) => {
    if (!nodes.includes(node)) return;
    if (change === 'pause') excusedUntil.set(node, Number.POSITIVE_INFINITY);
    else if (change === 'stop' || excusedUntil.get(node) === Number.POSITIVE_INFINITY) {
      excusedUntil.set(node, time + takeover);
    }
    if (hasEnded(state)) end(time, node);
  });
  trace.subscribe('protocol', ({ time, service, node, event }) => {
    if (service !== name || event.type !== 'role') return;
    if (event.role === 'leader') begin(time, node, event.term);
    else end(time, node);
  });
  return (now) => judge(now, true);
}
