/**
 * Routes the requests of a client library by key. The library, which keeps sessions, timeouts and retries, sees one replica. The
 * router sends each attempt to the believed leader of the key's range, by a cached routing table, and follows hints to other replicas
 * and ranges within the same attempt. It fetches a new table from the placement driver when a request shows that its own may be stale.
 */
import type {
  ClientObserver,
  ClientPlan,
  StoreClient,
  StoreOperation,
} from '../../algorithms/client-library/client-library.ts';
import type { ClientFactory } from '../../algorithms/client-library/registry.ts';
import type { StoreRefusal, StoreRequest, StoreResponse } from '../../algorithms/client-library/store-messages.ts';
import { HEALTH_CHECK, isStoreResponse, requestBytes } from '../../algorithms/client-library/store-messages.ts';
import type { Environment, Message, ProcessId } from '../../algorithms/environment.ts';
import { overrideEnvironment } from '../../algorithms/override-environment.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import { indexOfSpan } from './key-positions.ts';
import {
  CONTROL_BYTES,
  type RangeId,
  type RangeMessage,
  type RangeRoute,
  type ReplicaId,
  type RoutingTable,
} from './range-messages.ts';
import type { StoreWorld } from './store-world.ts';

/** The only replica that the library knows. No message is sent to this address. */
export const ROUTER: ProcessId = 0;
/** Above the library's timer ids, which number its in-flight operations. */
const RESEND_TIMER = 1 << 30;
/** How long a request waits when no range is known to own its key, and the least time between two fetches of the table. */
const RESEND_DELAY = 20 * MILLISECOND;
/** An attempt waits for a leader this often, each time twice as long: 620 ms in all, which outlasts a transfer between continents. */
const LEADER_WAITS_MAX = 5;

interface RoutedAttempt {
  readonly request: StoreRequest;
  readonly position: number;
  /** From the table of this version, or from a range's hint. A newer table replaces it. */
  route: RangeRoute;
  version: number;
  /** The replica whose answer is due. Undefined while the attempt waits for `RESEND_TIMER`, and after a refusal. */
  target: ReplicaId | undefined;
  /** The replicas that this operation has found not to lead, or not to answer. */
  tried: readonly ReplicaId[];
  /** How often it has waited for a new leader, and until when it is parked. */
  leaderWaits: number;
  resendAt: Micros;
  /** A replica may have applied it without an answer, so no later refusal means that it had no effect. */
  isUncertain: boolean;
}

const NONE: readonly ReplicaId[] = [];

/** All replicas, beginning with the one that follows `last`. A search in this order reaches each, however many are dead. */
function inTurnAfter(replicas: RangeRoute['replicas'], last: ReplicaId): RangeRoute['replicas'] {
  const after = replicas.findIndex((replica) => replica.id === last) + 1;
  return [...replicas.slice(after), ...replicas.slice(0, after)];
}

export function createRangeClient(
  world: StoreWorld,
  table: RoutingTable,
  createLibrary: ClientFactory,
  ...[environment, plan, observer]: [Environment, ClientPlan, ClientObserver]
): StoreClient {
  const router = new RangeRouter(environment, world, table, (response) => library.receive(ROUTER, response));
  const library = createLibrary(
    overrideEnvironment(environment, { send: (_, request) => router.begin(request as StoreRequest) }),
    { ...plan, replicas: [ROUTER], first: 0 },
    {
      invoked(operation) {
        router.operations.set(operation.id, operation);
        observer.invoked(operation);
      },
      completed(operation, outcome) {
        router.end(operation.id);
        observer.completed(operation, outcome);
      },
    },
  );
  return {
    ...library,
    start() {
      router.fetchTable();
    },
    receive: (from, message) => router.receive(from, message),
    timeout: (timer) => (timer === RESEND_TIMER ? router.resend() : library.timeout(timer)),
    disconnected: (peer) => router.disconnected(peer),
  };
}

class RangeRouter {
  /** The library's operations in flight, by id. Their `asked` gets the replica, of which the library knows nothing. */
  readonly operations = new Map<number, StoreOperation>();
  private readonly environment: Environment;
  private readonly world: StoreWorld;
  private readonly deliver: (response: StoreResponse) => void;
  private table: RoutingTable;
  private fetchedAt: Micros = Number.NEGATIVE_INFINITY;
  private leaders = new Map<RangeId, ReplicaId>();
  /** By operation id. */
  private readonly attempts = new Map<number, RoutedAttempt>();
  private parked: RoutedAttempt[] = [];

  constructor(environment: Environment, world: StoreWorld, table: RoutingTable, deliver: RangeRouter['deliver']) {
    this.environment = environment;
    this.world = world;
    this.table = table;
    this.deliver = deliver;
  }

  begin(request: StoreRequest): void {
    if (request.operation === HEALTH_CHECK.operation) return;
    const previous = this.attempts.get(request.operation);
    if (previous?.target !== undefined && !this.operations.get(request.operation)?.isUsuallySlow) this.avoid(previous);
    const position = previous?.position ?? this.world.positionOf(request.command.key);
    const attempt = {
      request,
      position,
      route: this.routeOf(position),
      version: this.table.version,
      target: undefined,
      tried: previous?.tried ?? NONE,
      leaderWaits: 0,
      resendAt: 0,
      isUncertain: false,
    };
    this.attempts.set(request.operation, attempt);
    this.transmit(attempt);
  }

  /** An operation that ends while an answer is due has timed out. */
  end(operation: number): void {
    const attempt = this.attempts.get(operation);
    this.attempts.delete(operation);
    this.operations.delete(operation);
    if (attempt?.target !== undefined) this.avoid(attempt);
  }

  private routeOf(position: number): RangeRoute {
    const { routes } = this.table;
    return routes[indexOfSpan(routes, position)];
  }

  private transmit(attempt: RoutedAttempt): void {
    const { route, request } = attempt;
    attempt.target = this.leaders.get(route.id) ?? route.replicas[0].id;
    const process = this.world.addresses.processOf(attempt.target);
    this.noteAsked(attempt, process);
    if (process !== undefined) this.environment.send(process, request, requestBytes(request.command));
    else {
      this.avoid(attempt);
      this.park(attempt);
    }
  }

  private noteAsked({ request }: RoutedAttempt, process: ProcessId | undefined): void {
    const operation = this.operations.get(request.operation);
    if (operation !== undefined) operation.asked = process;
  }

  /** Moves on from the attempt's target to a replica that the operation has not tried, unless another operation has moved on. */
  private avoid(attempt: RoutedAttempt): void {
    const target = attempt.target as ReplicaId;
    const { id, replicas } = attempt.route;
    const tried = [...attempt.tried, target];
    const inTurn = inTurnAfter(replicas, target);
    const untried = inTurn.find((replica) => !tried.includes(replica.id));
    if ((this.leaders.get(id) ?? target) === target) this.leaders.set(id, (untried ?? inTurn[0]).id);
    attempt.tried = untried === undefined ? NONE : tried;
    attempt.target = undefined;
    this.fetchTable();
  }

  receive(from: ProcessId, received: Message): void {
    const message = received as RangeMessage | StoreResponse;
    if (message.kind === 'range/table') {
      if (message.version > this.table.version) this.useTable(message);
      return;
    }
    if (message.kind !== 'range/wrong-range' && !isStoreResponse(message)) return;
    const attempt = this.attempts.get(message.operation);
    if (attempt === undefined) return;
    const isDue =
      message.attempt === attempt.request.attempt && this.world.addresses.replicaOf(from) === attempt.target;
    if (message.kind === 'range/wrong-range') {
      if (isDue) this.reroute(attempt, message.forward);
    } else if ('value' in message.answer) {
      const { target, route } = attempt;
      const responder = isDue ? undefined : this.world.addresses.replicaOf(from);
      // A timeout has led away from a leader that was only slow.
      if (responder !== undefined && route.replicas.some(({ id }) => id === responder))
        this.leaders.set(route.id, responder);
      attempt.target = undefined;
      this.deliver(message);
      // The library may have ignored a late answer, and still wait for the current attempt.
      if (message.attempt !== attempt.request.attempt) attempt.target = target;
    } else if (isDue) this.refused(attempt, message.answer);
  }

  private useTable(table: RoutingTable): void {
    const before = this.leaders;
    this.table = table;
    this.leaders = new Map();
    for (const { id, replicas } of table.routes) {
      const leader = replicas.find((replica) => replica.id === before.get(id));
      if (leader !== undefined) this.leaders.set(id, leader.id);
    }
  }

  private refused(attempt: RoutedAttempt, refusal: StoreRefusal): void {
    if (refusal.status !== 'not-leader' && refusal.status !== 'unknown') {
      attempt.target = undefined;
      this.endAttempt(attempt, refusal);
      return;
    }
    const { leader } = refusal;
    // A follower that answers is not what the operation waits for.
    const awaited = leader ?? attempt.tried[0];
    if (awaited !== undefined) this.noteAsked(attempt, this.world.addresses.processOf(awaited));
    const isNewHint = leader !== undefined && !attempt.tried.includes(leader);
    const isFirstRound = attempt.tried.length < attempt.route.replicas.length - 1;
    this.avoid(attempt);
    if (isNewHint) this.leaders.set(attempt.route.id, leader);
    if (refusal.status === 'not-leader' && isNewHint && isFirstRound) this.transmit(attempt);
    else this.awaitLeader(attempt, refusal.status);
  }

  /** The driver moves leaders in a healthy store, so a short time without one is part of routing and no failed attempt. */
  private awaitLeader(attempt: RoutedAttempt, status: 'not-leader' | 'unknown'): void {
    attempt.isUncertain ||= status === 'unknown';
    if (attempt.leaderWaits < LEADER_WAITS_MAX) this.park(attempt, RESEND_DELAY << attempt.leaderWaits++);
    else this.endAttempt(attempt, { status: 'not-leader', leader: undefined });
  }

  private endAttempt({ request: { operation, attempt }, isUncertain }: RoutedAttempt, refusal: StoreRefusal): void {
    const answer: StoreRefusal = isUncertain ? { status: 'unknown', leader: undefined } : refusal;
    this.deliver({ kind: 'store/response', operation, attempt, answer });
  }

  private reroute(attempt: RoutedAttempt, forward: RangeRoute | undefined): void {
    const isForwarded = attempt.route !== this.routeOf(attempt.position);
    this.fetchTable();
    attempt.tried = NONE;
    // Two ranges may point at each other for a moment, so a second hint is followed only after a delay.
    attempt.route = forward ?? this.routeOf(attempt.position);
    if (forward === undefined || isForwarded) this.park(attempt);
    else this.transmit(attempt);
  }

  private park(attempt: RoutedAttempt, delay = RESEND_DELAY): void {
    // The timer ticks with `RESEND_DELAY`, so the wait is rounded to the nearest tick.
    attempt.resendAt = this.environment.now() + delay - RESEND_DELAY / 2;
    attempt.target = undefined;
    if (this.parked.push(attempt) === 1) this.environment.setTimer(RESEND_TIMER, RESEND_DELAY);
  }

  resend(): void {
    const { parked } = this;
    this.parked = [];
    for (const attempt of parked) {
      if (this.attempts.get(attempt.request.operation) !== attempt) continue;
      if (attempt.resendAt > this.environment.now()) {
        if (this.parked.push(attempt) === 1) this.environment.setTimer(RESEND_TIMER, RESEND_DELAY);
        continue;
      }
      if (attempt.version < this.table.version) {
        attempt.version = this.table.version;
        attempt.route = this.routeOf(attempt.position);
      }
      this.transmit(attempt);
    }
  }

  /** A replica has been stopped or removed, or its node is unreachable. */
  disconnected(peer: ProcessId): void {
    const replica = this.world.addresses.replicaOf(peer);
    if (replica === undefined) return;
    this.fetchTable();
    for (const { id, replicas } of this.table.routes) {
      if ((this.leaders.get(id) ?? replicas[0].id) !== replica) continue;
      this.leaders.set(id, inTurnAfter(replicas, replica)[0].id);
    }
    for (const attempt of [...this.attempts.values()]) {
      if (attempt.target !== replica) continue;
      this.avoid(attempt);
      this.awaitLeader(attempt, 'unknown');
    }
  }

  /** Any replica of the driver may answer, since a stale table is only slower. */
  fetchTable(): void {
    const now = this.environment.now();
    if (now < this.fetchedAt + RESEND_DELAY) return;
    this.fetchedAt = now;
    const message: RangeMessage = { kind: 'range/get-table', version: this.table.version };
    for (const driver of this.world.addresses.drivers()) this.environment.send(driver, message, CONTROL_BYTES);
  }
}
