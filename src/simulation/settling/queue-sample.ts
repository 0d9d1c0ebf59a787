/** What a kind of service tells about its queues, so that a result can say whether they had settled. */

import type { RunResult } from '../../engine/measure/result.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { LoadContext } from '../../scenario/service-format.ts';

/** The queues of one service in the measured period of one run. All members add up over runs. Times are in seconds. */
export interface QueueSample {
  readonly calls: number;
  /** The calls that its servers can serve in the period. */
  readonly capacity: number;
  /** The attempts that left unserved or never reached a server, and those beyond the first of a call. */
  readonly irregular: number;
  /** The attempts that were served, and their total times: waiting, and at the server. */
  readonly served: number;
  readonly waited: number;
  readonly sojourn: number;
  /** `served` times the steady mean wait of its slowest server at a load of 1/2, if that got Poisson arrivals. */
  readonly waitedAtHalfLoad: number;
  /** Pearson's χ² of the servers' arrivals against their capacities, and its degrees of freedom. */
  readonly chiSquare: number;
  readonly freedom: number;
  /** `waited`, with the part of each server multiplied by its load over the mean load. */
  readonly waitedByLoad: number;
}

export interface QueueingKind<Spec extends BaseSpec = BaseSpec> {
  /** Whether its capacity, and the load that it passes on, are the same throughout a run without faults. */
  isSteady(spec: Spec): boolean;
  /** Whether the time for which it works on a request varies. */
  hasRandomWork(spec: Spec): boolean;
  /** Undefined if it has served nothing. */
  sample(spec: Spec, run: RunResult, load: LoadContext): QueueSample | undefined;
}
