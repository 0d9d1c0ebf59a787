/**
 * Group membership for a replicated store: which replicas are members, whether the leader may still act, and who replaces it.
 *
 * Source: PacificA (see `configuration.ts`), §2.4. The first member of the configuration is the leader, and sends beacons. While
 * every other member has acknowledged a recent beacon, the leader holds a *lease*: no replica can have replaced it. The leader
 * proposes to remove silent members (`group-leader.ts`). A follower that hears no beacon for longer than a lease asks the other
 * followers for their log positions and proposes the successors (`group-follower.ts`). Only one of several proposals takes effect,
 * because each needs the next epoch. A restarted leader therefore does not act in the configuration that it finds: a proposal of
 * its previous incarnation may still be in flight.
 *
 * Beyond the paper, a leader that hears nothing at all for the failure timeout stops its beacons, so that it is replaced.
 *
 * A promotion or a demotion can take time (`role-change.ts`). Where Sentinels watch the leader, they start the failover (`sentinel.ts`).
 *
 * In schemes where followers answer clients too, each member also holds a *member lease* (`member-lease.ts`).
 *
 * A new store has no members. The replicas register with the first replica of the scenario, and all become members at once. Later, a
 * replica joins by asking its *sponsor*, and the scheme brings it up to date. A member that finds its disk empty has lost updates
 * that it had acknowledged, and leaves (`leaveBlank`).
 */
import type { Micros } from '../../../core/time.ts';
import type { Quiescence } from '../../consensus/consensus.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import type { StoreConfiguration } from './configuration.ts';
import type { GroupMessage, GroupMessageOf, GroupOptions, Member } from './group-contract.ts';
import { acknowledgeBeacon, failOver, follow, handleInquiry, handlePosition } from './group-follower.ts';
import {
  beginTransfer,
  completeTransfer,
  handleHeard,
  handleStopping,
  lead,
  noteOutdatedReply,
} from './group-leader.ts';
import { EVICTION_SHARE, type GroupAddresses, GroupView } from './group-view.ts';
import { extendMemberLease, fetchConfiguration, isRenewalDue, renewalsOf } from './member-lease.ts';
import { defers, longestPromotion } from './role-change.ts';
import { RoleReporter } from './role-reporter.ts';

/** Adds the event handlers and the scheme's commands to the queries of `GroupView`. */
export class ReplicaGroup extends GroupView {
  private readonly timer: number;
  private readonly reporter = new RoleReporter(this);

  private firstTimeoutAt: Micros = 0;

  constructor(
    environment: Environment<Message, unknown>,
    addresses: GroupAddresses,
    options: GroupOptions,
    timer: number,
    member: Member,
  ) {
    super(environment, addresses, options, member);
    this.timer = timer;
  }

  /** `blank`: the disk was empty. */
  start(blank: boolean): void {
    this.state.startedBlank = blank;
    this.state.beaconAt = this.environment.now();
    fetchConfiguration(this);
    // The time of a failover depends on the phase of the beacons, so it must differ between seeds.
    const delay = Math.ceil(this.environment.random() * this.options.heartbeatInterval);
    this.firstTimeoutAt = this.state.beaconAt + delay;
    this.environment.setTimer(this.timer, delay);
  }

  /** Performs the periodic duty of this replica's role. */
  act(): void {
    if (!this.state.informed || this.isBeingPromoted()) return;
    if (this.state.lostDisk) this.leaveBlank();
    else if (this.isFirst()) lead(this);
    else if (this.isMember()) follow(this);
    else this.join();
  }

  private isBeingPromoted(): boolean {
    return this.state.deferred !== undefined && !this.isFirst();
  }

  timeout(): void {
    const { deferred } = this.state;
    if (deferred !== undefined) this.adopt(deferred.configuration, false, this.self);
    if (this.isFirst() && this.others().length > 0) this.state.silentTicks++;
    this.setTimer(this.nextDelay());
    this.reporter.reportLease();
    // A replica that does not hear from the others may have missed a configuration.
    // While it waits for an operator or for Sentinels, a follower does not withdraw from a silent leader.
    const waitsForOthers = !this.mayFailOver() && this.leaderSilence() >= this.options.failureTimeout;
    const isOutOfTouch =
      !this.isMember() ||
      (this.isFirst() ? !this.holdsLease() || this.hearsNothing() : this.hasWithdrawn() || waitsForOthers);
    if (isRenewalDue(this) || !this.state.informed || isOutOfTouch) fetchConfiguration(this);
    this.act();
  }

  /** The timer fires earlier if a deferred configuration is due. */
  private setTimer(delay: Micros): void {
    const due = (this.state.deferred?.until ?? Number.POSITIVE_INFINITY) - this.environment.now();
    this.environment.setTimer(this.timer, Math.max(0, Math.min(delay, due)));
  }

  /** With `closedTimeout`, a follower gives up sooner on a leader whose connection has been closed. */
  disconnected(peer: ProcessId): void {
    const { state } = this;
    const { closedTimeout, failureTimeout } = this.options;
    if (closedTimeout === 0 || peer !== this.first()) return;
    // The timer would fire at once, and its message to the leader would be refused again: a loop at the speed of the network.
    if (this.leaderSilence() >= failureTimeout) return;
    const closedAt = Math.max(this.environment.now(), state.leaderExitsAt);
    state.beaconAt = Math.min(state.beaconAt, closedAt + closedTimeout - failureTimeout);
    this.setTimer(Math.min(this.nextDelay(), failureTimeout - this.leaderSilence()));
  }

  private nextDelay(): Micros {
    const { state } = this;
    const { heartbeatInterval, failureTimeout, memberLeases } = this.options;
    const left = failureTimeout - this.leaderSilence();
    const onlyListens = this.isMember() && !this.isFirst() && !state.wantsToLead && !state.leaves && left > 0;
    if (onlyListens) return memberLeases ? Math.min(left, heartbeatInterval) : left;
    if (!this.leads() || !this.holdsMemberLease()) return heartbeatInterval;
    // The leader must notice the end of its member lease at once.
    return Math.min(heartbeatInterval, state.memberLeaseUntil - this.environment.now());
  }

  /** A follower's timer may be set for a whole failure timeout. Its other duties recur every heartbeat interval. */
  private shortenTimer(): void {
    // With member leases the timer runs at that interval anyway, and setting it again would postpone the renewal.
    if (this.options.memberLeases) return;
    const untilFirst = this.firstTimeoutAt - this.environment.now();
    this.setTimer(untilFirst > 0 ? untilFirst : this.options.heartbeatInterval);
  }

  /** Returns whether the message belongs to the group protocol. */
  receive(from: ProcessId, message: Message): boolean {
    const wasHeldBack = this.hearsNothing();
    if (!this.handle(from, message as GroupMessage)) return false;
    this.state.silentTicks = 0;
    if (wasHeldBack && this.leads() && from === this.addresses.configurationService) this.act();
    return true;
  }

  private handle(from: ProcessId, message: GroupMessage): boolean {
    switch (message.kind) {
      case 'configuration/is':
        this.handleConfiguration(from, message);
        return true;
      case 'group/beacon':
        this.handleBeacon(from, message);
        return true;
      case 'group/heard':
        handleHeard(this, from, message);
        return true;
      case 'group/inquire':
        handleInquiry(this, from, message);
        return true;
      case 'group/position':
        handlePosition(this, from, message);
        return true;
      case 'group/join':
        this.handleJoin(from, message);
        return true;
      case 'group/ping':
        if (this.isFirst() && !this.state.lostDisk)
          this.send(from, { kind: 'group/pong', configuration: this.state.configuration });
        return true;
      case 'group/pong':
        if (this.state.informed) this.adopt(message.configuration, false, from);
        return true;
      case 'group/fail-over':
        if (message.term === this.term()) this.handleFailOver();
        return true;
      case 'group/hand-over':
        if (this.isFirst() && message.epoch === this.epoch()) beginTransfer(this, from);
        return true;
      case 'group/resign':
        if (this.obeys(from, message.term)) this.handleResignation();
        return true;
      case 'group/shutdown':
        if (this.obeys(from, message.term)) this.handleShutdown(message.takes);
        return true;
      case 'group/stopping':
        handleStopping(this, from);
        return true;
      case 'group/leave':
        if (message.epoch !== this.epoch()) return true;
        if (this.isFirst()) this.state.leavers.add(from);
        else if (this.state.lostDisk && from === this.first()) this.proposeOwnRemoval();
        return true;
      default:
        return false;
    }
  }

  /** The Sentinels repeat their word until the leader is replaced. Later rounds of the failover follow this replica's timer. */
  private handleFailOver(): void {
    const { state, options } = this;
    if (!options.automatic || !this.isMember() || this.isFirst() || this.hasWithdrawn() || this.isBeingPromoted())
      return;
    state.beaconAt = Math.min(state.beaconAt, this.environment.now() - options.failureTimeout);
    this.setTimer(options.heartbeatInterval);
    failOver(this);
  }

  private handleShutdown(takes: Micros): void {
    this.state.beaconAt += takes;
    this.state.leaderExitsAt = this.environment.now() + takes;
  }

  private handleResignation(): void {
    this.state.beaconAt = this.environment.now() - this.options.failureTimeout;
    this.state.grantedUntil = 0;
    this.state.resignedTerm = this.term();
    this.timeout();
  }

  // New configurations

  private handleConfiguration(from: ProcessId, message: GroupMessageOf<'configuration/is'>): void {
    const { state } = this;
    const { configuration, lease, incarnation } = message;
    const isFirstReply = !state.informed;
    if (isFirstReply && from !== this.addresses.configurationService) return;
    // A reply to an earlier incarnation may predate a term that this replica has led, which it would then lead again.
    if (isFirstReply && incarnation !== undefined && incarnation !== (this.environment.incarnation ?? 0)) return;
    state.informed = true;
    if (isFirstReply) state.passiveUpTo = configuration.epoch;
    if (lease !== undefined) extendMemberLease(this, lease.from, lease.lasts);
    this.adopt(configuration, state.startedBlank, from);
    noteOutdatedReply(this, from);
    state.startedBlank = false;
    this.reporter.reportLease();
    if (isFirstReply) this.act();
  }

  private handleBeacon(from: ProcessId, beacon: GroupMessageOf<'group/beacon'>): void {
    if (beacon.configuration.epoch < this.epoch()) {
      this.send(from, { kind: 'configuration/is', configuration: this.state.configuration });
    } else if (this.state.informed) {
      this.adopt(beacon.configuration, false, from);
      acknowledgeBeacon(this, from, beacon);
    }
  }

  private adopt(configuration: StoreConfiguration, blank: boolean, from: ProcessId): void {
    const { state, self } = this;
    const before = state.configuration;
    if (configuration.epoch <= before.epoch) return;
    const wasDeferred = state.deferred !== undefined;
    if (defers(this, configuration, from)) {
      if (!wasDeferred && state.deferred !== undefined) this.timeout();
      return;
    }
    const now = this.environment.now();
    state.configuration = configuration;
    state.silentTicks = 0;
    this.forgetPreviousEpoch();
    state.beaconAt = now;
    if (before.epoch > 0 && this.isMember() && this.first() !== before.members[0]) {
      state.beaconAt += longestPromotion(this.options.delays);
    }
    for (const each of configuration.members) {
      if (!before.members.includes(each)) state.watchedSince.set(each, now);
    }
    // A passive leader needs a new term. A configuration that another member made in the same term does not reactivate it.
    if (before.epoch <= state.passiveUpTo && configuration.term === before.term)
      state.passiveUpTo = configuration.epoch;
    const isByOldLeader = configuration.by === before.members[0];
    if (this.isFirst() && before.members[0] !== self) {
      state.firstSince = now;
      state.heardAt.clear();
      if (isByOldLeader) state.transferUntil = now + this.options.heartbeatInterval;
    }
    if (before.members.indexOf(self) > 0 && (this.isFirst() || !this.isMember())) this.shortenTimer();
    if (this.isFirst()) state.wantsToLead = false;
    if (isByOldLeader) state.grantedUntil = 0;
    state.lostDisk = this.isMember() && (blank || state.lostDisk);
    this.reporter.reportConfiguration();
    this.member.reconfigured(before);
    if (!this.isMember() || this.isFirst()) this.act();
  }

  /** No proposal of the previous epoch can take effect any more. */
  private forgetPreviousEpoch(): void {
    const { state } = this;
    state.invited.clear();
    state.proposedSubsets.clear();
    state.positions = undefined;
    state.inquirers.clear();
    state.leavers.clear();
    // Only one of several removals takes effect in an epoch, and a stopped member cannot ask again.
    for (const peer of state.stopped) if (!this.isFirst() || !this.members().includes(peer)) state.stopped.delete(peer);
    if (state.transferee !== undefined && this.isFirst()) {
      this.environment.observe({ type: 'transfer', to: state.transferee, phase: 'aborted' });
    }
    state.transferee = undefined;
  }

  /** Proposes the same members again, so that no proposal of an earlier incarnation can take effect. */
  renew(): void {
    if (this.mayPropose()) this.propose(this.members());
  }

  private mayPropose(): boolean {
    return this.leads() || (this.isMember() && !this.isFirst() && !this.hasWithdrawn());
  }

  // Joining and leaving

  private join(): void {
    const { state, member, self } = this;
    const { epoch, members } = state.configuration;
    if (!member.ensureInitialized() || state.leaves) return;
    const { replicas } = this.addresses;
    const sponsor = members.length > 0 ? member.sponsor(members) : replicas[0];
    const allRegistered = replicas[0] === self && state.founders.size === replicas.length - 1;
    if (members.length === 0 && (allRegistered || this.leaderSilence() >= this.options.failureTimeout)) {
      this.propose([self, ...replicas.filter((each) => state.founders.has(each))]);
    } else if (sponsor !== self) {
      this.send(sponsor, { kind: 'group/join', epoch, position: member.position(), life: state.incarnation });
    }
  }

  private handleJoin(from: ProcessId, { epoch, position, life }: GroupMessageOf<'group/join'>): void {
    if (epoch !== this.epoch()) return;
    if (epoch === 0) {
      this.state.founders.add(from);
      this.act();
    } else if (this.isMember() && !this.hasWithdrawn() && !this.members().includes(from)) {
      this.member.joinRequested(from, position, life);
    }
  }

  /** Counts a replica that has nearly caught up among `others`, so that acknowledgements wait for it too. */
  invite(process: ProcessId): void {
    if (!this.mayPropose() || this.others().includes(process)) return;
    this.state.invited.add(process);
    this.state.heardAt.set(process, this.environment.now());
  }

  /** Proposes an invited replica that has caught up as the last member. */
  admit(process: ProcessId): void {
    if (this.mayPropose() && this.state.invited.has(process)) this.propose([...this.members(), process]);
  }

  private proposeOwnRemoval(): void {
    const remaining = this.membersBut(this.self);
    if (remaining.length > 0) this.propose(remaining);
  }

  /**
   * If backups may differ, a blank one may have had the only copy of an update besides the leader's. It then stays a member and is
   * silent, until the leader has given the others what they lack and evicts it. A blank leader cannot do that, and tells it so. The
   * other followers choose the successor once they miss the beacons.
   */
  private leaveBlank(): void {
    if (this.member.backupsMayDiffer?.() !== true) this.proposeOwnRemoval();
    else if (this.isFirst())
      for (const other of this.membersBut(this.self)) this.send(other, { kind: 'group/leave', epoch: this.epoch() });
  }

  /** Admin operation: see `SchemeReplica.restored`. A leader goes on in a new term, as after a restart. */
  restored(): void {
    const { state } = this;
    if (!state.lostDisk && !state.startedBlank) return;
    state.lostDisk = state.startedBlank = false;
    state.passiveUpTo = this.epoch();
    state.beaconAt = this.environment.now();
    if (this.member.ensureInitialized()) this.act();
  }

  /** Admin operation: asks the leader to remove this replica. A leader must transfer its leadership first. */
  leave(): void {
    if (!this.state.leaves && !this.isFirst()) this.shortenTimer();
    this.state.leaves = true;
    if (!this.isFirst()) this.act();
  }

  // Leadership transfer

  /** Admin operation: makes this replica the leader. */
  takeOver(): void {
    if (this.isFirst()) return;
    if (!this.state.wantsToLead) this.shortenTimer();
    this.state.wantsToLead = true;
    this.state.transferUntil = this.environment.now() + this.options.heartbeatInterval;
    this.act();
  }

  /** Completes a leadership transfer if the transferee has caught up. The scheme calls it whenever replication has advanced. */
  handOver(): void {
    completeTransfer(this);
  }

  /** Defined while this replica exchanges nothing but beacons, their acknowledgements and lease renewals. */
  quiescence(alive: (process: ProcessId) => boolean): Quiescence | undefined {
    const { informed, invited, transferee, wantsToLead, leaves, leavers, positions, inquirers, deferred } = this.state;
    const { heartbeatInterval, failureTimeout, memberLeases } = this.options;
    const isChanging = invited.size > 0 || transferee !== undefined || wantsToLead || leaves || leavers.size > 0;
    const isFailingOver =
      positions !== undefined || inquirers.size > 0 || this.hasWithdrawn() || deferred !== undefined;
    // A member that is down is about to be removed.
    if (!this.members().every(alive) || (memberLeases && !this.holdsMemberLease())) return undefined;
    if (!informed || !this.isMember() || isChanging || isFailingOver) return undefined;
    if (this.isFirst() && !this.holdsLease()) return undefined;
    const lease = memberLeases ? renewalsOf(this) : undefined;
    return {
      period: lease?.interval ?? heartbeatInterval,
      keepAliveInterval: heartbeatInterval,
      toleratedSilence: EVICTION_SHARE * failureTimeout,
      readsAppend: false,
      waitsForEach: true,
      ...(lease === undefined ? {} : { lease }),
    };
  }
}
