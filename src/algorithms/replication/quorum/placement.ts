/**
 * Places the copies of each partition of the ring: over as many regions as possible, then zones, then racks, and among equally good
 * choices so that all replicas hold the same share of the keys. Where zones differ in size, spreading comes first, so the replicas of a
 * small zone hold more keys than those of a large one. Replicas are named by their position in the store's list.
 *
 * Source: Dynamo §4.6, where a key's preference list spans data centres.
 */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { FailureDomains } from '../replication.ts';

export interface CopyPlacement {
  /** The replicas in ring order. Neighbours are in different failure domains where that is possible. */
  readonly order: readonly number[];
  /** The replicas that hold each partition. */
  readonly homes: readonly (readonly number[])[];
}

const LEVELS = ['region', 'zone', 'rack'] as const;
/** Partitions per replica where failure domains are uneven. Replicas of one rack then differ by about 3 % in load with three copies. */
const PARTITIONS_PER_REPLICA = 12;

/** Every replica of a store computes the same placement at each start, so the result is cached. */
const cache = new WeakMap<readonly FailureDomains[], Map<number, CopyPlacement>>();

export function placeCopies(domains: readonly FailureDomains[], copies: number): CopyPlacement {
  const byCopies = cache.get(domains) ?? new Map<number, CopyPlacement>();
  cache.set(domains, byCopies);
  return getOrCreate(byCopies, copies, () => computePlacement(domains, Math.min(copies, domains.length)));
}

/** One failure domain for all: the ring follows the order of the list. */
export const sameDomains = (replicas: number): FailureDomains[] =>
  Array.from({ length: replicas }, () => ({ region: '', zone: '', rack: '' }));

/**
 * The candidate that shares the fewest regions, then zones, then racks with `holders`. Ties go to the lower `load`, then to the earlier
 * candidate. Returns undefined if there are no candidates.
 */
export function mostDistant(
  domains: readonly FailureDomains[],
  holders: readonly number[],
  candidates: readonly number[],
  load?: readonly number[],
): number | undefined {
  let best: number | undefined;
  let least = Number.POSITIVE_INFINITY;
  for (const candidate of candidates) {
    const shared = overlap(domains, holders, candidate);
    if (shared > least || (shared === least && (load === undefined || load[candidate] >= load[best!]))) continue;
    best = candidate;
    least = shared;
  }
  return best;
}

/** Larger than the number of pairs among the most copies that the options allow, so that a wider level always weighs more. */
const LEVEL_WEIGHT = 10_000;

function overlap(domains: readonly FailureDomains[], holders: readonly number[], candidate: number): number {
  let shared = 0;
  for (const level of LEVELS) {
    shared *= LEVEL_WEIGHT;
    for (const holder of holders) if (domains[holder][level] === domains[candidate][level]) shared++;
  }
  return shared;
}

function computePlacement(domains: readonly FailureDomains[], copies: number): CopyPlacement {
  const order = interleave(domains, [...domains.keys()], 0);
  const from = (start: number): number[] => [...order.slice(start), ...order.slice(0, start)];
  const load = order.map(() => 0);
  const choose = (start: number): number[] => {
    const holders: number[] = [];
    let candidates = from(start);
    while (holders.length < copies) {
      const chosen = mostDistant(domains, holders, candidates, load)!;
      candidates = candidates.filter((candidate) => candidate !== chosen);
      holders.push(chosen);
      load[chosen]++;
    }
    return holders;
  };
  const totalOverlap = (holders: readonly number[]): number =>
    holders.reduce((sum, holder, i) => sum + overlap(domains, holders.slice(0, i), holder), 0);

  // Consecutive replicas on the ring balance the load exactly. They are used if they are spread as well as any choice.
  const consecutive = order.map((_, start) => from(start).slice(0, copies));
  const least = totalOverlap(choose(0));
  if (consecutive.every((holders) => totalOverlap(holders) <= least)) return { order, homes: consecutive };
  load.fill(0);
  const partitions = PARTITIONS_PER_REPLICA * order.length;
  return { order, homes: Array.from({ length: partitions }, (_, partition) => choose(partition % order.length)) };
}

/** Takes one replica from each domain of `level` in turn, after ordering each domain in the same way by the levels below. */
function interleave(domains: readonly FailureDomains[], replicas: readonly number[], level: number): readonly number[] {
  if (level === LEVELS.length) return replicas;
  const groups = new Map<string, number[]>();
  for (const replica of replicas)
    getOrCreate(groups, domains[replica][LEVELS[level]], (): number[] => []).push(replica);
  return [...groups.values()]
    .flatMap((group) => interleave(domains, group, level + 1).map((replica, turn) => ({ replica, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ replica }) => replica);
}
