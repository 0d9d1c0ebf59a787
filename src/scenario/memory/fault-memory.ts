import { traitsOf } from '../../engine/faults/fault-traits.ts';
import type { PreparedFault } from '../../engine/faults/prepare-fault.ts';
import { dependsOnRoles } from '../../engine/faults/target.ts';
import { isOpenEnded, preparedFaults } from '../prepared-faults.ts';
import type { Scenario } from '../scenario.ts';
import { obstacles } from './messages.ts';

/** As a clause; undefined if the system can recover from all of them, at times that are known beforehand. */
export function whyFaultsLast(scenario: Scenario): string | undefined {
  const faults = preparedFaults(scenario);
  return faults.map((fault) => ofFault(fault, faults, scenario)).find(Boolean);
}
function ofFault(fault: PreparedFault, all: readonly PreparedFault[], { repair }: Scenario): string | undefined {
  const { spec, kind, members } = fault;
  const { schedule } = spec;
  const name = obstacles.fault(spec.name);
  if (kind.losesData || kind.needsBackup || kind.attacksMessages || traitsOf(kind, fault.parameters).mayHalt)
    return obstacles.losesData(name);
  // An emptied cache fills again, which samples wait for. A clock that has jumped stays wrong.
  if (!kind.lasting && kind.subject === undefined && kind.needs !== 'cache') return obstacles.lasting(name);
  if (kind.reactive || (spec.burst !== undefined && members.some(({ targets }) => targets.some(dependsOnRoles))))
    return obstacles.followsSystem(name);
  if (!isOpenEnded(fault)) return undefined;
  const isHealed = all.some((each) => each.kind.subject !== undefined);
  if (!isHealed && repair === undefined) return obstacles.neverEnds(name);
  const waitsForRepair = schedule.type === 'mtbf' && (isHealed || schedule.mtbf.kind === 'constant');
  return waitsForRepair || (isHealed && repair !== undefined) ? obstacles.followsSystem(name) : undefined;
}
