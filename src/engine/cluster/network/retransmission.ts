/** The timers of TCP, for shared and separate connections. */
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import type { Link } from './link.ts';

/** How streams recover from loss and when they give up: constants of TCP and of its users, in microseconds. */
export interface StreamOptions {
  /** Shortest retransmission timeout. Linux: TCP_RTO_MIN = 200 ms (RFC 6298 §2.4 would have 1 s). */
  readonly retransmitMin: Micros;
  /** Longest, as it doubles with every try (RFC 6298 §5.5). Linux: TCP_RTO_MAX = 120 s. */
  readonly retransmitMax: Micros;
  /** The timeout in round-trip times, where that is longer: stands for SRTT + 4·RTTVAR (RFC 6298 §2.3). */
  readonly roundTrips: number;
  /** A connection between peers breaks if nothing gets through for so long: etcd's rafthttp, ConnRead/WriteTimeout = 5 s. */
  readonly userTimeout: Micros;
}

/** The wait for the next retransmission, after `retries` that were lost. */
export function retransmissionTimeout(options: StreamOptions, roundTrip: Micros, retries: number): Micros {
  let timeout = Math.max(options.retransmitMin, options.roundTrips * roundTrip);
  for (let i = 0; i < retries && timeout < options.retransmitMax; i++) timeout *= 2;
  return Math.min(timeout, options.retransmitMax);
}

/**
 * The same on a caller's connection. Linux first sends a tail loss probe (RFC 8985 §7), after which the timeout does not double: 0.2, 0.4,
 * 0.8, 1.6 s from the start. A connection that is recovering from a loss sends no probe, so a lossy link has none here.
 */
export function callerRetransmissionTimeout(options: StreamOptions, link: Link, retries: number): Micros {
  return retransmissionTimeout(options, link.roundTrip, link.isLossy() ? retries : retries - 1);
}

/**
 * The same on a shared connection. Linux adds its minimum to the round trip, and does not take the larger of the two. That matters only
 * where the timeout doubles many times: with a round trip of 40 ms, the eighth retransmission comes 5 s later.
 */
export function sharedRetransmissionTimeout(options: StreamOptions, link: Link, retries: number): Micros {
  return callerRetransmissionTimeout(
    { ...options, retransmitMin: options.retransmitMin + link.roundTrip },
    link,
    retries,
  );
}

export const STREAM_OPTIONS: StreamOptions = {
  retransmitMin: 200 * MILLISECOND,
  retransmitMax: 120 * SECOND,
  roundTrips: 2,
  userTimeout: 5 * SECOND,
};

/** When Linux gives up on an established connection: `tcp_retries2` = 15 retransmissions, and one more timeout. */
export const TCP_TIMEOUT: Micros = 924_600 * MILLISECOND;

/** The new packets that a sender with a small window still sends behind a lost one (limited transmit, RFC 3042). */
export const PACKETS_BEHIND_LOSS = 2;

/** From such a packet to the fast retransmit: its round trip, and the reordering window of RACK (RFC 8985 §6.2). */
export const FAST_RETRANSMIT_ROUND_TRIPS = 1.25;
