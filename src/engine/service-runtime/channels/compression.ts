/** The compression of a service's messages: plain data, and the named codecs. */
import type { ChannelCompression, Codec } from '../../cluster/channels/channel.ts';

/** The Silesia corpus on one core of an i7-9700K, from the README of zstd 1.5.6. zstd and zlib are at level 1. */
export const CODECS = {
  zstd: { ratio: 2.887, compress: 510e6, decompress: 1580e6 },
  zlib: { ratio: 2.743, compress: 95e6, decompress: 400e6 },
  lz4: { ratio: 2.101, compress: 700e6, decompress: 4000e6 },
  snappy: { ratio: 2.073, compress: 530e6, decompress: 1660e6 },
} as const satisfies Record<string, Codec>;

/** A named codec, with the values that the scenario has overridden. */
export interface CodecSpec extends Codec {
  readonly codec: keyof typeof CODECS;
}

export interface CompressionSpec extends CodecSpec {
  readonly service: string;
  /** Smaller messages are sent as they are. */
  readonly minSize: number;
  /** `snapshots`: only the messages that carry a replica's whole state. */
  readonly messages: 'all' | 'snapshots';
}

export const compressionOf = ({
  ratio,
  compress,
  decompress,
  minSize,
  messages,
}: CompressionSpec): ChannelCompression => ({
  ratio,
  compress,
  decompress,
  appliesTo: (message, bytes) => bytes >= minSize && (messages === 'all' || isSnapshot(message.kind)),
});

/** Those of consensus protocols, also of plug-ins, have the word in their kind. The others are of replication schemes and of `bulk-coding.ts`. */
const isSnapshot = (kind: string): boolean => kind.includes('snapshot') || kind === 'log/copy' || kind === 'transfer';
