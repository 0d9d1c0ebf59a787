/** Counts the requests that fall into skipped time, and publishes them for the observers that extrapolate them. */

import type { Micros } from '../../core/time.ts';
import type { RequestCredit } from '../../kernel/observation.ts';
import type { Load } from '../../workload/load.ts';
import type { Simulation } from '../build-simulation.ts';
import type { IdleCluster } from './idle-check.ts';

/** Resumes loads that were suspended at `from`. `idle`: the state in which their requests were skipped. */
export type ResumeLoads = (loads: readonly Load[], from: Micros, idle: IdleCluster | undefined) => void;

/** `unmeasured`: see `SkipObservation`. */
export function createLoadResumer(
  { kernel, trace, scenario }: Simulation,
  unmeasured: () => readonly string[],
): ResumeLoads {
  /** Fractions of a request that are carried over to the next skip. */
  const remainders = new Map<string, number>();

  /** `first`: when the first of the requests would have arrived. */
  function byOperation(load: Load, first: Micros, requests: number, idle: IdleCluster | undefined): RequestCredit[] {
    const { client, zone, probe, period } = load;
    const service = scenario.clients.find(({ name }) => name === client)?.target ?? '';
    const servedBy = idle?.servers.find(({ name }) => name === service)?.leader;
    const rhythm = period === undefined ? {} : { rhythm: { first, every: period } };
    return Object.entries(load.mix).map(([f, weight]) => {
      const key = `${client}/${zone}/${f}`;
      const exact = requests * weight + (remainders.get(key) ?? 0);
      const count = Math.round(exact);
      remainders.set(key, exact - count);
      return { service, client, zone, probe, f: f as RequestCredit['f'], count, ...rhythm, servedBy };
    });
  }

  return (loads, from, idle) => {
    const { now } = kernel;
    const skipped = loads.flatMap((load) => {
      const first = load.next();
      const passed = load.resume(now);
      return passed === 0 ? [] : byOperation(load, first, passed, idle);
    });
    if (now === from && skipped.length === 0) return;
    const stores = unmeasured();
    const observation = { kind: 'skip', time: now, from, state: idle?.state ?? '', credits: skipped } as const;
    trace.publish(stores.length > 0 ? { ...observation, unmeasured: stores } : observation);
  };
}
