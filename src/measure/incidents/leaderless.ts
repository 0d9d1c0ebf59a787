/**
 * What stands in the way of writes to a service without a leader: any replica executes them, if enough others can be
 * reached. In this order:
 * - `too few replicas`: no running replica is in contact with as many, itself included, as a write may need;
 * - `partition`: some are, and another one is cut off from them, which its callers find out when nothing comes;
 * - `replica down`: one does not run, so that callers that ask it have to turn to another.
 *
 * Changes at one instant are taken together, as in `leadership.ts`.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { type Condition, deferChanges, degradedBy, type Health, type HealthLog, setCondition } from './health.ts';
import { createVoters, type VotersOptions } from './voters.ts';

export interface LeaderlessOptions extends VotersOptions {
  /** Replicas in contact with one another that every write finds what it needs among. */
  readonly needed: number;
  /** Replaces `needed` where it matters which replicas are reached: `count` of each of these groups. */
  readonly writeQuorums?: readonly { readonly among: readonly NodeId[]; readonly count: number }[];
  /** Client machines whose contact with the replicas is to be followed. */
  readonly machines: ReadonlySet<NodeId>;
}

export function watchLeaderless(trace: Trace, options: LeaderlessOptions): HealthLog {
  const { service: name, voters: replicas, needed, writeQuorums, machines } = options;
  const voters = createVoters(options);
  const conditions: Condition[] = [];
  const cuts = new Map<NodeId, Condition[]>();

  const hasEnough = (node: NodeId, running: readonly NodeId[]): boolean => {
    if (writeQuorums !== undefined) {
      const reached = new Set(running.filter((other) => voters.inContact(node, other)));
      return writeQuorums.every(({ among, count }) => among.filter((other) => reached.has(other)).length >= count);
    }
    let missing = needed - 1;
    for (const other of running) {
      if (missing <= 0) break;
      if (other !== node && voters.inContact(node, other)) missing--;
    }
    return missing <= 0;
  };

  const healthNow = (): Health => {
    const running = replicas.filter((node) => voters.standstill(node) === undefined);
    const served = running.filter((node) => hasEnough(node, running));
    if (served.length === 0) return { state: 'down', cause: 'too few replicas' };
    if (served.length < running.length) return degradedBy('partition');
    return degradedBy(running.length < replicas.length ? 'replica down' : undefined);
  };

  const { settle, changeAt } = deferChanges((time) => {
    setCondition(conditions, { time, ...healthNow() });
    for (const machine of machines) {
      const isCut = replicas.some((node) => voters.standstill(node) === undefined && !voters.inContact(machine, node));
      const ofMachine = getOrCreate(cuts, machine, (): Condition[] => []);
      setCondition(ofMachine, { time, ...degradedBy(isCut ? 'partition' : undefined) });
    }
  });

  trace.subscribe('node', (observation) => {
    changeAt(observation.time);
    voters.node(observation);
  });
  trace.subscribe('fault', ({ time }) => changeAt(time));
  trace.subscribe('operation', ({ time }) => settle(time));

  return { name, conditions, cuts, nodes: new Set(replicas), settle, isInferred: true };
}
