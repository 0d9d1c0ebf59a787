/** Plays the fault schedule of one run against what the services need, and adds up the time in each failure state. */
import type { Topology } from '../../cluster/topology.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import type { FaultSpec } from '../../faults/fault.ts';
import { prepareFault } from '../../faults/prepare-fault.ts';
import { resolveGroups } from '../../faults/resolve-groups.ts';
import type { Target } from '../../faults/target.ts';
import { targetVocabularyOf } from '../../faults/target-vocabulary.ts';
import type { ServiceView } from '../../faults/world.ts';
import type { NodeId } from '../../kernel/observation.ts';
import {
  createOccurrenceDrawer,
  type DrawnOccurrence,
  type NamedStreams,
  type OccurrenceSource,
} from './draw-occurrences.ts';
import { effectOf, type FaultEffect, hasKnownEffect } from './fault-effect.ts';
import { stateNames } from './messages.ts';
import { failoverRisks, type Outage, outageOf, type WeightedCaller } from './outage-of.ts';
import type { ServiceNeeds } from './service-needs.ts';

/** Plain data: equal inputs have equal models. */
export interface ScheduleInput {
  readonly topology: Topology;
  readonly duration: Micros;
  readonly faults: readonly FaultSpec[];
  /** The machines of every service, for targets such as `each node of web`. */
  readonly hosts: readonly { readonly name: string; readonly nodes: readonly NodeId[] }[];
  readonly needs: readonly ServiceNeeds[];
  readonly callers: readonly WeightedCaller[];
  readonly repairTime?: DistributionSpec;
}

export interface PlayedSchedule {
  readonly occurrences: number;
  readonly outages: number;
  /** Microseconds by the name of the state; states that were not visited are absent. */
  readonly outageTime: ReadonlyMap<string, number>;
  readonly degradedTime: ReadonlyMap<string, number>;
  /** The effort that this took, in units of about one fault occurrence. */
  readonly work: number;
}

/** A set of active faults. Sets form a tree, so that each is judged once however often it occurs. */
interface FaultSet {
  readonly with: Map<Impact, FaultSet>;
  verdict?: SetVerdict;
}

interface SetVerdict {
  readonly outage: Outage | undefined;
  /** The names of its degraded states. A fault counts once for each of its active occurrences. */
  readonly degraded: readonly string[];
}

/** A fault on particular machines. */
interface Impact extends FaultEffect {
  /** The name of its degraded state, if the model may not know all that it does. */
  readonly degrades: string | undefined;
}

interface ActiveOccurrence {
  readonly impact: Impact;
  readonly end: Micros;
}

/** Judging a new set of faults takes about as long as this many occurrences, plus one for each machine. */
const JUDGING_WORK = 10;
/** Larger sets of faults rarely occur twice, and would fill the memory. */
const REMEMBERED_MAX = 5;

export function createScheduleModel(input: ScheduleInput): (streams: NamedStreams) => PlayedSchedule {
  const { duration, topology } = input;
  const active: ActiveOccurrence[] = [];
  const { draw, impactOf, members } = prepareFaults(input, (node) =>
    active.some(({ impact }) => impact.down.includes(node)),
  );
  const none = newSet();

  return (streams) => {
    const occurrences = draw(streams);
    const played = { occurrences: occurrences.length, outages: 0, work: members + occurrences.length };
    const outageTime = new Map<string, number>();
    const degradedTime = new Map<string, number>();
    let now = 0;
    let wasOut = false;
    const stay = (time: Micros): void => {
      const set = setOf(none, active);
      played.work += active.length - 1 + (set.verdict === undefined ? JUDGING_WORK + topology.nodes.length : 0);
      set.verdict ??= judge(active, input);
      const { outage, degraded } = set.verdict;
      if (outage !== undefined) add(outageTime, outage.state, outage.share * time);
      if (outage !== undefined && !wasOut) played.outages++;
      wasOut = outage !== undefined;
      const served = 1 - (outage?.share ?? 0);
      if (served > 0) for (const state of degraded) add(degradedTime, state, served * time);
    };
    const advance = (until: Micros): void => {
      while (active.length > 0) {
        let first = 0;
        for (let i = 1; i < active.length; i++) if (active[i].end < active[first].end) first = i;
        const next = Math.min(until, active[first].end);
        if (next > now) stay(next - now);
        now = next;
        if (active[first].end > until) return;
        if (first === active.length - 1) active.pop();
        else active.splice(first, 1);
      }
      wasOut = false;
      now = until;
    };
    for (const occurrence of occurrences) {
      advance(occurrence.start);
      const impact = impactOf(occurrence, streams);
      const isHeld =
        occurrence.end === Infinity && active.some((each) => each.impact === impact && each.end === Infinity);
      if (occurrence.end > occurrence.start && !isHeld) active.push({ impact, end: occurrence.end });
    }
    advance(duration);
    active.length = 0;
    return { ...played, outageTime, degradedTime };
  };
}

const newSet = (): FaultSet => ({ with: new Map() });

function setOf(none: FaultSet, active: readonly ActiveOccurrence[]): FaultSet {
  if (active.length > REMEMBERED_MAX) return newSet();
  let set = none;
  for (const { impact } of active) set = getOrCreate(set.with, impact, newSet);
  return set;
}

function judge(active: readonly ActiveOccurrence[], { callers, needs }: ScheduleInput): SetVerdict {
  const impacts = active.map(({ impact }) => impact);
  return {
    outage: outageOf(impacts, callers, needs),
    degraded: [...impacts.flatMap(({ degrades }) => degrades ?? []), ...failoverRisks(impacts, needs)],
  };
}

function add(times: Map<string, number>, state: string, time: number): void {
  times.set(state, (times.get(state) ?? 0) + time);
}

/** Whether a target means the same machines every time. */
const isFixed = (target: Target): boolean =>
  target.type === 'union'
    ? target.parts.every(isFixed)
    : !['leader', 'followers', 'share', 'random'].includes(target.type);

interface PreparedSchedule {
  readonly draw: (streams: NamedStreams) => DrawnOccurrence[];
  readonly impactOf: (occurrence: DrawnOccurrence, streams: NamedStreams) => Impact;
  /** The number of schedules that a run draws. */
  readonly members: number;
}

function prepareFaults(input: ScheduleInput, isDown: (node: NodeId) => boolean): PreparedSchedule {
  const { topology, hosts, needs, callers } = input;
  // Elections are not modelled: the first machine that runs stands in for the leader.
  const services = hosts.map(
    ({ name, nodes }): ServiceView => ({
      name,
      replicas: () => nodes,
      leader: () => nodes.find((node) => !isDown(node)),
    }),
  );
  const surroundings = { topology, services };
  const vocabulary = targetVocabularyOf(surroundings);
  const faults = input.faults.map((spec) => prepareFault(spec, surroundings, vocabulary));
  const isComplete = callers.every(({ target }) =>
    needs.some((service) => service.name === target && service.kind === 'store' && service.isSufficient),
  );
  const fixed = new Map<OccurrenceSource, Impact>();
  const byMachines = new Map<string, Impact>();
  const machinesOf = ({ targets }: OccurrenceSource): readonly NodeId[] =>
    resolveGroups(targets, surroundings, () => 0)[0];
  return {
    draw: createOccurrenceDrawer(faults, { ...input, machinesOf }),
    members: faults.reduce((sum, { members }) => sum + members.length, 0),
    impactOf({ source }, streams) {
      const known = fixed.get(source);
      if (known !== undefined) return known;
      const fault = faults[source.fault];
      const groups = resolveGroups(source.targets, surroundings, streams(`${source.path}/choices`));
      const impact = getOrCreate(byMachines, `${source.fault} ${groups.join('|')}`, () => ({
        ...effectOf(fault, groups, topology),
        degrades: isComplete && hasKnownEffect(fault) ? undefined : stateNames.faultActive(fault.spec.name),
      }));
      if (source.targets.every(isFixed)) fixed.set(source, impact);
      return impact;
    },
  };
}
