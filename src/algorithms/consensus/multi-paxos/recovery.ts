/** Starts an incarnation: from empty state at the first boot, or from the disk's records after a restart. */
import type { Recovered } from '../../environment.ts';
import { drawElectionTimeout, restartElectionTimeout } from '../timers.ts';
import { currentMembership, learnConfiguration, retireConfigurations } from './membership.ts';
import { type PaxosRecord, recover } from './persistence.ts';
import { followerRole, halt } from './roles.ts';
import { ballotAt, endOfRun, lastAcceptedIn, lastSlot, valueAt } from './slots.ts';
import type { Paxos } from './state.ts';

export function recoverReplica(paxos: Paxos, recovered: Recovered<PaxosRecord>): void {
  const { state, environment } = paxos;
  const { records, integrity } = recovered;
  state.startedAt = environment.now();
  const damage = recover(state, records);
  // With damaged records, the state read so far is incomplete and is not reported.
  if (damage === undefined && (records.length > 0 || integrity !== 'clean')) {
    environment.observe({ type: 'recovered', integrity, term: state.ballot, lastIndex: lastSlot(state.slots) });
  }
  // A torn tail was never acknowledged. Earlier records were, so the replica must not continue without them.
  if (integrity === 'corrupt') halt(paxos, 'the log on disk is corrupt before its end');
  else if (damage !== undefined) halt(paxos, `the log on disk is inconsistent: ${damage}`);
  else beginIncarnation(paxos);
}

function beginIncarnation(paxos: Paxos): void {
  const { state, environment, machine, options } = paxos;
  const { snapshot } = state;
  if (snapshot !== undefined) {
    state.configurations.splice(0, state.configurations.length, ...snapshot.configurations);
    state.appliedIndex = snapshot.index;
    state.reserved = snapshot.reserved ?? 0;
    machine.restore(snapshot.data, { index: snapshot.index, term: snapshot.origin });
  }
  reportLog(paxos);
  for (let slot = state.appliedIndex + 1; slot <= state.commitIndex; slot++) {
    const { membership, reserves = 0 } = valueAt(state.slots, slot)!;
    if (membership !== undefined) learnConfiguration(paxos, slot, membership);
    if (reserves > state.reserved) state.reserved = reserves;
  }
  retireConfigurations(paxos);
  state.received = endOfRun(state.slots, state.commitIndex, state.ballot);
  state.durable = state.received;
  state.lastInBallot = Math.max(state.commitIndex, lastAcceptedIn(state.slots, state.ballot));
  state.heardCommit = state.commitIndex;
  // An earlier incarnation has either reported this promise to observers or never sent it.
  state.toldPromise = state.ballot;
  // A leader may hold a lease that an earlier incarnation of this replica granted. An empty disk does not prove a first
  // boot, because heartbeats are answered before anything is durable.
  if (options.readMode === 'lease') state.lastContact = environment.now();

  state.role = followerRole(environment.self, currentMembership(state));
  environment.observe({ type: 'role', role: state.role, term: state.ballot });
  drawElectionTimeout(paxos);
  restartElectionTimeout(paxos);
}

/** Reports the recovered slots to the log observer. */
function reportLog({ state, log }: Paxos): void {
  if (log === undefined) return;
  const { slots, commitIndex } = state;
  for (let slot = slots.base + 1; slot <= lastSlot(slots); slot++) {
    const value = valueAt(slots, slot);
    if (value !== undefined) log.appended(slot, ballotAt(slots, slot), value.command);
  }
  if (commitIndex > 0) log.committed(commitIndex);
}
