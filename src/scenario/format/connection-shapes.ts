/** The keys that give the connections of a call a state: their lifetime, and how they find the primary of a store. */

import { RETRY_CONDITIONS } from '../../algorithms/retry/call-policy.ts';
import { PROXY_ROLES } from '../../engine/service-runtime/calls/store-routes.ts';
import { optionalPart } from '../decode/alternatives.ts';
import { listOf } from '../decode/collections.ts';
import { duration, quantity, unlimitedOr } from '../decode/quantity.ts';
import { optional, record, required, withDefault } from '../decode/record.ts';
import { choice } from '../decode/scalars.ts';
import { asChoice, knownAs, titled, tunable } from '../decode/setting.ts';
import { located } from '../decode/shape.ts';
import { healthChecksShape } from './health-checks-shape.ts';

const UNLIMITED = { text: 'unlimited', source: 'gRPC and most database drivers keep a connection until it breaks' };

export const persistentConnectionsShape = record('persistent connections such as {count: 10, lifetime: 5min}', {
  count: tunable(
    optional(
      quantity('integer', { min: 1, max: 1e6 }),
      'the number of connections of each caller; requests use them in turn (default: the size of its connection pool, or else 1)',
    ),
  ),
  lifetime: tunable(
    knownAs(
      'maxConnectionDuration maxAge',
      withDefault(
        unlimitedOr('duration', { above: 0 }),
        UNLIMITED,
        'a connection is replaced after this time. Those that a run begins with have a random age',
      ),
    ),
  ),
  requests: tunable(
    knownAs(
      'maxRequestsPerConnection',
      withDefault(
        unlimitedOr('integer', { min: 1, max: 1e9 }),
        UNLIMITED,
        'a connection is replaced after this many requests',
      ),
    ),
  ),
  closeOn: optional(
    listOf('a list of conditions such as [timeout, error]', choice('condition', RETRY_CONDITIONS)),
    'the failures, named as in `retry.on`, after which the caller closes a connection. A former primary that refuses a write sends an error (default: only refused and reset)',
  ),
});

export const persistentConnectionsField = knownAs(
  'keepAlive connectionReuse idleTimeout',
  optionalPart(
    asChoice(located(persistentConnectionsShape)),
    'connections stay with the server to which they were opened, so a new server or a new primary gets requests only when they are replaced. For a pool, or a store with `dns` or `proxy` (default: each attempt chooses its server)',
  ),
);

export const sharedConnectionShape = record('a shared connection such as {} or {timeout: 20s}', {
  timeout: tunable(
    knownAs(
      'userTimeout keepaliveTimeout streamTimeout',
      optional(
        quantity('duration', { min: 1000 }),
        'the connection breaks if nothing gets through for this time, as with `TCP_USER_TIMEOUT`, and its requests fail (default: `topology.streamTimeout`, or else the 924.6s of Linux)',
      ),
    ),
  ),
});

export const sharedConnectionField = knownAs(
  'http2 multiplex multiplexing pipelining',
  optionalPart(
    asChoice(sharedConnectionShape),
    'all requests of a caller to a server share one TCP connection, as with HTTP/2 or gRPC, so a lost packet delays the requests behind it. A caller of a pool chooses only among the servers to which it is connected, unless it has `persistentConnections`, which are always shared (default: each request in flight has its own connection, as with HTTP/1.1)',
  ),
);

export const primaryNameShape = record('a name such as {ttl: 30s}', {
  ttl: tunable(required(duration, "how long the caller's resolver keeps an answer")),
  delay: withDefault(
    duration,
    { text: '0s', source: 'an assumption: the failover itself updates the name' },
    'the time from the promotion of a replica until the name points to it',
  ),
});

export const proxyRoleShape = choice('role', PROXY_ROLES);

export const FORWARD_TO =
  'the replicas that pass the health checks and get the requests. replicas (all but the primary) and all serve only reads, and need a store with the option `reads: any`';

export const storeProxyShape = record('a proxy such as {healthChecks: {every: 3s}}', {
  forwardTo: withDefault(proxyRoleShape, { text: 'primary', source: "Patroni's haproxy.cfg" }, FORWARD_TO),
  healthChecks: withDefault(
    healthChecksShape,
    { text: '{}', source: 'those of a pool' },
    'the checks that ask each replica for its role',
  ),
});

/** The keys that only the calls of services have. */
export const storeRouteFields = {
  dns: optionalPart(
    titled('DNS', located(primaryNameShape)),
    "for a replicated store: the caller finds the primary by a DNS name, and follows no redirects (default: the store's client library finds the leader)",
  ),
  proxy: optionalPart(
    located(storeProxyShape),
    'for a replicated store: the caller finds the primary by health checks, as a load balancer or a sidecar proxy does, and follows no redirects',
  ),
};
