/**
 * What a service's channel does to a transfer between two of its servers. Compression and encryption limit the rate of the transfer and
 * count in the totals of the channel, but they keep no core from other work.
 */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { ChannelPlan } from './channel.ts';

export interface BulkCoding {
  /** The bytes on a disk for each byte on a link. */
  readonly ratio: number;
  /** Uncompressed bytes per second. */
  readonly rateMax: number;
  /** Counts a transfer of so many uncompressed bytes that has ended at that time. */
  count(bytes: number, time: Micros): void;
}

export const NO_CODING: BulkCoding = { ratio: 1, rateMax: Number.POSITIVE_INFINITY, count() {} };

/** What the channel's rule for compression sees of a transfer. */
const COPY = { kind: 'transfer' };
const NO_CODEC = { ratio: 1, compress: Number.POSITIVE_INFINITY, decompress: Number.POSITIVE_INFINITY };

/** `size`: the bytes of one transfer, which may be too few to be compressed. */
export function bulkCoding(plan: ChannelPlan | undefined, service: string, size: number): BulkCoding {
  const channel = plan?.channels.get(service);
  if (plan === undefined || channel === undefined) return NO_CODING;
  const { compression, records, counts } = channel;
  const { ratio, compress, decompress } = compression?.appliesTo(COPY, size) ? compression : NO_CODEC;
  const encrypt = (records?.throughput ?? Number.POSITIVE_INFINITY) * ratio;
  return {
    ratio,
    rateMax: Math.min(compress, decompress, encrypt),
    count(bytes, time) {
      if (time < 0 || time >= plan.end) return;
      counts.rawBytes += compression === undefined ? 0 : bytes;
      counts.compressedBytes += compression === undefined ? 0 : bytes / ratio;
      counts.compressionWork += (bytes / compress + bytes / decompress) * SECOND;
      counts.cryptoWork += ((2 * bytes) / encrypt) * SECOND;
    },
  };
}
