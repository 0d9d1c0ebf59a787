/**
 * A replica's place among the others: who belongs to the store, whether the first member may still act, who takes over.
 *
 * Source: PacificA (see `configuration.ts`), §2.4. The first member sends beacons. As long as every other one has answered a
 * recent one it holds a *lease*: nobody has taken its place. Who is silent is proposed to leave. A member that hears nothing
 * from the first for longer than any lease asks the others how far they have come and proposes who follows.
 * Only one of several proposals takes effect, since each needs the epoch after the one in force. So a first member that
 * restarts acts in no configuration that it finds: whatever it had proposed before may still be on its way.
 *
 * Where others than the first member speak for the store as well, each holds a lease of the configuration service that it is
 * not left out: a *place*.
 *
 * At first nobody belongs to the store: the replicas enlist with the one that the scenario names first, and all become members
 * at once. Who does not belong to it later on asks its *sponsor* to be taken in; how it catches up is the scheme's affair. A
 * replica that finds itself a member and its disk empty has lost what it had promised to keep, and leaves.
 */
import type { Micros } from '../../../core/time.ts';
import type { LogPosition, Quiescence } from '../../consensus/consensus.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import { firstId } from '../../incarnation.ts';
import type { Role } from '../../protocol-event.ts';
import {
  CONFIGURATION_BYTES,
  type ConfigurationMessage,
  NO_CONFIGURATION,
  type StoreConfiguration,
} from './configuration.ts';

export type GroupMessage =
  | ConfigurationMessage
  /** `sentAt`: on the sender's clock; comes back. `news`: see `Member.news`. */
  | {
      readonly kind: 'group/beacon';
      readonly configuration: StoreConfiguration;
      readonly sentAt: Micros;
      readonly news: number;
    }
  | { readonly kind: 'group/heard'; readonly epoch: number; readonly sentAt: Micros }
  /** How far have you come? Who answers has nothing more to do with the first member of that epoch. */
  | { readonly kind: 'group/inquire'; readonly epoch: number }
  | { readonly kind: 'group/position'; readonly epoch: number; readonly position: LogPosition }
  | { readonly kind: 'group/join'; readonly epoch: number; readonly position: LogPosition; readonly life: number }
  /** An operator wants the sender to come first. */
  | { readonly kind: 'group/hand-over'; readonly epoch: number }
  /** An operator wants the sender to leave. */
  | { readonly kind: 'group/leave'; readonly epoch: number };

export interface GroupOptions {
  readonly heartbeatInterval: Micros;
  /** Silence after which others go on without a member. */
  readonly failureTimeout: Micros;
  /** False: the first member is replaced by order of an operator only. */
  readonly automatic: boolean;
  /** Members hold places. */
  readonly places: boolean;
  /** False: the first member acts only while it holds a place, as a primary of Patroni does. Default: true. */
  readonly failsafeMode?: boolean;
}

/** What a scheme brings to its group. */
export interface Member {
  /**
   * Whether its disk has a first record, so that a replica that finds none has lost something. If not, it is written, and
   * `ReplicaGroup.act` called then.
   */
  settled(): boolean;
  /** The last entry that it holds, durable or not. */
  position(): LogPosition;
  /** Whether successors may be chosen by that position now: not if a crash could still take it back. Absent: always. */
  vouches?(): boolean;
  /** A number that every beacon carries to the others, such as the last committed index. */
  news(): number;
  heard(news: number): void;
  /** Another configuration is in force. */
  reconfigured(before: StoreConfiguration): void;
  /** The member that brings newcomers up to date. */
  sponsor(members: readonly ProcessId[]): ProcessId;
  /** Asked of the sponsor: whoever has caught up is to be taken in by `ReplicaGroup.admit`. */
  asked(process: ProcessId, position: LogPosition, life: number): void;
  /**
   * Who should belong to the store from now on, the first one first, after `answers` of members that are there; undefined if
   * they are too few to know what was acknowledged. `preferred`: whom an operator wants to come first, if it lacks nothing.
   */
  successors(
    answers: ReadonlyMap<ProcessId, LogPosition>,
    preferred: ProcessId | undefined,
  ): readonly ProcessId[] | undefined;
  /** Who follows the first member whatever the others have, and so need not ask them. Absent: nobody. */
  heir?(members: readonly ProcessId[]): ProcessId | undefined;
  /** Whether `process` has everything that was ever acknowledged. */
  hasEverything(process: ProcessId): boolean;
  /** Asked of the first member: whether these, itself the first of them, may go on without the others yet. Absent: always. */
  suffice?(members: readonly ProcessId[]): boolean;
  /** Whether the second member may lack an acknowledged update that a later member has. Default: false. */
  backupsMayDiffer?(): boolean;
}

export interface GroupState {
  /** Tells this life from others of the same replica. */
  readonly life: number;
  configuration: StoreConfiguration;
  /** The configuration service has answered in this life. */
  informed: boolean;
  /** Of the first member: when the last beacon left that each other one has answered. */
  readonly heardAt: Map<ProcessId, Micros>;
  /** Since when it has come first, on its own clock. */
  firstSince: Micros;
  /** Since when the members are known to be some. */
  readonly memberSince: Map<ProcessId, Micros>;
  /** The end of its lease of the configuration service. */
  placeUntil: Micros;
  /** Of the others: when they heard the last beacon. */
  beaconAt: Micros;
  /** Who has asked how far this replica has come while it still heard the first member. */
  readonly inquirers: Set<ProcessId>;
  /** Until then, or longer, whoever came first before relies on this replica. */
  boundUntil: Micros;
  /** No configuration up to this epoch was made in this life, or it has handed over: it does not act as first member. */
  idleUpTo: number;
  /** The first member of this epoch, or of one before it, is not obeyed any more. */
  abandonedEpoch: number;
  /** Of the first replica of the scenario: who is ready to begin with it. */
  readonly enlisted: Set<ProcessId>;
  /** Whom this replica is about to take in: they may be members already. */
  readonly invited: Set<ProcessId>;
  /** Of the first member: with whom it has proposed to go on in this epoch. Any of these may be all the members already. */
  readonly remainders: Map<string, readonly ProcessId[]>;
  answers: Map<ProcessId, LogPosition> | undefined;
  /** To whom the first member hands over. */
  heir: ProcessId | undefined;
  /** Until then a replica that gives or receives the first place in a leadership transfer holds client requests back. */
  transferUntil: Micros;
  /** An operator wants this replica to come first. */
  called: boolean;
  /** An operator wants this replica to leave, and not to join again in this life. */
  leaves: boolean;
  /** Of the first member: who wants to leave. */
  readonly leavers: Set<ProcessId>;
  lostDisk: boolean;
}

export interface ReplicaGroup {
  readonly state: GroupState;
  /** `blank`: nothing was found on the disk. */
  start(blank: boolean): void;
  /** Does what is to be done now. */
  act(): void;
  /** Answers whether the message was for the group. */
  receive(from: ProcessId, message: Message): boolean;
  timeout(): void;
  isMember(): boolean;
  isFirst(): boolean;
  /** It comes first, and acts as such: in a configuration that was made in this life. */
  leads(): boolean;
  /** It leads, and nobody can have taken its place yet. */
  holdsLease(): boolean;
  /** It belongs to the store, and nobody can have made a configuration without it yet. */
  holdsPlace(): boolean;
  /** It has given up on the first member, or lost its disk, and takes part in nothing until there is another configuration. */
  hasLeftOff(): boolean;
  /** Whether to listen to `from`, which says that it has come first since `term`. */
  obeys(from: ProcessId, term: number): boolean;
  /** The other members, and those who may be members already. */
  others(): readonly ProcessId[];
  /** Counts a replica that has nearly caught up among the others, so that what is acknowledged waits for it as well. */
  invite(process: ProcessId): void;
  /** Proposes that an invited replica which lacks nothing belongs to the store, as its last member. */
  admit(process: ProcessId): void;
  /** Proposes the members as they are: in the next epoch, nothing can take effect that an earlier life has proposed. */
  renew(): void;
  takeOver(): void;
  /** Completes a leadership transfer if the heir has caught up. The scheme calls it whenever replication has advanced. */
  handOver(): void;
  /**
   * Whether this replica takes part in a leadership transfer that is about to complete. The scheme then holds back the requests
   * that it cannot serve, instead of refusing them. Lasts one heartbeat interval at most.
   */
  isInTransfer(): boolean;
  /** The others go on without it as soon as they may. Whoever comes first has to hand over before. */
  leave(): void;
  /** Nothing goes on but beacons and their answers. undefined otherwise. */
  quiescence(): Quiescence | undefined;
}

/** Of the silence after which others take over: the rest is for clocks that run at different rates. */
const LEASE_SHARE = 0.9;
/** Of the same: so soon a silent member is given up, before the first one loses its lease for it. */
const PATIENCE_SHARE = 0.5;

const lasting = (share: number, duration: Micros): Micros => Math.floor(share * duration);

export function createGroup(
  environment: Environment<Message, unknown>,
  { replicas, configurationService }: { replicas: readonly ProcessId[]; configurationService: ProcessId },
  options: GroupOptions,
  timer: number,
  member: Member,
): ReplicaGroup {
  const { self } = environment;
  const { heartbeatInterval, failureTimeout, automatic, failsafeMode = true } = options;
  const places = options.places || !failsafeMode;
  const state: GroupState = {
    life: firstId(environment),
    configuration: NO_CONFIGURATION,
    informed: false,
    heardAt: new Map(),
    firstSince: 0,
    memberSince: new Map(),
    placeUntil: 0,
    beaconAt: 0,
    inquirers: new Set(),
    boundUntil: 0,
    idleUpTo: 0,
    abandonedEpoch: 0,
    enlisted: new Set(),
    invited: new Set(),
    remainders: new Map(),
    answers: undefined,
    heir: undefined,
    transferUntil: 0,
    called: false,
    leaves: false,
    leavers: new Set(),
    lostDisk: false,
  };

  const send = (to: ProcessId, message: GroupMessage): void => environment.send(to, message, CONFIGURATION_BYTES);
  const first = (): ProcessId | undefined => state.configuration.members[0];
  const isFirst = (): boolean => first() === self;
  const leads = (): boolean => isFirst() && !state.lostDisk && state.configuration.epoch > state.idleUpTo;
  const isMember = (): boolean => state.configuration.members.includes(self);
  const holdsPlace = (): boolean => isMember() && !state.lostDisk && environment.now() < state.placeUntil;
  const membersBut = (process: ProcessId | undefined): ProcessId[] =>
    state.configuration.members.filter((each) => each !== process);
  const others = (): ProcessId[] => [...membersBut(self), ...state.invited];
  const silence = (process: ProcessId): Micros =>
    environment.now() - (state.heardAt.get(process) ?? Number.NEGATIVE_INFINITY);

  const propose = (members: readonly ProcessId[]): void => {
    const { configuration: present } = state;
    const epoch = present.epoch + 1;
    // Who restarts may have lost what it had numbered under the old term.
    const term = members[0] === first() && (!isFirst() || leads()) ? present.term : epoch;
    const configuration = { epoch, term, members, by: self };
    send(configurationService, { kind: 'configuration/propose', configuration });
  };

  const acts = (): boolean => leads() || (isMember() && !isFirst() && !hasLeftOff());

  const invite = (process: ProcessId): void => {
    if (!acts() || others().includes(process)) return;
    state.invited.add(process);
    state.heardAt.set(process, environment.now());
  };

  function lead(): void {
    const { configuration } = state;
    const peers = others();
    const sentAt = environment.now();
    for (const peer of peers) send(peer, { kind: 'group/beacon', configuration, sentAt, news: member.news() });
    const patience = PATIENCE_SHARE * failureTimeout;
    const known = (peer: ProcessId): Micros => Math.max(state.firstSince, state.memberSince.get(peer) ?? 0);
    const silent = peers.filter(
      (peer) => state.leavers.has(peer) || Math.min(silence(peer), sentAt - known(peer)) > patience,
    );
    const staying = configuration.members.filter((each) => !silent.includes(each));
    if (!leads()) {
      // After a restart it does not know yet what the others have.
      propose(member.suffice === undefined ? staying : configuration.members);
    } else if (silent.length > 0) {
      if (member.suffice?.(staying) === false) return;
      state.remainders.set(staying.join(), staying);
      propose(staying);
    } else {
      handOver();
    }
  }

  function beginHandOver(heir: ProcessId): void {
    // A pending removal would win the next epoch, and the first member would have stopped serving in vain. The heir asks again.
    if (state.leavers.size > 0 && state.remainders.size > 0) return;
    if (state.heir !== heir) environment.observe({ type: 'transfer', to: heir, phase: 'started' });
    state.heir = heir;
    handOver();
  }

  function handOver(): void {
    const { heir, configuration } = state;
    if (heir === undefined || !leads() || !configuration.members.includes(heir) || !member.hasEverything(heir)) return;
    state.idleUpTo = configuration.epoch;
    state.transferUntil = environment.now() + heartbeatInterval;
    propose([heir, ...membersBut(heir)]);
  }

  /** A follower's timer may be set for a whole failure timeout. Its other duties recur every heartbeat interval. */
  function beatSoon(): void {
    // A member that holds a place beats at that interval anyway, and must not postpone the renewal of its lease.
    if (!places) environment.setTimer(timer, heartbeatInterval);
  }

  function follow(): void {
    const silent = environment.now() - state.beaconAt >= failureTimeout;
    if (silent && (automatic || state.called)) succeed();
    else if (state.called) send(first()!, { kind: 'group/hand-over', epoch: state.configuration.epoch });
    else if (state.leaves) send(first()!, { kind: 'group/leave', epoch: state.configuration.epoch });
  }

  /** Proposes who follows the first member, once the others have said how far they have come. */
  function succeed(): void {
    const { epoch } = state.configuration;
    if (state.abandonedEpoch < epoch) {
      const silence = environment.now() - state.beaconAt;
      environment.observe({ type: 'suspect', term: state.configuration.term, reason: 'election-timeout', silence });
    }
    state.abandonedEpoch = epoch;
    const isHeir = member.heir?.(state.configuration.members) === self;
    if (state.answers !== undefined || isHeir || bystanders().length === 0) proposeSuccessors();
    state.answers = new Map();
    for (const each of bystanders()) send(each, { kind: 'group/inquire', epoch });
    for (const each of state.inquirers) answer(each);
    state.inquirers.clear();
  }

  const bystanders = (): ProcessId[] => membersBut(first()).filter((each) => each !== self);

  function answer(inquirer: ProcessId): void {
    if (member.vouches?.() === false) return;
    send(inquirer, { kind: 'group/position', epoch: state.configuration.epoch, position: member.position() });
  }

  function proposeSuccessors(): void {
    if (member.vouches?.() === false) return;
    const answers = new Map([[self, member.position()], ...(state.answers ?? [])]);
    const members = member.successors(answers, state.called ? self : undefined);
    if (members !== undefined) propose(members);
  }

  /** Not a member, or not yet. */
  function join(): void {
    const { epoch, members } = state.configuration;
    if (!member.settled() || state.leaves) return;
    const [founder] = replicas;
    const sponsor = members.length > 0 ? member.sponsor(members) : founder;
    const waited = environment.now() - state.beaconAt >= failureTimeout;
    if (members.length === 0 && (waited || (founder === self && state.enlisted.size === replicas.length - 1))) {
      propose([self, ...replicas.filter((each) => state.enlisted.has(each))]);
    } else if (sponsor !== self) {
      send(sponsor, { kind: 'group/join', epoch, position: member.position(), life: state.life });
    }
  }

  function act(): void {
    if (!state.informed) return;
    if (state.lostDisk) {
      // If the members' logs have to be compared, the others choose the successor once they miss the beacons.
      const mayChoose = !isFirst() || member.backupsMayDiffer?.() !== true;
      if (mayChoose && membersBut(self).length > 0) propose(membersBut(self));
    } else if (isFirst()) lead();
    else if (isMember()) follow();
    else join();
  }

  function learn(configuration: StoreConfiguration, blank: boolean): void {
    const before = state.configuration;
    if (configuration.epoch <= before.epoch) return;
    state.configuration = configuration;
    state.invited.clear();
    state.remainders.clear();
    state.answers = undefined;
    state.inquirers.clear();
    state.leavers.clear();
    if (state.heir !== undefined && isFirst())
      environment.observe({ type: 'transfer', to: state.heir, phase: 'aborted' });
    state.heir = undefined;
    state.beaconAt = environment.now();
    for (const each of configuration.members) {
      if (!before.members.includes(each)) state.memberSince.set(each, state.beaconAt);
    }
    // What others make in the same term does not begin another life.
    const idle = before.epoch <= state.idleUpTo && configuration.term === before.term;
    if (idle) state.idleUpTo = configuration.epoch;
    if (configuration.members[0] === self && before.members[0] !== self) {
      state.firstSince = environment.now();
      state.heardAt.clear();
      if (configuration.by === before.members[0]) state.transferUntil = environment.now() + heartbeatInterval;
    }
    if (before.members.indexOf(self) > 0 && (isFirst() || !isMember())) beatSoon();
    if (configuration.members[0] === self) state.called = false;
    if (configuration.by === before.members[0]) state.boundUntil = 0;
    state.lostDisk = isMember() && (blank || state.lostDisk);
    tell();
    member.reconfigured(before);
    if (!isMember() || isFirst()) act();
  }

  let before: { readonly role: Role; readonly term: number } | undefined;

  /** To observers who comes first leads. */
  function tell(): void {
    const { epoch: index, members } = state.configuration;
    const membership = { voters: members, outgoing: [], learners: [] };
    environment.observe({ type: 'membership', index, membership, committed: true });
    tellRole();
  }

  /** The first member serves nothing while its place has expired. */
  function tellRole(): void {
    const { term, members } = state.configuration;
    const demoted = places && leads() && state.placeUntil > 0 && !holdsPlace();
    const role = demoted || (isFirst() && !leads()) ? 'follower' : roleOf(self, members);
    if (role === before?.role && term === before.term) return;
    before = { role, term };
    environment.observe({ type: 'role', role, term, leader: members[0], ...(demoted ? { demoted } : {}) });
  }

  let blank = false;

  function receive(from: ProcessId, message: GroupMessage): boolean {
    const { epoch } = state.configuration;
    switch (message.kind) {
      case 'configuration/is': {
        const informed = state.informed;
        if (!informed && from !== configurationService) return true;
        state.informed = true;
        if (!informed) state.idleUpTo = message.configuration.epoch;
        if (message.lease !== undefined) {
          const { from: askedAt, lasts } = message.lease;
          state.placeUntil = Math.max(state.placeUntil, askedAt + lasting(LEASE_SHARE, lasts));
        }
        learn(message.configuration, blank);
        blank = false;
        if (places && leads()) tellRole();
        if (!informed) act();
        return true;
      }
      case 'group/beacon': {
        const { configuration, sentAt, news } = message;
        if (configuration.epoch < epoch) {
          send(from, { kind: 'configuration/is', configuration: state.configuration });
          return true;
        }
        if (!state.informed) return true;
        learn(configuration, false);
        if (!obeys(from, configuration.term)) return true;
        state.beaconAt = environment.now();
        state.boundUntil = state.beaconAt + failureTimeout;
        state.answers = undefined;
        state.inquirers.clear();
        send(from, { kind: 'group/heard', epoch: configuration.epoch, sentAt });
        member.heard(news);
        return true;
      }
      case 'group/heard':
        if (message.epoch === epoch) {
          state.heardAt.set(from, Math.max(message.sentAt, state.heardAt.get(from) ?? message.sentAt));
        }
        return true;
      case 'group/inquire':
        if (message.epoch !== epoch || isFirst()) return true;
        if (environment.now() - state.beaconAt < failureTimeout) {
          state.inquirers.add(from);
        } else {
          state.abandonedEpoch = epoch;
          answer(from);
        }
        return true;
      case 'group/position':
        if (message.epoch !== epoch || state.answers === undefined) return true;
        state.answers.set(from, message.position);
        if (state.answers.size === bystanders().length) proposeSuccessors();
        return true;
      case 'group/join':
        if (epoch === 0 && message.epoch === 0) {
          state.enlisted.add(from);
          act();
          return true;
        }
        if (isMember() && !hasLeftOff() && message.epoch === epoch && !state.configuration.members.includes(from)) {
          member.asked(from, message.position, message.life);
        }
        return true;
      case 'group/hand-over':
        if (isFirst() && message.epoch === epoch) beginHandOver(from);
        return true;
      case 'group/leave':
        if (isFirst() && message.epoch === epoch) state.leavers.add(from);
        return true;
      default:
        return false;
    }
  }

  function quiescence(): Quiescence | undefined {
    const { informed, invited, heir, called, leaves, leavers, answers, inquirers } = state;
    const asked =
      heir !== undefined || called || leaves || leavers.size > 0 || answers !== undefined || inquirers.size > 0;
    // Places are renewed by requests to the configuration service, which are more than keep-alives.
    if (places || !informed || !isMember() || invited.size > 0 || asked || hasLeftOff()) return undefined;
    if (isFirst() && !holdsLease()) return undefined;
    return {
      period: heartbeatInterval,
      keepAliveInterval: heartbeatInterval,
      toleratedSilence: PATIENCE_SHARE * failureTimeout,
      readsAppend: false,
      waitsForEach: true,
    };
  }

  /** Asks for news, and for its place if it needs one. */
  function enquire(): void {
    const lease = places ? { from: environment.now(), lasts: lasting(PATIENCE_SHARE, failureTimeout) } : undefined;
    send(configurationService, { kind: 'configuration/get', lease });
  }

  /** A quarter of what it was given is over: there is time for two more attempts. */
  function isPlaceDue(): boolean {
    const given = lasting(LEASE_SHARE * PATIENCE_SHARE, failureTimeout);
    return places && state.placeUntil - environment.now() < 0.75 * given;
  }

  function hasLeftOff(): boolean {
    return state.lostDisk || state.configuration.epoch <= state.abandonedEpoch;
  }

  const obeys = (from: ProcessId, term: number): boolean =>
    term === state.configuration.term && !hasLeftOff() && from === first();

  return {
    state,
    start(found) {
      blank = found;
      state.beaconAt = environment.now();
      enquire();
      environment.setTimer(timer, heartbeatInterval);
    },
    act,
    receive: (from, message) => receive(from, message as GroupMessage),
    timeout() {
      const left = state.beaconAt + failureTimeout - environment.now();
      const waits = isMember() && !isFirst() && !state.called && !state.leaves && left > 0;
      const delay = waits ? (places ? Math.min(left, heartbeatInterval) : left) : heartbeatInterval;
      // The first member notices the end of its place when it comes.
      environment.setTimer(
        timer,
        leads() && holdsPlace() ? Math.min(delay, state.placeUntil - environment.now()) : delay,
      );
      if (places && leads()) tellRole();
      // Whoever hears nothing of the others may have missed news.
      if (isPlaceDue() || !state.informed || !isMember() || (isFirst() ? !holdsLease() : hasLeftOff())) {
        enquire();
      }
      act();
    },
    isMember,
    isFirst,
    leads,
    holdsLease,
    holdsPlace,
    hasLeftOff,
    obeys,
    others,
    quiescence,
    invite,
    admit(process) {
      if (acts() && state.invited.has(process)) propose([...state.configuration.members, process]);
    },
    renew() {
      if (acts()) propose(state.configuration.members);
    },
    takeOver() {
      if (isFirst()) return;
      if (!state.called) beatSoon();
      state.called = true;
      state.transferUntil = environment.now() + heartbeatInterval;
      act();
    },
    handOver,
    isInTransfer: () => environment.now() < state.transferUntil && (isFirst() || state.called),
    leave() {
      if (!state.leaves && !isFirst()) beatSoon();
      state.leaves = true;
      if (!isFirst()) act();
    },
  };

  function holdsLease(): boolean {
    return (
      leads() &&
      (failsafeMode || holdsPlace()) &&
      environment.now() >= state.boundUntil &&
      others().every((other) => silence(other) < LEASE_SHARE * failureTimeout)
    );
  }
}

export const roleOf = (process: ProcessId, members: readonly ProcessId[]): Role =>
  members[0] === process ? 'leader' : members.includes(process) ? 'follower' : 'learner';
