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
import { createStrikeDrawer, type DrawnStrike, type NamedStreams, type StrikeSource } from './draw-strikes.ts';
import { effectOf, type FaultEffect, hasKnownEffect } from './fault-effect.ts';
import { stateNames } from './messages.ts';
import { type Outage, outageOf, type WeightedCaller } from './outage-of.ts';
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
  readonly strikes: number;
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
  verdict?: { readonly outage: Outage | undefined };
}

/** A fault on particular machines. */
interface Impact extends FaultEffect {
  /** The name of its degraded state, if the model may not know all that it does. */
  readonly degrades: string | undefined;
}

interface ActiveStrike {
  readonly impact: Impact;
  readonly end: Micros;
}

/** Judging a new set of faults takes about as long as this many occurrences, plus one for each machine. */
const JUDGING_WORK = 10;
/** Larger sets of faults rarely occur twice, and would fill the memory. */
const REMEMBERED_MAX = 5;

export function createScheduleModel(input: ScheduleInput): (streams: NamedStreams) => PlayedSchedule {
  const { duration, callers, needs, topology } = input;
  const active: ActiveStrike[] = [];
  const { draw, impactOf, members } = prepareFaults(input, (node) =>
    active.some(({ impact }) => impact.down.includes(node)),
  );
  const none: FaultSet = { with: new Map() };
  const newSet = (): FaultSet => ({ with: new Map() });
  const effects = (): FaultEffect[] => active.map(({ impact }) => impact);
  const judge = (): NonNullable<FaultSet['verdict']> => ({ outage: outageOf(effects(), callers, needs) });

  return (streams) => {
    const strikes = draw(streams);
    const played = { strikes: strikes.length, outages: 0, work: members + strikes.length };
    const outageTime = new Map<string, number>();
    const degradedTime = new Map<string, number>();
    let now = 0;
    let wasOut = false;
    const stay = (time: Micros): void => {
      let set = active.length > REMEMBERED_MAX ? newSet() : none;
      if (set === none) for (const { impact } of active) set = getOrCreate(set.with, impact, newSet);
      played.work += active.length - 1;
      if (set.verdict === undefined) {
        set.verdict = judge();
        played.work += JUDGING_WORK + topology.nodes.length;
      }
      const { outage } = set.verdict;
      if (outage !== undefined) add(outageTime, outage.state, outage.share * time);
      if (outage !== undefined && !wasOut) played.outages++;
      wasOut = outage !== undefined;
      const served = 1 - (outage?.share ?? 0);
      if (served <= 0) return;
      for (const { impact } of active)
        if (impact.degrades !== undefined) add(degradedTime, impact.degrades, served * time);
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
    for (const strike of strikes) {
      advance(strike.start);
      const impact = impactOf(strike, streams);
      const isHeld = strike.end === Infinity && active.some((each) => each.impact === impact && each.end === Infinity);
      if (strike.end > strike.start && !isHeld) active.push({ impact, end: strike.end });
    }
    advance(duration);
    active.length = 0;
    return { ...played, outageTime, degradedTime };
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
  readonly draw: (streams: NamedStreams) => DrawnStrike[];
  readonly impactOf: (strike: DrawnStrike, streams: NamedStreams) => Impact;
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
  const fixed = new Map<StrikeSource, Impact>();
  const byMachines = new Map<string, Impact>();
  const struckBy = ({ targets }: StrikeSource): readonly NodeId[] => resolveGroups(targets, surroundings, () => 0)[0];
  return {
    draw: createStrikeDrawer(faults, { ...input, struckBy }),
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
