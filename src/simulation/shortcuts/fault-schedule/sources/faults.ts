/** The faults of a scenario as disturbances. Random targets are chosen in the schedule, and roles such as the leader in the simulation. */

import { createDistribution } from '../../../../core/distributions/create-distribution.ts';
import { constantSpec } from '../../../../core/distributions/distribution.ts';
import { getOrCreate } from '../../../../core/get-or-create.ts';
import { type FaultSpec, hasFixedTimes, isNamed } from '../../../../engine/faults/fault.ts';
import { traitsOf } from '../../../../engine/faults/fault-traits.ts';
import { formatTarget } from '../../../../engine/faults/format-target.ts';
import { describeFault, type PreparedFault } from '../../../../engine/faults/prepare-fault.ts';
import { repairConcurrencyOf } from '../../../../engine/faults/repairers.ts';
import { resolveGroups } from '../../../../engine/faults/resolve-groups.ts';
import { expandEach, type Surroundings } from '../../../../engine/faults/resolve-target.ts';
import { dependsOnRoles, type Target } from '../../../../engine/faults/target.ts';
import type { NodeId } from '../../../../engine/kernel/observation.ts';
import type { NodeRole } from '../../../../engine/service-runtime/failure-model.ts';
import { kindOf, nodesOf, usedNodesOf } from '../../../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../../../engine/service-runtime/service.ts';
import { isOpenEnded, preparedFaults, statedLength, surroundingsOf } from '../../../../scenario/prepared-faults.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import {
  type Disturbance,
  type DisturbanceSource,
  type DisturbanceType,
  FIXED_TIMES,
  hasMovingRoles,
} from '../disturbance.ts';
import { createOccurrenceDrawer, type OccurrenceSource } from '../draw-occurrences.ts';
import { effectOf, hasKnownEffect } from '../fault-effect.ts';
import { disturbanceNames as names } from '../messages.ts';
import { type NameSuffix, nameSuffixes } from './fault-names.ts';

interface FaultType extends DisturbanceType {
  readonly fault: FaultSpec;
  readonly targets: readonly string[];
  /** The target that goes with `nameByRole`. */
  readonly role: string | undefined;
  /** The same in a chain, whose earlier faults may have moved servers. */
  readonly roleInChain: string | undefined;
}

/** Up to this many zones, racks or regions are each sampled by themselves. More are grouped by the services that they host. */
const PLACES_MAX = 4;
/** Below this utilization, the waits for a repairer add at most a ninth to the repairs, even with twice the failures. */
const BUSY_REPAIRERS = 0.05;

export function faultSource(scenario: Scenario): DisturbanceSource<FaultType> {
  const { duration } = scenario;
  const surroundings = surroundingsOf(scenario);
  const faults = preparedFaults(scenario);
  const isHealed = faults.some(({ kind }) => kind.subject !== undefined);
  // A machine that fails again before its repair is a miss in the sample. With exponential times, that is the same as a pause of its schedule.
  const repairTime = isHealed ? undefined : constantSpec(0);
  const draw = createOccurrenceDrawer(faults, { surroundings, duration, repairTime });
  const suffixes = nameSuffixes(faults, scenario);
  const settings = faults.map((fault, i) => new FaultSetting(fault, suffixes[i], scenario, isHealed));
  const types = new Map<OccurrenceSource, FaultType>();
  return {
    name: 'faults',
    random: settings.filter((_, i) => !hasFixedTimes(faults[i].spec)),
    draw(streams, into) {
      for (const { source, start, end } of draw(streams)) {
        if (faults[source.fault].kind.subject !== undefined) continue;
        const type = types.get(source) ?? getOrCreate(types, source, () => settings[source.fault].typeOf(source));
        into.push({ type, start, end: Math.min(end, duration) });
      }
    },
    only: (short, own, { keepsRoles = false }) => ({
      ...short,
      faults: own.map((_, i) => injection(own, i, keepsRoles)),
    }),
  };
}

/** Each injection is a fault of its own, since it has its own target and length. */
function injection(all: readonly Disturbance<FaultType>[], index: number, keepsRoles: boolean): FaultSpec {
  const { type, start, end } = all[index];
  const { fault, services } = type;
  const role = keepsRoles ? type.roleInChain : type.role;
  const { kind, parameters } = fault;
  const meets = (other: Disturbance): boolean =>
    other.type.services.includes(services[0]) && (!keepsRoles || (other.start <= end && start <= other.end));
  const isAlone = all.every((other, i) => i === index || !meets(other));
  const keepsName = isNamed(fault) && all.findIndex((other) => other.type.fault === fault) === index;
  return {
    name: keepsName ? fault.name : `${kind}#${index + 1}`,
    partOf: fault.name,
    kind,
    targets: role !== undefined && isAlone ? [role] : type.targets,
    parameters,
    schedule: { type: 'at', times: [start] },
    ...(type.length === 'set' && { length: constantSpec(Math.max(1, end - start)) }),
  };
}

/** One entry of `faults`. */
class FaultSetting {
  readonly origin: string;
  readonly meanLength: number;
  private readonly length: DisturbanceType['length'];
  private readonly suffix: NameSuffix;
  private readonly fault: PreparedFault;
  private readonly scenario: Scenario;
  private readonly surroundings: Surroundings;
  /** The machines of each of its equally likely targets. Empty if they follow roles. */
  private readonly members: readonly (readonly NodeId[])[];
  private readonly evenness = new Map<ServiceSpec, boolean>();

  constructor(fault: PreparedFault, suffix: NameSuffix, scenario: Scenario, isHealed: boolean) {
    const { spec, kind, parameters } = fault;
    const stated = statedLength(spec);
    this.fault = fault;
    this.scenario = scenario;
    this.surroundings = surroundingsOf(scenario);
    this.suffix = suffix;
    this.origin = isNamed(spec) ? spec.name : describeFault(fault) + suffix.text;
    const lengths = stated && createDistribution(stated);
    // The mean of a heavy tail can be infinite.
    this.meanLength = lengths
      ? Math.min(lengths.mean, lengths.quantile(0.99), scenario.duration)
      : (kind.naturalLength?.(parameters, 1) ?? 0);
    if (isOpenEnded(fault)) this.length = isHealed ? 'set' : 'open';
    else this.length = kind.lasting && stated ? 'set' : 'expected';
    this.members = fault.members.flatMap(({ targets: [first] }) => {
      if (first === undefined || dependsOnRoles(first)) return [];
      const each = first.type === 'random' ? { type: 'each' as const, level: first.level, scope: first.scope } : first;
      return expandEach(each, this.surroundings).map((target) => this.groupsOf([target])[0]);
    });
  }

  typeOf({ targets, path }: OccurrenceSource): FaultType {
    const { fault, scenario } = this;
    const { spec, kind, parameters } = fault;
    const groups = this.groupsOf(targets);
    const nodes = groups.filter((_, i) => targets[i].type !== 'rest').flat();
    const countIn = (service: ServiceSpec): number => nodesOf(service).filter((node) => nodes.includes(node)).length;
    const hit = scenario.services.filter((service) => usedNodesOf(service).some((node) => nodes.includes(node)));
    const services = hit.map(({ name }) => name);
    const texts = targets.map(formatTarget);
    const named = (shown: string): string => kind.describe([shown], parameters) + this.suffix.text;
    const [target] = targets;
    const isOneOfMany = targets.length === 1 && (this.members.length > 1 || spec.burst !== undefined);
    const isNode = isOneOfMany && target.type === 'node';
    const name = isNode
      ? named(names.nodeOf(services))
      : isOneOfMany && target.type === 'place'
        ? named(names.place(target.level))
        : describeFault(fault) + this.suffix.text;
    const role = isNode && hit.length === 1 && this.hitsEvenly(hit[0]) ? this.roleOf(hit[0], nodes[0]) : undefined;
    const hosted = hit.map((service) => `${service.name} ${countIn(service)}`).join();
    return {
      id: `${path} ${texts}`,
      source: 'faults',
      name,
      nameByRole: role && named(role.isIdle ? names.idleNode : names.role(role.noun, services[0])),
      pattern:
        isNode && hit.length === 1 && !role?.isIdle
          ? kind.describe([role?.noun ?? names.node], parameters) +
            (this.suffix.sharesKind || isNamed(spec) ? ` (${spec.name})` : '')
          : undefined,
      variant: isNode ? undefined : this.members.length <= PLACES_MAX ? String(texts) : hosted,
      noun: isNamed(spec) || this.suffix.sharesKind ? this.origin : kind.name,
      origin: this.origin,
      family: hasFixedTimes(spec) ? FIXED_TIMES : spec.burst && spec.name,
      // A fault of clients or of the control plane can matter to any service.
      services: hit.length > 0 || isNode ? services : scenario.services.map(({ name }) => name),
      length: this.length,
      meanLength: this.meanLength,
      isLimited: spec.limit !== undefined || spec.schedule.type === 'at',
      waitsForRepairers: this.repairerUtilization() >= BUSY_REPAIRERS,
      effect: effectOf(fault, groups, scenario.topology),
      reach: {
        machines: Object.fromEntries(
          hit.map((each) => [each.name, nodes.length === 1 ? 'one' : countIn(each) / nodesOf(each).length]),
        ),
        degrades: !hasKnownEffect(fault),
        cutsOff: !traitsOf(kind, parameters).inert,
        movesRoles: kind.lasting,
        favours: hit
          .filter((service) => hasMovingRoles(service, scenario) && !this.hitsEvenly(service))
          .map(({ name }) => name),
      },
      fault: spec,
      targets: texts,
      role: typeof role?.members === 'string' ? role.members : undefined,
      roleInChain: typeof role?.members === 'string' ? role.members : role?.afterMoves,
    };
  }

  /** Undefined unless each of its targets has a Poisson process for the whole run. */
  get perRun(): number | undefined {
    const { spec, members } = this.fault;
    const { schedule, limit, from, to, burst } = spec;
    if (schedule.type === 'at' || (limit ?? from ?? to ?? burst ?? repairConcurrencyOf(schedule)) !== undefined)
      return undefined;
    const [gap, repair] = schedule.type === 'mtbf' ? [schedule.mtbf, this.meanLength] : [schedule.gap, 0];
    if (gap.kind !== 'exponential') return undefined;
    return (members.length * this.scenario.duration) / (createDistribution(gap).mean + repair);
  }

  private repairerUtilization(): number {
    const { schedule } = this.fault.spec;
    if (schedule.type !== 'mtbf') return 0;
    const inRepair = (this.fault.members.length * this.meanLength) / createDistribution(schedule.mtbf).mean;
    return inRepair / (repairConcurrencyOf(schedule) ?? Infinity);
  }

  private groupsOf(targets: readonly Target[]): readonly (readonly NodeId[])[] {
    return resolveGroups(targets, this.surroundings, () => 0);
  }

  /** Whether it hits all machines of the service equally often, and in groups of one size. */
  private hitsEvenly(service: ServiceSpec): boolean {
    return getOrCreate(this.evenness, service, () => {
      const own = new Set(nodesOf(service));
      const sizes = this.members.map((nodes) => nodes.filter((node) => own.has(node)).length).filter(Boolean);
      return sizes.every((size) => size * sizes.length === own.size);
    });
  }

  /** A fault that hits all replicas equally often hits the leader as often as the first replica, whichever of them leads. */
  private roleOf(service: ServiceSpec, node: NodeId): NodeRole | undefined {
    let position = nodesOf(service).indexOf(node);
    if (position < 0) return undefined;
    for (const role of kindOf(service).failures?.roles?.(service, this.scenario) ?? []) {
      position -= role.count;
      if (typeof role.members === 'string' ? position < 0 : role.members.includes(node)) return role;
    }
    return undefined;
  }
}
