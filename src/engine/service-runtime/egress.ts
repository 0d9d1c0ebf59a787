/** How a server calls another service: through a client library in a separate process on the same machine. */

import type { ProcessId } from '../../algorithms/environment.ts';
import type { CallPolicy } from '../../algorithms/retry/call-policy.ts';
import type { PooledConnection } from '../../algorithms/retry/pooled-connection.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { CallFailure } from '../kernel/observations/call-failure.ts';
import type { EndpointMix } from '../workload/client.ts';
import type { RecordedRequest } from '../workload/keys/recorded-requests.ts';
import type { PrimaryNameSpec, StoreProxySpec } from './calls/store-routes.ts';

/** What travels with a request through all tiers. */
export interface RequestContext {
  /** The same in every attempt, also if a tier further up has made the retry. See `calls/request-draws.ts`. */
  readonly id?: number | undefined;
  readonly endpoint?: string | undefined;
  /** Only on the way to a load balancer in front of a store. Absent: that decides. */
  readonly write?: boolean | undefined;
}

/** How a failed call has ended, for the statistics of a client. */
export interface FailedCallEnd {
  readonly reason: string;
  /** An attempt got no answer, so the request may have been executed. */
  readonly isUnknown: boolean;
}

/** `attempts`: the requests that were sent, for observers. Only some client libraries report it. */
export type EgressDone = (ok: boolean, failure?: CallFailure, end?: FailedCallEnd, attempts?: number) => void;

/** A request that keeps a connection across its other calls, as a transaction does. */
export interface ConnectionHolder {
  /** Calls `release` when the request has made all of its calls, or at once if it has. */
  onEnd(release: () => void): void;
  /** The call that the request is waiting for. */
  inspect(): CallFailure | undefined;
}

export interface EgressCall {
  readonly key: number;
  /** −1 for none. */
  readonly session: number;
  readonly priority: number;
  /** The call's time limit, above 0. Where deadlines propagate, it is at most the remaining time of the server's own caller. */
  readonly timeout: Micros;
  readonly context?: RequestContext | undefined;
  /** For a cache, a store or its load balancer: overrides `CallSpec.write`. */
  readonly write?: boolean | undefined;
  /** If the call succeeds, its connection stays in use until the end of this request. */
  readonly holder?: ConnectionHolder | undefined;
  /** The call's place in its connection pool, for an egress that `opensConnections`. */
  readonly place?: PooledConnection;
  /** For a cache. */
  readonly recorded?: RecordedRequest | undefined;
  /** From a cache to a store: the size of the value that is read or written. */
  readonly valueBytes?: number;
}

export interface Egress {
  readonly process: ProcessId;
  /** Further processes on the node that start and stop with it. */
  readonly helpers?: readonly ProcessId[];
  /** The parts of the policy that the client library or the service implements. `calls/policy/` adds the others. */
  readonly handles?: readonly ('retry' | 'hedge' | 'rateLimit')[];
  /** The client library opens and closes the connections of the call's bounded pool. Absent: they are always open. */
  readonly opensConnections?: boolean;
  /** For a client library that does more than call the target, as with a look-aside cache: it adds the policy to those calls itself. */
  withPolicy?(apply: (calls: Egress) => Egress): Egress;
  /**
   * `done` may be called at once, and is never called if the machine goes down first. `failure` is evidence for
   * observers; without it, the health of the service explains a failed call. The result is what `inspect` needs to find
   * the call.
   */
  call(request: EgressCall, done: EgressDone): unknown;
  /** Why a call in flight has no answer yet. Absent: the health of the service explains it. */
  inspect?(call: unknown): CallFailure | undefined;
}

export interface CallSpec extends CallPolicy {
  /** A service of a kind that can be called. */
  readonly target: string;
  /** The share of the requests that make this call, in 0..1. With `onEndpoint`: of the requests to that endpoint. */
  readonly share: number;
  /** On a store, a cache or its origin: a write instead of a read. */
  readonly write: boolean;
  /** The call runs in parallel with the previous call instead of after it. */
  readonly parallel: boolean;
  /** Its `share` is applied to the draw of the last call before it that only some requests make, or else to that of `waitTime`. */
  readonly correlated?: true;
  /** A failure of this call fails the request. False for a call that has a fallback. */
  readonly required: boolean;
  /** Only requests to this endpoint of the caller make the call. */
  readonly onEndpoint?: string;
  /** The endpoints of the target. Absent: see `calls/endpoints.ts`. */
  readonly endpoints?: EndpointMix;
  /** The call is an alternative of a `oneOf`, which begins at position 0. Each request makes exactly one of them. */
  readonly choice?: { readonly by: 'share' | 'key'; readonly position: number };
  /** `count` calls are made at once, and `waitFor` of them must succeed. */
  readonly fanOut?: { readonly count: number; readonly waitFor: number };
  /** The call is made only if the one before it in the list has failed. It has the `share` of that one. */
  readonly isFallback?: true;
  /** The request keeps the call's connection until its last call has ended. */
  readonly holdConnection?: true;
  /** For a store: at most one of these two. Absent: the client library finds the leader. */
  readonly dns?: PrimaryNameSpec;
  readonly proxy?: StoreProxySpec;
}

/** A call that a server makes for no request, and that decides whether the server gets any. */
export interface ReadinessCall extends CallSpec {
  /** The key of the service under which the call is written. */
  readonly madeBy: 'healthChecks' | 'startUp';
}

/** A process that calls a service. */
export interface CallerSite {
  /** The name of the process, which also names its random streams. */
  readonly name: string;
  /** The service or client to which the process belongs. */
  readonly service: string;
  readonly node: NodeId;
  /** The position of the node among the caller's nodes. It spreads first attempts over the replicas. */
  readonly index: number;
  /** Which of the libraries on a client's machine it is. Absent: 0. */
  readonly instance?: number;
  readonly call: CallPolicy & Pick<CallSpec, 'target' | 'write' | 'endpoints' | 'dns' | 'proxy'>;
}
