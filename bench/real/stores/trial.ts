/**
 * One trial: a fresh store, a write every 100 ms, and a fault of the leader.
 *
 * The writer calls the product's driver, which alone chooses the member. It repeats a failed call once if its timeout has not passed.
 * Each write that fails counts as 100 ms of downtime. A lost write was acknowledged, and the last leader does not hold it.
 */
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { setTimeout as sleep } from 'node:timers/promises';
import { Sandbox } from '../processes.ts';
import { startDriver, type Write } from './driver.ts';
import type { StoreExperiment } from './experiments.ts';
import type { RealProduct, RealStore } from './real-store.ts';

const INTERVAL_MS = 100;
const TIMEOUT_MS = 1000;
/** A timer may fire this early. A retry in that rest would only move a round robin on. */
const TIMER_SLACK_MS = 5;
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
  const impair = fault === 'slow' ? store.impairAll! : store.impairPeers;
  impair(leader, fault === 'slow' ? SLOW_MS : Number.POSITIVE_INFINITY);
  if (faultSeconds >= seconds) return undefined;
  await sleep(1000 * faultSeconds);
  return impair(leader, 0);
}

async function writeWithRetry(write: Write, id: number): Promise<boolean> {
  const deadline = performance.now() + TIMEOUT_MS;
  if (await write(id, TIMEOUT_MS)) return true;
  const leftMs = deadline - performance.now();
  return leftMs > TIMER_SLACK_MS && write(id, leftMs);
}

/** By id: whether each write was acknowledged. */
function writeSteadily(write: Write, count: number): Promise<boolean>[] {
  return Array.from({ length: count }, (_, id) => sleep(id * INTERVAL_MS).then(() => writeWithRetry(write, id)));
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
    const store = await product.start(sandbox, configuration);
    return await measure(store, await startDriver(sandbox, product.driver, store.addresses), experiment, index);
  } finally {
    sandbox.close();
  }
}

async function measure(store: RealStore, write: Write, experiment: StoreExperiment, index: number): Promise<number> {
  const leader = await store.locate();
  if (leader === undefined) throw new Error('the store has no leader');
  const { periodSeconds, trials, seconds, metric } = experiment;
  const faultMs = SETTLE_MS + 1000 * periodSeconds * (1 + (index + 0.5) / trials);
  const writes = writeSteadily(write, Math.round((faultMs + 1000 * seconds) / INTERVAL_MS));
  const delays = monitorEventLoopDelay({ resolution: 50 });
  const [acknowledged] = await Promise.all([
    Promise.all(writes),
    sleep(faultMs).then(async () => {
      if ((await store.locate()) !== leader) throw new Error('the leader changed before the fault');
      delays.enable();
      return inject(store, leader, experiment);
    }),
  ]).finally(() => delays.disable());
  const endedBeforeFault = acknowledged.slice(0, (faultMs - TIMEOUT_MS) / INTERVAL_MS);
  if (endedBeforeFault.includes(false)) throw new Error('a write failed before the fault');
  if (delays.max / 1e6 > STARVED_MS) throw new Error(`the machine stalled for ${Math.round(delays.max / 1e6)} ms`);
  if (metric === 'downtime') return (acknowledged.filter((ok) => !ok).length * INTERVAL_MS) / 1000;
  const held = new Set(await store.written((await store.locate()) ?? leader));
  return acknowledged.filter((ok, id) => ok && !held.has(id)).length;
}
