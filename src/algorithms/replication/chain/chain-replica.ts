/**
 * Chain replication: the members of a store stand in a row. Updates enter at the head, are passed on by each replica to its
 * successor, and are answered by the tail, which thereby *commits* them: everybody has them.
 *
 * Source: van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability", OSDI '04. What
 * rests on it is the *update propagation invariant* (§3.1): whoever stands nearer to the head has every update that the
 * others have. So any of them may be left out, in whatever order the rest stays, and nothing that was answered is lost.
 *
 * A replica passes on what it has on disk; Hist, its history, is its log. Sent (§3.2) is what follows the last committed
 * update there: what its successors may lack. The tail's acknowledgements come back up the row and shorten it.
 *
 * What the paper's master does is split: a configuration service holds the row and leases places in it, and the replicas find
 * out among themselves who has failed (`../configuration/group.ts`). Reads are the affair of each scheme: `Reads`.
 */
import type { Micros } from '../../../core/time.ts';
import type { ConsensusStatus, LogPosition } from '../../consensus/consensus.ts';
import type { Environment, Message, ProcessId } from '../../environment.ts';
import type { Cell } from '../../state-machine/state-machine.ts';
import { createAppliedState } from '../applied-state.ts';
import type { ClientRequest } from '../client-request.ts';
import type { CommonOptions } from '../common-options.ts';
import type { StoreConfiguration } from '../configuration/configuration.ts';
import { createGroup, roleOf } from '../configuration/group.ts';
import { createLogReceiver } from '../receive-log.ts';
import type { Clients, ReplicationConfig, SchemeReplica } from '../replication.ts';
import {
  handleAppended,
  handleCopied,
  keepsUp,
  type LogMessage,
  newShipment,
  resend,
  type Shipment,
  type Shipping,
  ship,
  tellCaughtUp,
} from '../ship-log.ts';
import { createUpdateLog, storageFailure, type UpdateLog } from '../update-log.ts';

/** A replica as its reads see it. */
export interface ChainLink {
  readonly environment: Environment<Message, unknown>;
  readonly log: UpdateLog;
  /** Of the configuration that it knows. */
  epoch(): number;
  tail(): ProcessId | undefined;
  /** What it knows to be committed. */
  read(key: string): Cell | undefined;
  committed(): number;
  /** The tail has said so. */
  commit(index: number): void;
  answer(request: ClientRequest, cell: Cell | undefined): void;
}

/** Every message between replicas says which configuration it belongs to. */
export interface Stamped extends Message {
  readonly stamp: number;
  /** To a newcomer: which of its lives has asked for it. What an earlier one was sent would cut its log too short. */
  readonly life?: number;
}

/** How a scheme reads. */
export interface Reads {
  /** This replica is the tail, and has its place. */
  atTail(request: ClientRequest): void;
  /** It is another one. `holdsPlace`: nobody can have gone on without it. Answers whether it takes the request up. */
  elsewhere(request: ClientRequest, holdsPlace: boolean): boolean;
  /** A message of the scheme's own, between replicas that know the same configuration. Answers whether it is one. */
  receive?(from: ProcessId, message: Message, isTail: boolean): boolean;
  /** Requests that wait for the tail, which may have changed or not have heard: they are asked anew. */
  release?(): readonly ClientRequest[];
  pending?(): number;
}

const TIMER = { group: 1 } as const;

export function createChainReplica(
  environment: Environment<Message, unknown>,
  clients: Clients,
  config: ReplicationConfig,
  createReads: (link: ChainLink) => Reads,
): SchemeReplica {
  const { self } = environment;
  const options = config.options as unknown as CommonOptions;
  const log = createUpdateLog(environment, config.log);
  const applied = createAppliedState(config);
  const state = {
    /** Updates up to here were found on its disk: whoever waited for their answers has asked again since. */
    recovered: 0,
    /** Of the tail: who is about to follow it. Nothing is committed without it. */
    newcomer: undefined as { readonly process: ProcessId; readonly since: Micros } | undefined,
    /** It has proposed that one, or may have proposed any in an earlier life: its successor may be in office already. */
    resigns: false,
    /** See `Member.settled`. */
    begun: false,
    failed: false,
  };
  /** To the successor; of the tail, to newcomers. */
  const shipments = new Map<ProcessId, Shipment>();
  /** Of newcomers, see `Stamped.life`. */
  const lives = new Map<ProcessId, number>();
  /** Messages of a configuration that is not known here yet. */
  const early: { readonly from: ProcessId; readonly message: Stamped }[] = [];
  /** Reads of a tail that may have a successor already, and updates during a hand-over. */
  const held: ClientRequest[] = [];

  const members = (): readonly ProcessId[] => group.state.configuration.members;
  const epoch = (): number => group.state.configuration.epoch;
  const term = (): number => group.state.configuration.term;
  const tail = (): ProcessId | undefined => members()[members().length - 1];
  const predecessor = (): ProcessId | undefined => members()[members().indexOf(self) - 1];
  const successor = (): ProcessId | undefined =>
    group.isMember() ? members()[members().indexOf(self) + 1] : undefined;
  const committed = (): number => applied.position.index;

  const group = createGroup(
    environment,
    config,
    { ...options, automatic: options.failover === 'automatic', places: true },
    TIMER.group,
    {
      settled() {
        if (!state.begun) log.flush();
        return state.begun;
      },
      position: () => log.last,
      news: committed,
      heard() {},
      reconfigured,
      sponsor: (members) => members[members.length - 1],
      asked: sponsor,
      heir: ([, second]) => second,
      successors(answers, preferred) {
        const [, ...others] = members();
        const known = others[0] === self ? others : others.filter((each) => answers.has(each));
        const furthest = Math.max(...[...answers.values()].map(({ index }) => index));
        const moves = preferred !== undefined && answers.get(preferred)?.index === furthest;
        return moves ? [preferred, ...known.filter((each) => each !== preferred)] : known;
      },
      hasEverything: () => committed() === log.last.index,
    },
  );

  const shipping: Shipping = {
    log,
    options,
    stamp: epoch,
    ready: () => log.state.durable,
    committed,
    now: () => environment.now(),
    send(to, message, bytes) {
      const stamped: Stamped = lives.has(to) ? { ...message, life: lives.get(to) } : message;
      environment.send(to, stamped, bytes);
    },
    copying(peer, { position }) {
      environment.observe({ type: 'snapshot', action: 'sent', index: position.index, term: position.term, peer });
    },
  };

  const taken = createLogReceiver(
    environment,
    { log, applied, stamp: epoch, term },
    { acknowledged: () => (group.isMember() ? committed() : taken.durable()), keepsRest: group.isMember },
  );

  const reads = createReads({
    environment,
    log,
    epoch,
    tail,
    read: applied.read,
    committed,
    commit: (index) => commit(index, false),
    answer: (request, cell) => clients.answer(request, { status: 'ok', value: cell?.value ?? null }, cell?.bytes),
  });

  function request(request: ClientRequest): void {
    if (request.command.op === 'read') read(request);
    else update(request);
  }

  /** §2: the head takes updates up. */
  function update(request: ClientRequest): void {
    if (!group.leads() || !group.holdsPlace()) {
      const leader = group.isFirst() ? undefined : members()[0];
      if (group.isInTransfer()) held.push(request);
      else clients.answer(request, { status: 'not-leader', leader });
    } else if (group.state.heir !== undefined) {
      held.push(request);
    } else {
      log.write([{ index: log.last.index + 1, term: term(), request }]);
      log.flush();
    }
  }

  function read(request: ClientRequest): void {
    const isTail = tail() === self;
    if (group.state.lostDisk) {
      clients.answer(request, { status: 'not-leader', leader: undefined });
    } else if (isTail && state.resigns) {
      held.push(request);
    } else if (group.state.leaves && group.isMember() && !group.holdsPlace()) {
      // Its lease ends shortly before the configuration without it comes into force, which names the replica to ask.
      held.push(request);
    } else if (isTail && group.holdsPlace()) {
      reads.atTail(request);
    } else if (!group.isMember() || !reads.elsewhere(request, group.holdsPlace())) {
      clients.answer(request, { status: 'not-leader', leader: isTail ? undefined : tail() });
    }
  }

  /** What is on disk is passed on, or committed by the tail. */
  function passOn(): void {
    if (tail() === self && !state.resigns) {
      const { newcomer } = state;
      const there = newcomer === undefined ? log.state.durable : (shipments.get(newcomer.process)?.durable ?? 0);
      commit(Math.min(log.state.durable, there), true);
    }
    for (const [peer, shipment] of shipments) ship(shipping, peer, shipment);
  }

  /** Everybody has the updates up to `index`. The tail `answers` them. */
  function commit(index: number, answers: boolean): void {
    if (index <= committed()) return;
    config.log?.committed(index);
    while (committed() < index) {
      const update = log.at(committed() + 1);
      const answer = applied.apply(update);
      if (answers && update.index > state.recovered) clients.answer(update.request, answer);
    }
    const previous = predecessor();
    if (previous !== undefined) taken.tell(previous);
    group.handOver();
    if (index - log.state.copy.position.index < options.snapshotEvery) return;
    const copy = applied.copy();
    log.compact(copy, options.logKept);
    log.flush();
    environment.observe({ type: 'snapshot', action: 'taken', index, term: copy.position.term });
  }

  /**
   * §3.2: whoever has another successor passes on what that one lacks. It says so itself, since it may stand further down than
   * the one before.
   */
  function reconfigured(before: StoreConfiguration): void {
    const joins = before.epoch > 0 && !before.members.includes(self);
    if (joins) state.recovered = Math.min(state.recovered, committed());
    if (group.isFirst() && !group.state.lostDisk && term() !== before.term) {
      environment.observe({ type: 'takeover', term: term(), index: log.last.index });
    }
    tellCaughtUp(environment, shipments, before.members, members());
    state.newcomer = undefined;
    const isFound = before.epoch === 0 && epoch() <= group.state.idleUpTo;
    state.resigns = isFound && tail() === self && members().length < config.replicas.length;
    if (state.resigns) group.renew();
    shipments.clear();
    lives.clear();
    const next = successor();
    if (next !== undefined) {
      shipments.set(next, newShipment(log.state.durable + 1, environment.now()));
    }
    taken.state.matched = group.isMember() ? log.last.index : 0;
    const previous = predecessor();
    if (previous !== undefined) taken.tell(previous, log.last.index + 1);
    passOn();
    for (const { from, message } of early.splice(0)) receive(from, message);
    for (const each of held.splice(0)) request(each);
    askAnew();
  }

  const askAnew = (): void => {
    for (const each of reads.release?.() ?? []) read(each);
  };

  /** §3.3: the tail brings whoever is to follow it up to date, and answers meanwhile. */
  function sponsor(process: ProcessId, position: LogPosition, life: number): void {
    if (tail() !== self) return;
    lives.set(process, life);
    const known = log.termAt(position.index) === position.term && position.index <= log.state.durable;
    const next = (known ? position.index : log.state.durable) + 1;
    const shipment = shipments.get(process) ?? newShipment(next, environment.now());
    shipments.set(process, shipment);
    ship(shipping, process, shipment, true);
  }

  /**
   * Once a newcomer has nearly everything, the tail waits for it, and proposes it when nothing that is committed is missing there.
   * From then on the newcomer may be the tail, for all that this replica knows.
   */
  function takeIn(process: ProcessId, shipment: Shipment): void {
    // Once it is proposed, that is asked for again at each beat, and not at each answer.
    if (tail() !== self || shipment.copy !== undefined || state.resigns) return;
    if (state.newcomer === undefined && keepsUp(shipping, shipment, options.failureTimeout / 2)) {
      state.newcomer = { process, since: environment.now() };
    }
    if (state.newcomer?.process !== process || shipment.durable < committed()) return;
    if (group.isFirst() && !group.leads()) return;
    ship(shipping, process, shipment, true);
    state.resigns = true;
    group.invite(process);
    group.admit(process);
  }

  /** What is on its way to a newcomer, or to the configuration service, may be lost. */
  function lookAfter({ process, since }: NonNullable<typeof state.newcomer>): void {
    if (state.resigns) {
      group.admit(process);
    } else if (environment.now() - since > options.failureTimeout / 2) {
      state.newcomer = undefined;
      passOn();
    }
  }

  function receive(from: ProcessId, message: Stamped): void {
    if (message.stamp > epoch()) early.push({ from, message });
    if (message.stamp !== epoch() || group.hasLeftOff()) return;
    if (message.life !== undefined && message.life !== group.state.life) return;
    // A tail whose lease has ended may have been dropped, and its successor may have committed later versions.
    const isTail = tail() === self && !state.resigns && group.holdsPlace();
    if (reads.receive?.(from, message, isTail) !== true) receiveLog(from, message as LogMessage);
  }

  function receiveLog(from: ProcessId, message: LogMessage): void {
    if (message.kind === 'log/append' || message.kind === 'log/copy') {
      if (from !== (group.isMember() ? predecessor() : tail())) return;
      if (message.kind === 'log/copy') {
        taken.copy(from, message);
      } else if (taken.append(from, message)) {
        commit(Math.min(message.committed, taken.durable()), false);
        const known = message.before.index + message.updates.length;
        if (group.isMember() ? known <= committed() : known <= log.state.durable && fitsTail()) taken.tell(from);
      }
      return;
    }
    const shipment = shipments.get(from);
    if (shipment === undefined) return;
    if (message.kind === 'log/appended') handleAppended(shipping, from, shipment, message);
    else handleCopied(shipping, from, shipment, message);
    if (from === successor()) commit(Math.min(shipment.durable, log.state.durable), false);
    else if (message.kind === 'log/appended' && message.wants === undefined) takeIn(from, shipment);
    passOn();
  }

  /** A newcomer holds nothing that the tail lacks, not even after a crash. Until then it does not say how far it has come. */
  const fitsTail = (): boolean => taken.state.matched === log.last.index && log.state.dropsAt === 0;

  function synced(): void {
    const before = group.isMember() ? undefined : tail();
    if (before !== undefined) {
      taken.synced(before);
      if (fitsTail()) taken.tell(before);
    }
    passOn();
  }

  return {
    start({ records, integrity }) {
      if (integrity === 'corrupt') {
        environment.halt('its log is damaged');
        return;
      }
      const blank = log.recover(records);
      applied.restore(log.state.copy);
      state.recovered = log.last.index;
      state.begun = !blank;
      group.start(blank);
    },
    receive(from, message) {
      if (!state.failed && !group.receive(from, message)) receive(from, message as Stamped);
    },
    request,
    timeout() {
      group.timeout();
      if (state.newcomer !== undefined) lookAfter(state.newcomer);
      else if (state.resigns) group.renew();
      for (const each of held.splice(0)) request(each);
      askAnew();
      for (const [peer, shipment] of shipments) resend(shipping, peer, shipment, options.heartbeatInterval);
    },
    synced(token) {
      if (!log.synced(token)) return;
      if (state.begun) {
        synced();
      } else {
        state.begun = true;
        group.act();
      }
    },
    storageFailed(_, error) {
      state.failed = true;
      environment.halt(storageFailure(error));
    },
    pending: () => (group.isFirst() ? log.last.index - committed() : 0) + held.length + (reads.pending?.() ?? 0),
    takeOver: group.takeOver,
    leave: group.leave,
    awaiting(name = String) {
      const next = successor();
      if (!group.isMember()) return `${tail() === undefined ? 'a configuration' : name(tail()!)}, to take it in`;
      if (log.state.durable < log.last.index) return `its disk: entries up to ${log.last.index}`;
      if (committed() === log.last.index || next === undefined) return undefined;
      return `${name(next)} to say that all after it have entry ${committed() + 1}`;
    },
    status: (): ConsensusStatus => ({
      role: roleOf(self, members()),
      term: term(),
      leader: members()[0],
      commitIndex: committed(),
      appliedIndex: committed(),
      lastIndex: log.last.index,
      membership: { voters: members(), outgoing: [], learners: [] },
    }),
    quiescence: () => undefined,
    state: { group: group.state, log: log.state, taken: taken.state, own: state },
  };
}
