/** The messages, options and callbacks of a replica group. `group.ts` describes the protocol. */
import type { DistributionSpec } from '../../../core/distributions/distribution.ts';
import type { Micros } from '../../../core/time.ts';
import type { LogPosition } from '../../consensus/consensus.ts';
import type { ProcessId } from '../../environment.ts';
import type { ConfigurationMessage, StoreConfiguration } from './configuration.ts';

export type GroupMessage =
  | ConfigurationMessage
  /** The leader's heartbeat. `sentAt` is on the leader's clock and is echoed in the reply. */
  | {
      readonly kind: 'group/beacon';
      readonly configuration: StoreConfiguration;
      readonly sentAt: Micros;
      readonly committed: LogPosition;
    }
  | { readonly kind: 'group/heard'; readonly epoch: number; readonly sentAt: Micros }
  /** Asks for the receiver's log position. A member that replies no longer obeys the leader of that epoch. */
  | { readonly kind: 'group/inquire'; readonly epoch: number }
  | { readonly kind: 'group/position'; readonly epoch: number; readonly position: LogPosition }
  /** `life` is the sender's incarnation. */
  | { readonly kind: 'group/join'; readonly epoch: number; readonly position: LogPosition; readonly life: number }
  /** From a Sentinel or a deposed leader to the leader, which answers with its configuration. */
  | { readonly kind: 'group/ping' }
  | { readonly kind: 'group/pong'; readonly configuration: StoreConfiguration }
  /** From a Sentinel: the followers are to replace the leader of that term. */
  | { readonly kind: 'group/fail-over'; readonly term: number }
  /** An operator wants the sender to become the leader. */
  | { readonly kind: 'group/hand-over'; readonly epoch: number }
  /** The leader of that term is stopping in order, and will not act in it again. */
  | { readonly kind: 'group/resign'; readonly term: number }
  /** The leader of that term is stopping in order. A simulated stop takes no time, so the followers add the time of its shutdown. */
  | { readonly kind: 'group/shutdown'; readonly term: number; readonly takes: Micros }
  /** The sender is a follower or a joining replica that is stopping in order. It cannot repeat this, so it holds in any epoch. */
  | { readonly kind: 'group/stopping' }
  /** An operator wants the sender to leave. From the first member: it has lost its disk. */
  | { readonly kind: 'group/leave'; readonly epoch: number };

export type GroupMessageOf<Kind extends GroupMessage['kind']> = Extract<GroupMessage, { kind: Kind }>;

/** See `role-change.ts`, and the options of these names in `../primary-backup/options.ts`. */
export type RoleChangeDelays = Readonly<
  Record<'agreementDelay' | 'shutdownDelay' | 'promotionDelay' | 'demotionDelay', DistributionSpec>
>;

export interface GroupOptions {
  readonly heartbeatInterval: Micros;
  /** How long the leader may be silent before the other members replace it. */
  readonly failureTimeout: Micros;
  /** False: only an operator starts a failover. */
  readonly automatic: boolean;
  /** Whether each member holds a member lease from the configuration service. */
  readonly memberLeases: boolean;
  /** False: the leader acts only while it holds a member lease, as a primary of Patroni does. Default: true. */
  readonly failsafeMode?: boolean;
  /** The part of a member lease that its holder uses. Default, or 0: 45 % of `failureTimeout`. */
  readonly demoteAfter?: Micros;
  /** False: the leader acts without a lease from its followers. Default: true. */
  readonly selfFencing?: boolean;
  /** The longest wait after the connection to the leader has been closed. Default, or 0: no limit of its own. */
  readonly closedTimeout?: Micros;
  /** A leader that waits for no follower keeps a silent one for at least this time. Default: 0. */
  readonly keepSilentFor?: Micros;
  /** A transfer deposes the leader without asking it. Default: false. */
  readonly forcedSwitchover?: boolean;
  /** Default: none. */
  readonly delays?: RoleChangeDelays;
}

/** The callbacks that a replication scheme gives to its group. */
export interface Member {
  /**
   * Whether the disk has a first record, so that a member that later finds an empty disk knows that it has lost data. If not, the
   * scheme writes one, and calls `ReplicaGroup.act` when it is durable.
   */
  ensureInitialized(): boolean;
  /** The last entry of the log, durable or not. */
  position(): LogPosition;
  /** Whether a failover may rely on that position now. It may not if a crash could still shorten the log. Default: true. */
  isPositionReliable?(): boolean;
  /** The leader's last committed update, which every beacon carries. */
  committed(): LogPosition;
  /** Called on a follower with the committed position of a beacon. */
  leaderCommitted?(position: LogPosition): void;
  /** Called when a new configuration has taken effect. */
  reconfigured(before: StoreConfiguration): void;
  /** The member that brings joining replicas up to date. */
  sponsor(members: readonly ProcessId[]): ProcessId;
  /** Called on the sponsor. Once `process` has caught up, the scheme calls `ReplicaGroup.admit`. */
  joinRequested(process: ProcessId, position: LogPosition, incarnation: number): void;
  /**
   * The members after a failover, leader first, given the log positions of the members that replied. Undefined if too few replied
   * to know what was acknowledged. `preferred` is the operator's choice of leader, which applies if its log is complete.
   */
  successors(
    positions: ReadonlyMap<ProcessId, LogPosition>,
    preferred: ProcessId | undefined,
  ): readonly ProcessId[] | undefined;
  /** The member that succeeds the leader whatever the other logs hold, and so need not wait for replies. Default: none. */
  fixedSuccessor?(members: readonly ProcessId[]): ProcessId | undefined;
  /** Whether `process` has every acknowledged update. */
  hasEverything(process: ProcessId): boolean;
  /** Called on the leader: whether `members`, leader first, hold enough copies to go on without the others. Default: true. */
  canShrinkTo?(members: readonly ProcessId[]): boolean;
  /** Called on the leader: whether `process` is too far behind to stay. Default: false. */
  lags?(process: ProcessId): boolean;
  /** Whether a commit waits for every member. Default: true. */
  waitsForEach?(): boolean;
  /** Whether the second member may lack an acknowledged update that a later member has. Default: false. */
  backupsMayDiffer?(): boolean;
}
