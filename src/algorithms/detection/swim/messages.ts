/** The messages of SWIM, and their sizes on the wire. */
import type { Message, ProcessId } from '../../environment.ts';

/**
 * An update about a member. An accused member responds with a higher incarnation number, which overrides all updates
 * with a lower one.
 */
export interface News {
  readonly state: 'alive' | 'suspect' | 'dead';
  readonly member: ProcessId;
  readonly incarnation: number;
  /** The member that made the claim. Suspicion counts independent accusers. */
  readonly from: ProcessId;
}

interface Gossiping extends Message {
  readonly news: readonly News[];
}

/**
 * `ping` asks for an `ack`. `nack` tells the requester of an indirect probe that its request arrived, but the target
 * has not responded yet. `gossip` only carries updates.
 */
export interface Signal extends Gossiping {
  readonly kind: 'swim/ping' | 'swim/ack' | 'swim/nack' | 'swim/gossip';
  /** The sequence number of the ping or ping request that this belongs to; 0 for gossip. */
  readonly sequence: number;
}

/** Asks for a probe of `target`. */
export interface PingRequest extends Gossiping {
  readonly kind: 'swim/ping-request';
  readonly sequence: number;
  readonly target: ProcessId;
  /** The requester wants a `nack` if the target does not respond. */
  readonly nack: boolean;
}

/** The sender's full state. */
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

/** An `alive` update repeats the member's metadata, which adds `tags` bytes. */
export const newsBytes = ({ state }: News, tags: number): number => NEWS_BYTES + (state === 'alive' ? tags : 0);
