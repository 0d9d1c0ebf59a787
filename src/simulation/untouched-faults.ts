/** Finds the faults that touched nothing, because a result that survives them shows nothing. */

import { getOrCreate } from '../core/get-or-create.ts';
import { nearestName } from '../core/nearest-name.ts';
import { effectsOf } from '../engine/faults/declared-effects.ts';
import type { FaultSpec } from '../engine/faults/fault.ts';
import type { FaultKind } from '../engine/faults/fault-kind.ts';
import type { FaultReach } from '../engine/faults/fault-reach.ts';
import { faultKinds } from '../engine/faults/registry.ts';
import { hasOnlyEffects } from '../engine/kernel/observations/fault-effects.ts';
import type { UntouchedFault } from '../engine/measure/result.ts';
import { nodesOf, usedNodesOf } from '../engine/service-runtime/registry.ts';
import { cpuNodes, servicesWith } from '../scenario/compile/fault-effects.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Simulation } from './build-simulation.ts';

const KINDS_LISTED_MAX = 6;
const NAMES_LISTED_MAX = 5;

const NOT_DUE = 'it was never due';
const NO_TARGET = 'its target selected no machine when it was due';
const ALREADY_DOWN = 'another fault kept its machines down for as long as it lasted';
const NOTHING_THERE = {
  service: 'no service runs on its machines',
  disk: 'no service on its machines uses the disk',
  cpu: 'no service on its machines takes CPU time',
  cache: 'there is no cache on its machines',
  store: 'there is no store on its machines',
} as const;

/** The injections of a sample are parts of the long scenario's faults. */
const nameOf = ({ name, partOf }: FaultSpec): string => partOf ?? name;

export const faultNames = ({ faults }: Pick<Scenario, 'faults'>): string[] => [...new Set(faults.map(nameOf))];

export function untouchedFaults({ scenario, faults }: Simulation): UntouchedFault[] {
  return [...new Map(scenario.faults.map((spec) => [nameOf(spec), spec]))].flatMap(([name, spec]) => {
    const reason = whyUntouched(spec, faults.reachOf(name), scenario);
    return reason === undefined ? [] : { name, reason };
  });
}

function whyUntouched(spec: FaultSpec, reach: FaultReach, scenario: Scenario): string | undefined {
  const { services, topology } = scenario;
  const kind = faultKinds.get(spec.kind) as FaultKind;
  const neutral = Object.entries(kind.neutral ?? {});
  if (
    neutral.length > 0 &&
    neutral.every(([key, value]) => JSON.stringify(spec.parameters[key]) === JSON.stringify(value))
  )
    return `its value of "${neutral[0][0]}" changes nothing`;
  if (reach.isTouched) return undefined;
  if (reach.injections === 0) return reach.attempts === 0 ? NOT_DUE : NO_TARGET;
  if (reach.machines.size > 0) {
    const needs = kind.needsBackup ? 'store' : kind.needs === 'datagrams' ? undefined : kind.needs;
    const used = new Set(
      needs === undefined ? services.flatMap(usedNodesOf) : servicesWith(needs, services).flatMap(nodesOf),
    );
    // The control plane and the clients run on machines of their own.
    const matters = (node: number): boolean =>
      used.has(node) || (needs === undefined && topology.nodes[node].role !== 'server');
    const mattering = [...reach.machines].filter(matters);
    if (mattering.length === 0) return NOTHING_THERE[needs ?? 'service'];
    const effects = effectsOf(kind, spec.parameters);
    if (
      effects?.cpu !== undefined &&
      hasOnlyEffects(effects, { cpu: ['slowed'] }) &&
      !takesCpuTime(mattering, scenario)
    )
      return NOTHING_THERE.cpu;
    return mattering.every((node) => reach.wasAlwaysDown(node)) ? ALREADY_DOWN : undefined;
  }
  if (kind.subject !== undefined) return 'there was no active fault to end';
  const { messages } = spec.parameters;
  if (typeof messages === 'string') return `it met no message ${messages} to act on${otherKindsHint(messages, reach)}`;
  if (kind.reactive) return 'its event did not occur while it was active';
  if (kind.needs === 'datagrams') return 'no datagram crossed its links while it was active';
  return kind.lasting
    ? 'no message that it applies to crossed its links while it was active'
    : 'no connection crossed its links';
}

function takesCpuTime(nodes: readonly number[], scenario: Scenario): boolean {
  const used = new Set(cpuNodes(scenario));
  return nodes.some((node) => used.has(node) || scenario.topology.nodes[node].role !== 'server');
}

function otherKindsHint(wanted: string, { otherKinds }: FaultReach): string {
  const seen = [...otherKinds].sort();
  const nearest = nearestName(wanted, seen);
  if (nearest !== undefined) return ` (the nearest kind that it met is ${nearest})`;
  const listed = seen.slice(0, KINDS_LISTED_MAX).join(', ') + (seen.length > KINDS_LISTED_MAX ? ', …' : '');
  return seen.length === 0 ? '' : ` (it met ${listed})`;
}

/** What a run, a sample or a set of them shows about faults. */
export interface FaultEvidence {
  /** The faults that it had. Absent: all. */
  readonly faults?: readonly string[];
  readonly untouchedFaults?: readonly UntouchedFault[];
}

/** The faults that touched nothing wherever they were present. */
export function untouchedInAll(all: readonly FaultEvidence[]): UntouchedFault[] {
  const reasons = new Map<string, string>();
  for (const { name, reason } of all.flatMap(({ untouchedFaults = [] }) => untouchedFaults)) {
    const before = reasons.get(name);
    // The run in which the fault got furthest explains it best.
    if (before === undefined || before === NOT_DUE || (before === NO_TARGET && reason !== NOT_DUE))
      reasons.set(name, reason);
  }
  for (const { faults, untouchedFaults = [] } of all) {
    const untouched = new Set(untouchedFaults.map(({ name }) => name));
    for (const name of faults ?? [...reasons.keys()]) if (!untouched.has(name)) reasons.delete(name);
  }
  return [...reasons].map(([name, reason]) => ({ name, reason }));
}

/** How the evidence was made. Rare events and estimates account for a fault that is too rare to be drawn, so it has an effect there. */
export type FaultSampling = 'runs' | 'rare events' | 'incidents';

/** The one check of faults, for all commands and methods. Sentences without a full stop. */
export function untouchedFaultWarnings(all: readonly FaultEvidence[], sampling: FaultSampling = 'runs'): string[] {
  const byReason = new Map<string, string[]>();
  for (const { name, reason } of untouchedInAll(all))
    if (sampling === 'runs' || reason !== NOT_DUE) getOrCreate(byReason, reason, () => []).push(name);
  const where = sampling === 'incidents' ? ' in any sample' : all.length === 1 ? '' : ' in any run';
  return [...byReason].map(([reason, names]) => {
    if (names.length === 1) return `the fault ${names[0]} touched nothing${where}: ${reason}`;
    const listed = names.slice(0, NAMES_LISTED_MAX).join(', ') + (names.length > NAMES_LISTED_MAX ? ', …' : '');
    return `${names.length} faults (${listed}) touched nothing${where}; for each, ${reason}`;
  });
}
