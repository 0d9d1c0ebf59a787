/**
 * How long a store had nothing to fall back on, and what it took to have it again. A copy counts while its machine runs and it
 * belongs to the store, that is, has everything. Where replicas do not leave the store when they fail, each that runs counts, and
 * what is told is of the keys that have lost most copies.
 */

import type { ProcessId } from '../../../algorithms/environment.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { hasEnded, watchProcesses } from '../../kernel/observations/process-state.ts';
import { sum } from '../aggregate-runs.ts';
import type { StoreWatch } from './watch-stores.ts';

/** An unfinished transfer to a lagging replica. */
interface Transfer {
  /** The node that reports it. */
  readonly node: NodeId;
  readonly peer: ProcessId;
  readonly firstAttemptAt: Micros;
  readonly lastAttemptAt: Micros;
}

export const watchRedundancy: StoreWatch = (trace, store) => {
  const { name, voters, copies = voters.length, replicaSets, period } = store;
  const down = new Set<NodeId>();
  const nodeOf = new Map<ProcessId, NodeId>();
  const inPeriod = (time: Micros): Micros => Math.min(Math.max(time, period.start), period.end);
  /** Replicas that belong to the store, by the latest configuration; undefined until there is one. */
  let members: readonly ProcessId[] | undefined;
  /** The members that their leader reports as not up to date. */
  const behind = new Set<ProcessId>();
  let epoch = -1;
  let since: Micros = period.start;
  let isSingle = copies <= 1;
  let single = 0;
  const caughtUp = { count: 0, bytes: 0, time: 0 };

  /** When each running node was last restarted or freed of a fault. */
  const returned = new Map<NodeId, Micros>();
  /** The nodes that have returned, and have not caught up since. */
  const awaited = new Set<NodeId>();
  /** By reporting process and peer. */
  const transfers = new Map<string, Transfer>();

  const copiesNow = (): number => {
    const runs = (node: NodeId | undefined): boolean => node === undefined || !down.has(node);
    if (members !== undefined)
      return members.filter((member) => runs(nodeOf.get(member)) && !behind.has(member)).length;
    if (replicaSets !== undefined)
      return replicaSets.reduce((least, set) => Math.min(least, set.filter(runs).length), copies);
    return copies - voters.filter((node) => !runs(node)).length;
  };
  const look = (time: Micros): void => {
    const now = inPeriod(time);
    if (isSingle) single += now - since;
    since = now;
    isSingle = copiesNow() <= 1;
  };

  watchProcesses(trace, name, ({ time, node, state, change }) => {
    if (!voters.includes(node)) return;
    if (change === 'restart' || change === 'resume') awaited.add(node);
    // A paused replica keeps its copy and its transfers.
    if (change === 'pause' || change === 'resume') return;
    if (hasEnded(state)) down.add(node);
    else down.delete(node);
    for (const [key, transfer] of transfers) {
      if (transfer.node === node || store.nodeOf?.(transfer.peer) === node) transfers.delete(key);
    }
    if (change === 'restart') returned.set(node, time);
    look(time);
  });
  trace.subscribe('fault', ({ time, phase, nodes }) => {
    for (const node of nodes) {
      if (phase === 'start') returned.delete(node);
      else {
        returned.set(node, time);
        awaited.add(node);
      }
    }
  });
  trace.subscribe('protocol', ({ service, time, process, node, event }) => {
    if (service !== name) return;
    nodeOf.set(process, node);
    if (store.left !== undefined && (event.type === 'catch-up' || event.type === 'caught-up')) {
      // A leaderless store also repairs single lost or late messages in this way, although no replica was away.
      const receiver = store.nodeOf?.(event.peer) ?? node;
      if (!awaited.has(receiver) && !transfers.has(`${process} ${event.peer}`)) return;
      if (event.type === 'caught-up') awaited.delete(receiver);
    }
    if (event.type === 'takeover' || event.type === 'catch-up' || event.type === 'caught-up') {
      if (event.type === 'takeover') behind.clear();
      else if (event.type === 'catch-up' && event.phase === 'needed') behind.add(event.peer);
      else behind.delete(event.peer);
      if (members !== undefined) look(time);
    }
    if (event.type === 'membership' && event.index > epoch) {
      epoch = event.index;
      members = event.membership.voters;
      for (const member of behind) if (!members.includes(member)) behind.delete(member);
      look(time);
    } else if (event.type === 'catch-up' && time <= period.end) {
      const { peer, phase } = event;
      const key = `${process} ${peer}`;
      const firstAttemptAt = transfers.get(key)?.firstAttemptAt ?? time;
      const isPeerDown = down.has(store.nodeOf?.(peer) ?? node);
      if (phase === 'started' && !isPeerDown) transfers.set(key, { node, peer, firstAttemptAt, lastAttemptAt: time });
      else transfers.delete(key);
    } else if (event.type === 'caught-up' && time <= period.end) {
      const key = `${process} ${event.peer}`;
      const { firstAttemptAt = 0, lastAttemptAt = 0 } = transfers.get(key) ?? {};
      transfers.delete(key);
      if (time < period.start) return;
      caughtUp.count++;
      caughtUp.bytes += event.bytes;
      caughtUp.time += lastAttemptAt - firstAttemptAt + event.took;
    }
  });

  return () => {
    look(period.end);
    const { count, bytes, time } = caughtUp;
    const unfinished = voters
      .filter(
        (node) => !down.has(node) && members?.every((member) => nodeOf.get(member) !== node || behind.has(member)),
      )
      .map((node) => period.end - (returned.get(node) ?? period.end))
      .concat([...transfers.values()].map(({ firstAttemptAt }) => period.end - firstAttemptAt))
      .filter((length) => length > 0);
    const all = count + unfinished.length;
    return {
      singleCopySeconds: toSeconds(single),
      ...(count === 0 ? {} : { catchUpBytes: bytes / count }),
      ...(all > 0 && { catchUpSeconds: toSeconds((time + sum(unfinished)) / all) }),
      ...(unfinished.length > 0 && { isCatchingUp: true }),
    };
  };
};
