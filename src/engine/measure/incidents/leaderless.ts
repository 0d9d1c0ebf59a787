/**
 * What stands in the way of writes to a service without a leader: any replica executes them, if enough others can be
 * reached. In this order:
 * - `too few replicas`: no running replica is in contact with as many, itself included, as a write may need;
 * - `partition`: some are, and another one is cut off from them, which its callers find out when nothing comes;
 * - `replica down`: one does not run, so that callers that ask it have to turn to another.
 *
 * Where stand-ins count for a limited time, the health also changes when that time is over. If that is so for only some
 * coordinators, the service is degraded by `too few replicas`.
 *
 * Changes at one instant are taken together, as in `leadership.ts`.
 */

import type { LateWriteQuorums, WriteQuorum } from '../../../algorithms/replication/replication.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { watchProcesses } from '../../kernel/observations/process-state.ts';
import type { Trace } from '../../kernel/trace.ts';
import { type Condition, deferChanges, degradedBy, type Health, type HealthLog, setCondition } from './health.ts';
import { LostContacts } from './lost-contacts.ts';
import { createVoters, type VotersOptions } from './voters.ts';

export interface LeaderlessOptions extends VotersOptions {
  /** Replicas in contact with one another that every write finds what it needs among. */
  readonly needed: number;
  /** Replaces `needed` where it matters which replicas are reached: `count` of each of these groups. */
  readonly writeQuorums?: readonly WriteQuorum[];
  /** Needed as well; by node. */
  readonly lateWriteQuorums?: LateWriteQuorums;
  /** Client machines whose contact with the replicas is to be followed. */
  readonly machines: ReadonlySet<NodeId>;
}

const areMet = (quorums: readonly WriteQuorum[], counts: (node: NodeId) => boolean): boolean =>
  quorums.every(({ among, count }) => among.filter(counts).length >= count);

export function watchLeaderless(trace: Trace, options: LeaderlessOptions): HealthLog {
  const { service: name, voters: replicas, needed, writeQuorums, lateWriteQuorums: late, machines } = options;
  const voters = createVoters(options);
  const conditions: Condition[] = [];
  const cuts = new Map<NodeId, Condition[]>();
  const lost = late && new LostContacts(replicas, late.after);

  const hasEnough = (node: NodeId, running: readonly NodeId[]): boolean => {
    if (late !== undefined && !areMet(late.quorums, (other) => !lost?.isExpired(node, other))) return false;
    if (writeQuorums !== undefined) {
      const reached = new Set(running.filter((other) => voters.inContact(node, other)));
      return areMet(writeQuorums, (other) => reached.has(other));
    }
    let missing = needed - 1;
    for (const other of running) {
      if (missing <= 0) break;
      if (other !== node && voters.inContact(node, other)) missing--;
    }
    return missing <= 0;
  };

  const healthNow = (): Health => {
    const running = replicas.filter((node) => voters.downReason(node) === undefined);
    const served = running.filter((node) => hasEnough(node, running));
    if (served.length === 0) return { state: 'down', cause: 'too few replicas' };
    if (served.length < running.length) {
      // Replicas that all reach one another differ only in how long they have missed the others.
      const isSplit = running.some((node) => running.some((other) => !voters.inContact(node, other)));
      return degradedBy(isSplit ? 'partition' : 'too few replicas');
    }
    return degradedBy(running.length < replicas.length ? 'replica down' : undefined);
  };

  const changes = deferChanges((time) => {
    lost?.update(time, voters);
    setCondition(conditions, { time, ...healthNow() });
    for (const machine of machines) {
      const isCut = replicas.some((node) => voters.downReason(node) === undefined && !voters.inContact(machine, node));
      const ofMachine = getOrCreate(cuts, machine, (): Condition[] => []);
      setCondition(ofMachine, { time, ...degradedBy(isCut ? 'partition' : undefined) });
    }
  });

  const settle = (now: Micros): void => {
    changes.settle(now);
    while (lost !== undefined && lost.nextExpiry < now) {
      changes.changeAt(lost.nextExpiry);
      changes.settle(now);
    }
  };
  const changeAt = (time: Micros): void => {
    settle(time);
    changes.changeAt(time);
  };

  // The machines of clients matter too.
  trace.subscribe('node', ({ time }) => changeAt(time));
  watchProcesses(trace, name, (observation) => {
    changeAt(observation.time);
    if (observation.change === 'restart') lost?.forget(observation.node);
    voters.process(observation);
  });
  trace.subscribe('fault', ({ time }) => changeAt(time));
  trace.subscribe('operation', ({ time }) => settle(time));

  return { name, conditions, cuts, nodes: new Set(replicas), settle, isInferred: true };
}
