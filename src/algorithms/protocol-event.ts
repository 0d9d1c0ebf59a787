/**
 * The events that an algorithm reports to its observers. Low-rate events only: applied entries go through
 * `StateMachine.apply`.
 */
import type { Micros } from '../core/time.ts';
import type { ProcessId } from './environment.ts';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader' | 'learner';

export interface Membership {
  readonly voters: readonly ProcessId[];
  /** During joint consensus the outgoing voters, else empty. */
  readonly outgoing: readonly ProcessId[];
  readonly learners: readonly ProcessId[];
  /** The votes of members that may not have exactly one. Absent: one each. */
  readonly votes?: Readonly<Record<ProcessId, number>>;
}

export type ProtocolEvent =
  /**
   * `term` stands for the ballot or view in other protocols. `leader` is the process that this one believes to be the
   * leader, if any.
   */
  | {
      readonly type: 'role';
      readonly role: Role;
      readonly term: number;
      readonly leader?: ProcessId;
      /** The leader has stepped down because it could not renew its lease with the configuration service. */
      readonly demoted?: true;
    }
  /** The failure detector of this process gave up on the leader (an election timeout, a lost quorum). */
  | {
      readonly type: 'suspect';
      readonly term: number;
      readonly reason: 'election-timeout' | 'check-quorum';
      /**
       * How long, on its own clock, the replica had not heard from the leader or, as the leader, from a majority.
       * Absent if it never had.
       */
      readonly silence?: Micros;
    }
  | { readonly type: 'vote'; readonly term: number; readonly candidate: ProcessId; readonly granted: boolean }
  /**
   * A replica promises `proposer` to accept nothing from a term (ballot) below `term`. In Raft this is a vote,
   * including a vote for itself. Report it when the promise is sent, by which time it must be durable.
   */
  | { readonly type: 'promise'; readonly term: number; readonly proposer: ProcessId }
  /** A round of voting ended without a winner and the candidate starts over. `rival`: another candidate, if it knows of one. */
  | { readonly type: 'split-vote'; readonly term: number; readonly rival?: ProcessId }
  /**
   * Report a configuration when it is appended, truncated or committed, and all that apply at the start of an
   * incarnation.
   */
  | {
      readonly type: 'membership';
      readonly index: number;
      readonly membership: Membership;
      readonly committed: boolean;
      /** For slots: earlier values have reserved the slots up to this one for the previous voters. */
      readonly reserved?: number;
    }
  | {
      readonly type: 'snapshot';
      readonly action: 'taken' | 'sent' | 'installed';
      readonly index: number;
      readonly term: number;
      readonly peer?: ProcessId;
    }
  /**
   * For schemes without consensus on the log: the new leader continues from its own log up to `index`, and later
   * entries are discarded.
   */
  | { readonly type: 'takeover'; readonly term: number; readonly index: number }
  /**
   * A lagging replica has caught up. `bytes`: the data sent to it since it came back. `took`: the time that this took.
   */
  | { readonly type: 'caught-up'; readonly peer: ProcessId; readonly bytes: number; readonly took: Micros }
  /**
   * A transfer to a lagging replica begins or is repeated. It ends with `caught-up`, or is `cancelled` if it had nothing to send.
   * `repaired`: the replica has received keys from anti-entropy or read repair, and may still lack others.
   * `needed`: the replica stays a member, but is not up to date until `caught-up` or `cancelled`.
   */
  | {
      readonly type: 'catch-up';
      readonly peer: ProcessId;
      readonly phase: 'started' | 'cancelled' | 'repaired' | 'needed';
    }
  | { readonly type: 'transfer'; readonly to: ProcessId; readonly phase: 'started' | 'sent' | 'aborted' }
  | { readonly type: 'truncated'; readonly from: number; readonly term: number }
  | { readonly type: 'compacted'; readonly index: number }
  | {
      readonly type: 'recovered';
      readonly integrity: 'clean' | 'torn' | 'corrupt';
      readonly term: number;
      readonly lastIndex: number;
      /**
       * The replica's vote in `term`, or null for none. Absent if the protocol does not store votes separately from
       * terms.
       */
      readonly votedFor?: ProcessId | null;
    };
