/**
 * The contract of a block placement policy: which data servers hold the fragments of a block. A *fragment* is a replica, or one part
 * of an erasure-coded block. Servers are numbered from 0. One function serves new blocks and repairs, which complete a block.
 */
import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import { type RandomStream, randomInteger } from '../../core/random/random-stream.ts';
import type { EnvironmentWith } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

export interface BlockPlacement extends AlgorithmEntry, MeteredAlgorithm {
  /** `options`: with defaults filled in. */
  create(layout: BlockLayout, options: ParameterValues): BlockPlacer;
}

export interface BlockLayout extends EnvironmentWith<'random'> {
  /** Every data server, also those that join later. Rack names are unique over all zones. */
  readonly servers: readonly { readonly zone: string; readonly rack: string }[];
  /** The fragments of each block, at most the number of servers. */
  readonly width: number;
  /** For choices that are made once. */
  readonly random: RandomStream;
}

export interface BlockPlacer {
  /**
   * The server for one more fragment of a block that is on `holders`. `isEligible` is false for the holders, and for servers that are
   * down or full. The result must be eligible, and is undefined only if no server is.
   */
  choose(holders: readonly number[], isEligible: (server: number) => boolean, random: RandomStream): number | undefined;
  /** Whether rebalancing may move a fragment `from` one server `to` another, while the rest stay on `others`. Absent: always. */
  allowsMove?(others: readonly number[], from: number, to: number): boolean;
  /**
   * How far a block on `holders` is from a placement that the policy would choose if all servers were up: 0 if it is such a one.
   * When servers return, single fragments are moved to them as long as that lowers this number. Absent: always 0.
   */
  misplacement?(holders: readonly number[]): number;
}

/** Draws before `drawServer` looks at every server. */
const DRAWS = 24;

/** A uniform choice among the servers that `accepts`; undefined if there is none. */
export function drawServer(
  count: number,
  accepts: (server: number) => boolean,
  random: RandomStream,
): number | undefined {
  for (let i = Math.min(DRAWS, count); i > 0; i--) {
    const server = randomInteger(random, count);
    if (accepts(server)) return server;
  }
  const accepted: number[] = [];
  for (let server = 0; server < count; server++) if (accepts(server)) accepted.push(server);
  return accepted.length === 0 ? undefined : accepted[randomInteger(random, accepted.length)];
}
