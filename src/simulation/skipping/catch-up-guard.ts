/**
 * Skipped writes are in no log, so a replica that returns would have too little to catch up on. For the stores that report their
 * catch-ups (replication schemes), this guard has the writes simulated that a catch-up depends on:
 *
 * - those made while a replica is down, until it has missed so many that it gets a snapshot anyway;
 * - where a snapshot may be sent, enough to fill the key space first. Fast-forwards then cover whole snapshot intervals, so that as many log
 *   entries follow the snapshot as without skipping.
 *
 * A long run has more outages than are worth simulating. After `SAMPLE`, later catch-ups are left out of the reported means.
 */

import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { FaultSpec } from '../../faults/fault.ts';
import type { ReplicatedStore } from '../../services/replicated-store/replicated-store.ts';
import type { Simulation } from '../build-simulation.ts';
import { storesOf } from '../groups.ts';

export interface CatchUpGuard {
  /** The part of a fast-forward of `length` that may be made; 0 for none. */
  allowed(length: Micros): Micros;
  /** Stores whose catch-ups are no longer simulated in full. */
  unmeasured(): readonly string[];
}

/** Catch-ups are measured until both numbers are reached. */
const SAMPLE = { catchUps: 3, writes: 100_000 };
/** Requests simulated at most to fill the key space, and writes after which fast-forwards are no longer aligned with snapshots. */
const FILL_REQUESTS_MAX = 60_000;
const ALIGNED_WRITES_MAX = 200_000;
/** Writes per key that fill 99 % of a uniform key space. A skewed one needs more. */
const WRITES_PER_KEY = { uniform: 5, skewed: 10 };
/** For a plug-in scheme without the options `snapshotEvery` and `logKept`: the defaults of the built-in schemes. */
const USUAL_LOG = { snapshotEvery: 10_000, logKept: 5000 };

export function createCatchUpGuard(simulation: Simulation): CatchUpGuard {
  const guards = storesOf(simulation.services)
    .filter(({ spec }) => replicationSchemes.has(spec.consensus))
    .flatMap((store) => guardStore(simulation, store) ?? []);
  return {
    allowed: (length) => guards.reduce((left, guard) => guard.allowed(left), length),
    unmeasured: () => guards.flatMap((guard) => guard.unmeasured()),
  };
}

/** Undefined for a store without writes. */
function guardStore(simulation: Simulation, store: ReplicatedStore): CatchUpGuard | undefined {
  const { trace, cluster } = simulation;
  const { perSecond, toFill } = writesTo(simulation, store);
  if (perSecond === 0) return undefined;
  const { snapshotEvery, logKept } = { ...USUAL_LOG, ...store.spec.options } as typeof USUAL_LOG;
  const logSpan = snapshotEvery + logKept;
  const sendsSnapshots = maySendSnapshot(simulation, store, (logKept / perSecond) * SECOND);
  const written = (): number => Math.max(0, ...store.replicas().map((node) => store.status(node)?.lastIndex ?? 0));

  let catchUps = 0;
  /** The log index at which the cluster was first found idle after a replica last went down. */
  let downSince: number | undefined;
  trace.subscribe('protocol', ({ service, event }) => {
    if (service === store.name && event.type === 'caught-up') catchUps++;
  });
  trace.subscribe('node', ({ node }) => {
    if (store.replicas().includes(node)) downSince = undefined;
  });
  let skipped = 0;
  trace.subscribe('skip', ({ credits: requests }) => {
    for (const { service, f, count } of requests) if (service === store.name && f !== 'read') skipped += count;
  });
  const isSampled = (): boolean => catchUps >= SAMPLE.catchUps && written() >= SAMPLE.writes;

  return {
    allowed(length) {
      if (isSampled()) return length;
      const index = written();
      if (store.replicas().some((node) => !cluster.isRunning(node))) {
        downSince ??= index;
        if (index - downSince < logSpan) return 0;
      }
      if (!sendsSnapshots || index >= ALIGNED_WRITES_MAX) return length;
      if (index < Math.max(logSpan, toFill)) return 0;
      const aligned = Math.floor((skipped + (length * perSecond) / SECOND) / snapshotEvery) * snapshotEvery - skipped;
      return aligned < snapshotEvery / 2 ? 0 : Math.floor((aligned / perSecond) * SECOND);
    },
    unmeasured: () => (isSampled() ? [store.name] : []),
  };
}

/** The store's writes per second, and how many of them it takes until most keys have a value. */
function writesTo({ scenario, clients }: Simulation, store: ReplicatedStore): { perSecond: number; toFill: number } {
  let [requests, writes, seconds] = [0, 0, 0];
  scenario.clients.forEach(({ target, keys, mix }, index) => {
    if (target !== store.name) return;
    const rate = clients[index].loads.reduce((sum, { perSecond = 0 }) => sum + perSecond, 0);
    const own = rate * (1 - (mix.read ?? 0));
    requests += rate;
    writes += own;
    const perKey = keys.kind === 'uniform' ? WRITES_PER_KEY.uniform : WRITES_PER_KEY.skewed;
    if (own > 0) seconds = Math.max(seconds, (perKey * keys.count) / own);
  });
  return { perSecond: writes, toFill: writes * Math.min(seconds, FILL_REQUESTS_MAX / requests) };
}

/** Whether a replica may start empty, or be away for longer than `logTime`, the time that the log always reaches back. */
function maySendSnapshot({ scenario }: Simulation, store: ReplicatedStore, logTime: Micros): boolean {
  if (scenario.repair !== undefined || scenario.maintenance !== undefined || store.spec.spares.length > 0) return true;
  return scenario.faults.some((fault) => fault.kind === 'wipe' || longestOf(fault) > logTime);
}

function longestOf({ schedule, length }: FaultSpec): Micros {
  const lasts = 'repair' in schedule ? schedule.repair : length;
  return lasts === undefined ? Number.POSITIVE_INFINITY : createDistribution(lasts).quantile(0.99);
}
