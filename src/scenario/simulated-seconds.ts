/** Estimates how much of a run is simulated event by event when idle time is skipped, to an order of magnitude. */

import { createDistribution } from '../core/distributions/create-distribution.ts';
import { type Micros, SECOND } from '../core/time.ts';
import { hasBandwidth } from '../engine/cluster/topology.ts';
import type { FaultSpec } from '../engine/faults/fault.ts';
import { traitsOfFault } from '../engine/faults/registry.ts';
import { isRepository } from '../engine/service-runtime/backups/backup-spec.ts';
import { whyNeverIdle } from './memory/shortcuts.ts';
import type { Scenario } from './scenario.ts';

export type Skippable = Pick<Scenario, 'duration' | 'warmup' | 'services' | 'clients' | 'topology' | 'faults'>;

/** Measured: the samples of the first steady state, and the time around the start or the end of a fault. */
const SAMPLED: Micros = 180 * SECOND;
export const AROUND_CHANGE: Micros = 15 * SECOND;

/** Why no time of this scenario can be skipped as idle, as the end of a sentence. Undefined if some can, as far as the file tells. */
export function whyNoIdleSkips(scenario: Skippable): string | undefined {
  const { links } = scenario.topology;
  const nodes = scenario.topology.nodes.filter((node) => !isRepository(node));
  const disks = nodes.filter(({ role }) => role === 'server').map(({ machine }) => machine.disk);
  const obstacle = whyNeverIdle(scenario as Scenario);
  if (obstacle !== undefined) return obstacle;
  if (
    disks.some(({ bandwidth, capacity, groupCommit }) => Number.isFinite(Math.min(bandwidth, capacity)) || !groupCommit)
  )
    return 'a disk has a limited bandwidth or capacity, or no group commit';
  if (nodes.some(hasBandwidth)) return 'a node has a limited bandwidth';
  const spans = (level: 'zone' | 'region'): boolean => nodes.some((node) => node[level] !== nodes[0][level]);
  const used = [
    links.sameZone,
    ...(spans('zone') ? [links.crossZone] : []),
    ...(spans('region') ? [links.crossRegion] : []),
  ];
  return used.some(({ bandwidth }) => Number.isFinite(bandwidth)) ? 'a link has a limited bandwidth' : undefined;
}

/** The seconds of one run, including its warm-up, that are simulated event by event. */
export function simulatedSeconds(scenario: Skippable): number {
  const { duration, warmup, faults } = scenario;
  if (whyNoIdleSkips(scenario) !== undefined) return (warmup + duration) / SECOND;
  const disturbed = faults.reduce((sum, fault) => sum + disturbedTime(fault, scenario), 0);
  return (warmup + Math.min(duration, SAMPLED + disturbed)) / SECOND;
}

/** A machine that is down does not prevent skipping. Any other fault does for as long as it lasts. */
function disturbedTime(fault: FaultSpec, scenario: Skippable): Micros {
  const isInert = traitsOfFault(fault)?.inert === true;
  return occurrencesOf(fault, scenario) * (2 * AROUND_CHANGE + (isInert ? 0 : meanLength(fault)));
}

/** The time under the faults that `simulatedSeconds` takes to be no obstacle to skipping. `countedOf`: what a fault of that length adds. */
export function timeWithNodesDown(scenario: Skippable, countedOf = (length: Micros): Micros => length): Micros {
  const inert = scenario.faults.filter((fault) => traitsOfFault(fault)?.inert === true);
  const time = inert.reduce((sum, fault) => sum + occurrencesOf(fault, scenario) * countedOf(meanLength(fault)), 0);
  return Math.min(scenario.duration, time);
}

function meanLength({ schedule, length }: FaultSpec): Micros {
  const lasts = schedule.type === 'mtbf' ? schedule.repair : length;
  return lasts === undefined ? 0 : createDistribution(lasts).mean;
}

/** How often the fault is expected to occur in a run. */
export function occurrencesOf(fault: FaultSpec, { duration, topology }: Skippable): number {
  const { schedule, targets, limit = Number.POSITIVE_INFINITY } = fault;
  const length = meanLength(fault);
  const level = (['node', 'rack', 'zone', 'region'] as const).find((each) => targets[0]?.startsWith(`each ${each}`));
  const servers = topology.nodes.filter(({ role }) => role === 'server');
  const places =
    level === undefined ? 1 : new Set(servers.map((node) => (level === 'node' ? node.id : node[level]))).size;
  const occurrences =
    schedule.type === 'at'
      ? schedule.times.length
      : schedule.type === 'every'
        ? duration / createDistribution(schedule.gap).mean
        : duration / (createDistribution(schedule.mtbf).mean + length);
  return Math.min(limit, places * occurrences);
}
