/**
 * A worker's session with a lock service: it opens one, renews it, and knows when it may not rely on it any more. The store
 * counts the lease from a renewal's arrival, the worker from when it sent it, so that it is never the later to give up unless
 * its clock is slow.
 */
import type { Micros } from '../../../core/time.ts';
import type { TimerId } from '../../environment.ts';
import type { CandidateEnvironment, LockAnswer, LockRequest } from '../election.ts';

export interface SessionOptions {
  readonly lease: Micros;
  readonly renewEvery: Micros;
  /** The worker relies on the session for this long after it sent the last successful renewal. */
  readonly reliance: Micros;
  /**
   * The worker abandons a session that has been in doubt for this long. Absent: only when the store reports its end.
   */
  readonly grace?: Micros;
  /** The locks of an expired session stay held for this long. */
  readonly lockDelay?: Micros;
}

export interface SessionEvents {
  /** `name`: as a value of a key, what ends with the session. */
  opened(name: string): void;
  /** The session may have expired. */
  doubted(): void;
  /** A session that was in doubt is still valid. */
  confirmed(): void;
  /** The session has ended. The next one is opened at once. */
  ended(): void;
}

export interface Session {
  open(): void;
  /** The request that closes the session. The store frees what it holds at once, without lock-delay. */
  close(): LockRequest;
  /**
   * A worker must not start to lead while this is false: the `doubted` call that would stop it has already happened.
   */
  isReliable(): boolean;
  /** Whether the call was one of the session. */
  answered(call: number, answer: LockAnswer): boolean;
  timeout(timer: TimerId): boolean;
}

/** Calls and timers from here on are the session's. */
const OWN = 1_000;
const RENEW = OWN;
const DOUBT = OWN + 1;
const GIVE_UP = OWN + 2;
/** After a call that came to nothing. */
const PAUSE: Micros = 100_000;

export function createSession(
  environment: CandidateEnvironment,
  { lease, renewEvery, reliance, grace, lockDelay = 0 }: SessionOptions,
  events: SessionEvents,
): Session {
  let number = 0;
  let name = '';
  let state: 'opening' | 'open' | 'doubted' = 'opening';
  let call = OWN;
  let sentAt: Micros = 0;

  function open(): void {
    name = `session/${environment.identity}.${++number}`;
    state = 'opening';
    sentAt = environment.now();
    const value = `${lease}/${lockDelay}`;
    environment.ask(++call, { op: 'cas', key: name, value, expected: null }, renewEvery);
  }

  function renew(): void {
    sentAt = environment.now();
    environment.ask(++call, { op: 'write', key: name, value: `${lease}/${lockDelay}` }, renewEvery);
  }

  function rely(): void {
    environment.cancelTimer(GIVE_UP);
    environment.setTimer(DOUBT, Math.max(0, sentAt + reliance - environment.now()));
    environment.setTimer(RENEW, Math.max(0, sentAt + renewEvery - environment.now()));
    const before = state;
    state = 'open';
    if (before === 'opening') events.opened(name);
    else if (before === 'doubted') events.confirmed();
  }

  function end(): void {
    for (const timer of [RENEW, DOUBT, GIVE_UP]) environment.cancelTimer(timer);
    events.ended();
    open();
  }

  return {
    open,
    close: () => ({ op: 'delete', key: name }),
    isReliable: () => state === 'open',
    answered(answered, { status }) {
      if (answered < OWN) return false;
      if (answered !== call) return true;
      if (status === 'ok') rely();
      // A session whose opening got no response may exist. It is left to expire.
      else if (status === 'mismatch') end();
      else environment.setTimer(RENEW, PAUSE);
      return true;
    },
    timeout(timer) {
      if (timer === RENEW) {
        if (state === 'opening') open();
        else renew();
      } else if (timer === DOUBT) {
        state = 'doubted';
        if (grace !== undefined) environment.setTimer(GIVE_UP, grace);
        events.doubted();
      } else if (timer === GIVE_UP) end();
      else return false;
      return true;
    },
  };
}
