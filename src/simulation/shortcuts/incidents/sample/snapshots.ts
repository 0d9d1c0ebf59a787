/** The state of a sample's services and machines at given times, and the load between two of them. It never influences the run. */

import { type Micros, toSeconds } from '../../../../core/time.ts';
import type { NodeStatistics } from '../../../../engine/cluster/cluster.ts';
import type { NodeId } from '../../../../engine/kernel/observation.ts';
import type { RequestsServed } from '../../../../engine/measure/load.ts';
import type { RunResult } from '../../../../engine/measure/result.ts';
import { kindOf } from '../../../../engine/service-runtime/registry.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { Simulation } from '../../../build-simulation.ts';
import type { RunInspector } from '../../../run-scenario.ts';
import { sumOf } from '../sums.ts';
import type { CallRates } from './reduce-load.ts';

export interface SampleState {
  readonly time: Micros;
  /** The work that services hold for their consumers. */
  readonly backlog: number;
  /** The active faults, with restores, heavy backups and bad configurations. */
  readonly faults: number;
  /** By service: the calls that other services have made to it so far. */
  readonly calls: ReadonlyMap<string, number>;
  /** The services with a pending election, catch-up or repair of data. */
  readonly unconverged: readonly string[];
  /** By service: the counters of its nodes. */
  readonly nodes: ReadonlyMap<
    string,
    readonly (NodeStatistics & { readonly node: NodeId; readonly requests: number })[]
  >;
}

export class Snapshots implements RunInspector {
  private readonly times: readonly Micros[];
  private readonly taken: SampleState[] = [];

  constructor(times: readonly Micros[]) {
    this.times = [...new Set(times)].sort((a, b) => a - b);
  }

  get nextLook(): Micros {
    return this.times[this.taken.length] ?? Number.POSITIVE_INFINITY;
  }

  look({ services, cluster, faults, callCounters }: Simulation, served: RequestsServed): void {
    const all = [...services.values()];
    const loaded = all.filter(({ spec }) => kindOf(spec).hasLoad);
    this.taken.push({
      time: this.nextLook,
      backlog: sumOf(all, (service) => service.backlog?.() ?? 0),
      calls: new Map([...callCounters].map(([service, { made }]) => [service, made])),
      faults: faults.active().length,
      unconverged: all
        .filter(({ steadyState }) => steadyState?.converged && steadyState.converged() === undefined)
        .map(({ spec }) => spec.name),
      nodes: new Map(
        loaded.map(({ spec: { name }, view }) => [
          name,
          view.replicas().map((node) => ({ ...cluster.statistics(node), node, requests: served(name, node) })),
        ]),
      ),
    });
  }

  at(time: Micros): SampleState {
    return this.taken[this.times.indexOf(time)];
  }
}

export function callRatesBetween(first: SampleState, last: SampleState): CallRates {
  const seconds = toSeconds(last.time - first.time);
  return Object.fromEntries(
    [...last.calls].map(([name, made]) => [name, (made - (first.calls.get(name) ?? 0)) / seconds]),
  );
}

/** As in `NodeLoad`. `queueMean` is that of the whole sample. */
export interface SampledNodeLoad {
  readonly node: NodeId;
  readonly requestsPerSecond: number;
  readonly busyShare: number;
  readonly onShare: number;
  readonly queueMean: number;
}

/** By service. */
export type SampleLoad = Readonly<Record<string, readonly SampledNodeLoad[]>>;

export function loadBetween(
  first: SampleState,
  last: SampleState,
  { topology }: Scenario,
  { load }: RunResult,
): SampleLoad {
  const seconds = toSeconds(last.time - first.time);
  return Object.fromEntries(
    [...last.nodes].map(([service, nodes]) => {
      const earlier = new Map(first.nodes.get(service)?.map((each) => [each.node, each]));
      const loads = nodes.map((now, i): SampledNodeLoad => {
        const then = earlier.get(now.node) ?? now;
        const available = now.available - then.available;
        const all = (now.observed - then.observed) * topology.nodes[now.node].machine.cores;
        return {
          node: now.node,
          requestsPerSecond: (now.requests - then.requests) / seconds,
          busyShare: available > 0 ? Math.min(1, (now.busy - then.busy) / available) : 0,
          onShare: all > 0 ? available / all : 0,
          queueMean: load[service][i]?.queueMean ?? 0,
        };
      });
      return [service, loads];
    }),
  );
}
