/** Schedules one fault of a scenario: the schedules of its members, its limit, its bursts and its repairers. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Topology } from '../cluster/topology.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { NodeId } from '../kernel/observation.ts';
import { neighbours } from './neighbours.ts';
import { installOccurrences } from './occurrence-times.ts';
import type { Occurrences } from './occurrences.ts';
import type { FaultMember, PreparedFault } from './prepare-fault.ts';
import { createRepairers } from './repairers.ts';

export interface FaultParts {
  readonly kernel: Kernel;
  readonly topology: Topology;
  /** The random stream of that name. */
  readonly stream: (name: string) => RandomStream;
  readonly start: Micros;
  readonly end: Micros;
  readonly at: (time: Micros, owner: number, action: () => void) => void;
  readonly inject: Occurrences['inject'];
}

/** `index` is the fault's position in the scenario. */
export function installFault(
  { spec, kind, parameters, members }: PreparedFault,
  index: number,
  parts: FaultParts,
): void {
  const { kernel, topology, stream, start, end } = parts;
  const { name, schedule, length, burst } = spec;
  const latest = Math.min(spec.to ?? Number.POSITIVE_INFINITY, end - 1);
  const lasts = schedule.type === 'mtbf' ? schedule.repair : length;
  const lengths = lasts === undefined ? undefined : createDistribution(lasts);
  const repairers = createRepairers(schedule);
  const repairWait = (time: Micros): Micros => repairers?.wait(time) ?? 0;
  let left = spec.limit ?? Number.POSITIVE_INFINITY;

  const at = (time: Micros, action: () => void): void => parts.at(time, index, action);

  const inject = (
    { targets }: FaultMember,
    path: string,
    lasting: Micros | undefined,
    over?: () => void,
  ): readonly NodeId[] | undefined => {
    const choices = stream(`${path}/choices`);
    const effects = stream(`${path}/effects`);
    const injected = parts.inject({
      name: spec.partOf ?? name,
      kind,
      targets,
      parameters,
      length: lasting,
      repairWait: repairWait(kernel.now),
      over,
      choices,
      effects,
    });
    if (injected !== undefined && lasting !== undefined) repairers?.assign(kernel.now, lasting);
    return injected?.servers;
  };

  const takeAlong = (path: string, affected: readonly NodeId[]): void => {
    if (burst === undefined || kind.targets !== 'nodes') return;
    for (const neighbour of neighbours(topology, affected, burst.within)) {
      const below = `${path}/burst/${neighbour.name}`;
      const random = stream(below);
      const taken = random() < burst.share;
      const time = kernel.now + Math.round(random() * burst.spread);
      const lasting = lengths === undefined ? undefined : Math.max(0, Math.round(lengths.sample(random)));
      const member: FaultMember = { name: neighbour.name, targets: [{ type: 'node', name: neighbour.name }] };
      if (taken && time <= latest)
        at(time, () => inject(member, below, lasting === undefined ? undefined : repairWait(time) + lasting));
    }
  };

  for (const member of members) {
    const path = member.name === '' ? `faults/${name}` : `faults/${name}/${member.name}`;
    const scheduled = { schedule, length, start, earliest: spec.from ?? 0, latest, random: stream(path), repairWait };
    installOccurrences(scheduled, at, (lasting, over) => {
      if (left <= 0) return false;
      const affected = inject(member, path, lasting, over && (() => left > 0 && over(kernel.now)));
      if (affected === undefined) over?.(kernel.now);
      else {
        left--;
        takeAlong(path, affected);
      }
      return left > 0;
    });
  }
}
