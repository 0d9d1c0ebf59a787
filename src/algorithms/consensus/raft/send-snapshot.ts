/**
 * The leader's side of InstallSnapshot (Figure 13; dissertation §5.3): a follower that needs entries which are
 * compacted gets the snapshot, a chunk at a time, each sent when the one before is acknowledged.
 */

import { beginCatchUp, chunkTimeoutAfter } from '../catch-up.ts';
import { HEADER_BYTES, type InstallResponse } from './messages.ts';
import { becomeSnapshot, type Progress } from './progress.ts';
import type { Raft } from './state.ts';

/** Starts sending the latest snapshot. Returns false, without sending, if the follower is not known to be alive. */
export function beginSnapshot(raft: Raft, peer: Progress): boolean {
  const { snapshot } = raft.state;
  if (!peer.recentlyActive || snapshot === undefined) return false;
  becomeSnapshot(peer, snapshot);
  const { index, term } = snapshot;
  peer.chunkTimeout = raft.options.electionTimeout.min;
  beginCatchUp(raft.state.catchUps, peer.id, index, raft.environment.now());
  raft.environment.observe({ type: 'snapshot', action: 'sent', index, term, peer: peer.id });
  sendChunk(raft, peer);
  return true;
}

function sendChunk(raft: Raft, peer: Progress): void {
  const { state, environment, options } = raft;
  const { index, term: indexTerm, membership, data, bytes: total } = peer.sending!;
  const offset = peer.sentOffset;
  const length = Math.min(options.snapshotChunk, total - offset);
  const last = offset + length >= total;
  peer.sentInRound = state.leadership!.round;
  peer.chunkSentAt = environment.now();
  environment.send(
    peer.id,
    {
      kind: 'raft/install-snapshot',
      term: state.term,
      index,
      indexTerm,
      membership,
      offset,
      length,
      total,
      data: last ? data : undefined,
      sentAt: peer.chunkSentAt,
    },
    HEADER_BYTES + length,
  );
}

/** A chunk has arrived, or another than the one sent is due. Late answers about another snapshot say nothing. */
export function handleInstallResponse(raft: Raft, peer: Progress, answer: InstallResponse): void {
  const { snapshotChunk, electionTimeout } = raft.options;
  peer.recentlyActive = true;
  if (answer.sentAt !== undefined)
    peer.chunkTimeout = chunkTimeoutAfter(raft.environment.now() - answer.sentAt, snapshotChunk, electionTimeout.min);
  if (peer.mode !== 'snapshot' || peer.sending!.index !== answer.index || peer.sentOffset === answer.offset) return;
  peer.sentOffset = answer.offset;
  sendChunk(raft, peer);
}

/** The last chunk counts as lost if its response is overdue, although the follower has answered a later heartbeat. */
export function resendChunk(raft: Raft, peer: Progress): void {
  if (peer.ackedRound <= peer.sentInRound) return;
  if (raft.environment.now() - peer.chunkSentAt >= peer.chunkTimeout) sendChunk(raft, peer);
}
