/**
 * Timers of a replica, continuous (the paper) or counted in ticks from the start of the process (etcd).
 *
 * An election timeout is restarted by nearly every message, so the deadline is a number and the armed timer is left to
 * fire early and be armed again for the rest.
 */
import type { Micros } from '../../core/time.ts';
import type { Environment } from '../environment.ts';

/** The timer state of a replica of any protocol. */
export interface Timed {
  readonly environment: Environment;
  readonly options: {
    readonly electionTick: Micros;
    readonly electionTimeout: { readonly min: Micros; readonly max: Micros };
  };
  readonly state: {
    readonly startedAt: Micros;
    electionTimeout: Micros;
    electionDeadline: Micros;
    electionTimerAt: Micros | undefined;
  };
}

/** A host that shares the environment may use ids from 16 on. */
export const TIMER = {
  election: 1,
  heartbeat: 2,
  checkQuorum: 3,
  transfer: 4,
  flush: 5,
  preference: 6,
} as const;

const ticksSince = (replica: Timed, start: Micros, at: Micros): number =>
  Math.floor((at - start) / replica.options.electionTick);

/** How long from now until `duration` has passed: exactly, or at the tick that completes it. */
export function delayOf(replica: Timed, duration: Micros): Micros {
  const { electionTick } = replica.options;
  if (electionTick === 0) return duration;
  const { startedAt } = replica.state;
  const now = replica.environment.now();
  const ticks = ticksSince(replica, startedAt, now) + Math.max(1, Math.round(duration / electionTick));
  return startedAt + ticks * electionTick - now;
}

/** How much time has passed since `since`: exactly, or in whole ticks. */
export function elapsedSince(replica: Timed, since: Micros): Micros {
  const { electionTick } = replica.options;
  const now = replica.environment.now();
  if (electionTick === 0) return now - since;
  const { startedAt } = replica.state;
  return (ticksSince(replica, startedAt, now) - ticksSince(replica, startedAt, since)) * electionTick;
}

/** Draws a new random timeout, so that two replicas rarely campaign at once and one soon wins (Raft §5.2). */
export function drawElectionTimeout(replica: Timed): void {
  const { electionTick } = replica.options;
  const { min, max } = replica.options.electionTimeout;
  const unit = electionTick === 0 ? 1 : electionTick;
  const choices = Math.round((max - min) / unit) + 1;
  replica.state.electionTimeout = min + Math.floor(replica.environment.random() * choices) * unit;
}

/** Starts the election timeout again, with the length drawn last. */
export function restartElectionTimeout(replica: Timed): void {
  const { state, environment } = replica;
  const delay = delayOf(replica, state.electionTimeout);
  state.electionDeadline = environment.now() + delay;
  if (state.electionTimerAt === undefined || state.electionTimerAt > state.electionDeadline) {
    armElectionTimer(replica, delay);
  }
}

/**
 * Called when the timer fires. Returns whether the timeout has really elapsed; if not, rearms the timer for the rest.
 */
export function electionTimeoutElapsed(replica: Timed): boolean {
  const { state, environment } = replica;
  state.electionTimerAt = undefined;
  const left = state.electionDeadline - environment.now();
  if (left <= 0) return true;
  armElectionTimer(replica, left);
  return false;
}

/** Reads the election timeout from the state of any protocol, on its local clock. Undefined unless it keeps one as `Timed` does. */
export function electionTimeoutOf(state: unknown): { readonly deadline: Micros; readonly length: Micros } | undefined {
  const { electionDeadline: deadline, electionTimeout: length } = (state ?? {}) as Partial<Timed['state']>;
  return typeof deadline === 'number' && typeof length === 'number' && length > 0 ? { deadline, length } : undefined;
}

function armElectionTimer(replica: Timed, delay: Micros): void {
  replica.state.electionTimerAt = replica.environment.now() + delay;
  replica.environment.setTimer(TIMER.election, delay);
}
