/** Describes in one line what a replica is waiting for, to diagnose a cluster that makes no progress. */
import type { ProcessId } from '../../environment.ts';
import { votesOfAll } from '../votes.ts';
import { configurationAt, configurationInForce, mayCampaign } from './membership.ts';
import { lastAssigned } from './phase2.ts';
import { isPhase1Quorum, phase1Size, phase2Size, votesWith } from './quorum.ts';
import type { Leadership, Paxos } from './state.ts';

/** Gives the name of a process. */
type Name = (process: ProcessId) => string;

export function blockedReason(paxos: Paxos, name: Name = String): string | undefined {
  const { state } = paxos;
  if (state.halted) return 'nothing: it has halted';
  if (state.installing !== undefined) return `the disk, to install the snapshot at slot ${state.installing.index}`;
  if (state.leadership !== undefined) return leaderAwaits(paxos, state.leadership, name);
  if (state.role === 'pre-candidate') return promises(paxos, name, 'pre-promises above', state.prePromises);
  if (state.phase1 !== undefined) return candidateAwaits(paxos, name);
  if (state.leader === undefined) {
    return mayCampaign(paxos) ? 'a leader, or its election timeout' : 'a leader: it has no vote';
  }
  if (state.commitIndex < state.heardCommit) {
    return `slots ${state.commitIndex + 1} to ${state.heardCommit}, which are chosen, from ${name(state.leader)}`;
  }
  return undefined;
}

function promises({ state, options }: Paxos, name: Name, what: string, from: ReadonlySet<ProcessId>): string {
  const { membership } = configurationInForce(state);
  const missing = membership.voters.filter((id) => !from.has(id));
  const has = votesWith(membership, (id) => from.has(id));
  const needed = phase1Size(votesOfAll(membership, membership.voters), options);
  return `${what} ballot ${state.ballot}: has ${has} of ${needed}, not ${missing.map(name).join(', ')}`;
}

function candidateAwaits(paxos: Paxos, name: Name): string {
  const { state } = paxos;
  const phase1 = state.phase1!;
  if (state.askedAt === undefined) return promises(paxos, name, 'promises of', phase1.promises);
  return `slots ${state.commitIndex + 1} to ${phase1.sourceCommit}, which are chosen, from ${phase1.source === undefined ? 'another replica' : name(phase1.source)}`;
}

function leaderAwaits(paxos: Paxos, leadership: Leadership, name: Name): string | undefined {
  const { state, options } = paxos;
  const next = state.commitIndex + 1;
  if (lastAssigned(leadership) < next) {
    if (leadership.transfer !== undefined) return `${name(leadership.transfer.to)}, to take over`;
    return leadership.reads.length === 0 ? undefined : `answers to heartbeat round ${leadership.round}`;
  }
  const { membership } = configurationAt(state, next);
  const { voters } = membership;
  if (leadership.nextSlot === next) {
    const { promises: promised } = leadership.phase1;
    if (!isPhase1Quorum(membership, options, (id) => promised.has(id))) {
      return promises(paxos, name, 'promises of', promised);
    }
    return `voters ${voters.map(name).join(', ')} to learn all before slot ${next}`;
  }
  const { acceptors: accepted = [], votes = 0 } = leadership.commanders.get(next) ?? {};
  const missing = voters.filter((id) => !accepted.includes(id));
  return `slot ${next} to be accepted: has ${votes} of ${phase2Size(votesOfAll(membership, voters), options)}, not ${missing.map(name).join(', ')}`;
}
