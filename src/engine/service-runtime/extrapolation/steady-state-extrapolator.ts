/**
 * The extrapolator of a service that has a `SteadyState`, such as a store. Its regime is the steady state that it has converged on,
 * and it extrapolates the requests and the CPU time of each node, the stale reads, and the writes that absent replicas miss.
 */

import { type Micros, SECOND } from '../../../core/time.ts';
import type { Cluster, World } from '../../cluster/cluster.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { SkippedWrites, SteadyState } from '../steady-state.ts';
import {
  type Extrapolation,
  type Extrapolator,
  type ExtrapolatorContext,
  NO_PRESSURE,
  type Pressure,
} from './extrapolator.ts';
import { fastForwardMessages } from './messages.ts';
import type { Tally } from './tally.ts';

export interface SteadyService {
  readonly name: string;
  /** Every node on which it may run. */
  readonly nodes: readonly NodeId[];
  readonly steadyState: Pick<SteadyState, 'converged' | 'idle' | 'stalled' | 'skipWrites' | 'laggingConnections'>;
  /** The writes that it has taken so far, and the size of a value. Absent: it keeps no data. */
  readonly writes?: { count(): number; readonly like: Pick<SkippedWrites, 'valueBytes' | 'keys'> };
  /** How long its callers take to notice a fault, if its steady state does not show that. */
  readonly noticedWithin?: Micros;
  /** See `Extrapolator.needsRequests`. */
  needsRequests?(): string | undefined;
  readonly callersLag?: Extrapolator['callersLag'];
  /** Requests in flight, and writes that a running replica has yet to apply. */
  backlog?(): number;
}

export interface SteadyWorld extends World {}

/** The tally: the writes and reads, then for each node its busy core time, its run queue, the times of its disk and its thread, and the requests that it served. */
const [WRITES, READS, STALE, FAR_BEHIND, FIRST_NODE] = [0, 1, 2, 3, 4];
const [BUSY, QUEUED, DISK, DISK_OCCUPIED, THREAD, SERVED] = [0, 1, 2, 3, 4, 5];

export function steadyStateExtrapolator(
  service: SteadyService,
  { cluster, kernel, trace }: SteadyWorld,
  { ownsCpu }: ExtrapolatorContext,
): Extrapolator {
  const { name, nodes, steadyState, writes } = service;
  const at = (index: number): number => FIRST_NODE + index * (SERVED + 1);
  const served = new Float64Array(at(nodes.length));
  trace.subscribe('served', ({ service: as, node, extrapolated }) => {
    if (extrapolated === undefined && as === name && nodes.includes(node)) served[at(nodes.indexOf(node)) + SERVED]++;
  });
  trace.subscribe('judged-read', ({ service: as, reads, stale, farBehind }) => {
    if (as !== name) return;
    served[READS] += reads;
    served[STALE] += stale;
    served[FAR_BEHIND] += farBehind;
  });
  const read = (): Float64Array => {
    const counts = served.slice();
    counts[WRITES] = writes?.count() ?? 0;
    nodes.forEach((node, index) => {
      const { busy, queueIntegral } = cluster.statistics(node);
      counts[at(index) + BUSY] = busy;
      counts[at(index) + QUEUED] = queueIntegral;
      counts[at(index) + DISK] = cluster.diskBusyTime(node);
      counts[at(index) + DISK_OCCUPIED] = cluster.diskOccupiedTime(node);
      counts[at(index) + THREAD] = cluster.threadTime(node);
    });
    return counts;
  };
  const stateName = (): string | undefined =>
    steadyState.converged?.() ?? steadyState.idle()?.name ?? steadyState.stalled?.()?.join();
  const lag = (): string => steadyState.laggingConnections?.() ?? '';
  let before = read();

  return {
    reactionTimes: { fault: SECOND + (service.noticedWithin ?? 0), step: 0 },
    regime: () => `${stateName()}${lag()} ${nodes.map((node) => cluster.speedOf(node))}`,
    needsRequests: () =>
      steadyState.converged === undefined || stateName() !== undefined
        ? service.needsRequests?.()
        : fastForwardMessages.notConverged(name),
    callersLag: service.callersLag,
    isIdle: () => lag() === '' && (steadyState.idle() !== undefined || steadyState.stalled?.() !== undefined),
    isSettled: () => lag() === '' && stateName() !== undefined,
    backlog: () => service.backlog?.() ?? 0,
    beginWindow() {
      before = read();
    },
    endWindow: () => ({ counts: read().map((count, i) => Math.max(0, count - before[i])), histograms: [] }),
    pressure: (tally, seconds) => pressureOf(tally, seconds, nodes, at, cluster),
    extrapolate: ({ rates }) => extrapolationOf(service, { cluster, kernel, trace }, ownsCpu, rates, at),
  };
}

function extrapolationOf(
  { name, nodes, steadyState, writes }: SteadyService,
  { cluster, kernel, trace }: SteadyWorld,
  ownsCpu: ExtrapolatorContext['ownsCpu'],
  rates: Float64Array,
  at: (index: number) => number,
): Extrapolation {
  // The estimate includes keep-alives. While timers run, those use CPU time by themselves, which must not be added again.
  const expectedBusy = nodes.map((node) => cluster.busyTime(node));
  const expectedThread = nodes.map((node) => cluster.threadTime(node));
  return {
    advance(load) {
      nodes.forEach((node, index) => {
        if (!ownsCpu(node)) return;
        cluster.addDiskUse(node, rates[at(index) + DISK] * load, rates[at(index) + DISK_OCCUPIED] * load);
        expectedThread[index] += rates[at(index) + THREAD] * load;
        cluster.addThreadTime(node, Math.max(0, expectedThread[index] - cluster.threadTime(node)));
        expectedBusy[index] += rates[at(index) + BUSY] * load;
        cluster.addUse(
          node,
          Math.max(0, expectedBusy[index] - cluster.busyTime(node)),
          rates[at(index) + QUEUED] * load,
        );
      });
    },
    finish(from, load) {
      if (writes !== undefined && steadyState.converged?.() !== undefined) {
        steadyState.skipWrites?.({ ...writes.like, count: rates[WRITES] * load });
      }
      if (rates[READS] > 0) {
        trace.publish({
          kind: 'extrapolated-reads',
          time: kernel.now,
          from,
          service: name,
          reads: rates[READS] * load,
          stale: rates[STALE] * load,
          farBehind: rates[FAR_BEHIND] * load,
        });
      }
      nodes.forEach((node, index) => {
        const extrapolated = rates[at(index) + SERVED] * load;
        if (extrapolated > 0) trace.publish({ kind: 'served', time: kernel.now, service: name, node, extrapolated });
      });
    },
  };
}

/** A protocol may run on one thread, so work that queues up counts as saturation even while cores are free. */
function pressureOf(
  { counts }: Tally,
  seconds: number,
  nodes: readonly NodeId[],
  at: (index: number) => number,
  cluster: Cluster,
): Pressure {
  let pressure = NO_PRESSURE;
  nodes.forEach((node, index) => {
    const busy = counts[at(index) + BUSY];
    const queued = counts[at(index) + QUEUED];
    // A disk is a single server, whose requests wait for about the share of the time that it is busy.
    const disk = counts[at(index) + DISK] / (seconds * SECOND);
    if (disk > pressure.peak) pressure = { peak: disk, mean: disk, resource: 'disks', waiting: Math.min(1, disk) };
    if (busy === 0) return;
    const waiting = queued / (busy + queued);
    const cores = busy / (seconds * SECOND * cluster.topology.nodes[node].machine.cores);
    const peak = Math.max(cores, Math.min(waiting, busy / (seconds * SECOND)));
    if (peak > pressure.peak) pressure = { peak, mean: peak, resource: 'cores', waiting: Math.min(waiting, peak) };
  });
  return pressure;
}
