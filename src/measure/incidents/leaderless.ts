/**
 * What stands in the way of writes to a service without a leader: whoever is asked carries them out, if enough others can be
 * reached. In this order:
 * - `too few replicas`: no running replica is in contact with as many, itself included, as a write may need;
 * - `partition`: some are, and another one is cut off from them, which its callers find out when nothing comes;
 * - `replica down`: one does not run, so that those who ask it have to turn to another.
 *
 * Changes at one instant are taken together, as in `leadership.ts`.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Cause } from './causes.ts';
import type { Condition, LeadershipLog } from './leadership.ts';
import { createVoters, type VotersOptions } from './voters.ts';

export interface LeaderlessOptions extends VotersOptions {
  /** Replicas in contact with one another that every write finds what it needs among. */
  readonly needed: number;
  /** Replaces `needed` where it matters which replicas are reached: `count` of each of these groups. */
  readonly writeQuorums?: readonly { readonly among: readonly NodeId[]; readonly count: number }[];
  /** Client machines whose contact with the replicas is to be followed. */
  readonly machines: ReadonlySet<NodeId>;
}

export function watchLeaderless(trace: Trace, options: LeaderlessOptions): LeadershipLog {
  const { voters: replicas, needed, writeQuorums, machines } = options;
  const voters = createVoters(options);
  const conditions: Condition[] = [];
  const cuts = new Map<NodeId, Condition[]>();
  let dirty: Micros | undefined;

  const note = (list: Condition[], time: Micros, cause: Cause | undefined): void => {
    if (list.at(-1)?.cause !== cause) list.push({ time, cause });
  };

  /** Of a pool any server is enough, and it may have thousands: who reaches whom is looked at as far as it matters. */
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

  const conditionNow = (): Cause | undefined => {
    const running = replicas.filter((node) => voters.standstill(node) === undefined);
    const served = running.filter((node) => hasEnough(node, running));
    if (served.length === 0) return 'too few replicas';
    if (served.length < running.length) return 'partition';
    return running.length < replicas.length ? 'replica down' : undefined;
  };

  const settle = (time: Micros): void => {
    if (dirty === undefined || time <= dirty) return;
    note(conditions, dirty, conditionNow());
    for (const machine of machines) {
      const cut = replicas.some((node) => voters.standstill(node) === undefined && !voters.inContact(machine, node));
      note(
        getOrCreate(cuts, machine, (): Condition[] => []),
        dirty,
        cut ? 'partition' : undefined,
      );
    }
    dirty = undefined;
  };

  trace.subscribe('node', (observation) => {
    settle(observation.time);
    voters.node(observation);
    dirty = observation.time;
  });
  trace.subscribe('fault', ({ time }) => {
    settle(time);
    dirty = time;
  });
  trace.subscribe('operation', ({ time }) => settle(time));

  return { episodes: [], conditions, cuts, voters: new Set(replicas), finish: () => settle(Number.POSITIVE_INFINITY) };
}
