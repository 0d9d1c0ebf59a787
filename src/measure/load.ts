/** Load: client requests served per node of a service, within the measured period. */
import { getOrCreate } from '../core/get-or-create.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import { isUpkeep } from './steady-state-latencies.ts';

/** Returns how many requests a node served for a service. */
export type RequestsServed = (service: string, node: NodeId) => number;

type Counts = Map<NodeId, number>;

/** Skipped requests are spread over the nodes like the simulated ones of the same steady state, since backups may serve reads. */
export function watchLoad(trace: Trace, period: Period): RequestsServed {
  const served = new Map<string, Counts>();
  /** By state and service. */
  const whileSteady = new Map<string, Counts>();
  /** By service, since the last skip or change of state. */
  const recent = new Map<string, Counts>();
  const add = (to: Map<string, Counts>, key: string, node: NodeId, count: number): void => {
    const counts = getOrCreate(to, key, (): Counts => new Map());
    counts.set(node, (counts.get(node) ?? 0) + count);
  };
  trace.subscribe('served', ({ time, service, node, extrapolated = 1 }) => {
    if (isMeasured(period, time)) add(served, service, node, extrapolated);
    // The warm-up may be the only sample of the first steady state.
    add(recent, service, node, 1);
  });
  trace.subscribe('node', () => recent.clear());
  trace.subscribe('fault', () => recent.clear());
  trace.subscribe('protocol', (observation) => {
    if (!isUpkeep(observation)) recent.clear();
  });
  trace.subscribe('skip', ({ state, credits, calls = [] }) => {
    for (const [service, counts] of recent) {
      for (const [node, count] of counts) add(whileSteady, `${state}\n${service}`, node, count);
    }
    recent.clear();
    const background = calls.map((call) => ({ ...call, servedBy: undefined }));
    for (const { service, servedBy, count } of [...credits, ...background]) {
      const shares = [...(whileSteady.get(`${state}\n${service}`) ?? (servedBy === undefined ? [] : [[servedBy, 1]]))];
      const total = shares.reduce((sum, [, share]) => sum + share, 0);
      for (const [node, share] of shares) add(served, service, node, count * (share / total));
    }
  });
  return (service, node) => Math.round(served.get(service)?.get(node) ?? 0);
}
