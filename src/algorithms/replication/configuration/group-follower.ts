/** A follower's part of the group protocol: it acknowledges beacons, and starts a failover when they stop. */
import type { ProcessId } from '../../environment.ts';
import type { GroupMessageOf } from './group-contract.ts';
import type { GroupView } from './group-view.ts';

/** Starts a failover if the leader is silent. Otherwise repeats an operator's request to the leader. */
export function follow(group: GroupView): void {
  const { state, options } = group;
  const silent = group.leaderSilence() >= options.failureTimeout;
  if (silent && (group.mayFailOver() || state.wantsToLead)) failOver(group);
  else if (state.wantsToLead && options.forcedSwitchover) group.propose([group.self, ...otherFollowers(group)]);
  else if (state.wantsToLead) group.send(group.first()!, { kind: 'group/hand-over', epoch: group.epoch() });
  else if (state.leaves) group.send(group.first()!, { kind: 'group/leave', epoch: group.epoch() });
}

/** The acknowledgement grants the leader a lease: this follower joins no failover for one failure timeout. */
export function acknowledgeBeacon(group: GroupView, from: ProcessId, beacon: GroupMessageOf<'group/beacon'>): void {
  const { state } = group;
  const { configuration, sentAt, committed } = beacon;
  if (!group.obeys(from, configuration.term)) return;
  state.beaconAt = group.environment.now();
  state.grantedUntil = state.beaconAt + group.options.failureTimeout;
  state.positions = undefined;
  state.inquirers.clear();
  group.send(from, { kind: 'group/heard', epoch: configuration.epoch, sentAt });
  group.member.leaderCommitted?.(committed);
}

/** Before an orderly stop, a follower gives up its member lease and asks to be removed, as in Kafka's controlled shutdown. */
export function announceStop(group: GroupView): void {
  const leader = group.first();
  if (leader === undefined) return;
  if (group.options.memberLeases)
    group.send(group.addresses.configurationService, { kind: 'configuration/release', term: group.term() });
  group.send(leader, { kind: 'group/stopping' });
}

/** One round of a failover: proposes successors from the replies to the previous round, and asks the other followers again. */
export function failOver(group: GroupView): void {
  const { state } = group;
  const epoch = group.epoch();
  if (state.abandonedEpoch < epoch) {
    const silence = group.leaderSilence();
    group.environment.observe({ type: 'suspect', term: group.term(), reason: 'election-timeout', silence });
  }
  state.abandonedEpoch = epoch;
  const peers = otherFollowers(group);
  const isSuccessor = group.member.fixedSuccessor?.(group.members()) === group.self;
  if (state.positions !== undefined || isSuccessor || peers.length === 0) proposeSuccessors(group);
  state.positions = new Map();
  for (const peer of peers) group.send(peer, { kind: 'group/inquire', epoch });
  for (const inquirer of state.inquirers) reportPosition(group, inquirer);
  state.inquirers.clear();
}

/** A follower replies only once the lease that it granted to the leader has ended. */
export function handleInquiry(group: GroupView, from: ProcessId, { epoch }: GroupMessageOf<'group/inquire'>): void {
  // The empty log of a blank member says nothing about what it has acknowledged.
  if (epoch !== group.epoch() || group.isFirst() || group.state.lostDisk) return;
  if (group.leaderSilence() < group.options.failureTimeout) {
    group.state.inquirers.add(from);
  } else {
    group.state.abandonedEpoch = epoch;
    reportPosition(group, from);
  }
}

function reportPosition(group: GroupView, inquirer: ProcessId): void {
  if (group.member.isPositionReliable?.() === false) return;
  group.send(inquirer, { kind: 'group/position', epoch: group.epoch(), position: group.member.position() });
}

export function handlePosition(group: GroupView, from: ProcessId, message: GroupMessageOf<'group/position'>): void {
  const { positions } = group.state;
  if (message.epoch !== group.epoch() || positions === undefined) return;
  positions.set(from, message.position);
  if (positions.size === otherFollowers(group).length) proposeSuccessors(group);
}

function proposeSuccessors(group: GroupView): void {
  const { self, state, member } = group;
  if (member.isPositionReliable?.() === false) return;
  const positions = new Map([[self, member.position()], ...(state.positions ?? [])]);
  const members = member.successors(positions, state.wantsToLead ? self : undefined);
  if (members !== undefined) group.propose(members);
}

const otherFollowers = (group: GroupView): ProcessId[] =>
  group.membersBut(group.first()).filter((each) => each !== group.self);
