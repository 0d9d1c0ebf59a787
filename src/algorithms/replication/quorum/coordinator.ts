/**
 * The replica that a client asks carries its request out: Dynamo §4.5. It sends a write to the N homes of the
 * key, or to others for those that are away, and answers once W have it on disk; it asks the same N for what they have
 * and answers once R have told, with what stands of it.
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
  /** When those that have not answered count as away. */
  dueAt: Micros;
  /** What is written, or what was found so far. */
  versions: Versions;
  /** Whose answers are due; for which home, if it is not one itself. */
  readonly waiting: Map<ProcessId, ProcessId | undefined>;
  /** Of a read: what each has. */
  readonly found: Map<ProcessId, Versions>;
  /** The result of a read with blocking repair, fixed when R replicas have answered. */
  result: Versions | undefined;
  /** Those that were given up in this operation. */
  readonly missing: Set<ProcessId>;
  /** Answers that count towards R or W. */
  answers: number;
  answered: boolean;
}

export interface Coordinator {
  request(request: ClientRequest): void;
  /** `versions`: what was found; absent: it is written. Answers whether somebody waits for it. */
  receive(from: ProcessId, token: number, versions?: Versions): boolean;
  timeout(): void;
  pending(): number;
  /** See `Consensus.awaiting`. */
  awaiting(name?: (process: ProcessId) => string): string | undefined;
  readonly state: unknown;
}

export function createCoordinator(
  environment: Environment,
  clients: Clients,
  { ring, copies, handoff }: { readonly ring: Ring; readonly copies: Copies; readonly handoff: HintedHandoff },
  options: QuorumOptions,
  timer: number,
  newToken: () => number,
  send: (to: ProcessId, message: QuorumMessage) => void,
): Coordinator {
  const { self } = environment;
  const siblings = options.conflicts === 'siblings';
  const sloppy = options.handoff === 'sloppy';
  /** By token. Those that are due first come first. */
  const operations = new Map<number, Operation>();
  const state = { lastTime: 0, armed: false };

  /** As Cassandra has it: the wall clock, but never the same time twice. */
  const nextTime = (): Micros => {
    state.lastTime = Math.max(environment.wallClock(), state.lastTime + 1);
    return state.lastTime;
  };

  /** A replica that is not away and has not been asked, to take the place of `home`. */
  function standIn(home: ProcessId, { request, waiting, found, missing }: Operation): ProcessId | undefined {
    if (!sloppy || !handoff.takesHints(home)) return undefined;
    const { key } = request.command;
    const isThere = (peer: ProcessId): boolean => !handoff.isAway(peer) && !missing.has(peer);
    const holders = [...new Set([...ring.homes(key), ...waiting.keys(), ...found.keys()])].filter(isThere);
    return ring.standIn(key, holders, (peer) => isThere(peer) && !holders.includes(peer));
  }

  const arm = (): void => {
    const [first] = operations.values();
    if (state.armed || first === undefined) return;
    state.armed = true;
    environment.setTimer(timer, Math.max(1, first.dueAt - environment.now()));
  };

  function request(request: ClientRequest): void {
    const { command } = request;
    const homes = ring.homes(command.key);
    const isWrite = command.op !== 'read';
    const writesForHomes = isWrite && siblings && !homes.includes(self);
    if (writesForHomes) {
      // Only a replica that holds the key knows which versions a write replaces. Without hints no other replica may hold it.
      const home = homes.find((peer) => !handoff.isAway(peer)) ?? (options.handoff === 'off' ? homes[0] : undefined);
      if (home !== undefined) {
        send(home, { kind: 'quorum/request', request });
        return;
      }
    }
    const now = environment.now();
    const held = copies.get(command.key);
    const operation: Operation = {
      request,
      startedAt: now,
      dueAt: now + options.replicaTimeout,
      versions: isWrite ? [nextVersion(command, held, copies.state.writer, nextTime(), siblings)] : [],
      waiting: new Map(),
      found: new Map(),
      result: undefined,
      missing: new Set(),
      answers: 0,
      answered: false,
    };
    const token = newToken();
    operations.set(token, operation);
    // A version replaces all earlier versions of its writer, so the writer must hold them: see `CopiesState.writer`.
    if (writesForHomes) hold(command.key, operation.versions, homes[0]);
    for (const home of homes) {
      const other = handoff.isAway(home) ? standIn(home, operation) : undefined;
      operation.waiting.set(other ?? home, other === undefined ? undefined : home);
      if (other !== undefined || !handoff.isAway(home)) continue;
      operation.missing.add(home);
      keepHere(home, operation);
    }
    for (const [peer, home] of [...operation.waiting]) ask(peer, token, operation, home);
    arm();
  }

  function ask(peer: ProcessId, token: number, { request, versions }: Operation, home: ProcessId | undefined): void {
    const { key, op } = request.command;
    if (op !== 'read') write(peer, token, [key, versions], home);
    else if (peer === self) receive(self, token, copies.get(key));
    else send(peer, { kind: 'quorum/read', token, key });
  }

  function write(peer: ProcessId, token: number, entry: KeyEntry, home: ProcessId | undefined): void {
    if (peer !== self) {
      send(peer, { kind: 'quorum/write', entries: [entry], token, home });
      return;
    }
    hold(...entry, home);
    if (copies.confirm({ to: self, token })) receive(self, token);
  }

  function hold(key: string, versions: Versions, home: ProcessId | undefined): void {
    copies.take(key, versions);
    if (home !== undefined) handoff.keepFor(home, key);
  }

  /** Nobody stands in for `home`: this replica keeps a write for it, which does not count. */
  function keepHere(home: ProcessId, { request, versions }: Operation): void {
    if (request.command.op === 'read' || options.handoff === 'off' || !handoff.takesHints(home)) return;
    hold(request.command.key, versions, home);
  }

  function receive(from: ProcessId, token: number, versions?: Versions): boolean {
    const operation = operations.get(token);
    if (operation === undefined || !operation.waiting.has(from)) return false;
    operation.waiting.delete(from);
    if (versions !== undefined) {
      operation.found.set(from, versions);
      operation.versions = reconcile(operation.versions, versions);
    }
    const isRead = operation.request.command.op === 'read';
    if (isRead && options.blockingReadRepair && !operation.answered)
      repair(token, operation, from, versions === undefined);
    else operation.answers++;
    const enough = operation.answers >= (isRead ? options.readQuorum : options.writeQuorum);
    if (enough && !operation.answered) answer(operation);
    if (operation.waiting.size === 0 && operations.has(token)) finish(token, operation);
    return true;
  }

  /**
   * Blocking read repair: a replica counts towards R only once it has the result of the read. `repaired`: `from` has acknowledged the
   * repair. Source: Cassandra documentation, "Read repair", on monotonic quorum reads.
   */
  function repair(token: number, operation: Operation, from: ProcessId, repaired: boolean): void {
    const { request, found, waiting } = operation;
    if (found.size < options.readQuorum) return;
    const peers = operation.result === undefined ? [...found.keys()] : [from];
    operation.result ??= operation.versions;
    const { result } = operation;
    if (repaired) found.set(from, reconcile(found.get(from)!, result));
    const stale = peers.filter((peer) => reconcile(found.get(peer)!, result) !== found.get(peer));
    operation.answers += peers.length - stale.length;
    const { key } = request.command;
    const homes = ring.homes(key);
    const absent = homes.find(handoff.isAway) ?? homes[0];
    for (const peer of stale) waiting.set(peer, homes.includes(peer) ? undefined : absent);
    for (const peer of stale) write(peer, token, [key, result], waiting.get(peer));
  }

  function answer(operation: Operation): void {
    const { request, result: versions = operation.versions } = operation;
    operation.answered = true;
    if (request.command.op !== 'read') clients.answer(request, { status: 'ok', value: null });
    else clients.answer(request, { status: 'ok', value: contentOf(versions) }, bytesOf(versions));
  }

  function finish(token: number, { request, versions, found }: Operation): void {
    operations.delete(token);
    if (!options.readRepair) return;
    const { key } = request.command;
    const homes = ring.homes(key);
    for (const [peer, has] of found) {
      if (!homes.includes(peer) || reconcile(has, versions) === has) continue;
      if (peer === self) copies.take(key, versions);
      else send(peer, { kind: 'quorum/write', entries: [[key, versions]] });
    }
  }

  /** Gives up those that have not answered, and has others stand in for them if that is still of use. */
  function giveUpSilent(token: number, operation: Operation): void {
    const { request, waiting, missing, answered } = operation;
    for (const [peer, standsFor] of [...waiting]) {
      if (peer === self || missing.has(peer)) continue;
      missing.add(peer);
      handoff.missed(peer);
      if (answered && request.command.op === 'read') continue;
      const home = standsFor ?? peer;
      const other = standIn(home, operation);
      if (other === undefined) {
        keepHere(home, operation);
      } else {
        waiting.set(other, home);
        ask(other, token, operation, home);
      }
    }
  }

  function timeout(): void {
    state.armed = false;
    const now = environment.now();
    for (const [token, operation] of operations) {
      if (operation.dueAt > now) break;
      giveUpSilent(token, operation);
      const { startedAt, answered, waiting, missing } = operation;
      if (answered && [...waiting.keys()].every((peer) => missing.has(peer))) {
        finish(token, operation);
      } else if (operations.delete(token) && now - startedAt < options.requestTimeout) {
        operation.dueAt = now + options.replicaTimeout;
        operations.set(token, operation);
      }
    }
    arm();
  }

  return {
    request,
    receive,
    timeout,
    pending() {
      let count = 0;
      for (const { answered } of operations.values()) if (!answered) count++;
      return count;
    },
    awaiting(name = String) {
      const operation = [...operations.values()].find(({ answered }) => !answered);
      if (operation === undefined) return undefined;
      const { request, answers, waiting } = operation;
      const { op, key } = request.command;
      const needed = op === 'read' ? options.readQuorum : options.writeQuorum;
      const others = [...waiting.keys()].map((peer) => name(peer)).join(', ');
      return `answers about ${key}: has ${answers} of ${needed}, not from ${others}`;
    },
    state: { operations, own: state },
  };
}
