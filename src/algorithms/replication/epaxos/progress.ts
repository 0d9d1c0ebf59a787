/**
 * Replicas that may differ exchange progress reports at each tick. The reports also tell a lost message from a queued one, which no
 * timeout can. A report has the number of its sender's tick, and echoes the last number from its receiver. It waits for the same disks
 * and links as all other messages. So once a peer has *confirmed* a tick by its echo, each earlier request has been answered or is lost.
 */
import type { Micros } from '../../../core/time.ts';
import { BACKOFF_MAX } from './backoff.ts';
import { exceeds, include } from './instances.ts';
import type { ProgressReport } from './messages.ts';
import { type EpaxosPeer, type EpaxosReplica, isSilent, peerAt, send } from './replica.ts';

/** A large message that a report has overtaken. Datagrams do that on a full link, so more large messages may be queued. */
export interface Overtaken {
  readonly tick: number;
  readonly bytes: number;
  readonly arrivedAt: Micros;
}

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

export function onProgress(replica: EpaxosReplica, from: number, report: ProgressReport): void {
  const peer = peerAt(replica, from);
  peer.tick = report.tick;
  peer.isDeaf = report.isDeaf;
  if (peer.overtaken === undefined) applyReport(replica, peer, report);
  else {
    peer.held.push({ report, arrivedAt: replica.environment.now() });
    releaseReports(replica, peer);
  }
  if (report.kind === 'epaxos/progress') sendProgress(replica, peer, 'epaxos/progress-ok');
}

function applyReport(replica: EpaxosReplica, peer: EpaxosPeer, report: ProgressReport): void {
  peer.committed = report.committed;
  peer.notInFlight = report.notInFlight;
  peer.echo = report.tick;
  if (report.echo > peer.confirmed && report.echo <= replica.tick) peer.confirmed = report.echo;
  include(replica.instances.highest, report.highest);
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

/** Only messages of similar sizes keep their order, so a much smaller one says nothing about the queue. */
export function noteLargeMessage(replica: EpaxosReplica, peer: EpaxosPeer, tick: number, bytes: number): void {
  if (2 * bytes < (peer.overtaken?.bytes ?? 0)) return;
  peer.overtaken = tick < peer.tick ? { tick, bytes, arrivedAt: replica.environment.now() } : undefined;
  releaseReports(replica, peer);
}

/** Restores the order: a report takes effect after a large message that was sent later, or after a timeout without any. */
export function releaseReports(replica: EpaxosReplica, peer: EpaxosPeer): void {
  const now = replica.environment.now();
  const timeout = replica.options.recoveryTimeout.max;
  if (peer.overtaken && now - peer.overtaken.arrivedAt >= BACKOFF_MAX * timeout) peer.overtaken = undefined;
  const { held, overtaken } = peer;
  while (held.length > 0) {
    const [{ report, arrivedAt }] = held;
    if (overtaken && report.tick >= overtaken.tick && now - Math.max(arrivedAt, overtaken.arrivedAt) < timeout) return;
    held.shift();
    applyReport(replica, peer, report);
  }
}
