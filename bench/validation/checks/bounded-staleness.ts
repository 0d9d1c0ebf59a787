/**
 * How stale a quorum store is. A write and, some time after its acknowledgement, reads of the same key, through a replica that
 * keeps no copy of it: every message is on the wire for as long as the paper has it.
 *
 * Source: Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012: tables 3 and 4, and
 * equations 1 and 2. The tables come from the paper's own Monte Carlo simulation. They print the same latency several times, with
 * differences of up to 2 %; the tolerance of 4 % is that plus the sampling error here.
 */
import { createRing } from '../../../src/algorithms/replication/quorum/ring.ts';
import { createDistribution } from '../../../src/core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../../src/core/distributions/distribution.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { type BareReplicas, bareReplicas } from '../bare-replicas.ts';
import type { Check, Figure, Measured, Tolerance } from '../check.ts';
import { estimate, mean } from '../statistics.ts';

const N = 3;
const REPLICAS = N + 1;
const KEY = 'k';
/** Whoever keeps no copy. */
const COORDINATOR = createRing([0, 1, 2, 3], N).standIn(KEY, [], () => true)!;
const MILLISECOND = 1000;

const mixture = (weight: number, scale: number, shape: number, rate: number): DistributionSpec => ({
  kind: 'mixture',
  parts: [
    { weight, of: { kind: 'pareto', scale: scale * MILLISECOND, shape } },
    { weight: 1 - weight, of: { kind: 'exponential', mean: MILLISECOND / rate } },
  ],
});
const SSD = mixture(0.9122, 0.235, 10, 1.66);
const DISK = mixture(0.38, 1.05, 1.51, 0.183);

interface Quorums {
  readonly readQuorum: number;
  readonly writeQuorum: number;
}

/** Nothing is repaired: only the write itself brings copies up to date. */
const plain = { copies: N, readRepair: false, antiEntropyInterval: 0 };

interface Wire extends BareReplicas {
  /** When the last copy of what was written arrives. */
  readonly arrival: () => number;
  /** Draws delays for the copies of the next write until one copy takes `least` µs or more; says how many writes that took. */
  readonly drawSlowWrite: (least: number) => number;
}

/** Replicas whose writes are on the wire for `write` and all else for as long as on SSDs. */
function replicasWith(quorums: Quorums, write: DistributionSpec, seed = 1): Wire {
  const [slow, quick] = [createDistribution(write), createDistribution(SSD)];
  const random = randomStream(seed, 'wire');
  const drawn: number[] = [];
  let arrival = 0;
  const replicas = bareReplicas('quorum', { ...plain, ...quorums }, REPLICAS, {
    delayOf({ kind }) {
      if (kind !== 'quorum/write') return quick.sample(random);
      const delay = Math.round(drawn.pop() ?? slow.sample(random));
      arrival = Math.max(arrival, replicas.kernel.now + delay);
      return delay;
    },
  });
  const drawSlowWrite = (least: number): number => {
    for (let writes = 1; ; writes++) {
      for (let copy = 0; copy < N; copy++) drawn[copy] = slow.sample(random);
      if (drawn.some((delay) => delay >= least)) return writes;
    }
  };
  return { ...replicas, arrival: () => arrival, drawSlowWrite };
}

const quantile = (values: Float64Array, p: number): number => values.sort()[Math.ceil(p * values.length) - 1];

/** 99.9th percentile of so many calls, ms. */
function latency(quorums: Quorums, write: DistributionSpec, op: 'read' | 'write', calls: number): number {
  const { kernel, call, drain } = replicasWith(quorums, write);
  const times = new Float64Array(calls);
  for (let i = 0; i < calls; i++) {
    const since = kernel.now;
    call(0, COORDINATOR, { op, key: KEY, value: i }, () => {
      times[i] = kernel.now - since;
    });
    drain();
  }
  return quantile(times, 0.999) / MILLISECOND;
}

/** Of one write at one time. */
const READS = 4;

/**
 * Shares of reads that miss the write, by how many ms after its acknowledgement they begin, in rising order. A write that is
 * everywhere before the first of these times counts as fresh without being made, and is not one of `writes`.
 */
function staleness(
  quorums: Quorums,
  write: DistributionSpec,
  after: readonly number[],
  writes: number,
  seed = 1,
): number[] {
  const { kernel, call, drain, arrival, drawSlowWrite } = replicasWith(quorums, write, seed);
  let drawn = 0;
  const stale = after.map(() => 0);
  const read = (delay: number, j: number, written: number): void =>
    call(delay, COORDINATOR, { op: 'read', key: KEY }, (answer) => {
      if (!('value' in answer) || answer.value !== written) stale[j]++;
    });
  for (let i = 0; i < writes; i++) {
    drawn += drawSlowWrite(after[0] * MILLISECOND);
    call(0, COORDINATOR, { op: 'write', key: KEY, value: i }, () => {
      after.forEach((ms, j) => {
        const delay = Math.round(ms * MILLISECOND);
        // Once all have it there is nothing else to read.
        if (kernel.now + delay >= arrival()) return;
        for (let each = 0; each < READS; each++) read(delay, j, i);
      });
    });
    drain();
  }
  return stale.map((count) => count / drawn / READS);
}

const STALE = 0.001;
/** ms, from a quarter to seventy, each by two thirds more than the last. */
const COARSE = Array.from({ length: 12 }, (_, i) => 0.25 * (5 / 3) ** i);

const BATCHES = 10;

/**
 * After how many ms 99.9 % of reads are fresh, which they are not at once. Two small samples say about when that is, and batches
 * of slow writes what P(stale) is 7 % earlier and later. Its logarithm is taken to be straight between the two, which under a
 * Pareto tail adds a quarter of a percent at most. The standard error is the jackknife's, over the batches.
 */
function timeToFreshness(quorums: Quorums, write: DistributionSpec, writes: number): Measured {
  const some = Math.ceil(writes / 10);
  const coarse = staleness(quorums, write, COARSE, some);
  const after = Math.max(
    1,
    coarse.findIndex((share) => share <= STALE),
  );
  const about = crossing(COARSE.slice(after - 1, after + 1), coarse.slice(after - 1, after + 1), some);
  const batch = Math.ceil((2 * some) / BATCHES);
  const wide = [about / 1.3, about * 1.3];
  const closer = crossing(wide, staleness(quorums, write, wide, 2 * batch), writes);
  const near = [closer / 1.07, closer * 1.07];
  const batches = Array.from({ length: BATCHES }, (_, i) => staleness(quorums, write, near, batch, 2 + i));
  const timeOf = (taken: readonly number[][]): number => {
    const shares = near.map((_, j) => mean(taken.map((each) => each[j])));
    return crossing(near, shares, writes);
  };
  const value = timeOf(batches);
  const withoutOne = batches.map((left) => timeOf(batches.filter((each) => each !== left)));
  return { ...estimate(withoutOne.map((time) => BATCHES * value - (BATCHES - 1) * time)), value };
}

/** Where the straight line through the logarithms of two shares, each of so many, is at `STALE`. */
function crossing([early, late]: readonly number[], shares: readonly number[], count: number): number {
  const [first, second] = shares.map((share) => Math.log(Math.max(share, 0.1 / count) / STALE));
  return early + ((late - early) * first) / (first - second);
}

const SOURCE = 'Bailis et al. 2012, tables 3 and 4';
const EXERCISED = 'quorum replication, messages delayed as in the paper';
const LATENCY: Tolerance = { kind: 'relative', by: 0.04 };

/** The p99.9 in ms, for quorums of 1, 2 and 3. The tables repeat each for every size of the other quorum; this is the first entry. */
type ByQuorum = readonly [number, number, number];

interface Medium {
  readonly name: string;
  readonly write: DistributionSpec;
  /** The share of fresh reads right after a write, with R = W = 1. */
  readonly freshAtOnce: number;
  /** Reads do not depend on the medium, so only one medium has them. */
  readonly latencies: { readonly read?: ByQuorum; readonly write: ByQuorum };
  /** R, W, the ms until 99.9 % of the reads are fresh, and the simulated value where it misses those. */
  readonly freshness: readonly (readonly [readQuorum: number, writeQuorum: number, ms: number, missedWith?: number])[];
}

function latencies({ name, write, freshAtOnce, latencies: printed }: Medium): Check {
  const rows = (['read', 'write'] as const).flatMap((op) =>
    (printed[op] ?? []).map((expected, i, all) => ({
      op,
      quorum: i + 1,
      expected,
      nullValue: all[i === 0 ? 1 : i - 1],
    })),
  );
  return {
    name: `quorums/latency-${name}`,
    title: `Latency of a quorum store, N = 3, writes on ${name.toUpperCase()}`,
    source: SOURCE,
    exercised: EXERCISED,
    nullModel: 'every read is fresh; for latencies, the quorum is off by one',
    figures: [
      {
        quantity: 'R=1 W=1: share of fresh reads right after a write',
        expected: freshAtOnce,
        nullValue: 1,
        tolerance: { kind: 'absolute', by: 0.01 },
      },
      ...rows.map(
        ({ op, quorum, expected, nullValue }): Figure => ({
          quantity: `${op === 'read' ? 'R' : 'W'}=${quorum}: ${op}s, p99.9, ms`,
          expected,
          nullValue,
          tolerance: LATENCY,
        }),
      ),
    ],
    trials: { full: 100_000, short: 2000 },
    simulate(calls) {
      const ones = { readQuorum: 1, writeQuorum: 1 };
      const [stale] = staleness(ones, write, [0], Math.ceil(calls / 2));
      const times = rows.map(({ op, quorum }) =>
        // The last of three writes on disks has the heaviest tail, and so needs the most of them.
        latency({ ...ones, [`${op}Quorum`]: quorum }, write, op, quorum === N && write === DISK ? 10 * calls : calls),
      );
      return [1 - stale, ...times].map((value) => ({ value }));
    },
  };
}

const LONGER_THAN_PRINTED =
  'The cause of the miss is not known. For R = W = 1 on disks, 3 · 10⁷ draws from the paper’s own latency model, without this simulator, give 52.0 ms, and not the paper’s 45.5 ms.';

const freshness = ({ name, write, freshAtOnce, freshness: rows }: Medium, full: number): Check => ({
  name: `quorums/freshness-${name}`,
  title: `Staleness of a quorum store, N = 3, writes on ${name.toUpperCase()}`,
  source: SOURCE,
  exercised: EXERCISED,
  nullModel: 'every read is fresh; for shares of stale reads, both quorums are 1',
  figures: rows.map(
    ([r, w, ms, missedWith]): Figure =>
      ms === 0
        ? {
            quantity: `R=${r} W=${w}: share of stale reads right after a write`,
            expected: 0,
            nullValue: 1 - freshAtOnce,
            // Quorums that intersect allow no stale read at all.
            tolerance: r + w > N ? { kind: 'absolute', by: 0 } : { kind: 'below', by: STALE },
          }
        : {
            quantity: `R=${r} W=${w}: until 99.9 % of reads are fresh, ms`,
            expected: ms,
            nullValue: 0,
            tolerance: { kind: 'band', below: 0.02, above: 0.04 },
            knownMiss: missedWith === undefined ? undefined : { value: missedWith, reason: LONGER_THAN_PRINTED },
          },
  ),
  trials: { full, short: 20_000 },
  simulate: (writes) =>
    rows.map(([readQuorum, writeQuorum, ms]) => {
      const quorums = { readQuorum, writeQuorum };
      if (ms > 0) return timeToFreshness(quorums, write, writes);
      return { value: staleness(quorums, write, [0], Math.ceil(writes / 2))[0] };
    }),
});

/** A write reaches W replicas drawn at random and the others after all reads; P(within k versions) = 1 − (C(N−W, R) / C(N, R))^k. */
const frozen: Check = {
  name: 'quorums/k-staleness',
  title: 'Reads within k versions, N = 3, R = W = 1, no write spreads beyond its quorum',
  source: 'Bailis et al. 2012, equations 1 and 2, closed form',
  exercised: EXERCISED,
  nullModel: 'every write reaches all replicas',
  figures: [1, 2, 3].map((k) => ({
    quantity: `k = ${k}`,
    expected: 1 - (2 / 3) ** k,
    nullValue: 1,
    tolerance: { kind: 'sigma', by: 4 },
  })),
  trials: { full: 100_000, short: 10_000 },
  simulate(trials) {
    const random = randomStream(1, 'quorums');
    let reached = 0;
    const { call, drain } = bareReplicas('quorum', { ...plain, readQuorum: 1, writeQuorum: 1 }, REPLICAS, {
      delayOf: ({ kind }, to) => (kind === 'quorum/write' && to !== reached ? 1e8 : 1 + random() * 1000),
    });
    const homes = createRing([0, 1, 2, 3], N).homes(KEY);
    const write = (version: number, then: () => void): void => {
      reached = homes[Math.floor(random() * N)];
      call(0, COORDINATOR, { op: 'write', key: KEY, value: version }, then);
    };
    const within = [0, 0, 0];
    for (let trial = 0; trial < trials; trial++) {
      const last = trial * 3 + 2;
      const read = (): void =>
        call(0, COORDINATOR, { op: 'read', key: KEY }, (answer) => {
          const version = 'value' in answer ? Number(answer.value) : -1;
          for (let k = 1; k <= 3; k++) if (version > last - k) within[k - 1]++;
        });
      write(last - 2, () => write(last - 1, () => write(last, read)));
      drain();
    }
    return within.map((count) => {
      const value = count / trials;
      return { value, standardError: Math.sqrt((value * (1 - value)) / trials) };
    });
  },
};

const ON_SSD: Medium = {
  name: 'ssd',
  write: SSD,
  freshAtOnce: 0.974,
  latencies: { read: [0.66, 1.63, 4.14], write: [0.66, 1.63, 4.09] },
  freshness: [
    [1, 1, 1.85, 1.97],
    [1, 2, 1.79],
    [2, 1, 0],
    [2, 2, 0],
    [3, 1, 0],
    [1, 3, 0],
  ],
};
const ON_DISK: Medium = {
  name: 'disk',
  write: DISK,
  freshAtOnce: 0.439,
  latencies: { write: [10.99, 20.97, 112.65] },
  freshness: [
    [1, 1, 45.5, 51.97],
    [1, 2, 43.3, 48.07],
    [2, 1, 13.6],
    [2, 2, 0],
    [3, 1, 0],
    [1, 3, 0],
  ],
};

export const boundedStaleness: readonly Check[] = [
  latencies(ON_SSD),
  latencies(ON_DISK),
  freshness(ON_SSD, 100_000),
  freshness(ON_DISK, 500_000),
  frozen,
];
