/** The faults that the services of a scenario tolerate, from the `faults` and `tolerates` of their kinds. */

import { faultKinds } from '../../faults/registry.ts';
import { kindOf } from '../../services/registry.ts';
import type { PlannedFault } from '../plan.ts';
import { partsOf } from '../shrink/machine-names.ts';
import type { HuntedService, HuntedSystem } from './hunted-scenario.ts';

const USUAL_FAULTS = [
  ...['crash', 'kill', 'stop', 'pause', 'isolate', 'partition', 'one-way-partition'],
  ...['reset', 'link-loss', 'duplicate', 'reorder', 'delay'],
];
const DISK_FAULTS = ['torn-write', 'slow-disk'];
const DATA_LOSS = ['lost-fsync', 'bit-rot', 'wipe'];
/** The faults that end processes. */
export const RESTARTS: ReadonlySet<string> = new Set(['crash', 'kill', 'torn-write', 'stop', 'wipe']);
const OUTAGES: ReadonlySet<string> = new Set([...RESTARTS, 'pause', 'isolate', 'partition', 'one-way-partition']);

/** The usual faults without those of disks and without restarts: for a service that keeps its state in memory. */
export const FAULTS_WITHOUT_RESTARTS = USUAL_FAULTS.filter((kind) => !RESTARTS.has(kind));

const sharedNodes = (a: HuntedService, b: HuntedService): number =>
  a.nodes.filter((node) => b.nodes.includes(node)).length;

/** The faults for the nodes of a service. A fault hits everything on a node, so the other services there must tolerate it too. */
export function faultsFor(service: HuntedService, { services }: HuntedSystem, beyond: boolean): readonly string[] {
  const neighbours = services.filter((other) => sharedNodes(service, other) > 0);
  const hasDisk = kindOf(service.spec).holdsData === true;
  const own = service.faults ?? [...USUAL_FAULTS, ...(hasDisk ? DISK_FAULTS : [])];
  const isTolerated = (kind: string): boolean =>
    neighbours.every(({ faults }) => faults?.includes(kind) ?? !faultKinds.get(kind)?.losesData);
  return [...own.filter(isTolerated), ...(beyond && hasDisk ? DATA_LOSS : [])];
}

/** Leaves out each fault that could take down more nodes of a service than it tolerates. `faults`: ascending in time. */
export function withinTolerance(faults: readonly PlannedFault[], scenario: HuntedSystem): PlannedFault[] {
  const kept: PlannedFault[] = [];
  for (const fault of faults) {
    const active = [fault, ...kept.filter(({ at, for: length = Number.POSITIVE_INFINITY }) => at + length >= fault.at)];
    const isTolerated = (service: HuntedService): boolean => {
      const { tolerates = 'all', nodes } = service;
      const most = tolerates === 'minority' ? (nodes.length - 1) >> 1 : tolerates;
      return (
        most === 'all' ||
        Math.min(
          nodes.length,
          active.reduce((sum, each) => sum + nodesDown(each, service, scenario), 0),
        ) <= most
      );
    };
    if (scenario.services.every(isTolerated)) kept.push(fault);
  }
  return kept;
}

/** At most this many. Of a partition, the smaller side counts. */
function nodesDown({ kind, groups }: PlannedFault, service: HuntedService, { base, services }: HuntedSystem): number {
  if (!OUTAGES.has(kind)) return 0;
  const sizeOf = (part: string): number => {
    const [role, name] = part.split(' of ');
    const owner = services.find(({ spec }) => spec.name === name);
    if (owner === undefined) return Number(service.nodes.some((node) => base.topology.nodes[node].name === part));
    const all = owner.nodes.length;
    const size = { nodes: all, followers: all - 1, 'a majority': (all >> 1) + 1 }[role] ?? 1;
    return Math.min(size, sharedNodes(service, owner));
  };
  return Math.min(...groups.map((group) => partsOf(group).reduce((sum, part) => sum + sizeOf(part), 0)));
}
