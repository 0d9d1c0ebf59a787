/**
 * Predicts, without a simulation, what disturbances that are active together will do: from quorums, capacities and the call graph.
 * Predictions only form the strata and steer the samples. A wrong one costs precision, since no loss is taken from it.
 */

import { getOrCreate } from '../../../../core/get-or-create.ts';
import type { Micros } from '../../../../core/time.ts';
import { neededForReadiness } from '../../../../engine/service-runtime/calls/readiness-calls.ts';
import {
  consumersOf,
  dependenciesOf,
  isMovable,
  kindOf,
  nodesOf,
  readinessCallsOf,
  successorsOf,
} from '../../../../engine/service-runtime/registry.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { DisturbanceType } from '../../fault-schedule/disturbance.ts';
import { callersOf, serviceNeeds } from '../../fault-schedule/interval-context.ts';
import { failoverRisks, outageOf } from '../../fault-schedule/outage-of.ts';

export interface PredictedOutage {
  /** The share of the requests that cannot be served, and the name of that failure state; empty if there is none. */
  readonly outage: number;
  readonly state: string;
}

/** What several disturbances do beyond what each does alone. */
export interface JointPrediction extends PredictedOutage {
  /** The most of them that use up the same redundancy. Empty if no two do. */
  readonly related: readonly DisturbanceType[];
}

const NO_OUTAGE: PredictedOutage = { outage: 0, state: '' };
/** A store that cannot fail over is down if its leader is among the failed replicas. */
const LEADER_CHANCE = 0.5;
/** A pool is expected to tolerate the loss of this share of its servers. */
const FEW_SHARE = 1 / 4;
/** Bounds the memory of a large system, whose combinations seldom occur twice. */
const REMEMBERED_MAX = 20_000;

export class Predictor {
  private readonly needs: ReturnType<typeof serviceNeeds>;
  private readonly callers: ReturnType<typeof callersOf>;
  private readonly groups: readonly ReadonlySet<string>[];
  /** By service: the machines of those whose servers are stateless. */
  private readonly poolSizes: ReadonlyMap<string, number>;
  /** By service: those that its starts need. */
  private readonly startNeeds: ReadonlyMap<string, ReadonlySet<string>>;
  /** For each service whose health checks make calls: what they need, and see `FailureModel.noticedOutages`. */
  private readonly checks: readonly { readonly needed: ReadonlySet<string>; readonly lengths: readonly Micros[] }[];
  readonly hasStartCalls: boolean;
  private readonly singles = new Map<DisturbanceType, PredictedOutage>();
  private readonly joints = new Map<string, JointPrediction>();

  constructor(scenario: Scenario) {
    const callers = [...callersOf(scenario, 'time'), ...callersOf(scenario, 'userUptime')];
    this.needs = serviceNeeds(scenario);
    // A small client's outage needs its samples as much as a large one's.
    this.callers = callers.map((caller) => ({ ...caller, weight: 1 / callers.length }));
    this.groups = redundancyGroups(scenario);
    this.startNeeds = new Map(
      scenario.services.map((spec) => [spec.name, neededForReadiness(spec, scenario.services, 'startUp')]),
    );
    this.checks = scenario.services
      .map((spec) => ({
        needed: neededForReadiness(spec, scenario.services, 'healthChecks'),
        lengths: kindOf(spec).failures?.noticedOutages?.(spec) ?? [],
      }))
      .filter(({ needed }) => needed.size > 0);
    this.hasStartCalls = [...this.startNeeds.values()].some(({ size }) => size > 0);
    this.poolSizes = new Map(
      scenario.services
        .filter(isMovable)
        .map((spec) => [spec.name, kindOf(spec).failures?.roles?.(spec, scenario)?.[0].count ?? nodesOf(spec).length]),
    );
  }

  alone(type: DisturbanceType): PredictedOutage {
    return this.singles.get(type) ?? getOrCreate(this.singles, type, () => this.outageOf([type]));
  }

  /** For a type that is usually too short for health checks to notice: how many of their thresholds a disturbance of this length exceeds. */
  thresholdsExceeded({ services, meanLength }: DisturbanceType, length: Micros): number {
    let count = 0;
    for (const { needed, lengths } of this.checks)
      if (services.some((name) => needed.has(name)))
        count += lengths.filter((each) => meanLength < each && each < length).length;
    return count;
  }

  /** Whether `blocker` may keep the servers that `type` has stopped from starting again. */
  blocksStarts(blocker: DisturbanceType, type: DisturbanceType): boolean {
    return (
      !blocker.isRoutine &&
      type.services.some((name) => blocker.services.some((other) => this.startNeeds.get(name)?.has(other)))
    );
  }

  together(types: readonly DisturbanceType[]): JointPrediction {
    if (this.joints.size > REMEMBERED_MAX) this.joints.clear();
    return getOrCreate(this.joints, types.map(({ id }) => id).join('\n'), () => {
      const related = this.relatedAmong(types);
      const mayCut = types.some(({ effect }) => effect?.cuts !== undefined);
      const joint = related.length > 0 || mayCut ? this.outageOf(types) : NO_OUTAGE;
      const added = joint.outage - Math.max(...types.map((type) => this.alone(type).outage));
      return added > 1e-9 ? { outage: added, state: joint.state, related } : { ...NO_OUTAGE, related };
    });
  }

  private outageOf(types: readonly DisturbanceType[]): PredictedOutage {
    const effects = types.flatMap(({ effect }) => effect ?? []);
    const outage = outageOf(effects, this.callers, this.needs);
    const failing = Math.min(1, ...effects.map(({ share = 1 }) => share));
    if (outage !== undefined) return { outage: outage.share * failing, state: outage.state };
    const [risk] = failoverRisks(effects, this.needs);
    return risk === undefined ? NO_OUTAGE : { outage: LEADER_CHANCE, state: risk };
  }

  private relatedAmong(types: readonly DisturbanceType[]): readonly DisturbanceType[] {
    // Delays add up along a request's path, whichever services they are in.
    const candidates = [
      ...this.groups.map((group) => types.filter(({ services }) => services.some((name) => group.has(name)))),
      types.filter(({ reach }) => reach.degrades),
    ];
    return candidates
      .filter((own) => own.length > 1 && !this.areFewOfPools(own))
      .reduce((a, b) => (severityOf(b) > severityOf(a) ? b : a), []);
  }

  private areFewOfPools(types: readonly DisturbanceType[]): boolean {
    return types.every(({ services, reach }) =>
      services.every(
        (name) => reach.machines?.[name] === 'one' && types.length <= FEW_SHARE * (this.poolSizes.get(name) ?? 0),
      ),
    );
  }
}

/** Routine changes count for less than any fault. */
export const severityOf = (types: readonly DisturbanceType[]): number =>
  types.reduce((sum, { isRoutine }) => sum + (isRoutine ? 0.01 : 1), 0);

/**
 * Sets of services of which one may fail while the others work: each service by itself; the optional calls, fallbacks and alternatives of
 * one caller; a cache with what it shields; and a queue with its consumers. Each includes the services behind its members.
 */
function redundancyGroups(scenario: Scenario): ReadonlySet<string>[] {
  const { services } = scenario;
  const withSuccessors = (names: readonly string[]): Set<string> => {
    const all = new Set(names);
    for (const name of all)
      for (const spec of services.filter((each) => each.name === name))
        for (const next of successorsOf(spec, services)) all.add(next);
    return all;
  };
  return services.flatMap((spec) => {
    const { shields, reliesOn } = kindOf(spec);
    const optional = dependenciesOf(spec).filter(
      ({ required, isFallback, choice }) => !required || isFallback || choice,
    );
    const authorizers = (scenario.security?.access ?? []).flatMap(({ service, authorizer }) =>
      service === spec.name && authorizer ? [authorizer.via] : [],
    );
    const behind = [
      ...(shields?.(spec, scenario) ?? []),
      ...(reliesOn?.(spec) ?? []),
      ...readinessCallsOf(spec).map(({ target }) => target),
      ...authorizers,
      ...consumersOf(spec, services).map(({ name }) => name),
    ];
    return [withSuccessors(behind).add(spec.name), withSuccessors(optional.map(({ target }) => target))].filter(
      ({ size }) => size > 0,
    );
  });
}
