/** The load of each service of a result, in the order in which reports show them. */

import { mean, sum } from '../../engine/measure/aggregate-runs.ts';
import { fullestFirst } from '../../engine/measure/overview/peak-load/fullness.ts';
import { keptRanks } from '../../engine/measure/overview/peak-load/measure-peak-load.ts';
import { summarizePeakLoad } from '../../engine/measure/overview/peak-load/summarize-peak-load.ts';
import type { NodeLoad, PeakLoad, ResourcePeak, Result, Summary } from '../../engine/measure/result.ts';

export interface ShownLoad extends PeakLoad {
  readonly service: string;
}

/** What an older result has: the CPU and the requests of each server, over the whole of all runs. */
function peaksOfWholeRun(all: readonly NodeLoad[], endSeconds: number): ResourcePeak[] {
  const nodes = all
    .filter(({ onShare = 1, inServiceShare = onShare }) => inServiceShare > 0)
    .map((node) => ({ ...node, busyShare: Math.min(1, node.busyShare) }));
  const requests = sum(nodes.map((node) => node.requests));
  const peakOf = (resource: 'CPU' | 'requests', useOf: (node: NodeLoad) => number): ResourcePeak[] => {
    const ranked = keptRanks(nodes.toSorted((a, b) => useOf(b) - useOf(a)));
    if (!(ranked.length > 0 && useOf(ranked[0]) > 0)) return [];
    return [
      {
        resource,
        startSeconds: 0,
        endSeconds,
        isThroughout: true,
        servers: nodes.length,
        mean: mean(nodes.map(useOf)),
        names: ranked.map(({ id }) => id),
        use: ranked.map(useOf),
        cpu: ranked.map(({ busyShare }) => busyShare),
        requests: ranked.map((node) => node.requests),
        waiting: ranked.map(({ queueMean }) => queueMean),
      },
    ];
  };
  return [...peakOf('CPU', ({ busyShare }) => busyShare), ...peakOf('requests', (node) => node.requests / requests)];
}

function peakLoadOf({ summary, scenario, runs }: Result): Readonly<Record<string, PeakLoad>> {
  if (summary.peakLoad !== undefined) return summary.peakLoad;
  const peaks = Object.entries(summary.load)
    .map(([service, { nodes }]) => [service, peaksOfWholeRun(nodes, scenario.durationSeconds)] as const)
    .filter(([, own]) => own.length > 0);
  return summarizePeakLoad([{ seed: runs[0]?.seed ?? 0, peakLoad: Object.fromEntries(peaks) }]);
}

/** By service: the most calls that lead to it. */
function depthsOf({ system }: Summary): Map<string, number> {
  const services = Object.entries(system?.services ?? {});
  const depths = new Map(services.map(([name]) => [name, 0]));
  for (let round = 0, hasGrown = true; hasGrown && round < services.length; round++) {
    hasGrown = false;
    for (const [name, { calls }] of services) {
      const depth = (depths.get(name) ?? 0) + 1;
      for (const { target } of calls.filter((call) => (depths.get(call.target) ?? 0) < depth)) {
        depths.set(target, depth);
        hasGrown = true;
      }
    }
  }
  return depths;
}

/** The fullest first. */
export function serviceLoads(result: Result): ShownLoad[] {
  const depths = depthsOf(result.summary);
  const loads = Object.entries(peakLoadOf(result)).map(([service, load]) => ({ ...load, service }));
  return fullestFirst(loads, ({ service, fullest }) => ({ ...fullest, depth: depths.get(service) }));
}

/** The services to which lost requests or downtime are charged. */
export function failedServices({ summary, causes }: Result): string[] {
  const named = new Set(causes?.causes.flatMap(({ service, otherServices = [] }) => [service, ...otherServices]));
  return Object.entries(summary.system?.services ?? {}).flatMap(([name, { lostShare, downtimeShare }]) =>
    lostShare > 0 || downtimeShare > 0 || named.has(name) ? name : [],
  );
}
