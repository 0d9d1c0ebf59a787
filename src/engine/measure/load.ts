/** Load: client requests served per node of a service, within the measured period. */
import { getOrCreate } from '../../core/get-or-create.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import { isUpkeep, type SteadyStateLatencies } from './steady-state-latencies.ts';

/** Returns how many requests a node served for a service. */
export type RequestsServed = (service: string, node: NodeId) => number;

type Counts = Map<NodeId, number>;

/** The simulated requests of a steady state by node, and the number of its skipped requests. */
interface SteadyLoad {
  readonly sample: Counts;
  skipped: number;
}

const countsOf = (byService: Map<string, Counts>, service: string): Counts =>
  getOrCreate(byService, service, (): Counts => new Map());

function add(counts: Counts, node: NodeId, count: number): void {
  counts.set(node, (counts.get(node) ?? 0) + count);
}

/** A sample has this entry for the requests that two of its nodes have counted. */
const FORWARDED: NodeId = -1;

/**
 * The part of the requests that a node handles. Nodes that take turns differ by one request in most samples, and that difference must not
 * be extrapolated.
 */
function shareOf(node: NodeId, sample: Counts): number {
  const own = sample.get(node);
  if (own === undefined) return 0;
  const counts = [...sample].filter(([each]) => each !== FORWARDED).map(([, count]) => count);
  const total = counts.reduce((sum, count) => sum + count, 0);
  const forwarded = sample.get(FORWARDED);
  if (forwarded !== undefined) return own / Math.max(total - forwarded, forwarded);
  const least = counts.reduce((a, b) => Math.min(a, b));
  const takeTurns = counts.every((count) => count <= least + 1);
  return takeTurns ? 1 / counts.length : own / total;
}

/**
 * Skipped requests are spread over the nodes like the simulated ones of the same steady state, since backups may serve reads.
 * They are spread at the end, so that the first skip also profits from the samples of later ones.
 */
export function watchLoad(trace: Trace, period: Period, idle?: Pick<SteadyStateLatencies, 'present'>): RequestsServed {
  const served = new Map<string, Counts>();
  /** By service and state. */
  const steadyStates = new Map<string, Map<string, SteadyLoad>>();
  /** By service, since the last skip or change of state. */
  const recent = new Map<string, Counts>();
  /** Those of them that were served before the cluster was found idle. */
  const unsampled = new Map<string, Counts>();
  const forget = (): void => {
    recent.clear();
    unsampled.clear();
  };
  const steadyIn = (service: string, state: string): SteadyLoad =>
    getOrCreate(
      getOrCreate(steadyStates, service, () => new Map()),
      state,
      () => ({ sample: new Map(), skipped: 0 }),
    );
  trace.subscribe('served', ({ time, service, node, extrapolated, isForwarded }) => {
    // Extrapolated requests were served before they are published, which may be at the very end of the period.
    const servedAt = extrapolated === undefined ? time : time - 1;
    if (isMeasured(period, servedAt)) add(countsOf(served, service), node, extrapolated ?? 1);
    // The warm-up may be the only sample of the first steady state.
    const latest = countsOf(recent, service);
    // A fault may come before the state's next skip, which must still have this request in its sample.
    const sample = idle?.present === undefined ? countsOf(unsampled, service) : steadyIn(service, idle.present).sample;
    add(latest, node, 1);
    add(sample, node, 1);
    if (isForwarded) for (const counts of [latest, sample]) add(counts, FORWARDED, 1);
  });
  trace.subscribe('node', forget);
  trace.subscribe('fault', forget);
  trace.subscribe('connections', forget);
  trace.subscribe('protocol', (observation) => {
    if (!isUpkeep(observation)) forget();
  });
  trace.subscribe('skip', ({ state, credits, calls = [] }) => {
    if (state === '') {
      // No sample describes this time, so the held requests go where the latest ones went.
      for (const { service, count } of credits) {
        const sample = new Map(recent.get(service) ?? served.get(service));
        for (const node of sample.keys()) add(countsOf(served, service), node, count * shareOf(node, sample));
      }
      return;
    }
    for (const [service, counts] of unsampled) {
      for (const [node, count] of counts) add(steadyIn(service, state).sample, node, count);
    }
    forget();
    const background = calls.map((call) => ({ ...call, servedBy: undefined }));
    for (const { service, servedBy, count } of [...credits, ...background]) {
      const steady = steadyIn(service, state);
      if (steady.sample.size > 0) steady.skipped += count;
      else if (servedBy !== undefined) add(countsOf(served, service), servedBy, count);
    }
  });
  return (service, node) => {
    let count = served.get(service)?.get(node) ?? 0;
    for (const { sample, skipped } of steadyStates.get(service)?.values() ?? []) {
      count += skipped * shareOf(node, sample);
    }
    return Math.round(count);
  };
}
