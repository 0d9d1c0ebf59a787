/**
 * The contract of a load balancer: it picks the backend for the next request, using only what one proxy instance can
 * know. Many instances run side by side, each with its own, possibly stale view, which largely determines the results
 * in practice.
 *
 * Backends are numbered by their position in the list of the last `update`. The per-request path does not allocate.
 */
import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { EnvironmentWith } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

/** A backend as service discovery announces it. */
export interface Backend {
  /** A stable name, unique in the list. Consistent hashing hashes it. */
  readonly name: string;
  /** The backend's relative weight, above 0. */
  readonly weight: number;
  readonly zone: string;
}

/** What a balancer sees of a request: the same on its first attempt, its retries and its hedges. Valid only during `pick`. */
export interface BalancedRequest {
  /** The hash of the request's key, an integer in [0, 2³²). */
  readonly key: number;
  /** The caller's session, an integer ≥ 0; −1 for none. */
  readonly session: number;
  /** The CPU time that it needs at nominal speed. A real proxy rarely knows it. Absent only in a test's own request, as is `priority`. */
  readonly work?: Micros;
  /** Higher is more important. */
  readonly priority?: number;
}

/** A backend's answer to a load probe. */
export interface LoadReport {
  /** The requests of all callers that are queued or in progress at the backend. */
  readonly inFlight: number;
  /** The median time at the backend of recent requests, scaled to the present load; 0 if there were none. */
  readonly latency: Micros;
}

/** What a backend reports with a reply, as of when the reply left. Counts cover all callers, and exclude the answered request. */
export interface ReplyLoad {
  /** The requests that are queued or in progress. */
  readonly inFlight: number;
  /** Those of them for which the backend has no slot (`concurrency`). */
  readonly queueLength: number;
  /** For how long this request had a slot, including its waits for a core and for its own calls; 0 if it was refused. */
  readonly serviceTime: Micros;
  /**
   * The share of the machine's cores in use, in 0..1. This and the rates are means over the last complete window, which ends with the
   * first reply after a second. They are 0 until a backend has such a window.
   */
  readonly cpuUtilization: number;
  /** All replies, including errors and refusals. */
  readonly requestsPerSecond: number;
  readonly errorsPerSecond: number;
}

/** The information and services available to one balancer instance. */
export interface BalancerEnvironment extends EnvironmentWith<'now' | 'random'> {
  /** The zone in which this instance runs. */
  readonly zone: string;
  /** Salts the hashes of names and keys. It depends on the seed, and is the same for all instances. Absent: 0. */
  readonly hashSalt?: number;
  /** The number of instances that balance over the same backends, including this one. Absent: 1. */
  readonly instances?: number;
  /**
   * The number of this instance, from 0 and below `instances`. It stays the same after a restart. Every machine of a calling service has
   * one, also while an autoscaler keeps it off. Absent: 0.
   */
  readonly index?: number;
  /** Whether the backend may get requests: not known to be down, ejected or draining. */
  available(backend: number): boolean;
  /** The number of requests in service or queued at the backend, as of this instance's last poll. Without polls, also those in transit to it. */
  reportedLoad(backend: number): number;
  /**
   * The share of this proxy's instances that are in `zone`, in 0..1; above 0 for the instance's own zone. Read at each
   * `update`. Absent: instances are spread evenly over the zones that have backends.
   */
  instanceShare?(zone: string): number;
  /** The mean network latency to the region of `zone`; 0 for the instance's own. Absent: all other zones are equally far. */
  distance?(zone: string): Micros;
  /** As `available`, but also true for the backend that a retry or a hedge has to avoid. Absent: the same as `available`. */
  healthy?(backend: number): boolean;
  /** Whether the backend passes its active health checks, even if it is ejected. Absent: all do. */
  ready?(backend: number): boolean;
  /**
   * Sends a load probe over the network. A ready backend answers at once, and `Balancer.reported` gets the answer. Present only if the
   * algorithm declares `sendsProbes`.
   */
  probe?(backend: number): void;
}

export interface Balancer {
  /**
   * Called when the list of backends changes, and once before the first pick. The state kept for a backend carries over
   * by name. The list must not be modified afterwards.
   */
  update(backends: readonly Backend[]): void;
  /** Returns the position of an available backend, or −1 if there is none. A pick does not count as a sent request. */
  pick(request: BalancedRequest): number;
  /** This instance has sent a request to the backend. */
  sent(backend: number): void;
  /**
   * A request was answered, failed or was abandoned after `latency`. Not called for a backend that has left the list.
   */
  ended(backend: number, latency: Micros, ok: boolean): void;
  /**
   * A reply has arrived, and `ended` follows with the same `latency` and `ok`. Not called for a request that has timed out or was
   * cancelled. Backends report their load only if the balancer has this method.
   */
  replied?(backend: number, load: ReplyLoad, latency: Micros, ok: boolean): void;
  /** The backend has told this instance that a core has become idle. `cores`: this instance's share of its idle cores; default 1. */
  idle?(backend: number, cores?: number): void;
  /** The answer to a load probe has arrived. */
  reported?(backend: number, report: LoadReport): void;
}

export interface BalancingAlgorithm extends AlgorithmEntry, MeteredAlgorithm {
  /** The time complexity of a pick over n backends, such as `O(1)` or `O(log n)`, and that of an update. */
  readonly complexity: string;
  /**
   * The default panic threshold, as in Envoy: if less than this share of the backends is available, all count as
   * available. Absent: none.
   */
  readonly panicThreshold?: number;
  /** It chooses a backend by the key of the request, so a failed backend takes a part of the key space down. */
  readonly hashesKey?: boolean;
  /** It calls `BalancerEnvironment.probe`. Every request of its pool is then simulated. */
  readonly sendsProbes?: boolean;
  /** It binds sessions to backends, so the load of a backend depends on earlier failures and changes. */
  readonly keepsSessions?: boolean;
  /** It chooses a site by its distance, so its pool is an edge: results then have the metrics `regions.<region>.*`. */
  readonly choosesSite?: boolean;
  /** Whether the algorithm ignores weights with these options, at least within a zone. Absent: it uses them. */
  ignoresWeights?(options: ParameterValues): boolean;
  /** `options`: validated, defaults filled in. */
  create(environment: BalancerEnvironment, options: ParameterValues): Balancer;
}
