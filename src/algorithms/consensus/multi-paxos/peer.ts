/** A leader's state for one other replica, including the proposals in flight to it. */
import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';

export interface Peer {
  readonly id: ProcessId;
  /** The next slot to send. */
  next: number;
  /** Unanswered accept requests, oldest first: the slots of each, and when it was sent. */
  readonly inflight: { readonly first: number; readonly last: number; readonly sentAt: Micros }[];
  /** The last slot of its latest acknowledgement. */
  acknowledged: number;
  /** When gaps were last resent. Only the response to a later message shows that they are still there. */
  resentAt: Micros;
  /** The last search for gaps that have opened since then: when it was made, and the slot before which it ended. */
  searched: { readonly at: Micros; readonly end: number } | undefined;
  /** Its last learn request that was answered, and when. */
  taught: { readonly commit: number; readonly offset: number; readonly at: Micros } | undefined;
  /** The connection broke: nothing is sent until it answers again. */
  silent: boolean;
  /** The peer's last report, see `Accepted`. These values never decrease. */
  commit: number;
  durable: number;
  /** The commit index that it was last told. */
  sentCommit: number;
  /** The peer has responded since the last quorum check. */
  recentlyActive: boolean;
  /** The latest heartbeat round that it answered, and when that round was sent on the leader's clock. */
  ackedRound: number;
  ackedRoundAt: Micros;
}

export const createPeer = (id: ProcessId, next: number): Peer => ({
  id,
  next,
  inflight: [],
  acknowledged: next - 1,
  resentAt: Number.NEGATIVE_INFINITY,
  searched: undefined,
  taught: undefined,
  silent: false,
  commit: 0,
  durable: 0,
  sentCommit: 0,
  // A newcomer gets until the next quorum check to answer.
  recentlyActive: true,
  ackedRound: 0,
  ackedRoundAt: Number.NEGATIVE_INFINITY,
});

/** Records a response from the peer. A stale message does not lower its indexes. */
export function hearPeer(peer: Peer, commit: number, durable: number): void {
  peer.recentlyActive = true;
  peer.silent = false;
  peer.commit = Math.max(peer.commit, commit);
  peer.durable = Math.max(peer.durable, durable);
}
