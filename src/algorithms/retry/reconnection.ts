/**
 * A caller's tries to open its shared connection to one server. The first is made at once, and each later one after a back-off.
 * Source: grpc-go, `resetTransport` in clientconn.go.
 */
import type { RandomStream } from '../../core/random/random-stream.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import { connectionBackoff } from './connection-backoff.ts';
import { Handshake, type SendSyn } from './handshake.ts';

/** A try waits this long for its handshake, or as long as the back-off that follows it: `minConnectTimeout`. */
export const MIN_CONNECT_TIMEOUT: Micros = 20 * SECOND;

export interface Dialer {
  readonly sendSyn: SendSyn;
  /** Whether a server whose machine has answered the handshake takes the connection. */
  isListening(server: number): boolean;
  readonly connectTimeout: Micros;
  readonly random: RandomStream;
}

export class Reconnection {
  /** The number of tries that have failed. */
  failures = 0;
  /** When the latest try began. */
  triedAt: Micros;
  /** When `advance` must be called next. */
  dueAt: Micros;
  private readonly dialer: Dialer;
  private readonly server: number;
  /** Undefined between two tries. */
  private handshake: Handshake | undefined = undefined;
  /** The wait after the latest try. */
  private backoff: Micros = 0;

  constructor(dialer: Dialer, server: number, now: Micros) {
    this.dialer = dialer;
    this.server = server;
    this.triedAt = now;
    this.dueAt = now;
  }

  /** `failed`: a try has just failed, and another will follow. */
  advance(now: Micros): 'connected' | 'failed' | 'waiting' {
    const state = this.handshake?.advance(now) ?? this.dial(now);
    if (state === 'connected' && this.dialer.isListening(this.server)) return state;
    if (state === 'waiting') {
      this.dueAt = this.handshake!.dueAt;
      return state;
    }
    this.failures++;
    this.handshake = undefined;
    this.dueAt = now + this.backoff;
    return 'failed';
  }

  private dial(now: Micros): 'connected' | 'waiting' {
    const { sendSyn, connectTimeout, random } = this.dialer;
    this.triedAt = now;
    this.backoff = connectionBackoff(this.failures + 1, random);
    this.handshake = Handshake.begin(sendSyn, this.server, now, Math.max(connectTimeout, this.backoff));
    return this.handshake === undefined ? 'connected' : 'waiting';
  }
}
