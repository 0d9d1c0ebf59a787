/**
 * Reduced samples. Far from saturation, what an incident costs does not depend on the request rate: the same share of the requests fails
 * for the same time. Samples of a busy system then get a part of its load, and each kind shrinks its service to match. The onsets of a few
 * incidents are repeated with the whole system, and if one disagrees in either direction, the reduction is given up.
 */

import { whyLimited } from '../../../engine/service-runtime/calls/service-limits.ts';
import type { Involvement, ServiceStrain } from '../../../engine/service-runtime/failure-model.ts';
import { dependenciesOf, kindOf } from '../../../engine/service-runtime/registry.ts';
import { hedgeMemory } from '../../../scenario/memory/hedge-memory.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { DisturbanceType } from '../fault-schedule/disturbance.ts';
import type { SampleOutcome } from './run-sample.ts';
import { sumOf } from './sums.ts';

/** A reduced sample has at least this many requests a second. */
const RATE_MIN = 50;
/** No client is thinned to fewer requests a second. */
const CLIENT_RATE_MIN = 0.5;
/** A reduction to a larger share is not worth its check. */
const SHARE_MAX = 0.25;
/** No server may be busier than this during the incident: if its service loses few machines, and if it loses more. */
const UTILIZATION_MAX = { few: 0.1, afterFew: 0.7, afterMore: 0.4 };
/** The whole system may differ by this share, and by chance. The keys of a cache are spread unevenly, and a reduced one has others. */
const AGREEMENT = { share: 0.25, ofCaches: 0.5, deviations: 3 };

/** The share of the load that the clients allow; 1 if the scenario has too little load, or load that cannot be thinned. */
export function reducibleShare(scenario: Scenario): number {
  const { clients, repair, monitoring } = scenario;
  if (whyLimited(scenario) !== undefined || hedgeMemory(scenario) > 0) return 1;
  if (repair !== undefined && monitoring !== undefined) return 1;
  const rates = clients.map((client) => {
    if (client.kind === 'probe') return 0;
    if (client.kind !== 'open') return Number.NaN;
    const { arrivals } = client;
    if (arrivals.kind === 'diurnal') return (arrivals.low + arrivals.high) / 2;
    return arrivals.kind === 'poisson' || arrivals.kind === 'constant' ? arrivals.rate : Number.NaN;
  });
  const share = Math.max(
    RATE_MIN / sumOf(rates, (rate) => rate),
    ...rates.filter((rate) => rate > 0).map((rate) => CLIENT_RATE_MIN / rate),
  );
  return share <= SHARE_MAX ? share : 1;
}

/** By service. */
export function involvementsIn(
  { services }: Scenario,
  parts: readonly DisturbanceType[],
): (name: string) => Involvement {
  const disturbed = new Set(parts.flatMap((part) => part.services));
  const awaiting = new Map<string, string[]>();
  for (let known = -1; known < awaiting.size; ) {
    known = awaiting.size;
    for (const spec of services) {
      const awaited = dependenciesOf(spec)
        .map(({ target }) => target)
        .filter((target) => disturbed.has(target) || awaiting.has(target));
      if (awaited.length > 0) awaiting.set(spec.name, awaited);
    }
  }
  const mayLookDown = parts.some(({ reach }) => reach.cutsOff || reach.degrades);
  return (name) => ({
    isDisturbed: disturbed.has(name),
    awaitsDisturbed: awaiting.has(name),
    awaited: awaiting.get(name) ?? [],
    mayLookDown,
  });
}

/** By service. `steady`: the first samples of steady time. */
export function strainsOf(
  scenario: Scenario,
  steady: readonly SampleOutcome[],
  parts: readonly DisturbanceType[],
): ServiceStrain[] {
  return scenario.services.map(({ name }) => {
    const own = parts.filter(({ services }) => services.includes(name));
    const strains = steady.map(({ utilization }): ServiceStrain => {
      const { busy = 0, servers = 1 } = utilization[name] ?? {};
      const lost = sumOf(own, ({ reach }) => {
        const machines = reach.machines?.[name] ?? 'one';
        return machines === 'one' ? 1 / servers : machines;
      });
      return { lost, utilization: lost < 1 ? busy / Math.max(1 - lost, 1 / servers) : busy };
    });
    return strains.reduce((a, b) => (b.utilization > a.utilization ? b : a));
  });
}

/** The share of the load for a sample of these incidents. */
export function loadShareOf(
  scenario: Scenario,
  steady: readonly SampleOutcome[],
  parts: readonly DisturbanceType[],
): number {
  if (reducibleShare(scenario) === 1 || parts.some(({ reach }) => reach.degrades)) return 1;
  const { few, afterFew, afterMore } = UTILIZATION_MAX;
  const strains = strainsOf(scenario, steady, parts);
  if (strains.some(({ lost, utilization }) => utilization > (lost <= few ? afterFew : afterMore))) return 1;
  const involvementOf = involvementsIn(scenario, parts);
  const share = Math.max(
    reducibleShare(scenario),
    ...scenario.services.map(
      (spec, i) =>
        kindOf(spec).failures?.reduction?.leastShare(spec, involvementOf(spec.name), scenario, strains[i]) ?? 1,
    ),
  );
  return share <= SHARE_MAX ? share : 1;
}

export const hitsCache = (scenario: Scenario, { services }: DisturbanceType): boolean =>
  scenario.services.some((spec) => services.includes(spec.name) && kindOf(spec).shields?.(spec, scenario).length);

/** Compares the same onset in a reduced sample and in the whole system. `units`: what one failure of the reduced one stands for. */
export function agreeInOnset(
  scenario: Scenario,
  type: DisturbanceType,
  [reduced, whole]: readonly SampleOutcome[],
  units: { readonly down: number; readonly lost: number },
): boolean {
  const share = hitsCache(scenario, type) ? AGREEMENT.ofCaches : AGREEMENT.share;
  return (['down', 'lost'] as const).every((amount) => {
    const a = reduced.amounts[amount] ?? 0;
    const b = whole.amounts[amount] ?? 0;
    const larger = Math.max(a, b);
    return Math.abs(a - b) <= share * larger + AGREEMENT.deviations * Math.sqrt(larger * units[amount]);
  });
}
