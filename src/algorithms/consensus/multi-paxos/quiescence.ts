/**
 * Quiescence: only heartbeats and their responses are exchanged, and that stays so while they arrive in time. The
 * simulator relies on this to skip idle time.
 */
import { leastCommonMultiple } from '../../../core/least-common-multiple.ts';
import type { ProcessId } from '../../environment.ts';
import type { Quiescence } from '../consensus.ts';
import { OUTSIDER } from '../replica-state.ts';
import { allMembers, isChanging, lastConfiguration } from './membership.ts';
import { lastAssigned } from './phase2.ts';
import type { Leadership, Paxos } from './state.ts';

export function quiescenceOf(paxos: Paxos, alive: (process: ProcessId) => boolean): Quiescence | undefined {
  const { state, options } = paxos;
  if (isOutsider(paxos)) return OUTSIDER;
  const { commitIndex, appliedIndex, lastInBallot, durable, heardCommit, leadership } = state;
  const caughtUp = appliedIndex === commitIndex && durable === commitIndex && heardCommit === commitIndex;
  if (state.halted || !caughtUp || lastInBallot > commitIndex || isBusy(paxos)) return undefined;
  if (state.leader === undefined || isChanging(state)) return undefined;
  if (state.role !== 'follower' && state.role !== 'learner' && state.role !== 'leader') return undefined;
  if (leadership !== undefined && !isLeaderIdle(paxos, leadership, alive)) return undefined;
  const timers = [options.heartbeatInterval];
  if (options.checkQuorum) timers.push(options.electionTimeout.min);
  // The preference timer keeps running, to detect the return of a preferred leader.
  if (state.role === 'leader' && betterLeaders(paxos).length > 0) timers.push(options.leaderPreferenceDelay);
  return {
    period: timers.reduce(leastCommonMultiple),
    keepAliveInterval: options.heartbeatInterval,
    // The first tick may come at once.
    toleratedSilence: options.electionTimeout.min - options.electionTick,
    readsAppend: options.readMode === 'log',
  };
}

/** Whether the replica has disk work pending or is catching up. */
const isBusy = ({ state }: Paxos): boolean =>
  state.syncs.length + state.deferred.length > 0 ||
  state.operations !== state.durableOperations ||
  state.saving !== undefined ||
  state.installing !== undefined ||
  state.receiving !== undefined ||
  state.askedAt !== undefined;

/** Whether the replica is in no active configuration, and so neither receives nor sends. */
const isOutsider = ({ state, environment }: Paxos): boolean =>
  state.role === 'follower' && !state.halted && !allMembers(state).includes(environment.self);

const betterLeaders = (paxos: Paxos): readonly ProcessId[] =>
  paxos.betterLeaders(lastConfiguration(paxos.state).membership.voters);

function isLeaderIdle(paxos: Paxos, leadership: Leadership, alive: (process: ProcessId) => boolean): boolean {
  const { reads, logReads, transfer, flushArmed, peers, phase1 } = leadership;
  const { commitIndex } = paxos.state;
  if (reads.length + logReads.length > 0 || transfer !== undefined || flushArmed) return false;
  if (lastAssigned(leadership) > commitIndex || phase1.recovered > commitIndex) return false;
  // The leader may be about to transfer its leadership.
  if (leadership.preferred !== undefined || betterLeaders(paxos).some(alive)) return false;
  return [...peers.values()].every(
    (peer) =>
      !alive(peer.id) ||
      (peer.commit === commitIndex && peer.sentCommit === commitIndex && peer.inflight.length === 0 && !peer.silent),
  );
}
