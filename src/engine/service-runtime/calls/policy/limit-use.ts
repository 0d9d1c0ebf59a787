/** Measures how near the calls to one service come to its limits and to those of its callers. The fast-forward, reduced samples and the report of load read this. */

import { getOrCreate } from '../../../../core/get-or-create.ts';
import type { Micros } from '../../../../core/time.ts';
import type { NodeId } from '../../../kernel/observation.ts';
import type { PolicyHost, SendCall } from './policy-layer.ts';

/** A limit on concurrent calls counts as reached if it is within this many standard deviations of their mean number. */
export const DEVIATIONS = 4;

/** A limit on concurrent calls. */
export interface CallLimit {
  readonly max: number;
  /** The caller that has it. Undefined: all callers share it. */
  readonly node: NodeId | undefined;
  /** The calls that have ended so far, and their total length. */
  calls: number;
  held: Micros;
}

/** The connections that calls hold under one limit: that of a caller's connection pool, or that of the service. */
export class ConnectionMeter {
  readonly max: number;
  /** Undefined: all callers share the limit. */
  readonly caller: { readonly service: string; readonly node: NodeId; readonly pool: string } | undefined;
  private readonly clock: { readonly machineNow: Micros };
  private count = 0;
  /** The integral of `count`, less the machine times at which the held connections were taken. */
  private integral = 0;

  constructor(clock: ConnectionMeter['clock'], max: number, caller?: ConnectionMeter['caller']) {
    this.clock = clock;
    this.max = max;
    this.caller = caller;
  }

  change(by: number): void {
    this.count += by;
    this.integral -= by * this.clock.machineNow;
  }

  /** In connection-microseconds. */
  total(): number {
    return this.integral + this.count * this.clock.machineNow;
  }

  extrapolate(time: number): void {
    this.integral += time;
  }
}

export class LimitUse {
  /** The calls that have met the service's rate limit so far. */
  calls = 0;
  readonly limits = new Map<string, CallLimit>();
  readonly connections = new Map<string, ConnectionMeter>();
  /** `CallLimit.held` at the last `reset`. */
  private readonly heldBefore = new Map<CallLimit, Micros>();
  private hasAnswered = false;

  /** The calls of the returned function count towards the limit with this key. A limit on `connections` also counts those that requests hold. */
  occupying(
    send: SendCall,
    { timers }: PolicyHost,
    key: string,
    max: number | undefined,
    of: 'calls' | 'connections',
    node?: NodeId,
  ): SendCall {
    if (max === undefined || max === Number.POSITIVE_INFINITY) return send;
    const limit = getOrCreate(this.limits, key, () => ({ max, node, calls: 0, held: 0 }));
    return (request, done) => {
      const since = timers.now();
      return send(request, (ok, failure, end) => {
        this.hasAnswered ||= ok;
        const count = (): void => {
          limit.calls++;
          limit.held += timers.now() - since;
        };
        if (ok && of === 'connections' && request.holder !== undefined) request.holder.onEnd(count);
        else count();
        done(ok, failure, end);
      });
    };
  }

  reset(): void {
    this.hasAnswered = false;
    for (const limit of this.limits.values()) this.heldBefore.set(limit, limit.held);
  }

  /** The utilization of the tightest limit on concurrent calls in the `length` since `reset`: on average, and in a random burst. */
  concurrency(length: Micros): { readonly mean: number; readonly peak: number } {
    // While the service answers no call, it makes no difference whether a call fails there or at a limit.
    if (!this.hasAnswered) return { mean: 0, peak: 0 };
    let mean = 0;
    let peak = 0;
    for (const limit of this.limits.values()) {
      const { max, held } = limit;
      const busy = (held - (this.heldBefore.get(limit) ?? 0)) / length;
      mean = Math.max(mean, busy / max);
      peak = Math.max(peak, (busy + DEVIATIONS * Math.sqrt(busy)) / max);
    }
    return { mean, peak };
  }
}
