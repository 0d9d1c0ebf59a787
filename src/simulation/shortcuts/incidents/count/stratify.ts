/** Sorts incidents and overlaps into strata: by what they hit, by their predicted outage, by their length and by the load that they meet. */

import { getOrCreate } from '../../../../core/get-or-create.ts';
import { MINUTE, type Micros, SECOND } from '../../../../core/time.ts';
import { kindOf, nodesOf } from '../../../../engine/service-runtime/registry.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import {
  type Disturbance,
  type DisturbanceType,
  FIXED_TIMES,
  failsAtRandom,
} from '../../fault-schedule/disturbance.ts';
import { names } from '../messages.ts';
import { sumOf } from '../sums.ts';
import { endOf, type ScheduledIncident } from './episodes.ts';
import type { LoadLevels } from './load-levels.ts';
import { type JointPrediction, Predictor, severityOf } from './predict.ts';
import type { RecoveryTimes } from './recovery-times.ts';

export interface StratumLabel {
  /** The same in all variants of a comparison. */
  readonly key: string;
  /** The class of incidents to which it belongs, as the result shows it. */
  readonly name: string;
  /** Strata of one sort are expected to cost about the same, like the crashes in two pools of one size. */
  readonly sort: string;
  /** 0 for steady time, 1 for an incident, and more for an overlap of that many. */
  readonly order: number;
  /** For an overlap: nothing suggests that its incidents affect each other. */
  readonly isPooled?: boolean;
  /** For an incident at a set time: the share of the callers that cannot be served while it lasts. Absent: none. */
  readonly certainOutage?: number;
}

export interface StratumPlacement {
  readonly label: StratumLabel;
  /** A positive guess at its loss. Its chance of being simulated is in proportion to this. */
  readonly size: number;
  /** For an incident: until its cause ends. For an overlap: from its second incident until it is over, which is all the time that it can change. */
  readonly length: Micros;
  /** For an overlap: the time in which several incidents matter. */
  readonly shared: Micros;
  /** For an overlap: the predicted time of outage that it adds. */
  readonly outage: Micros;
}

/** Incidents that are longer than these multiples of their mean have strata of their own. */
const LONG = [3, 20];
/** Overlaps of more incidents share their strata. */
const ORDER_MAX = 6;
/** An incident with more types of disturbances is named by their nouns. */
const NAMES_MAX = 3;

/**
 * The size of an incident is its length plus a part for its start, in units of its mean length. An outage loses in proportion to its
 * length, so that part is small. Other incidents may lose only at their start, so it is as large as the rest. Sizes only decide which
 * members of a stratum are simulated: a poor one adds variance and no bias.
 */
const OF_START = { outage: 1 / 4, other: 1 };
/** The size of an overlap is the time in which its incidents meet. That can be 0, so a minute and this share of its length are added. */
const OF_LENGTH = 1 / 10;
/** Recovery times are upper bounds. A predicted outage is expected to last for this share of them. */
const OF_RECOVERY = 1 / 4;

/** What distinguishes incidents of one type. */
interface Circumstances {
  /** The number of the multiples in `LONG`, and of the thresholds of health checks, that it exceeds. */
  readonly long: number;
  readonly isFirst: boolean;
  readonly isHigh: boolean;
}

/** A different small number for each, since it is an index. */
const codeOf = ({ long, isFirst, isHigh }: Circumstances): number =>
  (long << 2) | (Number(isFirst) << 1) | Number(isHigh);

/** A moment with a predicted outage is worse than any without. Otherwise, the one that uses up more redundancy is. */
const isWorse = (a: JointPrediction, b: JointPrediction): boolean =>
  (a.outage - b.outage || severityOf(a.related) - severityOf(b.related)) > 0;

const distinct = (texts: readonly string[]): string[] => [...new Set(texts)].sort();

export class Stratifier {
  private readonly levels: LoadLevels;
  private readonly times: RecoveryTimes;
  private readonly predictor: Predictor;
  private readonly sorts: ReadonlyMap<string, string>;
  /** By type, and then by circumstances. Most incidents are one disturbance, and there may be millions. */
  private readonly labels = new Map<DisturbanceType, StratumLabel[]>();

  constructor(scenario: Scenario, levels: LoadLevels, times: RecoveryTimes) {
    this.levels = levels;
    this.times = times;
    this.predictor = new Predictor(scenario);
    this.sorts = new Map(
      scenario.services.map((spec) => [
        spec.name,
        `${kindOf(spec).label?.(spec) ?? spec.kind} ${nodesOf(spec).length}`,
      ]),
    );
  }

  /** `isFirst`: no earlier disturbance of its run has the type of its first one. A leader may be hit only then, and stay away afterwards. */
  incident(incident: ScheduledIncident, isFirst: boolean): StratumPlacement {
    const [{ type, start }] = incident;
    const end = endOf(incident);
    const isHigh = this.levels.isHigh(start, end);
    const isRoutine = incident.every((each) => each.type.isRoutine);
    let size = 0;
    let long = 0;
    for (const each of incident) {
      const { meanLength } = each.type;
      const length = each.end - each.start;
      while (long < LONG.length && each.type.length === 'set' && length > LONG[long] * meanLength) long++;
      if (isRoutine || !each.type.isRoutine)
        size +=
          SECOND + length + meanLength * OF_START[this.predictor.alone(each.type).outage > 0 ? 'outage' : 'other'];
    }
    long += this.predictor.thresholdsExceeded(type, incident[0].end - start);
    const circumstances = codeOf({ long, isFirst: isFirst && Boolean(type.reach.favours?.length), isHigh });
    const known = incident.every((each) => each.type === type)
      ? getOrCreate(this.labels, type, (): StratumLabel[] => [])
      : undefined;
    if (known !== undefined) known[circumstances] ??= this.labelOfOne(type, circumstances);
    return {
      label: known?.[circumstances] ?? this.labelOfSeveral(incident, circumstances),
      size,
      length: end - start,
      shared: 0,
      outage: 0,
    };
  }

  /** For an episode of several incidents. `disturbances`: all of theirs, in order. */
  overlap(incidents: readonly ScheduledIncident[], disturbances: readonly Disturbance[]): StratumPlacement {
    const owners = new Map(incidents.flatMap((incident) => incident.map((each) => [each, incident] as const)));
    const { worst, outage, at } = this.worstMoment(disturbances, (a, b) => owners.get(a) !== owners.get(b));
    const shared = this.sharedTime(incidents);
    const length = this.overAt(disturbances) - incidents[1][0].start;
    const size = MINUTE + OF_LENGTH * length + (outage > 0 ? outage : shared);
    if (worst === undefined || (worst.related.length === 0 && worst.outage === 0)) {
      const order = Math.min(ORDER_MAX, incidents.length);
      const name = worst === undefined ? names.inSuccession(order) : names.unrelated(order);
      // Incidents that share a repair budget affect each other, even if they hit unrelated services.
      const repaired = disturbances.filter(({ type }) => this.times.of(type).memory > this.times.of(type).recovery);
      // So do partial outages, which use up the same retries.
      const partial = incidents.filter((incident) => incident.some(failsAtRandom));
      const isPooled = repaired.length < 2 && partial.length < 2;
      return { label: { key: `${name} ${isPooled}`, name, sort: name, order, isPooled }, size, length, shared, outage };
    }
    const parts = worst.related.slice(0, ORDER_MAX);
    const name =
      parts.length > 0 ? names.overlap(parts.map((type) => type.name).sort()) : names.jointOutage(worst.state);
    const key = [
      name,
      worst.state,
      this.levels.isHigh(at, at),
      ...distinct(parts.map(({ variant = '' }) => variant)),
    ].join('|');
    return {
      label: { key, name, sort: name + worst.state, order: Math.max(2, parts.length) },
      size,
      length,
      shared,
      outage,
    };
  }

  private labelOfOne(type: DisturbanceType, circumstances: number): StratumLabel {
    const { nameByRole: name = type.name, variant = '', pattern, services } = type;
    const { state, outage } = this.predictor.alone(type);
    const sort = pattern === undefined ? name : `${pattern}|${this.sorts.get(services[0])}`;
    const certain = type.family === FIXED_TIMES && outage > 0 && { certainOutage: outage };
    return { key: [name, variant, state, circumstances].join('|'), name, sort, order: 1, ...certain };
  }

  private labelOfSeveral(incident: ScheduledIncident, circumstances: number): StratumLabel {
    const types = incident.map(({ type }) => type);
    const harmful = incident.filter(({ type }) => !type.isRoutine);
    const all = distinct(types.map((type) => type.name));
    const name = names.together(
      all.length <= NAMES_MAX ? all : distinct(types.map(({ noun }) => noun)),
      all.length === 1 || all.length > NAMES_MAX,
    );
    const { worst } = this.worstMoment(harmful, () => true);
    const hasOutage = harmful.some(({ type }) => this.predictor.alone(type).outage > 0);
    const related = distinct((worst?.related ?? []).map((type) => type.name)).slice(0, NAMES_MAX);
    return { key: [name, hasOutage, worst?.state ?? '', related, circumstances].join('|'), name, sort: name, order: 1 };
  }

  /** Looks at each start of a disturbance at which the system has not recovered from another one that `counts`. */
  private worstMoment(
    disturbances: readonly Disturbance[],
    counts: (a: Disturbance, b: Disturbance) => boolean,
  ): { readonly worst: JointPrediction | undefined; readonly at: Micros; readonly outage: Micros } {
    const delayed = this.predictor.hasStartCalls ? this.delayedEnds(disturbances) : undefined;
    const recoveredAt = (each: Disturbance): Micros =>
      (delayed?.get(each) ?? each.end) + this.times.of(each.type).recovery;
    let active: Disturbance[] = [];
    let worst: JointPrediction | undefined;
    let at = 0;
    let outage = 0;
    for (const next of disturbances) {
      active = [...active.filter((each) => recoveredAt(each) > next.start), next];
      if (!active.some((each) => each !== next && counts(each, next))) continue;
      const joint = this.predictor.together([...new Set(active.map(({ type }) => type))]);
      // A second disturbance of the same target ends the recovery from the first, or falls into it.
      const isRepeated = active.some((each) => each !== next && each.type === next.type);
      const predicted =
        isRepeated && joint.related.length === 0 ? { ...joint, related: [next.type, next.type] } : joint;
      const parts = active.filter(({ type }) => joint.related.length === 0 || joint.related.includes(type));
      const until = Math.min(
        ...parts.map((each) => (delayed?.get(each) ?? each.end) + OF_RECOVERY * this.times.of(each.type).recovery),
      );
      outage += joint.outage * Math.max(SECOND, until - next.start);
      if (worst === undefined || isWorse(predicted, worst)) {
        worst = predicted;
        at = next.start;
      }
    }
    return { worst, at, outage };
  }

  /** A server that cannot start stays down until its dependency is back, so short faults add up during an outage of that. */
  private delayedEnds(disturbances: readonly Disturbance[]): Map<Disturbance, Micros> {
    const endOfOne = ({ type, end }: Disturbance): Micros =>
      disturbances.reduce(
        (until, other) =>
          other.start <= until && other.end > until && this.predictor.blocksStarts(other.type, type)
            ? other.end
            : until,
        end,
      );
    return new Map(disturbances.map((each) => [each, endOfOne(each)]));
  }

  private overAt(disturbances: readonly Disturbance[]): Micros {
    return disturbances.reduce((last, { type, end }) => Math.max(last, end + this.times.of(type).memory), 0);
  }

  /** The time for which an incident is active, or the system recovers from it, while an earlier one matters. */
  private sharedTime(incidents: readonly ScheduledIncident[]): Micros {
    let earlier = 0;
    return sumOf(incidents, (incident) => {
      const until = this.overAt(incident);
      const shared = Math.max(0, Math.min(earlier, until) - incident[0].start);
      earlier = Math.max(earlier, until);
      return shared;
    });
  }
}
