/**
 * The state that each replica has reported: its role and term, the configurations that apply to it, and its log.
 * Invariants share it, and it already includes the current observation when they read it. It processes every entry of
 * every log, so only invariants with that cost should use it.
 *
 * State reported by an earlier incarnation remains until the next one replaces it, because a replica that is down still
 * has its disk.
 */
import type { ProcessId } from '../../algorithms/environment.ts';
import type { Membership, ProtocolEvent, Role } from '../../algorithms/protocol-event.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { LogObservation, NodeId } from '../kernel/observation.ts';
import { affectsProcess } from '../kernel/observations/node-change-scope.ts';
import type { Trace } from '../kernel/trace.ts';
import { append, createReplicaLog, lastIndexOf, type ReplicaLog, reset, truncate } from './replica-log.ts';

export interface Replica {
  readonly service: string;
  readonly process: ProcessId;
  readonly node: NodeId;
  /** Undefined while the replica is down and until it reports a role. */
  role: Role | undefined;
  term: number;
  /** The last committed configuration and the later ones in the log. The last one is in force. */
  configurations: KnownConfiguration[];
  readonly log: ReplicaLog;
  /** The replica will next report its log from the base, because it restarted or installed a snapshot. */
  tellsAnew: boolean;
  installed: { readonly index: number; readonly term: number } | undefined;
  /** The replica has reported something about its log. */
  toldLog: boolean;
  /**
   * The index at which the log ended when the disk was wiped. The replica is no longer required to hold those entries.
   */
  wipedUpTo: number;
}

export interface KnownConfiguration {
  readonly index: number;
  readonly membership: Membership;
}

export interface Replicas {
  of(process: ProcessId): Replica | undefined;
}

export function watchReplicas(trace: Pick<Trace, 'subscribe'>): Replicas {
  const replicas = new Map<ProcessId, Replica>();

  trace.subscribe('node', (observation) => {
    const { change } = observation;
    if (change === 'pause' || change === 'resume') return;
    for (const [process, replica] of replicas) {
      if (!affectsProcess(observation, process, replica.node)) continue;
      replica.role = undefined;
      if (change === 'wipe') replica.wipedUpTo = lastIndexOf(replica.log);
      else if (change === 'start' || change === 'restart') {
        replica.configurations = [];
        replica.tellsAnew = true;
      }
    }
  });
  trace.subscribe('protocol', ({ service, process, node, event }) => {
    // Sentinels report this too, and are no replicas.
    if (event.type === 'split-vote') return;
    const replica = getOrCreate(replicas, process, () => createReplica(service, process, node));
    if (event.type === 'role') {
      replica.role = event.role;
      replica.term = event.term;
    } else if (event.type === 'membership') noteMembership(replica, event);
    else if (event.type === 'snapshot' && event.action === 'installed') {
      replica.tellsAnew = true;
      replica.installed = event;
    }
  });
  trace.subscribe('log', ({ service, process, node, change, index, term }: LogObservation) => {
    if (change !== 'append' && change !== 'truncate') return;
    const replica = getOrCreate(replicas, process, () => createReplica(service, process, node));
    replica.toldLog = true;
    if (change === 'append') {
      append(replica.log, index, term);
      return;
    }
    dropConfigurations(replica, index);
    if (replica.tellsAnew)
      reset(replica.log, index - 1, replica.installed?.index === index - 1 ? replica.installed.term : undefined);
    else truncate(replica.log, index);
    replica.tellsAnew = false;
    replica.installed = undefined;
  });
  return { of: (process) => replicas.get(process) };
}

const createReplica = (service: string, process: ProcessId, node: NodeId): Replica => ({
  service,
  process,
  node,
  role: undefined,
  term: 0,
  configurations: [],
  log: createReplicaLog(),
  tellsAnew: false,
  installed: undefined,
  toldLog: false,
  wipedUpTo: 0,
});

/** A committed one ends the wait of those before it; one that is in the log already has only been told again. */
function noteMembership(replica: Replica, event: Extract<ProtocolEvent, { type: 'membership' }>): void {
  const { index, membership, committed } = event;
  const others = replica.configurations.filter((other) => (committed ? other.index > index : other.index < index));
  replica.configurations = committed ? [{ index, membership }, ...others] : [...others, { index, membership }];
}

function dropConfigurations(replica: Replica, from: number): void {
  replica.configurations = replica.configurations.filter(({ index }) => index < from);
}
