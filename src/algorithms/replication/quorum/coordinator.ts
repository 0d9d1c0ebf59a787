/**
 * The replica that receives a client's request coordinates it: Dynamo §4.5. It sends a write to the key's N home replicas, or to
 * substitutes for those that are down, and answers once W have it on disk. It sends a read to the same N, and answers with the
 * reconciled versions once R have replied.
 */
import type { Micros } from '../../../core/time.ts';
import type { Environment, ProcessId } from '../../environment.ts';
import type { ClientRequest } from '../client-request.ts';
import type { Clients } from '../replication.ts';
import type { Copies } from './copies.ts';
import type { HintedHandoff } from './hinted-handoff.ts';
import type { KeyEntry, QuorumMessage } from './messages.ts';
import type { QuorumOptions } from './options.ts';
import type { Ring } from './ring.ts';
import { bytesOf, contentOf, nextVersion, reconcile, type Versions } from './versions.ts';

interface Operation {
  readonly request: ClientRequest;
  readonly startedAt: Micros;
  /** When the replicas that have not replied count as down. */
  dueAt: Micros;
  /** The version to write, or the reconciled versions that a read has found so far. */
  versions: Versions;
  /** The replicas whose replies are outstanding. A substitute maps to the home replica that it stands in for. */
  readonly waiting: Map<ProcessId, ProcessId | undefined>;
  /** For a read: the versions that each replica has returned. */
  readonly found: Map<ProcessId, Versions>;
  /** The result of a read with blocking repair, fixed when R replicas have answered. */
  result: Versions | undefined;
  /** The replicas that this operation has given up on. */
  readonly missing: Set<ProcessId>;
  /** The number of replies that count towards R or W. */
  answers: number;
  /** The client has its answer. */
  answered: boolean;
}

/** The other parts of the replica that the coordinator uses. */
export interface CoordinatorParts {
  readonly ring: Ring;
  readonly copies: Copies;
  readonly handoff: HintedHandoff;
  /** Returns an id that matches replies to their operation. */
  readonly newToken: () => number;
  readonly send: (to: ProcessId, message: QuorumMessage) => void;
}

export class Coordinator {
  readonly state = {
    /** In-flight operations by token, in the order of `dueAt`. */
    operations: new Map<number, Operation>(),
    lastTimestamp: 0,
    isTimerSet: false,
  };
  private readonly environment: Environment;
  private readonly self: ProcessId;
  private readonly clients: Clients;
  private readonly parts: CoordinatorParts;
  private readonly options: QuorumOptions;
  private readonly timer: number;

  constructor(
    environment: Environment,
    clients: Clients,
    parts: CoordinatorParts,
    options: QuorumOptions,
    timer: number,
  ) {
    this.environment = environment;
    this.self = environment.self;
    this.clients = clients;
    this.parts = parts;
    this.options = options;
    this.timer = timer;
  }

  // Requests (§4.5)

  request(request: ClientRequest): void {
    const { ring, handoff, newToken, send } = this.parts;
    const { key, op } = request.command;
    const homes = ring.homes(key);
    const needsHome = op !== 'read' && this.options.conflicts === 'siblings' && !homes.includes(this.self);
    if (needsHome) {
      // Only a replica that holds the key knows which versions a write replaces. Without hints no other replica may hold it.
      const home =
        homes.find((peer) => !handoff.isAway(peer)) ?? (this.options.handoff === 'off' ? homes[0] : undefined);
      if (home !== undefined) {
        send(home, { kind: 'quorum/request', request });
        return;
      }
    }
    const operation = this.newOperation(request);
    const token = newToken();
    this.state.operations.set(token, operation);
    // A version replaces all earlier versions of its writer, so the writer must hold them: see `CopiesState.writer`.
    if (needsHome) this.storeLocally(key, operation.versions, homes[0]);
    this.chooseReplicas(homes, operation);
    for (const [peer, home] of [...operation.waiting]) this.ask(peer, token, operation, home);
    this.setTimer();
  }

  private newOperation(request: ClientRequest): Operation {
    const { copies } = this.parts;
    const { command } = request;
    const siblings = this.options.conflicts === 'siblings';
    const now = this.environment.now();
    const held = copies.get(command.key);
    return {
      request,
      startedAt: now,
      dueAt: now + this.options.replicaTimeout,
      versions:
        command.op === 'read' ? [] : [nextVersion(command, held, copies.state.writer, this.nextTimestamp(), siblings)],
      waiting: new Map(),
      found: new Map(),
      result: undefined,
      missing: new Set(),
      answers: 0,
      answered: false,
    };
  }

  /** As in Cassandra, a timestamp is the wall clock, but never the same twice. */
  private nextTimestamp(): Micros {
    this.state.lastTimestamp = Math.max(this.environment.wallClock(), this.state.lastTimestamp + 1);
    return this.state.lastTimestamp;
  }

  private ask(peer: ProcessId, token: number, { request, versions }: Operation, home: ProcessId | undefined): void {
    const { key, op } = request.command;
    if (op !== 'read') this.write(peer, token, [key, versions], home);
    else if (peer === this.self) this.receive(peer, token, this.parts.copies.get(key));
    else this.parts.send(peer, { kind: 'quorum/read', token, key });
  }

  private write(peer: ProcessId, token: number, entry: KeyEntry, home: ProcessId | undefined): void {
    if (peer !== this.self) {
      this.parts.send(peer, { kind: 'quorum/write', entries: [entry], token, home });
      return;
    }
    this.storeLocally(...entry, home);
    if (this.parts.copies.confirm({ to: peer, token })) this.receive(peer, token);
  }

  /** Stores `versions` on this replica, with a hint for `home` if one is given. */
  private storeLocally(key: string, versions: Versions, home: ProcessId | undefined): void {
    this.parts.copies.take(key, versions);
    if (home !== undefined) this.parts.handoff.keepFor(home, key);
  }

  /** Handles the reply to a read, which has `versions`, or to a write. Returns whether an operation was waiting for it. */
  receive(from: ProcessId, token: number, versions?: Versions): boolean {
    const { options } = this;
    const { operations } = this.state;
    const operation = operations.get(token);
    if (operation === undefined || !operation.waiting.has(from)) return false;
    operation.waiting.delete(from);
    if (versions !== undefined) {
      operation.found.set(from, versions);
      operation.versions = reconcile(operation.versions, versions);
    }
    const isRead = operation.request.command.op === 'read';
    if (isRead && options.blockingReadRepair && !operation.answered) {
      this.repairBeforeAnswer(token, operation, from, versions === undefined);
    } else {
      operation.answers++;
    }
    const hasQuorum = operation.answers >= (isRead ? options.readQuorum : options.writeQuorum);
    if (hasQuorum && !operation.answered) this.answer(operation);
    if (operation.waiting.size === 0 && operations.has(token)) this.finish(token, operation);
    return true;
  }

  private answer(operation: Operation): void {
    const { request, result: versions = operation.versions } = operation;
    operation.answered = true;
    if (request.command.op !== 'read') this.clients.answer(request, { status: 'ok', value: null });
    else this.clients.answer(request, { status: 'ok', value: contentOf(versions) }, bytesOf(versions));
  }

  private finish(token: number, operation: Operation): void {
    this.state.operations.delete(token);
    if (this.options.readRepair) this.repairInBackground(operation);
  }

  // Read repair

  /**
   * Blocking read repair: a replica counts towards R only once it has the result of the read. `repaired`: `from` has acknowledged the
   * repair. Source: Cassandra documentation, "Read repair", on monotonic quorum reads.
   */
  private repairBeforeAnswer(token: number, operation: Operation, from: ProcessId, repaired: boolean): void {
    const { request, found, waiting } = operation;
    if (found.size < this.options.readQuorum) return;
    const peers = operation.result === undefined ? [...found.keys()] : [from];
    operation.result ??= operation.versions;
    const { result } = operation;
    if (repaired) found.set(from, reconcile(found.get(from)!, result));
    const stale = peers.filter((peer) => reconcile(found.get(peer)!, result) !== found.get(peer));
    operation.answers += peers.length - stale.length;
    const { key } = request.command;
    const homes = this.parts.ring.homes(key);
    const absent = homes.find(this.parts.handoff.isAway) ?? homes[0];
    for (const peer of stale) waiting.set(peer, homes.includes(peer) ? undefined : absent);
    for (const peer of stale) this.write(peer, token, [key, result], waiting.get(peer));
  }

  /** Sends the reconciled versions to the home replicas that returned stale ones, and does not wait for replies. */
  private repairInBackground({ request, versions, found }: Operation): void {
    const { ring, copies, send } = this.parts;
    const { key } = request.command;
    const homes = ring.homes(key);
    for (const [peer, returned] of found) {
      if (!homes.includes(peer) || reconcile(returned, versions) === returned) continue;
      if (peer === this.self) copies.take(key, versions);
      else send(peer, { kind: 'quorum/write', entries: [[key, versions]] });
    }
  }

  // Sloppy quorums and hinted handoff (§4.6)

  /** Fills `operation.waiting` with the home replicas, or with substitutes for those that are down. */
  private chooseReplicas(homes: readonly ProcessId[], operation: Operation): void {
    for (const home of homes) {
      const isDown = this.parts.handoff.isAway(home);
      const substitute = isDown ? this.substituteFor(home, operation) : undefined;
      operation.waiting.set(substitute ?? home, substitute === undefined ? undefined : home);
      if (!isDown || substitute !== undefined) continue;
      operation.missing.add(home);
      this.keepHint(home, operation);
    }
  }

  /** A replica that is up and has not been asked yet, to stand in for `home`. */
  private substituteFor(home: ProcessId, { request, waiting, found, missing }: Operation): ProcessId | undefined {
    const { ring, handoff } = this.parts;
    if (this.options.handoff !== 'sloppy' || !handoff.takesHints(home)) return undefined;
    const { key } = request.command;
    const isUp = (peer: ProcessId): boolean => !handoff.isAway(peer) && !missing.has(peer);
    const holders = [...new Set([...ring.homes(key), ...waiting.keys(), ...found.keys()])].filter(isUp);
    return ring.standIn(key, holders, (peer) => isUp(peer) && !holders.includes(peer));
  }

  /** Without a substitute, the coordinator keeps a write as a hint for `home`. The hint does not count towards W. */
  private keepHint(home: ProcessId, { request, versions }: Operation): void {
    if (request.command.op === 'read' || this.options.handoff === 'off' || !this.parts.handoff.takesHints(home)) return;
    this.storeLocally(request.command.key, versions, home);
  }

  // Timeouts

  private setTimer(): void {
    const [first] = this.state.operations.values();
    if (this.state.isTimerSet || first === undefined) return;
    this.state.isTimerSet = true;
    this.environment.setTimer(this.timer, Math.max(1, first.dueAt - this.environment.now()));
  }

  timeout(): void {
    const { operations } = this.state;
    const now = this.environment.now();
    this.state.isTimerSet = false;
    for (const [token, operation] of operations) {
      if (operation.dueAt > now) break;
      this.replaceSilent(token, operation);
      const { startedAt, answered, waiting, missing } = operation;
      if (answered && [...waiting.keys()].every((peer) => missing.has(peer))) {
        this.finish(token, operation);
      } else if (operations.delete(token) && now - startedAt < this.options.requestTimeout) {
        operation.dueAt = now + this.options.replicaTimeout;
        operations.set(token, operation);
      }
    }
    this.setTimer();
  }

  /** Marks the replicas that have not replied as down, and asks substitutes unless a read has been answered already. */
  private replaceSilent(token: number, operation: Operation): void {
    const { request, waiting, missing, answered } = operation;
    for (const [peer, standsFor] of [...waiting]) {
      if (peer === this.self || missing.has(peer)) continue;
      missing.add(peer);
      this.parts.handoff.missed(peer);
      if (answered && request.command.op === 'read') continue;
      const home = standsFor ?? peer;
      const substitute = this.substituteFor(home, operation);
      if (substitute === undefined) {
        this.keepHint(home, operation);
      } else {
        waiting.set(substitute, home);
        this.ask(substitute, token, operation, home);
      }
    }
  }

  // Inspection

  pending(): number {
    let count = 0;
    for (const { answered } of this.state.operations.values()) if (!answered) count++;
    return count;
  }

  /** See `Consensus.awaiting`. */
  awaiting(name: (process: ProcessId) => string = String): string | undefined {
    const operation = [...this.state.operations.values()].find(({ answered }) => !answered);
    if (operation === undefined) return undefined;
    const { request, answers, waiting } = operation;
    const { op, key } = request.command;
    const needed = op === 'read' ? this.options.readQuorum : this.options.writeQuorum;
    const others = [...waiting.keys()].map((peer) => name(peer)).join(', ');
    return `answers about ${key}: has ${answers} of ${needed}, not from ${others}`;
  }
}
