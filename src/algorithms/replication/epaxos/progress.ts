/**
 * Replicas that may differ exchange progress reports at each tick. The reports also tell a lost message from a queued one, which no
 * timeout can. A report has the number of its sender's tick, and echoes the last number from its receiver. It waits for the same disks
 * and links as all other messages. So once a peer has *confirmed* a tick by its echo, each earlier request has been answered or is lost.
 */

import { exceeds, include } from './instances.ts';
import type { ProgressReport } from './messages.ts';
import { type EpaxosPeer, type EpaxosReplica, isSilent, peerAt, send, transmit } from './replica.ts';

export function sendProgress(replica: EpaxosReplica, peer: EpaxosPeer, kind: ProgressReport['kind']): void {
  const { instances, tick, notInFlight } = replica;
  send(replica, peer.row, {
    kind,
    committed: instances.committed.slice(),
    highest: instances.highest.slice(),
    notInFlight,
    tick,
    echo: peer.echo,
    isDeaf: isSilent(replica, peer),
  });
}

/** An idle store sends nothing. */
export function askForProgress(replica: EpaxosReplica): void {
  const { committed, highest } = replica.instances;
  for (const peer of replica.peers) {
    const theirs = peer.committed;
    const mayDiffer = theirs === undefined || exceeds(highest, committed) || exceeds(committed, theirs);
    if (!mayDiffer && peer.unansweredSince === undefined) continue;
    peer.unansweredSince ??= replica.environment.now();
    sendProgress(replica, peer, 'epaxos/progress');
  }
}

/** At each tick. While its reports wait for a backlog of writes, this replica must not seem silent, nor expect replies to them. */
export function announceBacklog(replica: EpaxosReplica): void {
  const { heartbeatInterval } = replica.options;
  if (!replica.journal.hasBacklog(heartbeatInterval)) return;
  for (const peer of replica.peers) {
    if (peer.unansweredSince !== undefined) peer.unansweredSince += heartbeatInterval;
    transmit(replica, peer.row, { kind: 'epaxos/busy' });
  }
}

export function onProgress(replica: EpaxosReplica, from: number, report: ProgressReport): void {
  const peer = peerAt(replica, from);
  peer.isDeaf = report.isDeaf;
  peer.committed = report.committed;
  peer.notInFlight = report.notInFlight;
  peer.echo = report.tick;
  if (report.echo > peer.confirmed && report.echo <= replica.tick) peer.confirmed = report.echo;
  include(replica.instances.highest, report.highest);
  if (report.kind === 'epaxos/progress') sendProgress(replica, peer, 'epaxos/progress-ok');
}

/** Messages pass in both directions, however slowly. */
export const isReachable = (replica: EpaxosReplica, peer: EpaxosPeer): boolean =>
  !peer.isDeaf && !isSilent(replica, peer);

/** Whether a request from before `tick`, or its reply, may still arrive. */
export const mayBeQueued = (replica: EpaxosReplica, peer: EpaxosPeer, tick: number): boolean =>
  peer.confirmed < tick && isReachable(replica, peer);

/**
 * The tick that a peer must confirm before a request that is sent now is repeated. The pause is half the time since the `first` attempt,
 * and one timeout at most. That limits the copies of a request that the peer ignores.
 */
export function nextRepeat({ tick, options }: EpaxosReplica, first: number): number {
  return tick + Math.floor(Math.min((tick - first) / 2, options.recoveryTimeout.min / options.heartbeatInterval));
}
