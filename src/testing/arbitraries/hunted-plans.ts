/** Runs as `fivenines hunt` draws them: swarms of features, motifs of trouble, healing, all within what a protocol bears. */

import * as fc from 'fast-check';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { nextVersionsOf } from '../../algorithms/consensus/versions/lineage.ts';
import type { ParameterValues, Range } from '../../core/parameters.ts';
import { faultKinds } from '../../faults/registry.ts';
import { withShrinker } from '../../hunt/arbitraries/with-shrinker.ts';
import { discoverMessageKinds } from '../../hunt/discover-message-kinds.ts';
import { drawPlan } from '../../hunt/draw-plan.ts';
import type { HuntSpace } from '../../hunt/hunt-space.ts';
import { type StoreAlgorithm, withAlgorithm } from '../../hunt/hunted-algorithm.ts';
import type { Plan } from '../../hunt/plan.ts';
import { comparePlans } from '../../hunt/shrink/plan-cost.ts';
import { preservesFaultModel, withAdjustedLivenessBound } from '../../hunt/shrink/preserves-fault-model.ts';
import { everySimplerPlan } from '../../hunt/shrink/simpler-plans.ts';
import { requireConfiguration, requireKnown } from '../require-known.ts';
import { whileKnown } from './plans.ts';

export interface HuntedPlanOptions {
  /**
   * `within` (default): no more trouble than a consensus protocol bears, and it must get going again once that is over.
   * `beyond`: disks that lie, rot or are replaced as well; a correct protocol may break its promises then.
   */
  readonly budget?: 'within' | 'beyond';
  /** How many replicas vote at the start. Default 1 to 7. */
  readonly voters?: Range;
  /** Replicas outside the first membership, at most. Default 2. */
  readonly spares?: number;
  /** Whether the operator changes the membership and hands over leadership. Default true. */
  readonly orders?: boolean;
  /**
   * Name of the next version of the protocol: machines are brought to it and back in every run. Both must be registered, see
   * `registerConsensus`. Default: there is no upgrade.
   */
  readonly upgrade?: string;
  /**
   * Of faults, those that may occur; names from `fivenines list faults`. Default all, but `clock-drift` only up to the bound
   * that an option of type `ppm` says. Named here, clocks drift by up to 10 % where there is no such option.
   */
  readonly faults?: readonly string[];
  /**
   * Options of the protocol that every run has, durations in microseconds. Others are drawn where their descriptors say
   * `swarm`. When a write is due after the healing follows from `electionTimeout`, or else from the longest `duration-range`.
   */
  readonly configuration?: ParameterValues;
}

const SEEDS = 0xffff_ffff;
const ANY_SIZE: Range = { min: 1, max: 7 };
/** Parts per million, as much as the fault can do: what is asked for should show. */
const ASKED_DRIFT = 100_000;
/** Plans of the wanted size are looked for among so many. */
const ATTEMPTS = 2000;

/**
 * RangeError for options that name nothing, and, when it draws, if there is no plan of the wanted size. Shrinks as `plans`
 * do, within what is borne.
 */
export function huntedPlans(protocol: StoreAlgorithm, options: HuntedPlanOptions = {}): fc.Arbitrary<Plan> {
  const { voters = ANY_SIZE, spares = Number.POSITIVE_INFINITY, faults = [], configuration = {} } = options;
  for (const kind of faults) requireKnown('faults', 'fault', kind, [...faultKinds.keys()]);
  requireConfiguration(protocol, configuration);
  const space = spaceOf(protocol, options);
  const admitted = admittedBy(options);
  const draw = (first: number): Plan => {
    for (let seed = first; seed < first + ATTEMPTS; seed++) {
      const plan = restricted(drawPlan(space(), seed), options);
      if (admitted(plan)) return plan;
    }
    throw new RangeError(`no plan with ${voters.min} to ${voters.max} voters and at most ${spares} spares is drawn`);
  };
  const drawn = fc.noBias(fc.nat(SEEDS)).map(draw);
  const shrinking = withShrinker<Plan>(drawn, {
    accepts: (value): value is Plan =>
      typeof value === 'object' && value !== null && 'protocol' in value && value.protocol === protocol.name,
    *simpler(plan) {
      for (const proposed of everySimplerPlan(plan)) {
        const owed = proposed.healing !== undefined;
        const candidate = owed ? withAdjustedLivenessBound(proposed, plan) : proposed;
        if (admitted(candidate) && preservesFaultModel(candidate, plan, owed) && comparePlans(candidate, plan) < 0)
          yield candidate;
      }
    },
  });
  return whileKnown(protocol, shrinking);
}

/** What the protocol sends is learned when the first plan is drawn. */
function spaceOf(protocol: StoreAlgorithm, options: HuntedPlanOptions): () => HuntSpace {
  const { budget = 'within', configuration = {}, faults = [] } = options;
  const drifting = faults.some((kind) => faultKinds.get(kind)?.strains?.what === 'clock')
    ? { driftBound: ASKED_DRIFT }
    : {};
  const upgrade = upgradeTo(options.upgrade, protocol);
  const bare = {
    protocol: protocol.name,
    options: configuration,
    beyond: budget === 'beyond',
    ...drifting,
    ...upgrade,
  };
  let space: HuntSpace | undefined;
  return () => {
    space ??= { ...bare, ...withAlgorithm(protocol, () => discoverMessageKinds(bare)) };
    return space;
  };
}

function upgradeTo(version: string | undefined, { name }: StoreAlgorithm): Pick<HuntSpace, 'upgrade'> {
  if (version === undefined) return {};
  requireKnown('upgrade', `next version of ${name}`, version, nextVersionsOf(name, consensusProtocols));
  return { upgrade: [name, version] };
}

/** Leaving something out asks no more of a protocol. The healing that stands among the faults stays. */
function restricted(plan: Plan, { orders = true, faults }: HuntedPlanOptions): Plan {
  const kept =
    faults === undefined ? plan.faults : plan.faults.filter(({ kind }) => [...faults, 'heal'].includes(kind));
  return { ...plan, faults: kept, orders: orders ? plan.orders : [] };
}

/** Faults that drawing and shrinking put in place of chance and of many. */
const ALWAYS = ['heal'];

/** Whether a plan is one that the options of a check ask for: shrinking must not leave them. */
export function admittedBy(options: HuntedPlanOptions): (plan: Plan) => boolean {
  const { voters, spares = Number.POSITIVE_INFINITY, faults, configuration = {}, orders = true } = options;
  const kinds = faults === undefined ? undefined : new Set([...ALWAYS, ...faults]);
  const fixed = Object.entries(configuration).map(([name, value]) => [name, JSON.stringify(value)]);
  return (plan) =>
    (voters === undefined || (plan.voters >= voters.min && plan.voters <= voters.max)) &&
    plan.spares <= spares &&
    (orders || plan.orders.length === 0) &&
    plan.faults.every(({ kind }) => kinds?.has(kind) ?? true) &&
    fixed.every(([name, value]) => JSON.stringify(plan.options[name]) === value);
}
