/** How a server calls another service: through a client library in a separate process on the same machine. */

import type { ProcessId } from '../algorithms/environment.ts';
import type { CallPolicy } from '../algorithms/retry/call-policy.ts';
import type { Micros } from '../core/time.ts';
import type { CallFailure } from '../kernel/call-failure.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { RecordedRequest } from '../workload/keys/recorded-requests.ts';

export interface EgressCall {
  readonly key: number;
  /** −1 for none. */
  readonly session: number;
  readonly priority: number;
  /** The call's time limit, above 0. It never exceeds the remaining time of the server's own caller. */
  readonly timeout: Micros;
  /** For a cache: overrides `CallSpec.write`. */
  readonly write?: boolean;
  /** For a cache. */
  readonly recorded?: RecordedRequest | undefined;
  /** From a cache to a store: the size of the value that is read or written. */
  readonly valueBytes?: number;
}

export interface Egress {
  readonly process: ProcessId;
  /** Further processes on the node that start and stop with it. */
  readonly helpers?: readonly ProcessId[];
  /**
   * `done` may be called at once, and is never called if the machine goes down first. `failure` is evidence for
   * observers; without it, the health of the service explains a failed call. The result is what `inspect` needs to find
   * the call.
   */
  call(request: EgressCall, done: (ok: boolean, failure?: CallFailure) => void): unknown;
  /** Why a call in flight has no answer yet. Absent: the health of the service explains it. */
  inspect?(call: unknown): CallFailure | undefined;
}

export interface CallSpec extends CallPolicy {
  /** A service of a kind that can be called. */
  readonly target: string;
  /** The share of requests that make this call, in 0..1. */
  readonly share: number;
  /** On a store, a cache or its origin: a write instead of a read. */
  readonly write: boolean;
  /** The call runs in parallel with the previous call instead of after it. */
  readonly parallel: boolean;
  /** A failure of this call fails the request. */
  readonly required: boolean;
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
  readonly call: CallPolicy & Pick<CallSpec, 'target' | 'write'>;
}
