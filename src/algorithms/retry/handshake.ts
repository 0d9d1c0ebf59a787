/** A caller's wait for a new TCP connection whose first SYN is lost or delayed. */
import { type Micros, SECOND } from '../../core/time.ts';

/**
 * The seconds at which Linux sends the SYN again, and at which it gives up: `tcp_syn_linear_timeouts` = 4 and `tcp_syn_retries` = 6.
 * Before Linux 6.5 the timeout doubled from the start.
 */
const SYN_SECONDS = [1, 2, 3, 4, 5, 7, 11, 19, 35, 67];
const GIVE_UP_SECONDS = 131;

/** The longest that a handshake lasts. */
export const HANDSHAKE_MAX: Micros = GIVE_UP_SECONDS * SECOND;

/** Sends one SYN, and returns the time until its answer: Infinity if none comes, or none within `limit`. */
export type SendSyn = (server: number, limit: Micros | undefined) => Micros;

export class Handshake {
  private readonly sendSyn: SendSyn;
  private readonly server: number;
  private readonly startedAt: Micros;
  private answeredAt: Micros;
  private retries = 0;
  private givesUpAt: Micros;

  private constructor(sendSyn: SendSyn, server: number, now: Micros, wait: Micros, timeout: Micros) {
    this.sendSyn = sendSyn;
    this.server = server;
    this.startedAt = now;
    this.answeredAt = now + wait;
    this.givesUpAt = now + Math.min(timeout, HANDSHAKE_MAX);
  }

  /** Undefined if the connection is made at once. */
  static begin(sendSyn: SendSyn, server: number, now: Micros, timeout: Micros | undefined): Handshake | undefined {
    const wait = sendSyn(server, timeout);
    return wait === 0 ? undefined : new Handshake(sendSyn, server, now, wait, timeout ?? Number.POSITIVE_INFINITY);
  }

  /** When `advance` must be called next. */
  get dueAt(): Micros {
    return Math.min(this.answeredAt, this.nextSynAt, this.givesUpAt);
  }

  advance(now: Micros): 'connected' | 'timeout' | 'waiting' {
    if (now >= this.answeredAt) return 'connected';
    if (now >= this.givesUpAt) return 'timeout';
    if (now < this.nextSynAt) return 'waiting';
    while (now >= this.nextSynAt) this.retries++;
    this.answeredAt = Math.min(this.answeredAt, now + this.sendSyn(this.server, this.givesUpAt - now));
    return now >= this.answeredAt ? 'connected' : 'waiting';
  }

  /** The next `advance` gives `timeout`. */
  abort(now: Micros): void {
    this.answeredAt = Number.POSITIVE_INFINITY;
    this.givesUpAt = now;
  }

  private get nextSynAt(): Micros {
    return this.startedAt + (SYN_SECONDS[this.retries] ?? GIVE_UP_SECONDS) * SECOND;
  }
}
