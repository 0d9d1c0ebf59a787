/**
 * Makes the replica of any protocol or scheme forward requests. Each request is first offered to the replica itself, and forwarded if that
 * answers with a redirect. A forwarded request is never forwarded again: its sender gets the redirect.
 */
import {
  HEALTH_CHECK,
  isPing,
  isStoreRequest,
  isStoreResponse,
  pong,
  responseBytes,
  type StoreRequest,
  type StoreResponse,
} from '../../../algorithms/client-library/store-messages.ts';
import type { Environment, Message, ProcessId } from '../../../algorithms/environment.ts';
import { overrideEnvironment } from '../../../algorithms/override-environment.ts';
import type { SchemeReplica } from '../../../algorithms/replication/replication.ts';
import type { StoreReplica } from '../store-replica.ts';
import { FORWARDING_TIMER, Forwarder, type ForwardingHost, isRedirect, type Redirect } from './forwarder.ts';
import { SyncBarrier } from './sync-barrier.ts';

export interface ForwardingPlan extends Pick<ForwardingHost, 'timeout' | 'mayDuplicate' | 'relayed'> {
  /** It relays no answer before the syncs of its disk that are in progress have ended. */
  readonly waitsForDisk: boolean;
  isReplica(process: ProcessId): boolean;
  /** Whether this client gets redirects all the same. */
  followsRedirects(client: ProcessId): boolean;
  /** Whether clients should use this replica: it is a voter, and has not announced a shutdown. */
  takesRequests(): boolean;
}

/** For one incarnation. `create` creates the replica itself. */
export function withForwarding<Replica extends StoreReplica | SchemeReplica>(
  environment: Environment,
  plan: ForwardingPlan,
  create: (environment: Environment) => Replica,
): Replica {
  /** The request that is being offered to the replica, and the redirect that it has answered with. */
  let offered: { readonly client: ProcessId; readonly operation: number; redirect?: Redirect } | undefined;

  function respond(to: ProcessId, response: StoreResponse, bytes: number): void {
    const { operation, answer } = response;
    if (isRedirect(answer) && to === offered?.client && operation === offered.operation) {
      offered.redirect = { to: answer.leader };
    } else if (plan.isReplica(to)) {
      const withSize: StoreResponse = { ...response, bytes };
      environment.send(to, withSize, bytes);
    } else environment.send(to, response, bytes);
  }

  const barrier = plan.waitsForDisk ? new SyncBarrier(environment.storage) : undefined;
  const replica = create(
    overrideEnvironment(environment, {
      storage: barrier?.storage ?? environment.storage,
      send: (to, message, bytes) =>
        isStoreResponse(message) ? respond(to, message, bytes) : environment.send(to, message, bytes),
    }),
  );

  function offer(client: ProcessId, request: StoreRequest): Redirect | undefined {
    offered = { client, operation: request.operation };
    replica.receive(client, request);
    const { redirect } = offered;
    offered = undefined;
    return redirect;
  }

  const forwarder = new Forwarder(environment, { ...plan, offer, leader: () => replica.status().leader });

  function refuse(client: ProcessId, { operation, attempt }: StoreRequest, { to }: Redirect): void {
    const answer = { status: 'not-leader', leader: to } as const;
    respond(client, { kind: 'store/response', operation, attempt, answer }, responseBytes(0));
  }

  function serve(client: ProcessId, request: StoreRequest): void {
    const redirect = offer(client, request);
    if (redirect === undefined) return;
    if (!plan.takesRequests()) {
      // A client that keeps connections closes this one, as after an HTTP/2 GOAWAY.
      environment.send(client, pong(false), responseBytes(0));
      refuse(client, request, redirect);
    } else if (redirect.to === undefined && request.requiresLeader) refuse(client, request, redirect);
    else forwarder.add(client, request, redirect);
  }

  function relay(response: StoreResponse): void {
    if (barrier === undefined) forwarder.answered(response);
    else barrier.after(() => forwarder.answered(response));
  }

  const mayForward = (client: ProcessId, { operation, isForwarded }: StoreRequest): boolean =>
    isForwarded === undefined && operation !== HEALTH_CHECK.operation && !plan.followsRedirects(client);

  function receive(from: ProcessId, message: Message): void {
    if (isStoreRequest(message) && mayForward(from, message)) serve(from, message);
    else if (isStoreResponse(message)) relay(message);
    else if (isPing(message)) environment.send(from, pong(plan.takesRequests()), responseBytes(0));
    else replica.receive(from, message);
  }

  return {
    ...replica,
    receive,
    timeout: (timer) => (timer === FORWARDING_TIMER ? forwarder.look() : replica.timeout(timer)),
    synced(token) {
      replica.synced(token);
      barrier?.syncEnded();
    },
    storageFailed(token, error) {
      replica.storageFailed(token, error);
      barrier?.syncEnded();
    },
    pending: () => replica.pending() + forwarder.pending(),
  };
}
