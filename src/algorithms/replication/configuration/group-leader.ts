/** The leader's part of the group protocol: beacons, the removal of silent members, and leadership transfer. */
import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import type { GroupMessageOf } from './group-contract.ts';
import { EVICTION_SHARE, type GroupView, PATIENT_TIMEOUTS } from './group-view.ts';

/** Sends a round of beacons, and proposes to go on without the members that are silent, lag, have stopped or want to leave. */
export function lead(group: GroupView): void {
  const { state, member } = group;
  const { configuration } = state;
  const peers = group.others();
  const sentAt = group.environment.now();
  // The beacons of a leader that hears nothing would keep the followers from replacing it.
  if (group.hearsNothing()) return;
  for (const peer of peers) {
    group.send(peer, { kind: 'group/beacon', configuration, sentAt, committed: member.committed() });
  }
  const timeout = silenceMax(group);
  const watchedSince = (peer: ProcessId): Micros => Math.max(state.firstSince, state.watchedSince.get(peer) ?? 0);
  const dropped = peers.filter(
    (peer) =>
      state.leavers.has(peer) ||
      state.stopped.has(peer) ||
      member.lags?.(peer) ||
      Math.min(group.silence(peer), sentAt - watchedSince(peer)) > timeout,
  );
  const staying = configuration.members.filter((each) => !dropped.includes(each));
  if (!group.leads()) {
    // After a restart, the first member does not know yet which updates the others have.
    group.propose(member.canShrinkTo === undefined ? staying : configuration.members);
  } else if (dropped.length > 0) {
    if (member.canShrinkTo?.(staying) === false) return;
    state.proposedSubsets.set(staying.join(), staying);
    group.propose(staying);
  } else {
    completeTransfer(group);
  }
}

function silenceMax(group: GroupView): Micros {
  const { failureTimeout, keepSilentFor } = group.options;
  const isPatient = group.needsNoLease() && group.member.waitsForEach?.() === false;
  return isPatient ? Math.max(PATIENT_TIMEOUTS * failureTimeout, keepSilentFor) : EVICTION_SHARE * failureTimeout;
}

/** An acknowledged beacon extends the leader's lease from the time at which the beacon was sent. */
export function handleHeard(group: GroupView, from: ProcessId, { epoch, sentAt }: GroupMessageOf<'group/heard'>): void {
  const { heardAt, stopped } = group.state;
  stopped.delete(from);
  if (epoch === group.epoch()) heardAt.set(from, Math.max(sentAt, heardAt.get(from) ?? sentAt));
  else noteOutdatedReply(group, from);
}

/**
 * A reply to a beacon of an earlier epoch grants no lease, but shows that the member is alive. Without this, each new epoch would
 * make the members look silent for two round trips.
 */
export function noteOutdatedReply(group: GroupView, from: ProcessId): void {
  if (group.members().includes(from)) group.state.watchedSince.set(from, group.environment.now());
}

/** Commits may be waiting for the stopped peer, so its removal does not wait for the next heartbeat. */
export function handleStopping(group: GroupView, from: ProcessId): void {
  if (!group.leads() || !group.others().includes(from)) return;
  group.state.stopped.add(from);
  lead(group);
}

export function beginTransfer(group: GroupView, transferee: ProcessId): void {
  const { state } = group;
  // A pending removal would win the next epoch, and the leader would have stopped serving in vain. The transferee asks again.
  if (state.leavers.size > 0 && state.proposedSubsets.size > 0) return;
  if (state.transferee !== transferee)
    group.environment.observe({ type: 'transfer', to: transferee, phase: 'started' });
  state.transferee = transferee;
  completeTransfer(group);
}

/** Once the transferee has caught up, the leader stops acting and proposes the transferee as the first member. */
export function completeTransfer(group: GroupView): void {
  const { state } = group;
  const { transferee } = state;
  if (transferee === undefined || !group.leads()) return;
  if (!group.members().includes(transferee) || !group.member.hasEverything(transferee)) return;
  state.passiveUpTo = group.epoch();
  state.transferUntil = group.environment.now() + group.options.heartbeatInterval;
  group.propose([transferee, ...group.membersBut(transferee)]);
}

/** Before an orderly stop, the leader gives up its leases. The followers then start a failover at once. */
export function resign(group: GroupView): void {
  if (!group.holdsLease()) return;
  const term = group.term();
  if (group.options.memberLeases)
    group.send(group.addresses.configurationService, { kind: 'configuration/release', term });
  for (const peer of group.membersBut(group.self)) group.send(peer, { kind: 'group/resign', term });
}
