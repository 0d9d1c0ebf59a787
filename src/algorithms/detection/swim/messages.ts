/** What members of a SWIM group say to each other, with what it takes on the wire. */
import type { Message, ProcessId } from '../../environment.ts';

/** Of a member: who is accused answers with a higher incarnation, which beats whatever was said of the lower one. */
export interface News {
  readonly state: 'alive' | 'suspect' | 'dead';
  readonly member: ProcessId;
  readonly incarnation: number;
  /** Who says so: independent accusers count. */
  readonly from: ProcessId;
}

interface Gossiping extends Message {
  readonly news: readonly News[];
}

/**
 * `ping` asks for an `ack`. `nack` goes to who asked for a probe: the target has not answered so far, but he himself has been
 * heard. `gossip` has news and no purpose beside it.
 */
export interface Signal extends Gossiping {
  readonly kind: 'swim/ping' | 'swim/ack' | 'swim/nack' | 'swim/gossip';
  /** Of the ping, or of the request for one, that it belongs to; of gossip 0. */
  readonly sequence: number;
}

/** Asks for a probe of `target`. */
export interface PingRequest extends Gossiping {
  readonly kind: 'swim/ping-request';
  readonly sequence: number;
  readonly target: ProcessId;
  /** Whoever asks wants to hear also that there was no answer. */
  readonly nack: boolean;
}

/** All that its sender knows. */
export interface Exchange extends Message {
  readonly kind: 'swim/exchange';
  readonly members: readonly News[];
  readonly answers: boolean;
}

export type SwimMessage = Signal | PingRequest | Exchange;

/** By kind, without the news, with the headers of UDP and IP. */
export const HEAD_BYTES = {
  'swim/ping': 90,
  'swim/ack': 60,
  'swim/ping-request': 100,
  'swim/nack': 50,
  'swim/gossip': 30,
} as const;
/** A piece of news, and a member in a full exchange, without its tags. */
const NEWS_BYTES = 50;
export const MEMBER_BYTES = 100;
/** memberlist: UDPBufferSize. */
export const PACKET_BYTES = 1400;

/** Who says that he is alive says all about himself again: `tags` bytes more. */
export const newsBytes = ({ state }: News, tags: number): number => NEWS_BYTES + (state === 'alive' ? tags : 0);
