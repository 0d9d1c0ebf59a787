/**
 * The catch-up of replicas that keep copies by key: from a replica's return until it has the writes that it lacked then. They may come
 * from hints, anti-entropy, read repair or later writes, so no single transfer shows this time.
 */

import type { MissedWrites } from '../../../algorithms/replication/replication.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { hasAnyEffect, MAKES_UNREACHABLE } from '../../kernel/observations/fault-effects.ts';
import { watchProcesses } from '../../kernel/observations/process-state.ts';
import { mean } from '../aggregate-runs.ts';
import type { StoreWatch } from './watch-stores.ts';

/** Writes that arrive this soon without a transfer were in flight, and not missed. */
const IN_FLIGHT: Micros = SECOND;

interface CatchUp {
  readonly since: Micros;
  readonly missed: MissedWrites;
  hasTransfer: boolean;
}

export const watchCatchUpByKey: StoreWatch = (trace, { name, voters, period, missedBy, nodeOf }) => {
  if (missedBy === undefined) return () => ({});
  const open = new Map<NodeId, CatchUp>();
  const measured: { readonly length: Micros; readonly bytes: number }[] = [];
  const down = new Set<NodeId>();
  /** By fault: the nodes that it cuts off. */
  const cutOff = new Map<number, readonly NodeId[]>();

  const begin = (node: NodeId, since: Micros): void => {
    if (open.has(node) || down.has(node) || [...cutOff.values()].some((nodes) => nodes.includes(node))) return;
    const missed = missedBy(node);
    if (missed !== undefined) open.set(node, { since, missed, hasTransfer: false });
  };
  const record = ({ since, missed }: CatchUp, time: Micros): void => {
    if (time >= period.start) measured.push({ length: time - since, bytes: missed.bytes });
  };
  const look = (time: Micros): void => {
    if (open.size === 0 || time > period.end) return;
    for (const [node, catchUp] of open) {
      if (!catchUp.missed.haveArrived()) continue;
      open.delete(node);
      if (catchUp.hasTransfer || time - catchUp.since > IN_FLIGHT) record(catchUp, time);
    }
  };

  watchProcesses(trace, name, ({ time, node, state, change }) => {
    if (time >= period.end || !voters.includes(node)) return;
    if (state === 'running') {
      down.delete(node);
      if (change !== 'start') begin(node, time);
    } else {
      down.add(node);
      open.delete(node);
    }
  });
  trace.subscribe('fault', ({ time, id, phase, nodes, effects }) => {
    if (time >= period.end || effects?.links === undefined) return;
    if (phase === 'end') {
      cutOff.delete(id);
      // Both sides of a link have missed writes.
      for (const node of voters) begin(node, time);
    } else if (hasAnyEffect(effects, MAKES_UNREACHABLE)) {
      cutOff.set(id, nodes);
      for (const node of nodes) open.delete(node);
    }
  });
  trace.subscribe('protocol', ({ service, time, node, event }) => {
    if (service !== name || (event.type !== 'catch-up' && event.type !== 'caught-up')) return;
    const catchUp = open.get(nodeOf?.(event.peer) ?? node);
    if (catchUp !== undefined) catchUp.hasTransfer = true;
    look(time);
  });
  trace.subscribe('operation', ({ time }) => look(time));

  return () => {
    for (const catchUp of open.values()) record(catchUp, period.end);
    if (measured.length === 0) return {};
    return {
      catchUpBytes: mean(measured.map(({ bytes }) => bytes)),
      catchUpSeconds: toSeconds(mean(measured.map(({ length }) => length))),
      ...(open.size > 0 && { isCatchingUp: true }),
    };
  };
};
