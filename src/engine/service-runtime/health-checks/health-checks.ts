/**
 * Active health checking (Envoy, "Health checking"; HAProxy `check`): every period each listed server is asked; one
 * that does not answer in time has failed the check. A configured number of consecutive failures makes it unhealthy,
 * and one of successes makes it healthy again. A server that joins the list counts as healthy.
 *
 * An answer carries the id of its check, so an answer that arrives after its timeout counts for no later check.
 */
import type { Micros } from '../../../core/time.ts';

/** Active health checks: separate requests that a server answers at once if it is up and ready. */
export interface HealthCheckSpec {
  readonly every: Micros;
  readonly timeout: Micros;
  /** The number of consecutive checks. */
  readonly unhealthyAfter: number;
  readonly healthyAfter: number;
  /** The interval counts from the end of a check. Absent: from its start. */
  readonly countFrom?: 'end';
  /** Absent: a refused check fails only at its timeout. */
  readonly failWhenRefused?: true;
  /** A check only opens a connection, so a paused server passes it. */
  readonly connectOnly?: true;
  /** How long a check waits for its connection. Absent: `timeout`. */
  readonly connectTimeout?: Micros;
  /** The intervals after a check that has contradicted the server's state, and for an unhealthy server. Absent: `every`. */
  readonly everyInTransition?: Micros;
  readonly everyWhileUnhealthy?: Micros;
  /** A check waits for a slot and a core, as a request does. */
  readonly queued?: true;
  /** A server that becomes unhealthy loses the caller's connections, with their requests in flight. */
  readonly closeConnections?: true;
  /** In a sample without lost messages: a ready server passes without being asked, always or once the `CheckRecord` is reliable. */
  readonly skipsReady?: 'always' | 'if reliable';
}

export interface HealthChecks {
  readonly spec: HealthCheckSpec;
  /** By server: checks in a row that say the opposite of what it counts as. */
  readonly against: Int32Array;
  readonly unhealthy: Uint8Array;
  /** By server: the id of the check whose answer is due; 0 for none. */
  readonly due: Int32Array;
  lastId: number;
}

/** Ids wrap around here, so that they stay small integers. */
const IDS = 1 << 29;

/** `firstId`: see `algorithms/incarnation.ts`. */
export const createHealthChecks = (spec: HealthCheckSpec, servers: number, firstId: number): HealthChecks => ({
  spec,
  against: new Int32Array(servers),
  unhealthy: new Uint8Array(servers),
  due: new Int32Array(servers),
  lastId: (firstId % IDS) | 0,
});

/** An upper bound on the time from a change of a server until its checks have followed. */
export function longestReaction(spec: HealthCheckSpec): Micros {
  const { every, timeout, everyInTransition = 0, everyWhileUnhealthy = 0 } = spec;
  const period = Math.max(every, everyInTransition, everyWhileUnhealthy) + (spec.countFrom === 'end' ? timeout : 0);
  return Math.max(spec.unhealthyAfter, spec.healthyAfter) * period + timeout;
}

/** How long a check waits for its connection. */
export const connectTimeoutOf = ({ timeout, connectTimeout = timeout }: HealthCheckSpec): Micros =>
  Math.min(timeout, connectTimeout);

/** Returns the id of a new check of `server`. */
export function openCheck(checks: HealthChecks, server: number): number {
  checks.lastId = (checks.lastId % IDS) + 1;
  checks.due[server] = checks.lastId;
  return checks.lastId;
}

/** Ends the check `id`, by default the one in flight. False if that check is not in flight. */
export function closeCheck(checks: HealthChecks, server: number, id = checks.due[server]): boolean {
  if (!id || checks.due[server] !== id) return false;
  checks.due[server] = 0;
  return true;
}

/** Counts a check of `server`; whether that changes what it counts as. */
export function countCheck(checks: HealthChecks, server: number, passed: boolean): boolean {
  const { spec, against, unhealthy } = checks;
  const healthy = unhealthy[server] === 0;
  if (passed === healthy) {
    against[server] = 0;
    return false;
  }
  against[server]++;
  if (against[server] < (healthy ? spec.unhealthyAfter : spec.healthyAfter)) return false;
  against[server] = 0;
  unhealthy[server] = healthy ? 1 : 0;
  return true;
}

/** `server` has left the list. */
export function forgetChecks(checks: HealthChecks, server: number): void {
  checks.against[server] = 0;
  checks.unhealthy[server] = 0;
  checks.due[server] = 0;
}
