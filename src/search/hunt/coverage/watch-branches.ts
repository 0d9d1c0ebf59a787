/**
 * Which branches an algorithm takes, seen from outside, so that it works for any: what a replica was doing, what came in,
 * and what it did about it: which messages it sent, which timers it set, whether it wrote, what it told. Besides, whether a
 * power failure would now cost it something, and whether its longest timer is about to go off: what is harmless at other
 * times may not be then.
 */

import type {
  Command,
  Consensus,
  ConsensusProtocol,
  ConsensusStatus,
  MembershipChange,
  Proposal,
  Quiescence,
} from '../../../algorithms/consensus/consensus.ts';
import { consensusProtocols, withConsensus } from '../../../algorithms/consensus/registry.ts';
import { electionRecipes, withElection } from '../../../algorithms/election/registry.ts';
import type {
  Environment,
  Message,
  Process,
  ProcessId,
  Recovered,
  Storage,
  StorageError,
  TimerId,
} from '../../../algorithms/environment.ts';
import type { ProtocolEvent } from '../../../algorithms/protocol-event.ts';
import type { ClientRequest } from '../../../algorithms/replication/client-request.ts';
import { replicationSchemes, withReplication } from '../../../algorithms/replication/registry.ts';
import type { ReplicationScheme, SchemeReplica } from '../../../algorithms/replication/replication.ts';
import { mixIn, murmur3 } from '../../../core/hash.ts';
import type { Micros } from '../../../core/time.ts';
import { watchCandidates } from './watch-candidates.ts';

/** What has happened to a replica, or what it has done. */
const START = 1;
const TIMEOUT = 2;
const SYNCED = 3;
const FAILED = 4;
const DISCONNECTED = 5;
const PROPOSE = 6;
const READ = 7;
const CHANGE = 8;
const TRANSFER = 9;
const SET = 10;
const CANCEL = 11;
const APPEND = 12;
const REWRITE = 13;
const HALT = 14;
const COMPUTED = 15;

/** A timer counts as about to fire when this share of its delay is left. */
const CLOSE = 0.1;

/**
 * Calls `act` while the protocol, scheme or recipe of that name is watched. `met`: told a number for each branch, whenever one is
 * taken. Other subjects have only the coverage of their search space.
 */
export function watchingBranches<T>(name: string, met: (branch: number) => void, act: () => T): T {
  const protocol = consensusProtocols.get(name);
  const scheme = replicationSchemes.get(name);
  if (protocol !== undefined) return withConsensus(watchBranches(protocol, met), act);
  if (scheme !== undefined) return withReplication(watchScheme(scheme, met), act);
  const recipe = electionRecipes.get(name);
  return recipe === undefined ? act() : withElection(watchCandidates(recipe, met), act);
}

/** The same protocol, watched. */
export function watchBranches(protocol: ConsensusProtocol, met: (branch: number) => void): ConsensusProtocol {
  return {
    ...protocol,
    create(environment, machine, config) {
      const watch = new Watch(environment, met);
      return new WatchedConsensus(watch, protocol.create(watch, machine, config));
    },
  };
}

function watchScheme(scheme: ReplicationScheme, met: (branch: number) => void): ReplicationScheme {
  return {
    ...scheme,
    create(environment, clients, config) {
      const watch = new Watch(environment, met);
      return new WatchedScheme(watch, scheme.create(watch, clients, config));
    },
  };
}

/** The environment of one watched replica. Classes, because this code runs at every event of a hunt. */
class Watch implements Environment<Message, unknown> {
  readonly self: ProcessId;
  readonly incarnation: number | undefined;
  readonly storage: Storage<unknown>;
  readonly record: Environment['record'];
  private readonly environment: Environment<Message, unknown>;
  private readonly met: (branch: number) => void;
  private readonly timers: { readonly id: TimerId; delay: Micros; due: Micros }[] = [];
  private role = 0;
  private depth = 0;
  /** The running handler's cause and context, and the hash of its effects, which ignores their order and repeats. */
  private cause = 0;
  private sum = 0;
  private readonly effects: number[] = [];
  private effectCount = 0;
  /** Counts of disk operations: begun, covered by each sync in flight, and durable. */
  private written = 0;
  private readonly covered: number[] = [];
  private durable = 0;

  constructor(environment: Environment<Message, unknown>, met: (branch: number) => void) {
    this.self = environment.self;
    this.incarnation = environment.incarnation;
    this.environment = environment;
    this.record = environment.record;
    this.met = met;
    const { storage } = environment;
    this.storage = {
      append: (record, bytes) => {
        this.does(APPEND);
        this.written++;
        storage.append(record, bytes);
      },
      rewrite: (records, bytes, compaction) => {
        this.does(REWRITE);
        this.written++;
        storage.rewrite(records, bytes, compaction);
      },
      sync: (token) => {
        this.covered.push(this.written);
        storage.sync(token);
      },
    };
  }

  /** Begins a handler. A callback may call back in, which belongs to the same handler. */
  enter(cause: number): void {
    if (this.depth++ > 0) return;
    this.cause = mixIn(mixIn(this.role, cause), this.context());
    this.effectCount = 0;
    this.sum = 0;
  }

  /** Ends a handler. Not called after a throw, which ends the run. */
  leave(): void {
    if (--this.depth === 0) this.met(mixIn(this.cause, this.sum));
  }

  endSync(): void {
    this.durable = this.covered.shift() ?? this.durable;
  }

  /** Returns whether the timer was set. */
  forgetTimer(id: TimerId): boolean {
    const { timers } = this;
    const place = this.placeOf(id);
    if (place === timers.length) return false;
    timers[place] = timers[timers.length - 1];
    timers.pop();
    return true;
  }

  now(): Micros {
    return this.environment.now();
  }

  sendBacklog(): Micros {
    return this.environment.sendBacklog?.() ?? 0;
  }

  wallClock(): Micros {
    return this.environment.wallClock();
  }

  random(): number {
    return this.environment.random();
  }

  setTimer(id: TimerId, delay: Micros): void {
    this.does(mixIn(SET, id));
    this.timers[this.placeOf(id)] = { id, delay, due: this.environment.now() + delay };
    this.environment.setTimer(id, delay);
  }

  cancelTimer(id: TimerId): void {
    if (this.forgetTimer(id)) this.does(mixIn(CANCEL, id));
    this.environment.cancelTimer(id);
  }

  send(to: ProcessId, message: Message, bytes: number): void {
    this.does(shapeOf(message));
    this.environment.send(to, message, bytes);
  }

  observe(event: ProtocolEvent): void {
    this.does(hashOf(event.type));
    if (event.type === 'role') this.role = hashOf(event.role);
    this.environment.observe(event);
  }

  halt(reason: string): void {
    this.does(HALT);
    this.environment.halt(reason);
  }

  private placeOf(id: TimerId): number {
    const { timers } = this;
    let place = 0;
    while (place < timers.length && timers[place].id !== id) place++;
    return place;
  }

  private does(effect: number): void {
    const { effects, effectCount } = this;
    for (let i = 0; i < effectCount; i++) if (effects[i] === effect) return;
    effects[this.effectCount++] = effect;
    this.sum ^= mixIn(effect, 1);
  }

  private context(): number {
    const { timers } = this;
    let delay = 0;
    let due = 0;
    for (let i = 0; i < timers.length; i++) if (timers[i].delay > delay) ({ delay, due } = timers[i]);
    const isClose = delay > 0 && due - this.environment.now() < CLOSE * delay;
    return (this.written > this.durable ? 1 : 0) + (isClose ? 2 : 0);
  }
}

class WatchedReplica<R extends Consensus | SchemeReplica> implements Process {
  protected readonly watch: Watch;
  protected readonly replica: R;

  constructor(watch: Watch, replica: R) {
    this.watch = watch;
    this.replica = replica;
  }

  start(recovered: Recovered): void {
    this.watch.enter(mixIn(START, Math.min(1, recovered.records.length)));
    this.replica.start(recovered);
    this.watch.leave();
  }

  receive(from: ProcessId, message: Message): void {
    this.watch.enter(shapeOf(message));
    this.replica.receive(from, message);
    this.watch.leave();
  }

  timeout(timer: TimerId): void {
    this.watch.forgetTimer(timer);
    this.watch.enter(mixIn(TIMEOUT, timer));
    this.replica.timeout(timer);
    this.watch.leave();
  }

  synced(token: number): void {
    this.watch.endSync();
    this.watch.enter(SYNCED);
    this.replica.synced(token);
    this.watch.leave();
  }

  storageFailed(token: number, error: StorageError): void {
    this.watch.endSync();
    this.during(FAILED, () => this.replica.storageFailed(token, error));
  }

  disconnected(peer: ProcessId): void {
    this.during(DISCONNECTED, () => this.replica.disconnected?.(peer));
  }

  computed(token: number): void {
    this.during(COMPUTED, () => this.replica.computed?.(token));
  }

  status(): ConsensusStatus {
    return this.replica.status();
  }

  quiescence(alive: (process: ProcessId) => boolean): Quiescence | undefined {
    return this.replica.quiescence(alive);
  }

  awaiting(name?: (process: ProcessId) => string): string | undefined {
    return this.replica.awaiting?.(name);
  }

  get state(): R['state'] {
    return this.replica.state;
  }

  /** For the less frequent handlers. */
  protected during<T>(cause: number, handler: () => T): T {
    this.watch.enter(cause);
    const result = handler();
    this.watch.leave();
    return result;
  }
}

class WatchedConsensus extends WatchedReplica<Consensus> implements Consensus {
  propose(command: Command): Proposal {
    return this.during(PROPOSE, () => this.replica.propose(command));
  }

  read(token: number, key?: string): void {
    this.during(READ, () => this.replica.read(token, key));
  }

  changeMembership(change: MembershipChange): Proposal {
    return this.during(CHANGE, () => this.replica.changeMembership(change));
  }

  transferLeadership(to: ProcessId): void {
    this.during(TRANSFER, () => this.replica.transferLeadership(to));
  }
}

class WatchedScheme extends WatchedReplica<SchemeReplica> implements SchemeReplica {
  request(request: ClientRequest): void {
    this.during(request.command.op === 'read' ? READ : PROPOSE, () => this.replica.request(request));
  }

  pending(): number {
    return this.replica.pending();
  }

  takeOver(): void {
    this.during(TRANSFER, () => this.replica.takeOver?.());
  }
}

/** Hashes a message's kind and which of its fields are true, absent or empty, because branches depend on that. */
function shapeOf(message: Message): number {
  let shape = hashOf(message.kind);
  let place = 1;
  for (const name in message) {
    const value: unknown = message[name as keyof Message];
    place++;
    if (value === true || value === undefined || (Array.isArray(value) && value.length === 0))
      shape = mixIn(shape, place);
  }
  return shape;
}

const hashes = new Map<string, number>();

function hashOf(text: string): number {
  let hash = hashes.get(text);
  if (hash === undefined) {
    hash = murmur3(text);
    hashes.set(text, hash);
  }
  return hash;
}
