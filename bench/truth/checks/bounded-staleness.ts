/**
 * How stale a quorum store is. A write and, some time after its acknowledgement, reads of the same key, through a replica that
 * keeps no copy of it: every message is on the wire for as long as the paper has it.
 *
 * Source: Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012: tables 3 and 4, and
 * equations 1 and 2. Another simulation of the same model gives latencies within 3.5 %, and times to freshness up to 16 %
 * longer than the printed ones. With R = W = 1 on disks the model itself, drawn 3 · 10⁷ times without any store, gives
 * 52.0 ± 0.2 ms, 3 % short of the end of the tolerance: the standard error here has to be well below that.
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

/** R, W, and ms of reads, of writes, and to freshness. */
type Row = readonly [readQuorum: number, writeQuorum: number, read: number, write: number, fresh: number];

const latencies = (name: string, write: DistributionSpec, freshAtOnce: number, rows: readonly Row[]): Check => ({
  name: `quorums/latency-${name}`,
  title: `Latency of a quorum store, N = 3, writes on ${name.toUpperCase()}`,
  source: SOURCE,
  exercised: EXERCISED,
  figures: [
    {
      quantity: 'R=1 W=1: share of fresh reads right after a write',
      expected: freshAtOnce,
      tolerance: { kind: 'absolute', by: 0.01 },
    },
    ...rows.flatMap(([r, w, read, written]): Figure[] => [
      { quantity: `R=${r} W=${w}: reads, p99.9, ms`, expected: read, tolerance: LATENCY },
      { quantity: `R=${r} W=${w}: writes, p99.9, ms`, expected: written, tolerance: LATENCY },
    ]),
  ],
  trials: { full: 100_000, short: 2000 },
  simulate(calls) {
    const [stale] = staleness({ readQuorum: 1, writeQuorum: 1 }, write, [0], Math.ceil(calls / 2));
    const reads = [1, 2, 3].map((readQuorum) => latency({ readQuorum, writeQuorum: 1 }, write, 'read', calls));
    // The last of three writes on disks has the heaviest tail, and so needs the most of them.
    const written = [1, 2, 3].map((writeQuorum) =>
      latency({ readQuorum: 1, writeQuorum }, write, 'write', writeQuorum === N && write === DISK ? 10 * calls : calls),
    );
    return [{ value: 1 - stale }, ...rows.flatMap(([r, w]) => [{ value: reads[r - 1] }, { value: written[w - 1] }])];
  },
});

const freshness = (name: string, write: DistributionSpec, rows: readonly Row[], full: number): Check => ({
  name: `quorums/freshness-${name}`,
  title: `Staleness of a quorum store, N = 3, writes on ${name.toUpperCase()}`,
  source: SOURCE,
  exercised: EXERCISED,
  figures: rows.map(([r, w, , , fresh]) =>
    fresh === 0
      ? {
          quantity: `R=${r} W=${w}: share of stale reads right after a write`,
          expected: 0,
          tolerance: { kind: 'below', by: STALE },
        }
      : {
          quantity: `R=${r} W=${w}: until 99.9 % of reads are fresh, ms`,
          expected: fresh,
          tolerance: { kind: 'band', below: 0.02, above: 0.18 },
        },
  ),
  trials: { full, short: 20_000 },
  simulate: (writes) =>
    rows.map(([readQuorum, writeQuorum, , , fresh]) => {
      const quorums = { readQuorum, writeQuorum };
      if (fresh > 0) return timeToFreshness(quorums, write, writes);
      return { value: staleness(quorums, write, [0], Math.ceil(writes / 2))[0] };
    }),
});

/** A write reaches W replicas drawn at random and the others after all reads; P(within k versions) = 1 − (C(N−W, R) / C(N, R))^k. */
const frozen: Check = {
  name: 'quorums/k-staleness',
  title: 'Reads within k versions, N = 3, R = W = 1, no write spreads beyond its quorum',
  source: 'Bailis et al. 2012, equations 1 and 2, closed form',
  exercised: EXERCISED,
  figures: [1, 2, 3].map((k) => ({
    quantity: `k = ${k}`,
    expected: 1 - (2 / 3) ** k,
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

const ON_SSD: readonly Row[] = [
  [1, 1, 0.66, 0.66, 1.85],
  [1, 2, 0.66, 1.63, 1.79],
  [2, 1, 1.63, 0.65, 0],
  [2, 2, 1.62, 1.64, 0],
  [3, 1, 4.14, 0.65, 0],
  [1, 3, 0.65, 4.09, 0],
];
const ON_DISK: readonly Row[] = [
  [1, 1, 0.66, 10.99, 45.5],
  [1, 2, 0.65, 20.97, 43.3],
  [2, 1, 1.63, 10.9, 13.6],
  [2, 2, 1.64, 20.96, 0],
  [3, 1, 4.12, 10.89, 0],
  [1, 3, 0.65, 112.65, 0],
];

export const boundedStaleness: readonly Check[] = [
  latencies('ssd', SSD, 0.974, ON_SSD),
  latencies('disk', DISK, 0.439, ON_DISK),
  freshness('ssd', SSD, ON_SSD, 100_000),
  freshness('disk', DISK, ON_DISK, 500_000),
  frozen,
];
