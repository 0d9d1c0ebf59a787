/**
 * How one Sentinel agrees with the others that the leader is down, and on the Sentinel that replaces it.
 *
 * Source: Redis 7.0, src/sentinel.c, from `sentinelCheckObjectivelyDown` to `sentinelFailoverWaitPromotion`. A Sentinel that takes the
 * leader for down asks the others every second. Once `quorum` of them agree (ODOWN), it begins a new epoch and asks for their votes.
 * Each Sentinel gives one vote in an epoch, to the first candidate that asks. Candidates that start within a message delay of each other
 * have voted for themselves, and can split the vote. A Sentinel that has voted starts no failover for twice the failover timeout.
 *
 * Unlike in Redis, epochs count from 0 in each term of the group, and spread with the questions in place of periodic hello messages.
 * A vote is written to the disk, but the Sentinel does not wait for that.
 */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import { CONFIGURATION_BYTES } from './configuration.ts';

interface Vote {
  readonly epoch: number;
  readonly candidate: ProcessId;
}

/** Redis's `SENTINEL is-master-down-by-addr`, about the leader of `term`. */
interface Question {
  readonly kind: 'sentinel/ask';
  readonly term: number;
  readonly epoch: number;
  readonly wantsVote: boolean;
}

interface Opinion {
  readonly kind: 'sentinel/opinion';
  readonly term: number;
  readonly isDown: boolean;
  /** The sender's latest vote. */
  readonly vote: Vote | undefined;
}

export type SentinelMessage = Question | Opinion;

export interface SentinelElectionPlan {
  /** All Sentinels of the group, including this one. */
  readonly sentinels: readonly ProcessId[];
  /** How many of them must take the leader for down. */
  readonly quorum: number;
  /** Redis's `failover-timeout`. */
  readonly failoverTimeout: Micros;
}

/** The part of the state that is on the disk. */
export interface SentinelBallot {
  readonly term: number;
  readonly epoch: number;
  readonly vote: Vote | undefined;
}

interface Peer {
  opinion: Opinion | undefined;
  repliedAt: Micros;
  askedAt: Micros;
  /** The questions since its last reply. */
  unanswered: number;
}

/** A failover that this Sentinel has started. It takes one step at a tick. */
interface Attempt {
  readonly epoch: number;
  step: 'election' | 'selection' | 'promotion' | 'waiting';
  deadline: Micros;
}

/** The defaults and constants at the top of sentinel.c. */
export const FAILOVER_TIMEOUT: Micros = 180 * SECOND;
const ASK_PERIOD = SECOND;
const OPINION_LASTS = 5 * ASK_PERIOD;
const ELECTION_TIMEOUT = 10 * SECOND;
const DESYNC_MAX = SECOND;
/** Redis repeats a question at every tick until the reply arrives. After so many, which cover 200 ms, the peer is asked only once a period. */
const UNANSWERED_MAX = 4;

const NEVER = Number.NEGATIVE_INFINITY;
const BALLOT_SYNC = 0;

/** How many of `count` Sentinels must be running and connected for a failover. */
export const sentinelsNeeded = (count: number, quorum: number): number => Math.max(quorum, Math.floor(count / 2) + 1);

export class SentinelElection {
  private readonly environment: Environment<Message, unknown>;
  private readonly plan: SentinelElectionPlan;
  private readonly peers = new Map<ProcessId, Peer>();
  private ballot: SentinelBallot = { term: 0, epoch: 0, vote: undefined };
  private attempt: Attempt | undefined;
  /** This Sentinel starts no failover before then. */
  private nextAttemptAt: Micros = NEVER;

  constructor(environment: Environment<Message, unknown>, plan: SentinelElectionPlan) {
    this.environment = environment;
    this.plan = plan;
  }

  recover(ballot: SentinelBallot): void {
    this.ballot = ballot;
  }

  /** Redis forgets its wait only when another replica leads, and not when the same leader restarts. */
  beginTerm(term: number, hasNewLeader: boolean): void {
    if (term !== this.ballot.term) this.ballot = { term, epoch: 0, vote: undefined };
    if (hasNewLeader) this.nextAttemptAt = NEVER;
    this.attempt = undefined;
    for (const other of this.plan.sentinels) {
      if (other !== this.environment.self)
        this.peers.set(other, { opinion: undefined, repliedAt: NEVER, askedAt: NEVER, unanswered: 0 });
    }
  }

  hasAttempt(): boolean {
    return this.attempt !== undefined;
  }

  /** Whether an earlier vote keeps this Sentinel from starting a failover. */
  isHoldingOff(): boolean {
    return this.environment.now() < this.nextAttemptAt;
  }

  /** Whether this Sentinel has ordered a promotion, and still waits for it. */
  awaitsPromotion(): boolean {
    return this.attempt?.step === 'waiting';
  }

  /** `isDown`: this Sentinel's own opinion of the leader. */
  receive(from: ProcessId, message: SentinelMessage, isDown: boolean): void {
    const peer = this.peers.get(from);
    if (peer === undefined || message.term !== this.ballot.term) return;
    if (message.kind === 'sentinel/ask') {
      this.answer(from, message, isDown);
    } else {
      peer.opinion = message;
      peer.repliedAt = this.environment.now();
      peer.unanswered = 0;
    }
  }

  /** Returns whether this Sentinel has to order the promotion now. */
  tick(isDown: boolean): boolean {
    if (isDown && this.attempt === undefined && !this.isHoldingOff() && this.hasQuorum()) this.startAttempt();
    else if (isDown) for (const [id, peer] of this.peers) if (this.isQuestionDue(peer)) this.ask(id, peer);
    const orders = this.attempt?.step === 'promotion';
    if (this.attempt !== undefined) this.advance(this.attempt, isDown);
    return orders;
  }

  private answer(from: ProcessId, { term, epoch, wantsVote }: Question, isDown: boolean): void {
    if (epoch > this.ballot.epoch) this.ballot = { ...this.ballot, epoch };
    if (wantsVote && epoch === this.ballot.epoch && this.ballot.vote?.epoch !== epoch) this.vote(epoch, from);
    this.send(from, { kind: 'sentinel/opinion', term, isDown, vote: this.ballot.vote });
  }

  /** Returns the time from which the timeouts of the failover count. Its random part keeps the next attempts apart. */
  private vote(epoch: number, candidate: ProcessId): Micros {
    const { environment } = this;
    const startedAt = environment.now() + Math.floor(environment.random() * DESYNC_MAX);
    this.nextAttemptAt = startedAt + 2 * this.plan.failoverTimeout;
    this.ballot = { term: this.ballot.term, epoch, vote: { epoch, candidate } };
    environment.storage.rewrite([this.ballot], CONFIGURATION_BYTES);
    environment.storage.sync(BALLOT_SYNC);
    return startedAt;
  }

  private opinions(): Opinion[] {
    const since = this.environment.now() - OPINION_LASTS;
    return [...this.peers.values()].flatMap(({ opinion, repliedAt }) => (opinion && repliedAt >= since ? opinion : []));
  }

  private hasQuorum(): boolean {
    return 1 + this.opinions().filter(({ isDown }) => isDown).length >= this.plan.quorum;
  }

  private isQuestionDue({ repliedAt, askedAt, unanswered }: Peer): boolean {
    return this.environment.now() - (unanswered < UNANSWERED_MAX ? repliedAt : askedAt) >= ASK_PERIOD;
  }

  private ask(id: ProcessId, peer: Peer): void {
    const { term, epoch } = this.ballot;
    peer.askedAt = this.environment.now();
    peer.unanswered++;
    this.send(id, { kind: 'sentinel/ask', term, epoch, wantsVote: this.attempt?.epoch === epoch });
  }

  private startAttempt(): void {
    const epoch = this.ballot.epoch + 1;
    const startedAt = this.vote(epoch, this.environment.self);
    const deadline = startedAt + Math.min(ELECTION_TIMEOUT, this.plan.failoverTimeout);
    this.attempt = { epoch, step: 'election', deadline };
    for (const [id, peer] of this.peers) this.ask(id, peer);
  }

  /** An elected Sentinel orders the promotion even if the leader has answered since. */
  private advance(attempt: Attempt, isDown: boolean): void {
    const now = this.environment.now();
    if (attempt.step === 'election') {
      this.countVotes(attempt);
    } else if (attempt.step === 'selection') {
      attempt.step = 'promotion';
    } else if (attempt.step === 'promotion') {
      attempt.step = 'waiting';
      attempt.deadline = now + this.plan.failoverTimeout;
    } else if (!isDown || now > attempt.deadline) {
      this.attempt = undefined;
    }
  }

  private countVotes(attempt: Attempt): void {
    const { environment, plan } = this;
    const ofPeers = this.opinions().flatMap(({ vote }) => (vote?.epoch === attempt.epoch ? vote.candidate : []));
    const votes = [environment.self, ...ofPeers];
    const needed = sentinelsNeeded(plan.sentinels.length, plan.quorum);
    const hasWon = (candidate: ProcessId): boolean => votes.filter((each) => each === candidate).length >= needed;
    if (attempt.epoch === this.ballot.epoch && hasWon(environment.self)) {
      attempt.step = 'selection';
    } else if (environment.now() > attempt.deadline) {
      this.attempt = undefined;
      const rival = ofPeers.find((candidate) => candidate !== environment.self);
      if (rival !== undefined && !votes.some(hasWon))
        environment.observe({ type: 'split-vote', term: this.ballot.term, rival });
    }
  }

  private send(to: ProcessId, message: SentinelMessage): void {
    this.environment.send(to, message, CONFIGURATION_BYTES);
  }
}
