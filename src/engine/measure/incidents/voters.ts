/**
 * The voters of one service: who runs, who is in contact with whom, and whether they are enough. Consensus needs a
 * majority; a replication scheme states its own need.
 *
 * Membership is the one in force, which in Raft is the last one appended: an uncommitted one counts until it is rolled
 * back or a later one is committed in its place. During joint consensus both majorities are needed. A voter whose node
 * is not known yet, since its process never said anything, is taken to run and to be in contact.
 */

import type { ProcessId } from '../../../algorithms/environment.ts';
import type { ProtocolEvent } from '../../../algorithms/protocol-event.ts';
import type { MembersNeeded } from '../../../algorithms/replication/replication.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ProcessObservation } from '../../kernel/observations/process-state.ts';

export interface VotersOptions {
  readonly service: string;
  /** Nodes of the voters at boot. */
  readonly voters: readonly NodeId[];
  /** How many votes the replica on a node has; absent: one each. */
  readonly votes?: (node: NodeId) => number;
  /** Replaces the majority rule: see `ReplicationScheme.membersNeeded`. */
  readonly membersNeeded?: (members: number) => MembersNeeded;
  /** Whether a message sent now from one node to the other could arrive; absent: always. */
  readonly connected?: (from: NodeId, to: NodeId) => boolean;
}

/** Why a node does not run. */
export type DownReason = 'crash' | 'stop' | 'halt' | 'pause';

export interface Voters {
  process(observation: ProcessObservation): void;
  /** A process on `node` spoke; answers whether it is news that it is there. */
  heard(process: ProcessId, node: NodeId): boolean;
  /** Undefined until the process has been heard. */
  nodeOf(process: ProcessId): NodeId | undefined;
  /** Takes in a membership; answers whether it is now in force. */
  membership(process: ProcessId, event: MembershipEvent): boolean;
  downReason(node: NodeId): DownReason | undefined;
  /** Both ways; a node is in contact with itself. */
  inContact(a: NodeId, b: NodeId): boolean;
  /** The node runs and is in contact with a majority, of which every voter `counts`. */
  hasMajority(node: NodeId, counts?: (voter: NodeId) => boolean): boolean;
  /** The node runs and is in contact with enough voters to serve as the leader. */
  canLead(node: NodeId): boolean;
  /** Some voter is in contact with enough others to become the leader and serve. */
  hasQuorum(): boolean;
  /** Whether a change is in progress, or `node` was removed. */
  changing(node: NodeId): boolean;
  /** Incoming and outgoing ones whose node is known. */
  nodes(): ReadonlySet<NodeId>;
}

type MembershipEvent = Extract<ProtocolEvent, { type: 'membership' }>;

const UNKNOWN_NODE: NodeId = -1;

export function noteProcess(down: Map<NodeId, DownReason>, { node, state, change }: ProcessObservation): void {
  if (state === 'running') down.delete(node);
  else down.set(node, change as DownReason);
}

export function createVoters(options: VotersOptions): Voters {
  const { voters: atBoot, votes, membersNeeded, connected } = options;
  const down = new Map<NodeId, DownReason>();
  const nodeOf = new Map<ProcessId, NodeId>();
  let inForce: (MembershipEvent & { readonly saidBy: ProcessId }) | undefined;
  let lastCommitted = -1;

  const nodesOf = (processes: readonly ProcessId[]): NodeId[] =>
    processes.map((process) => nodeOf.get(process) ?? UNKNOWN_NODE);
  const incoming = (): readonly NodeId[] => (inForce === undefined ? atBoot : nodesOf(inForce.membership.voters));
  const outgoing = (): readonly NodeId[] => (inForce === undefined ? [] : nodesOf(inForce.membership.outgoing));
  const known = (): NodeId[] => [...incoming(), ...outgoing()].filter((node) => node !== UNKNOWN_NODE);

  const runs = (node: NodeId): boolean => !down.has(node);
  const inContact = (a: NodeId, b: NodeId): boolean =>
    a === b || b === UNKNOWN_NODE || (runs(b) && (connected === undefined || (connected(a, b) && connected(b, a))));
  const votesOf = (group: readonly NodeId[]): number =>
    votes === undefined ? group.length : group.reduce((sum, node) => sum + votes(node), 0);
  const majorityOf = (node: NodeId, group: readonly NodeId[], counts: (voter: NodeId) => boolean): boolean =>
    group.length === 0 ||
    votesOf(group.filter((other) => counts(other) && inContact(node, other))) * 2 > votesOf(group);
  const hasMajority = (node: NodeId, counts: (voter: NodeId) => boolean = () => true): boolean =>
    runs(node) && majorityOf(node, incoming(), counts) && majorityOf(node, outgoing(), counts);
  const reached = (node: NodeId): NodeId[] => (runs(node) ? incoming().filter((other) => inContact(node, other)) : []);
  const canLead = (node: NodeId): boolean => {
    if (membersNeeded === undefined) return hasMajority(node);
    const others = incoming().filter((other) => other !== node && runs(other));
    // A leader that is cut off from all running members is isolated until it has dropped them, or they have replaced it.
    const isIsolated = others.length > 0 && !others.some((other) => inContact(node, other));
    return !isIsolated && reached(node).length >= membersNeeded(incoming().length).toServe;
  };
  const canTakeOver = (node: NodeId): boolean => {
    if (membersNeeded === undefined) return hasMajority(node);
    const { toServe, toFailOver } = membersNeeded(incoming().length);
    return reached(node).length >= Math.max(toServe, toFailOver);
  };

  return {
    process: (observation) => noteProcess(down, observation),
    nodeOf: (process) => nodeOf.get(process),
    heard(process, node) {
      if (nodeOf.has(process)) return false;
      nodeOf.set(process, node);
      return true;
    },
    membership(process, event) {
      const { index, committed } = event;
      const rolledBack = inForce?.committed === false && inForce.saidBy === process && index < inForce.index;
      const superseded = committed ? index <= lastCommitted : inForce !== undefined && index <= inForce.index;
      if (superseded && !rolledBack) return false;
      if (committed) lastCommitted = Math.max(lastCommitted, index);
      inForce = { ...event, saidBy: process };
      return true;
    },
    downReason: (node) => down.get(node),
    inContact,
    hasMajority,
    canLead,
    hasQuorum: () => known().some(canTakeOver),
    // The membership at boot, at index 0, is not a change.
    changing: (node) =>
      inForce !== undefined && ((!inForce.committed && inForce.index > 0) || !incoming().includes(node)),
    nodes: () => new Set(known()),
  };
}
