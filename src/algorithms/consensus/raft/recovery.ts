/** Starts an incarnation: from empty state at the first boot, or from the disk's records after a restart. */
import type { Recovered } from '../../environment.ts';
import { drawElectionTimeout, restartElectionTimeout } from '../timers.ts';
import { type LogEntry, lastIndex } from './log.ts';
import { currentMembership, isVoter } from './membership.ts';
import { type RaftRecord, recover, tellLog } from './persistence.ts';
import { halt } from './roles.ts';
import type { Raft } from './state.ts';

export function recoverReplica(raft: Raft, recovered: Recovered<RaftRecord>): void {
  const { state, environment } = raft;
  const { records, integrity } = recovered;
  state.startedAt = environment.now();
  const { configurations, damage } = recover(state, records);
  // With damaged records, the state read so far is incomplete and is not reported.
  if (damage === undefined && (records.length > 0 || integrity !== 'clean')) {
    const { term, log, votedFor = null } = state;
    environment.observe({ type: 'recovered', integrity, term, lastIndex: lastIndex(log), votedFor });
  }
  // A torn tail was never acknowledged. Earlier records were, so the replica must not continue without them (as in etcd
  // after a bad CRC).
  if (integrity === 'corrupt') halt(raft, 'the log on disk is corrupt before its end');
  else if (damage !== undefined) halt(raft, `the log on disk is inconsistent: ${damage}`);
  else beginIncarnation(raft, configurations);
}

/** `recorded`: the entries of the log that carry a configuration. */
function beginIncarnation(raft: Raft, recorded: readonly LogEntry[]): void {
  const { state, environment, machine, options } = raft;
  const { snapshot, configurations, log } = state;
  if (snapshot !== undefined) {
    configurations[0] = { index: snapshot.index, membership: snapshot.membership };
    state.commitIndex = snapshot.index;
    state.appliedIndex = snapshot.index;
    machine.restore(snapshot.data, { index: snapshot.index, term: snapshot.term });
  }
  for (const { index, membership } of recorded) {
    if (membership !== undefined && index > state.commitIndex) configurations.push({ index, membership });
  }
  tellLog(raft);
  for (const { index, membership } of configurations) {
    environment.observe({ type: 'membership', index, membership, committed: index <= state.commitIndex });
  }
  state.stableIndex = lastIndex(log);
  state.matchedIndex = state.commitIndex;
  // A leader may hold a lease that an earlier incarnation of this replica granted (§6.4.1). An empty disk does not
  // prove a first boot, because heartbeats are answered before anything is durable.
  if (options.readMode === 'lease') state.lastContact = environment.now();

  const membership = currentMembership(state);
  const learner = !isVoter(membership, environment.self) && membership.learners.includes(environment.self);
  state.role = learner ? 'learner' : 'follower';
  environment.observe({ type: 'role', role: state.role, term: state.term });
  drawElectionTimeout(raft);
  restartElectionTimeout(raft);
}
