/**
 * What an acknowledgement means in a scheme that may lose writes in a failover. Even an asynchronous primary keeps an
 * acknowledged write through its own restart, and a semi-synchronous one waits for its backups until its timeout, but no longer.
 */
import { isOwnResponse } from '../../../algorithms/client-library/store-messages.ts';
import type { ProcessId } from '../../../algorithms/environment.ts';
import type { LogMessage } from '../../../algorithms/replication/log-messages.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { CheckedService } from '../checked-service.ts';
import type { Invariant, InvariantContext } from '../invariant.ts';
import { holds } from '../replica-log.ts';
import { watchTimers } from '../watch-timers.ts';

/** The timeout runs on the primary's clock, which may be fast. */
const CLOCK_MARGIN = 0.9;

export const acknowledgedCopies: Invariant = {
  name: 'acknowledged-copies',
  statement:
    "An acknowledged write is on the primary's disk, and on as many backup replicas as the primary is configured to wait for. If the primary has a timeout for that wait and it has passed, its own disk is enough.",
  source: 'Lin et al., PacificA, Microsoft Research 2008, §2.2; MySQL 8: rpl_semi_sync_source_timeout',
  cost: 'logs',
  appliesTo: ({ services }) => services.some(({ acknowledgement }) => acknowledgement !== undefined),
  watch(trace, context) {
    for (const service of context.system.services) {
      watchStore(trace, service, context);
      watchDeadlines(trace, service, context);
    }
  },
};

function watchStore(
  trace: Pick<Trace, 'subscribe'>,
  service: CheckedService,
  { logTree, replicas, nodeName, report }: InvariantContext,
): void {
  const { name, acknowledgement, nodeOfReplica } = service;
  if (acknowledgement === undefined) return;
  const tree = logTree(service);
  const timedOutTerms = new Set<number>();
  /** A primary that has timed out does not wait in its next term either, unless another replica leads in between. */
  const timedOutPrimaries = new Set<ProcessId>();
  /** The last write that each replica has acknowledged, until the replica follows another term. */
  const latest = new Map<ProcessId, { readonly index: number; readonly term: number }>();
  const badDisks = new Set<NodeId>();

  trace.subscribe('message', ({ time, type, from, fromNode, message }) => {
    if (type !== 'send' || !isOwnResponse(message) || nodeOfReplica?.(from) === undefined) return;
    const position = 'position' in message.answer ? message.answer.position : undefined;
    if (position === undefined) return;
    latest.set(from, position);
    const entry = tree.find(position.index, position.term);
    // Without the entry it is not known whether this write has timed out.
    if (entry === undefined || time - entry.createdAt >= CLOCK_MARGIN * acknowledgement.timeout) {
      timedOutTerms.add(position.term);
      timedOutPrimaries.add(from);
    } else if (entry.holders.size < acknowledgement.copies && !timedOutTerms.has(position.term)) {
      const when = `after ${toSeconds(time - entry.createdAt)} s`;
      const copies = `${entry.holders.size} of ${acknowledgement.copies} copies`;
      report(time, `${name}: ${nodeName(fromNode)} acknowledged index ${position.index} ${when} with ${copies}`, {
        indexes: [position.index],
      });
    }
  });
  trace.subscribe('fault', ({ losesData, nodes }) => {
    if (losesData) for (const node of nodes) badDisks.add(node);
  });
  trace.subscribe('protocol', ({ time, process, node, event }) => {
    if (event.type !== 'role') return;
    if (event.leader !== process) timedOutPrimaries.delete(process);
    else if (timedOutPrimaries.has(process)) timedOutTerms.add(event.term);
    const position = latest.get(process);
    if (position === undefined) return;
    const log = replicas().of(process)?.log;
    const isLost = log !== undefined && !holds(log, position.index, position.term) && !badDisks.has(node);
    if (isLost)
      report(time, `${name}: ${nodeName(node)} has lost index ${position.index}, which it had acknowledged`, {
        indexes: [position.index],
      });
    if (isLost || event.term !== position.term) latest.delete(process);
  });
}

interface Primary {
  /** The last index that it has shipped. */
  shipped: number;
  /** The batches that it has shipped and not committed, oldest first, with the last index of each. */
  waiting: { readonly index: number; readonly since: Micros }[];
}

/** See `Guarantees.commitsWithin`. Counting from the shipment leaves out the time of the primary's own disk. */
function watchDeadlines(
  trace: Pick<Trace, 'subscribe'>,
  { name, commitsWithin, nodeOfReplica, drift = 0 }: CheckedService,
  { nodeName, report }: InvariantContext,
): void {
  if (commitsWithin === undefined) return;
  const timers = watchTimers(trace, drift);
  const primaries = new Map<ProcessId, Primary>();
  const checkOldest = (primary: Primary, node: NodeId, time: Micros): void => {
    const oldest = primary.waiting.at(0);
    if (oldest === undefined || !timers.isLate(node, oldest.since, time, commitsWithin)) return;
    primary.waiting = [];
    const waited = `has waited ${toSeconds(time - oldest.since)} s for backups to acknowledge index ${oldest.index}`;
    report(time, `${name}: ${nodeName(node)} ${waited}, with a timeout of ${toSeconds(commitsWithin)} s`, {
      indexes: [oldest.index],
    });
  };

  trace.subscribe('protocol', ({ service, process, event }) => {
    if (service !== name || event.type !== 'role') return;
    if (event.role === 'leader') primaries.set(process, { shipped: 0, waiting: [] });
    else primaries.delete(process);
  });
  trace.subscribe('node', ({ node, change }) => {
    if (change === 'pause' || change === 'resume') return;
    for (const process of primaries.keys()) if (nodeOfReplica?.(process) === node) primaries.delete(process);
  });
  trace.subscribe('message', ({ time, type, from, fromNode, message }) => {
    const primary = type === 'send' ? primaries.get(from) : undefined;
    if (primary === undefined) return;
    checkOldest(primary, fromNode, time);
    const sent = message as LogMessage;
    if (sent.kind !== 'log/append') return;
    const index = sent.updates.at(-1)?.index ?? 0;
    if (index <= Math.max(primary.shipped, sent.committed)) return;
    primary.shipped = index;
    primary.waiting.push({ index, since: time });
  });
  trace.subscribe('log', ({ time, process, node, change, index }) => {
    const primary = change === 'commit' ? primaries.get(process) : undefined;
    if (primary === undefined) return;
    checkOldest(primary, node, time);
    while (primary.waiting.length > 0 && primary.waiting[0].index <= index) primary.waiting.shift();
  });
}
