/**
 * The Go client of etcd, clientv3. It does not look for the leader: it sends requests to its endpoints in turn, and they forward them.
 * It skips a member only while the connection to it is closed, so a silent member, or one without a leader, keeps its share.
 *
 * The session client stands for the application's own retries, and this file gives it its route. Within one attempt, a request waits for
 * an open connection, and a read is sent again if its member fails.
 */
import type { BuiltIn, Parameters, ValuesOf } from '../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import type { Environment, Message, ProcessId } from '../environment.ts';
import { overrideEnvironment } from '../override-environment.ts';
import type { ClientLibrary, ClientObserver, ClientPlan, ReplicaRoute, StoreClient } from './client-library.ts';
import { EndpointConnections, FIRST_CONNECTION_TIMER, type KeepAlive } from './endpoint-connections.ts';
import { defaultAttemptTimeout } from './late-answers.ts';
import { createSessionClient } from './session-client.ts';
import { isPong, isShutdownNotice, type StoreRequest } from './store-messages.ts';

/** clientv3/options.go: `defaultUnaryMaxRetries` and `defaultBackoffWaitBetween`. */
const READ_REPEATS_MAX = 100;
const READ_BACKOFF: Micros = 25 * MILLISECOND;

/** grpc-go raises a shorter keep-alive time to this. */
export const KEEP_ALIVE_TIME_MIN: Micros = 10 * SECOND;

const OPTIONS = {
  endpoints: {
    type: 'text',
    default: 'all',
    source: 'the usual configuration',
    doc: "the members that it uses. all: every voter, also those that join later. local: those in the caller's zone, or all if it has none. Or the names of their nodes, such as 'db-1 db-2'",
  },
  keepAliveTime: {
    type: 'duration',
    optional: true,
    offIfAbsent: true,
    min: KEEP_ALIVE_TIME_MIN,
    doc: 'while a request waits, it pings a member that has sent nothing for this long (default: no keep-alive)',
  },
  keepAliveTimeout: {
    type: 'duration',
    default: 20 * SECOND,
    source: 'grpc-go',
    min: MILLISECOND,
    doc: 'with keepAliveTime: it closes a connection if a ping gets no answer, or a packet no acknowledgement, for this long',
  },
  requireLeader: {
    type: 'boolean',
    default: false,
    source: 'clientv3',
    doc: 'a member that knows no leader refuses a request at once, and does not hold it',
  },
} as const satisfies Parameters;

export type EtcdClientOptions = Omit<ValuesOf<typeof OPTIONS>, 'keepAliveTime'> & { readonly keepAliveTime?: Micros };

const keepAliveOf = ({ keepAliveTime: time, keepAliveTimeout: timeout }: EtcdClientOptions): KeepAlive | undefined =>
  time === undefined ? undefined : { time, timeout };

/** Undefined for `all` and `local`. */
export const namedEndpoints = ({ endpoints }: EtcdClientOptions): string[] | undefined =>
  endpoints === 'all' || endpoints === 'local' ? undefined : endpoints.split(/[\s,]+/).filter((name) => name !== '');

function endpointsOf(plan: ClientPlan, options: EtcdClientOptions): readonly ProcessId[] {
  const { replicas, near = [], standby = [], nameOf } = plan;
  const names = namedEndpoints(options);
  if (names !== undefined) return replicas.filter((replica) => names.includes(nameOf?.(replica) ?? ''));
  return options.endpoints === 'local' && near.some((replica) => !standby.includes(replica)) ? near : replicas;
}

/** By default the caller of a store asks a second replica while the first is silent. This client does not. */
function withoutDefaultAttemptTimeout(plan: ClientPlan): ClientPlan {
  const { lateAnswers, ...retry } = plan.retry;
  const isDefault = lateAnswers === true && plan.attemptTimeout === defaultAttemptTimeout(plan.timeout, retry);
  return isDefault ? { ...plan, retry, attemptTimeout: plan.timeout } : plan;
}

function routeThrough(connections: EndpointConnections, endpoints: number): ReplicaRoute {
  const quorum = Math.floor(endpoints / 2) + 1;
  return {
    connectTimeout: undefined,
    waits: true,
    next() {
      const replica = connections.next();
      return replica === undefined ? undefined : { replica };
    },
    repeatAfter({ f, asked }, reason, repeats) {
      if (repeats >= READ_REPEATS_MAX) return undefined;
      if (f === 'read') return repeats % quorum === 0 ? READ_BACKOFF : 0;
      // gRPC sends a request elsewhere if a server that goes away has not begun it.
      return reason === 'not-leader' && !connections.state().open.includes(asked as ProcessId) ? 0 : undefined;
    },
  };
}

function createEtcdClient(
  environment: Environment,
  plan: ClientPlan,
  observer: ClientObserver,
  options: EtcdClientOptions,
): StoreClient {
  const replicas = endpointsOf(plan, options);
  const disconnected = (replica: ProcessId): void => {
    connections.closed(replica);
    client.disconnected?.(replica);
  };
  const changed = (): void => {
    client.sendHeld();
    plan.connectionsChanged?.();
  };
  const events = { changed, timedOut: disconnected };
  const connections = new EndpointConnections(environment, { ...plan, replicas }, keepAliveOf(options), events);
  const send = (to: ProcessId, message: Message, bytes: number): void => {
    const request = message as StoreRequest;
    const sent: StoreRequest = options.requireLeader ? { ...request, requiresLeader: true } : request;
    environment.send(to, sent, bytes);
    connections.sent(to);
  };
  const route = routeThrough(connections, replicas.length);
  const client = createSessionClient(
    overrideEnvironment(environment, { send }),
    { ...withoutDefaultAttemptTimeout(plan), entryPoints: 'one', route },
    observer,
  );
  return {
    ...client,
    start: () => connections.start(),
    receive(from, message) {
      if (isPong(message) && message.takesRequests) connections.accepted(from);
      else if (isPong(message) || isShutdownNotice(message)) connections.closed(from);
      else {
        connections.heard(from);
        client.receive(from, message);
      }
    },
    timeout: (timer) => (timer >= FIRST_CONNECTION_TIMER ? connections.timeout(timer) : client.timeout(timer)),
    disconnected,
    connections: () => (client.hasCalled() ? connections.state() : undefined),
  };
}

export const etcdClient: BuiltIn<ClientLibrary> = {
  name: 'etcd-client',
  knownAs: 'clientv3',
  summary:
    'sends requests to its endpoints in turn, which forward them, and keeps a silent one until its connection breaks',
  source: 'etcd 3.4, clientv3, on grpc-go 1.33',
  caveat:
    'Most of its requests take two more hops, through a follower. A retried write takes effect once, as with the session client. With the real client it can take effect twice. Calls through `dns` or a proxy, worker groups and the stores that keep their configuration here use the session client.',
  // Its connections remember for longer, which `StoreClient.connections` shows to the shortcuts.
  memory: 0,
  hasIndependentRequests: true,
  needsForwarding: true,
  options: OPTIONS,
  sharedConnection: (options) => ({ timeout: keepAliveOf(options as EtcdClientOptions)?.timeout }),
  create: (environment, plan, observer, options) =>
    plan.route !== undefined || plan.followsRedirects === true
      ? createSessionClient(environment, plan, observer)
      : createEtcdClient(environment, plan, observer, options as EtcdClientOptions),
};
