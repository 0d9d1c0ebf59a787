/** What one replica knows about its group, and what follows from that: its role and its leases. */
import type { Micros } from '../../../core/time.ts';
import type { LogPosition } from '../../consensus/consensus.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import { firstId } from '../../incarnation.ts';
import type { ReplicationConfig } from '../replication.ts';
import { CONFIGURATION_BYTES, NO_CONFIGURATION, type StoreConfiguration } from './configuration.ts';
import type { GroupMessage, GroupOptions, Member } from './group-contract.ts';

/** The share of a lease that its holder uses. The rest allows for clock drift. */
export const LEASE_SHARE = 0.9;
/** The share of the failure timeout after which the leader drops a silent member, before that member costs it its lease. */
export const EVICTION_SHARE = 0.5;
/** A leader that needs no lease and no acknowledgements waits so many failure timeouts, so that its followers can replace it first. */
export const PATIENT_TIMEOUTS = 2;

const AT_ONCE = { kind: 'constant', value: 0 } as const;
const NO_DELAYS = { agreementDelay: AT_ONCE, shutdownDelay: AT_ONCE, promotionDelay: AT_ONCE, demotionDelay: AT_ONCE };

/** Plain data, lost at a restart. Times are on this replica's monotonic clock. */
export interface GroupState {
  /** Distinguishes this start of the replica from earlier ones. */
  readonly incarnation: number;
  configuration: StoreConfiguration;
  /** A later configuration that changes this replica's role, and when the replica adopts it: see `role-change.ts`. */
  deferred: { readonly configuration: StoreConfiguration; readonly until: Micros } | undefined;
  /** The configuration service has replied to this incarnation. */
  informed: boolean;
  /** The disk was empty at the start. Reset by the first reply of the configuration service. */
  startedBlank: boolean;
  /** This replica is a member, but started with an empty disk. */
  lostDisk: boolean;
  /** When each member entered the configuration, or last replied to a beacon of an earlier epoch. Eviction counts from then. */
  readonly watchedSince: Map<ProcessId, Micros>;
  /** When the member lease ends. */
  memberLeaseUntil: Micros;
  /** Replicas that this one is about to admit. They may be members already. */
  readonly invited: Set<ProcessId>;
  /** On the first replica of the scenario: the replicas that are ready to form the first configuration. */
  readonly founders: Set<ProcessId>;

  /** On the leader: how often its timer has fired since the last message of the group protocol, from any process. */
  silentTicks: number;
  /** On the leader: when it became the first member. */
  firstSince: Micros;
  /** On the leader: the send time of the latest beacon that each peer has acknowledged. */
  readonly heardAt: Map<ProcessId, Micros>;
  /** The lease that this replica granted to the previous leader may last until then. */
  grantedUntil: Micros;
  /** This replica does not act as leader up to this epoch: it found the configuration at a restart, or has handed over. */
  passiveUpTo: number;
  /** On the leader: the smaller member lists that it has proposed in this epoch. Any of them may be in effect already. */
  readonly proposedSubsets: Map<string, readonly ProcessId[]>;
  /** On the leader: the members that have asked to leave. */
  readonly leavers: Set<ProcessId>;
  /** On the leader: the peers that have announced an orderly stop, until they are removed or heard again. */
  readonly stopped: Set<ProcessId>;
  /** On the leader: the target of a leadership transfer. */
  transferee: ProcessId | undefined;
  /** Until then, both sides of a leadership transfer hold client requests back. */
  transferUntil: Micros;

  /** On a follower: when the last beacon or configuration arrived, shifted where the timeout is longer or shorter than usual. */
  beaconAt: Micros;
  /** When the latest shutdown that a leader has announced ends. */
  leaderExitsAt: Micros;
  /** The latest term whose leader has resigned. */
  resignedTerm: number;
  /** Members that asked for this replica's log position while it still heard the leader. */
  readonly inquirers: Set<ProcessId>;
  /** This replica no longer obeys the leader of this epoch or of an earlier one. */
  abandonedEpoch: number;
  /** During a failover: the log positions that the other followers have reported. */
  positions: Map<ProcessId, LogPosition> | undefined;
  /** An operator wants this replica to become the leader. */
  wantsToLead: boolean;
  /** An operator wants this replica to leave, and not to join again before a restart. */
  leaves: boolean;
}

const initialState = (incarnation: number): GroupState => ({
  incarnation,
  configuration: NO_CONFIGURATION,
  deferred: undefined,
  informed: false,
  startedBlank: false,
  lostDisk: false,
  watchedSince: new Map(),
  memberLeaseUntil: 0,
  invited: new Set(),
  founders: new Set(),
  silentTicks: 0,
  firstSince: 0,
  heardAt: new Map(),
  grantedUntil: 0,
  passiveUpTo: 0,
  proposedSubsets: new Map(),
  leavers: new Set(),
  stopped: new Set(),
  transferee: undefined,
  transferUntil: 0,
  beaconAt: 0,
  leaderExitsAt: 0,
  resignedTerm: 0,
  inquirers: new Set(),
  abandonedEpoch: 0,
  positions: undefined,
  wantsToLead: false,
  leaves: false,
});

export type GroupAddresses = Pick<ReplicationConfig, 'replicas' | 'configurationService' | 'sentinels'>;

export class GroupView {
  readonly environment: Environment<Message, unknown>;
  readonly self: ProcessId;
  readonly addresses: GroupAddresses;
  readonly options: Required<GroupOptions>;
  readonly member: Member;
  readonly state: GroupState;

  constructor(
    environment: Environment<Message, unknown>,
    addresses: GroupAddresses,
    { heartbeatInterval, failureTimeout, automatic, failsafeMode = true, ...options }: GroupOptions,
    member: Member,
  ) {
    const memberLeases = options.memberLeases || !failsafeMode;
    this.environment = environment;
    this.self = environment.self;
    this.addresses = addresses;
    const { demoteAfter = 0, selfFencing = true, closedTimeout = 0, forcedSwitchover = false } = options;
    this.options = {
      heartbeatInterval,
      failureTimeout,
      automatic,
      failsafeMode,
      memberLeases,
      demoteAfter,
      selfFencing,
      closedTimeout,
      forcedSwitchover,
      keepSilentFor: options.keepSilentFor ?? 0,
      delays: options.delays ?? NO_DELAYS,
    };
    this.member = member;
    this.state = initialState(firstId(environment));
  }

  epoch(): number {
    return this.state.configuration.epoch;
  }

  term(): number {
    return this.state.configuration.term;
  }

  members(): readonly ProcessId[] {
    return this.state.configuration.members;
  }

  membersBut(process: ProcessId | undefined): ProcessId[] {
    return this.members().filter((each) => each !== process);
  }

  /** The other members, and the invited replicas, which may be members already. */
  others(): readonly ProcessId[] {
    return [...this.membersBut(this.self), ...this.state.invited];
  }

  /** The processes that watch the leader: see `sentinel.ts`. Empty if the followers decide on a failover themselves. */
  sentinels(): readonly ProcessId[] {
    return this.addresses.sentinels ?? [];
  }

  /** Whether this follower replaces a silent leader without an operator. With Sentinels it waits for their word, or for the leader's. */
  mayFailOver(): boolean {
    const isTold = this.hasWithdrawn() || this.state.resignedTerm === this.term();
    return this.options.automatic && (this.sentinels().length === 0 || isTold);
  }

  first(): ProcessId | undefined {
    return this.members()[0];
  }

  isFirst(): boolean {
    return this.first() === this.self;
  }

  isMember(): boolean {
    return this.members().includes(this.self);
  }

  /** Whether this replica is the first member and may act as leader: see `GroupState.passiveUpTo`. */
  leads(): boolean {
    return this.isFirst() && !this.state.lostDisk && this.epoch() > this.state.passiveUpTo;
  }

  /** Whether this replica leads, and has the leases that its options require. With `selfFencing`, no other can have taken over yet. */
  holdsLease(): boolean {
    const { failsafeMode, selfFencing } = this.options;
    return this.leads() && (failsafeMode || this.holdsMemberLease()) && (!selfFencing || this.isLeasedByFollowers());
  }

  /**
   * Whether a leader acts without any lease, as a Redis primary does. The configuration service then stands for monitors that run
   * beside the followers, so a leader that is cut off from its followers hears nothing of its replacement.
   */
  needsNoLease(): boolean {
    return !this.options.selfFencing && this.options.failsafeMode;
  }

  private isLeasedByFollowers(): boolean {
    const { failureTimeout } = this.options;
    return (
      this.environment.now() >= this.state.grantedUntil &&
      this.others().every((other) => this.silence(other) < LEASE_SHARE * failureTimeout)
    );
  }

  /** Whether this replica is a member, and no configuration without it can be in effect yet. */
  holdsMemberLease(): boolean {
    return this.isMember() && !this.state.lostDisk && this.environment.now() < this.state.memberLeaseUntil;
  }

  /** Whether this replica has given up on the leader or lost its disk. It then takes no part until the next configuration. */
  hasWithdrawn(): boolean {
    return this.state.lostDisk || this.epoch() <= this.state.abandonedEpoch;
  }

  /** Whether to accept messages from `from`, which claims to be the leader of `term`. */
  obeys(from: ProcessId, term: number): boolean {
    return term === this.term() && !this.hasWithdrawn() && from === this.first();
  }

  /**
   * Whether this replica takes part in a leadership transfer that is about to complete. The scheme then holds back the requests
   * that it cannot serve, instead of refusing them. Lasts one heartbeat interval at most, and not through a promotion that takes time.
   */
  isInTransfer(): boolean {
    const { transferUntil, wantsToLead, deferred } = this.state;
    return this.environment.now() < transferUntil && (this.isFirst() || (wantsToLead && deferred === undefined));
  }

  /** On the leader: the age of the latest beacon that `peer` has acknowledged. */
  silence(peer: ProcessId): Micros {
    return this.environment.now() - (this.state.heardAt.get(peer) ?? Number.NEGATIVE_INFINITY);
  }

  /** On the leader: whether it has heard from no process at all for the failure timeout, although it has peers. */
  hearsNothing(): boolean {
    return this.state.silentTicks * this.options.heartbeatInterval > this.options.failureTimeout;
  }

  /** On other replicas: the time since the last beacon or configuration. */
  leaderSilence(): Micros {
    return this.environment.now() - this.state.beaconAt;
  }

  send(to: ProcessId, message: GroupMessage): void {
    this.environment.send(to, message, CONFIGURATION_BYTES);
  }

  /** Asks the configuration service to make `members` the configuration of the next epoch. */
  propose(members: readonly ProcessId[]): void {
    const epoch = this.epoch() + 1;
    // A restarted leader needs a new term, because it may have lost updates that it had numbered in the old one.
    const term = members[0] === this.first() && (!this.isFirst() || this.leads()) ? this.term() : epoch;
    const configuration = { epoch, term, members, by: this.self };
    this.send(this.addresses.configurationService, { kind: 'configuration/propose', configuration });
  }
}
