/**
 * A replica of a scheme with a log answers reads from that log, and acknowledges only writes that are in it. This holds where reads may be stale or dirty, and where
 * failovers may lose writes, so it checks the options that linearizability does not.
 */

import { isOwnResponse, isStoreRequest } from '../../../algorithms/client-library/store-messages.ts';
import type { LogPosition } from '../../../algorithms/consensus/consensus.ts';
import type { ProcessId } from '../../../algorithms/environment.ts';
import type { KeyValueCommand, Value } from '../../../algorithms/state-machine/key-value-command.ts';
import { deepEqual } from '../../../core/deep-equal.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { CheckedService } from '../checked-service.ts';
import type { Invariant, InvariantContext } from '../invariant.ts';
import { lastIndexOf } from '../replica-log.ts';

const CALLS_MAX = 16_384;

export const replicaReads: Invariant = {
  name: 'replica-reads',
  statement:
    'A replica answers a read with the latest committed value in its own log, or with a newer uncommitted one if the replication settings allow that.',
  source: 'van Renesse & Schneider, Chain Replication, OSDI ’04, §5.2; Terrace & Freedman, CRAQ, ATC ’09, §2.4',
  cost: 'logs',
  appliesTo: ({ services }) => services.some(({ versionsAhead }) => versionsAhead !== undefined),
  watch(trace, context) {
    for (const service of context.system.services) watchStore(trace, service, context);
  },
};

function watchStore(
  trace: Pick<Trace, 'subscribe'>,
  service: CheckedService,
  { logTree, replicas, nodeName, report }: InvariantContext,
): void {
  const { name, versionsAhead, nodeOfReplica, appliedOn } = service;
  if (versionsAhead === undefined) return;
  const tree = logTree(service);
  const commands = new Map<string, KeyValueCommand>();

  /** Undefined if the log is not known well enough. */
  const allowedValues = (process: ProcessId, applied: number, key: string): Value[] | undefined => {
    const committed = tree.entryOf(process, applied);
    const replica = replicas().of(process);
    if (committed === undefined || replica === undefined) return undefined;
    const values = [tree.valueAfter(committed, key)];
    for (let index = applied + 1; index <= lastIndexOf(replica.log) && values.length <= versionsAhead; index++) {
      const entry = tree.entryOf(process, index);
      if (entry === undefined) return undefined;
      if (entry.command?.key === key) values.push(entry.value);
    }
    return values;
  };

  const checkRead = (process: ProcessId, node: NodeId, key: string, value: Value): string | undefined => {
    const applied = appliedOn?.(node);
    const allowed = applied === undefined ? undefined : allowedValues(process, applied, key);
    if (allowed === undefined || allowed.some((each) => deepEqual(each, value))) return undefined;
    const log = `its log, committed up to ${applied}, gives ${allowed.map((each) => JSON.stringify(each)).join(' or ')}`;
    return `answered a read of ${key} with ${JSON.stringify(value)}, but ${log}`;
  };
  const checkWrite = ({ op, key, value }: KeyValueCommand, position: LogPosition | undefined): string | undefined => {
    const logged = position && tree.find(position.index, position.term)?.command;
    const isOther = logged !== undefined && !deepEqual([logged.op, logged.key, logged.value], [op, key, value]);
    return position === undefined || isOther ? `acknowledged a ${op} of ${key} without a log entry for it` : undefined;
  };

  trace.subscribe('message', ({ time, type, from, to, fromNode, message }) => {
    if (type === 'deliver' && isStoreRequest(message)) {
      commands.set(`${from}/${message.operation}`, message.command);
      if (commands.size > CALLS_MAX) commands.delete(commands.keys().next().value as string);
    }
    if (type !== 'send' || !isOwnResponse(message) || message.answer.status !== 'ok') return;
    const command = commands.get(`${to}/${message.operation}`);
    if (command === undefined || nodeOfReplica?.(from) === undefined) return;
    const { value, position } = message.answer;
    const problem =
      command.op === 'read' ? checkRead(from, fromNode, command.key, value) : checkWrite(command, position);
    if (problem !== undefined) report(time, `${name}: ${nodeName(fromNode)} ${problem}`, { keys: [command.key] });
  });
}
