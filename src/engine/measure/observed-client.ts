/** A client as the measures need to know it: plain values. */
import type { Micros } from '../../core/time.ts';

export interface ObservedClient {
  readonly name: string;
  /** The service that it calls. */
  readonly target?: string;
  readonly zones: readonly string[];
  /** Distinct users. */
  readonly users: number;
  /** Its operations together also have the latency `call`. */
  readonly hasTotal?: boolean;
  /** Present if it has no timeout: the services at which its requests can get stuck, its target first. */
  readonly waitsForEverOn?: readonly string[] | undefined;
  readonly probe?: ObservedProbe;
}

/** One write per zone and shard at every tick, which has `timeout` to succeed. */
export interface ObservedProbe {
  readonly every: Micros;
  readonly timeout: Micros;
  /** Shards of the probed store. Default 1. */
  readonly shards?: number;
  /** Ticks in which the probe covers the key space. Failures this close together belong to one incident. Default 1. */
  readonly sweep?: number;
  /** Whether a machine of the probed service has no free core now. Asked only when a probe fails. */
  readonly lacksCores?: () => boolean;
  /** See `WatchedPart.lacksBandwidth`. */
  readonly lacksBandwidth?: (waited: Micros) => boolean;
}

/**
 * Whether an operation counts as a user's request. Probes do not, since they are the observer's own; only where a
 * scenario has no other client do they stand in for one.
 */
export const countsProbes = (clients: readonly ObservedClient[]): boolean =>
  clients.every(({ probe }) => probe !== undefined);
