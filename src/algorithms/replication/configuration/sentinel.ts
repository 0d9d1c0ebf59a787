/**
 * A monitor that decides when the followers of a group replace their leader. A group with Sentinels fails over only on their word.
 *
 * Source: Redis 7.0, src/sentinel.c. A Sentinel pings the leader in every heartbeat interval. Without an answer for the failure
 * timeout it takes the leader for down (SDOWN), and tries to be elected for the failover (`sentinel-election.ts`). It decides only at
 * the ticks of a timer whose frequency is drawn anew each time. That timer is simulated only while the leader is suspect.
 *
 * There is no TILT mode, and a Sentinel does not watch the followers: the elected one tells all of them until one is promoted.
 */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Environment, Message, Process, ProcessId, Recovered, TimerId } from '../../environment.ts';
import { CONFIGURATION_BYTES, NO_CONFIGURATION, type StoreConfiguration } from './configuration.ts';
import type { GroupMessage, GroupOptions, RoleChangeDelays } from './group-contract.ts';
import { longestPromotion } from './role-change.ts';
import {
  type SentinelBallot,
  SentinelElection,
  type SentinelElectionPlan,
  type SentinelMessage,
} from './sentinel-election.ts';

export interface SentinelPlan extends SentinelElectionPlan {
  readonly configurationService: ProcessId;
  readonly options: Pick<Required<GroupOptions>, 'heartbeatInterval' | 'failureTimeout' | 'closedTimeout'> &
    RoleChangeDelays;
}

export const SENTINEL_TIMER = { ping: 1, tick: 2 } as const;

/** `sentinelTimer` draws a whole frequency from this one up to, but not including, twice as much. */
const HZ_MIN = 10;

export class Sentinel implements Process {
  private readonly environment: Environment<Message, unknown>;
  private readonly plan: SentinelPlan;
  private readonly election: SentinelElection;
  private configuration: StoreConfiguration = NO_CONFIGURATION;
  /** The leader counts as down from the first tick after this time, unless it answers before. */
  private downAt: Micros = Number.POSITIVE_INFINITY;
  private isLeaderDown = false;
  /** When the latest shutdown that a leader has announced ends. */
  private leaderExitsAt: Micros = 0;
  private pingDueAt: Micros = 0;
  private isTicking = false;

  constructor(environment: Environment<Message, unknown>, plan: SentinelPlan) {
    this.environment = environment;
    this.plan = plan;
    this.election = new SentinelElection(environment, plan);
  }

  start({ records }: Recovered): void {
    if (records.length > 0) this.election.recover(records[0] as SentinelBallot);
    this.fetchConfiguration();
    this.drawPingPhase();
  }

  receive(from: ProcessId, received: Message): void {
    const message = received as GroupMessage | SentinelMessage;
    if (message.kind === 'configuration/is') {
      this.adopt(message.configuration);
    } else if (message.kind === 'group/pong') {
      this.adopt(message.configuration);
      if (message.configuration.term === this.configuration.term) this.restartTimeout();
    } else if (message.kind === 'group/shutdown' && message.term === this.configuration.term) {
      this.downAt += message.takes;
      this.leaderExitsAt = this.environment.now() + message.takes;
    } else if (message.kind === 'sentinel/ask' || message.kind === 'sentinel/opinion') {
      this.election.receive(from, message, this.isLeaderDown);
    }
  }

  timeout(timer: TimerId): void {
    // A Sentinel that was paused has sent no pings, so their silence means nothing.
    const wasPaused = this.environment.now() > this.pingDueAt + this.plan.options.heartbeatInterval;
    if (wasPaused) this.restartTimeout();
    if (timer === SENTINEL_TIMER.tick) this.tick();
    else this.ping();
    this.startTicksIfDue();
  }

  disconnected(peer: ProcessId): void {
    const { closedTimeout } = this.plan.options;
    if (closedTimeout === 0 || peer !== this.configuration.members[0]) return;
    this.downAt = Math.min(this.downAt, Math.max(this.environment.now(), this.leaderExitsAt) + closedTimeout);
    this.startTicksIfDue();
  }

  synced(): void {}

  storageFailed(): void {}

  /** False while the passing of time alone changes what this Sentinel would do after a failure. */
  isIdle(): boolean {
    return !this.isTicking && !this.election.isHoldingOff();
  }

  private restartTimeout(): void {
    if (this.isLeaderDown) this.drawPingPhase();
    this.isLeaderDown = false;
    this.downAt = this.environment.now() + this.plan.options.failureTimeout;
  }

  private adopt(configuration: StoreConfiguration): void {
    const before = this.configuration;
    if (configuration.epoch <= before.epoch) return;
    this.configuration = configuration;
    if (configuration.term === before.term) return;
    const hasNewLeader = before.epoch > 0 && configuration.members[0] !== before.members[0];
    this.election.beginTerm(configuration.term, hasNewLeader);
    this.restartTimeout();
    if (hasNewLeader) this.downAt += longestPromotion(this.plan.options);
  }

  /** The pings of real Sentinels drift apart. Here they keep their interval, so each failure must be followed by a new phase. */
  private drawPingPhase(): void {
    this.setPingTimer(Math.ceil(this.environment.random() * this.plan.options.heartbeatInterval));
  }

  private setPingTimer(delay: Micros): void {
    this.pingDueAt = this.environment.now() + delay;
    this.environment.setTimer(SENTINEL_TIMER.ping, delay);
  }

  private ping(): void {
    const [leader] = this.configuration.members;
    this.setPingTimer(this.plan.options.heartbeatInterval);
    if (leader !== undefined) this.send(leader, { kind: 'group/ping' });
    // The leader may have been replaced while this Sentinel was cut off.
    if (leader === undefined || this.isLeaderDown) this.fetchConfiguration();
    if (this.isLeaderDown && this.election.awaitsPromotion()) this.orderPromotion();
  }

  private startTicksIfDue(): void {
    if (this.isTicking || this.downAt > this.pingDueAt) return;
    // Both the unanswered ping and the verdict have waited for a tick.
    const late = this.drawRestOfTick() + this.drawRestOfTick();
    this.setTickTimer(Math.max(0, this.downAt - this.environment.now()) + late);
  }

  private tick(): void {
    this.isTicking = false;
    this.isLeaderDown = this.environment.now() >= this.downAt;
    if (this.election.tick(this.isLeaderDown)) this.orderPromotion();
    if (this.isLeaderDown || this.election.hasAttempt()) this.setTickTimer(this.drawTick());
  }

  private setTickTimer(delay: Micros): void {
    this.isTicking = true;
    this.environment.setTimer(SENTINEL_TIMER.tick, delay);
  }

  private drawTick(): Micros {
    return Math.floor(SECOND / (HZ_MIN + Math.floor(this.environment.random() * HZ_MIN)));
  }

  private drawRestOfTick(): Micros {
    return Math.floor(this.environment.random() * this.drawTick());
  }

  private orderPromotion(): void {
    const { term, members } = this.configuration;
    for (const follower of members.slice(1)) this.send(follower, { kind: 'group/fail-over', term });
  }

  private fetchConfiguration(): void {
    this.send(this.plan.configurationService, { kind: 'configuration/get' });
  }

  private send(to: ProcessId, message: GroupMessage): void {
    this.environment.send(to, message, CONFIGURATION_BYTES);
  }
}
