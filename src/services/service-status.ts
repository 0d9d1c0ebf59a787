/** What the playground shows of a service on one node. */

import type { ProcessId } from '../algorithms/environment.ts';
import type { Role } from '../algorithms/protocol-event.ts';
import type { NodeId } from '../kernel/observation.ts';

/** What a machine does for one service. */
export interface ServiceStatus {
  readonly service: string;
  /** A role, or what else there is to say of it: `ready`, `draining`, `runs tasks`. */
  readonly state: Role | (string & {});
  /** Term, ballot, epoch or fencing token; 0 where nothing is counted. */
  readonly term: number;
  /** What its protocol calls that. Absent: a term. */
  readonly epoch?: 'ballot';
  /** Requests at a server of a pool, tasks of an executor. Absent for replicas. */
  readonly load?: number;
  /** Whom it takes for the leader. */
  readonly leader?: string;
  /** It has a vote in the configuration that it knows. Absent where nobody votes. */
  readonly votes?: boolean;
  readonly committed?: number;
  readonly applied?: number;
  /** Keys that this server was the last to serve, numbered from 0, where there are few: who goes where. */
  readonly keys?: readonly number[];
  /** The end of its log. Absent where copies are kept without one. */
  readonly log?: readonly LogCell[];
  /** What has to come before it can go on; absent for nothing. */
  readonly waits?: string;
}

export interface LogCell {
  readonly index: number;
  readonly term: number;
  /** `k1=3`; empty for entries of the protocol's own. */
  readonly text: string;
}

/** What the playground knows from the trace. */
export interface ObservedState {
  /** The last entries of a replica's log. */
  readonly logs: { endOf(process: ProcessId): readonly LogCell[] | undefined };
  /** The same array as long as nothing changes. */
  keys(service: string, node: NodeId): readonly number[] | undefined;
  /** The number of tasks that run on the node. */
  tasks(service: string, node: NodeId): number;
  /** The role and the fencing token that a worker reported last. */
  role(service: string, node: NodeId): { readonly role: string; readonly term: number } | undefined;
}
