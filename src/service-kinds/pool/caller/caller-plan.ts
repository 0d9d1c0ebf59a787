/** What one caller of a pool is made from. */

import type { RecordMetric } from '../../../algorithms/own-metrics.ts';
import type { PolicyRecorder } from '../../../algorithms/request-policy.ts';
import type { CallPolicy, ConnectionAttempt } from '../../../algorithms/retry/call-policy.ts';
import type { SendSyn } from '../../../algorithms/retry/handshake.ts';
import type { ConnectionUse } from '../../../algorithms/retry/open-connections.ts';
import type { RandomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { RoutingObservation } from '../../../engine/kernel/observation.ts';
import type { RoutingSpec } from '../pool.ts';
import type { PoolView } from '../pool-view.ts';

export interface CallerPlan {
  readonly pool: PoolView;
  readonly routing: RoutingSpec;
  readonly policy: CallPolicy;
  /** Where this instance runs. */
  readonly zone: string;
  /** See `BalancerEnvironment.index`. */
  readonly index?: number;
  /** See `BalancerEnvironment.hashSalt`. */
  readonly hashSalt?: number;
  /** See `BalancerEnvironment.distance`. */
  readonly distance?: (zone: string) => number;
  /** Whether what a server says about its load gets here now: neither is down, no partition between them. */
  reachable(server: number): boolean;
  readonly connectionUse: ConnectionUse;
  readonly sendSyn: SendSyn;
  /** The usual outcome of a new connection. */
  connect(server: number, timeout?: Micros): ConnectionAttempt;
  /** For the metrics of its retry and hedging policies. Absent: they are discarded. */
  readonly recorder?: PolicyRecorder;
  /** The same for its balancer, whose metrics belong to the pool. */
  readonly recordOfBalancer?: RecordMetric;
  readonly random: {
    /** For the balancing algorithm alone. */
    readonly balancer: RandomStream;
    /** Also for the retry and hedging policies. */
    readonly backoff: RandomStream;
    /** When in their period polls and health checks fall. Two draws at the start, and then the ages of persistent connections. */
    readonly phase: RandomStream;
  };
}

export interface CallerObserver {
  /** `server`: its number in the pool; of `ejected`, `returned`, `unhealthy` and `healthy` only. */
  event(event: RoutingObservation['event'], server?: number): void;
}
