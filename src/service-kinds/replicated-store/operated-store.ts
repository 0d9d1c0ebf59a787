/** Applies admin operations to the replicas of a store. `schedule-operations.ts` decides when. */
import type { LogPosition } from '../../algorithms/consensus/consensus.ts';
import { finalization } from '../../algorithms/consensus/versions/mixed-versions.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { endangersQuorum } from './reconfiguration/endangers-quorum.ts';
import type { ReplicaSet, StoreContext } from './replica-set.ts';
import type { OperatedStore } from './schedule-operations.ts';

export function operatedStore(context: StoreContext, replicas: ReplicaSet): OperatedStore {
  const { cluster, spec, versions } = context;
  return {
    leader: () => replicas.leaderConsensus(),
    refuses(change) {
      const status = spec.strictReconfiguration && replicas.leaderConsensus()?.status();
      if (status === undefined) return false;
      const connected = replicas.connectedToLeader();
      return endangersQuorum(change, status, (replica) => {
        const node = cluster.nodeOf(replica);
        return connected.includes(node) ? replicas.on(node)?.status().lastIndex : undefined;
      });
    },
    transferLeadership(to) {
      const leader = replicas.leaderConsensus();
      leader?.transferLeadership(to);
      const successor = replicas.at(replicas.processes.indexOf(to));
      if (successor === undefined || !('takeOver' in successor)) return leader !== undefined;
      successor.takeOver?.();
      return true;
    },
    processOn: (node) => replicas.processOn(node),
    restart(node, version) {
      if (version !== undefined) versions?.install(node, version);
      if (!cluster.isUp(node) && !replicas.halted.has(node)) return;
      cluster.stop(node);
      cluster.restart(node);
    },
    finalize: createFinalizer(context, replicas),
  };
}

/** The returned function proposes to finalize a version, once per term, if all replicas have it. It returns whether that is done. */
function createFinalizer(
  { cluster, kernel, trace, spec, versions }: StoreContext,
  replicas: ReplicaSet,
): OperatedStore['finalize'] {
  if (versions === undefined) return () => true;
  const { nodes, processes } = replicas;
  const willRun = (process: ProcessId, i: number): string =>
    cluster.processAt(process) === undefined ? versions.installed(nodes[i]) : versions.runs(nodes[i]);
  let lastProposal: LogPosition | undefined;
  return (version) => {
    const leader = replicas.leaderConsensus();
    if (leader === undefined) return false;
    const { versions: seen, term } = leader.status();
    if (seen !== undefined && versions.isAtLeast(seen.finalized, version)) {
      trace.publish({ kind: 'upgrade', time: kernel.now, service: spec.name, version, change: 'finalized' });
      return true;
    }
    const isEverywhere = processes.every((process, i) => versions.isAtLeast(willRun(process, i), version));
    if (!isEverywhere || lastProposal?.term === term) return false;
    const proposal = leader.propose(finalization(version));
    if (proposal.status === 'accepted') lastProposal = proposal.position;
    return false;
  };
}
