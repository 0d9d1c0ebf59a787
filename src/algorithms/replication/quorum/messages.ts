/** The messages between the replicas of a quorum store, and their sizes on the wire. */
import type { ProcessId } from '../../environment.ts';
import type { ClientRequest } from '../client-request.ts';
import type { SendStamp } from './batches.ts';
import { bytesOf, type Versions } from './versions.ts';

/** A key and what is held of it. */
export type KeyEntry = readonly [key: string, versions: Versions];

export type QuorumMessage =
  /**
   * A write to store. `token` identifies the reply to send once it is on disk. `home` is the replica to keep a hint
   * for.
   */
  | {
      readonly kind: 'quorum/write';
      readonly entries: readonly KeyEntry[];
      readonly token?: number;
      readonly home?: ProcessId;
      /** Only in a delivery of hints: whether another batch follows. */
      readonly hasMore?: boolean;
    }
  /** `stored` identifies the version of a coordinator's write. Its value is not sent. */
  | { readonly kind: 'quorum/written'; readonly token: number; readonly stored?: KeyEntry }
  | { readonly kind: 'quorum/read'; readonly token: number; readonly key: string }
  | { readonly kind: 'quorum/found'; readonly token: number; readonly versions: Versions }
  /** A client's request that another replica must coordinate. */
  | { readonly kind: 'quorum/request'; readonly request: ClientRequest }
  | { readonly kind: 'quorum/ping'; readonly ping: SendStamp }
  | { readonly kind: 'quorum/pong'; readonly ping: SendStamp }
  /** What the sender has, summed up by leaves of the shared parts of the ring. */
  | { readonly kind: 'quorum/compare'; readonly trees: readonly Tree[] }
  /** All keys of the leaves that differ, with what the sender has of each. */
  | { readonly kind: 'quorum/differ'; readonly keys: ReadonlyMap<string, number>; readonly leaves: readonly Tree[] }
  /** The keys that the sender holds and that differ. */
  | { readonly kind: 'quorum/offer'; readonly keys: readonly string[] }
  /** Asks for what is newer than these versions. Their values are not sent. */
  | {
      readonly kind: 'quorum/pull';
      readonly token: number;
      readonly bytesMax: number;
      readonly known: readonly KeyEntry[];
    }
  /** What is newer of the first `count` keys of a pull. */
  | {
      readonly kind: 'quorum/exchange';
      readonly token: number;
      readonly count: number;
      readonly entries: readonly KeyEntry[];
    };

/** Digests by leaf of one part of the ring, or the numbers of its leaves. */
export interface Tree {
  readonly part: number;
  readonly leaves: readonly number[];
}

const HEADER_BYTES = 48;
/** The size of a version's writer and timestamp. */
const VERSION_BYTES = 16;
/** The size of a number or a digest. */
const WORD_BYTES = 8;

/** The size of a key and its versions, on disk and on the wire. */
export function entryBytes(key: string, versions: Versions): number {
  let vectors = 0;
  for (const { vector } of versions) vectors += vector?.size ?? 0;
  return key.length + bytesOf(versions) + VERSION_BYTES * (versions.length + vectors);
}

export const entriesBytes = (entries: readonly KeyEntry[]): number =>
  entries.reduce((sum, [key, versions]) => sum + entryBytes(key, versions), 0);

const treesBytes = (trees: readonly Tree[]): number =>
  trees.reduce((sum, { leaves }) => sum + WORD_BYTES * (1 + leaves.length), 0);

export function messageBytes(message: QuorumMessage): number {
  switch (message.kind) {
    case 'quorum/write':
    case 'quorum/exchange':
      return HEADER_BYTES + entriesBytes(message.entries);
    case 'quorum/offer':
      return message.keys.reduce((sum, key) => sum + key.length, HEADER_BYTES);
    case 'quorum/pull':
      return message.known.reduce(
        (sum, [key, versions]) => sum + entryBytes(key, versions) - bytesOf(versions),
        HEADER_BYTES,
      );
    case 'quorum/found':
      return HEADER_BYTES + entryBytes('', message.versions);
    case 'quorum/read':
      return HEADER_BYTES + message.key.length;
    case 'quorum/request':
      return HEADER_BYTES + message.request.bytes;
    case 'quorum/compare':
      return HEADER_BYTES + treesBytes(message.trees);
    case 'quorum/differ': {
      let bytes = HEADER_BYTES + treesBytes(message.leaves);
      for (const key of message.keys.keys()) bytes += key.length + WORD_BYTES;
      return bytes;
    }
    default:
      return HEADER_BYTES;
  }
}
