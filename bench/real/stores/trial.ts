/**
 * One trial: a fresh store, a write every 100 ms, and a fault of the leader.
 *
 * The writer stays with one member until a write fails. It then locates the leader, and repeats the write once if its timeout has not
 * passed. Each write that fails counts as 100 ms of downtime. A lost write was acknowledged, and the last leader does not hold it.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { Sandbox } from '../processes.ts';
import type { StoreExperiment } from './experiments.ts';
import type { RealProduct, RealStore } from './real-store.ts';

const INTERVAL_MS = 100;
const TIMEOUT_MS = 1000;
/** In each direction, so that a round trip takes longer than the timeout. */
const SLOW_MS = 600;
/** Sentinels and standbys learn of each other within their own period, after replication has begun. */
const SETTLE_MS = 3000;
/** A trial in which the writer had to wait this long for a core has measured the machine, and not the product. */
const STARVED_MS = 250;

async function inject(
  store: RealStore,
  leader: number,
  { fault, faultSeconds = 0, seconds }: StoreExperiment,
): Promise<unknown> {
  if (fault === 'kill') return store.signal(leader, 'SIGKILL', 'server');
  if (fault === 'crash') return store.signal(leader, 'SIGKILL', 'machine');
  if (fault === 'pause') return store.signal(leader, 'SIGSTOP', 'machine');
  if (fault === 'stop') return store.signal(leader, 'SIGTERM', 'machine');
  if (fault === 'switchover') return store.switchOver(leader);
  if (fault === 'stall') return store.stallDisk!(leader, 1000 * faultSeconds);
  if (fault === 'short-unlink' || fault === 'long-unlink') {
    await store.unlinkReplicas!(leader);
    await sleep(1000 * faultSeconds);
    return store.signal(leader, 'SIGKILL', 'server');
  }
  store.impairPeers(leader, fault === 'slow' ? SLOW_MS : Number.POSITIVE_INFINITY);
  if (fault === 'slow') store.impairWriter(leader, SLOW_MS);
  if (faultSeconds >= seconds) return undefined;
  await sleep(1000 * faultSeconds);
  store.impairPeers(leader, 0);
  return store.impairWriter(leader, 0);
}

class Writer {
  readonly acknowledged: number[] = [];
  failed = 0;
  member: number;
  private readonly store: RealStore;

  constructor(store: RealStore, member: number) {
    this.store = store;
    this.member = member;
  }

  async run(count: number): Promise<void> {
    const start = performance.now();
    const writes: Promise<void>[] = [];
    for (let id = 0; id < count; id++) {
      await sleep(start + id * INTERVAL_MS - performance.now());
      writes.push(this.write(id));
    }
    await Promise.all(writes);
  }

  private async write(id: number): Promise<void> {
    const deadline = performance.now() + TIMEOUT_MS;
    for (let attempt = 1; attempt <= 2 && performance.now() < deadline; attempt++) {
      try {
        await this.store.write(this.member, id, deadline - performance.now());
        this.acknowledged.push(id);
        return;
      } catch {
        if (attempt === 1) this.member = (await this.store.locate().catch(() => undefined)) ?? this.member;
      }
    }
    this.failed++;
  }
}

/** The experiment's metric, in seconds or writes. `index` counts the trials from 0. */
export async function runTrial(
  product: RealProduct,
  configuration: string,
  experiment: StoreExperiment,
  index: number,
): Promise<number> {
  const sandbox = new Sandbox();
  try {
    return await measure(await product.start(sandbox, configuration), experiment, index);
  } finally {
    sandbox.close();
  }
}

async function measure(store: RealStore, experiment: StoreExperiment, index: number): Promise<number> {
  const leader = await store.locate();
  if (leader === undefined) throw new Error('the store has no leader');
  const { periodSeconds, trials, seconds, metric } = experiment;
  const faultMs = SETTLE_MS + 1000 * periodSeconds * (1 + (index + 0.5) / trials);
  const writer = new Writer(store, leader);
  const delays = monitorEventLoopDelay({ resolution: 50 });
  await Promise.all([
    writer.run(Math.round((faultMs + 1000 * seconds) / INTERVAL_MS)),
    sleep(faultMs).then(() => {
      if (writer.failed > 0 || writer.member !== leader) throw new Error('the store failed before the fault');
      delays.enable();
      return inject(store, leader, experiment);
    }),
  ]).finally(() => delays.disable());
  if (delays.max / 1e6 > STARVED_MS) throw new Error(`the machine stalled for ${Math.round(delays.max / 1e6)} ms`);
  if (metric === 'downtime') return (writer.failed * INTERVAL_MS) / 1000;
  const held = new Set(await store.written((await store.locate()) ?? writer.member));
  return writer.acknowledged.filter((id) => !held.has(id)).length;
}
