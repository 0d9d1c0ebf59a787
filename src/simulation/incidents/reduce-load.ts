/**
 * Reduced samples. Far from saturation, what an incident costs does not depend on the request rate: the same share of the requests fails
 * for the same time. Samples of a busy system then get a part of its load, and as large a part of its slots. A few of them are repeated
 * with the whole load, and if one disagrees, no sample is reduced.
 */

import type { Scenario } from '../../scenario/scenario.ts';
import { whyLimited } from '../../services/calls/service-limits.ts';
import { kindOf, nodesOf } from '../../services/registry.ts';
import type { Estimation, FinishedSample, Stratum } from './estimation.ts';
import { sumOf } from './sums.ts';

/** A reduced sample has at least this many requests a second, and is worth it from this factor on. */
const RATE_MIN = 50;
const SHARE_MAX = 0.25;
/** No node may be busier than this during the incident. Retries and bursts then still find free cores. */
const UTILIZATION_MAX = 0.4;
/** A whole sample may differ by this share, and by this many standard deviations of a sample. */
const AGREEMENT = { share: 0.2, deviations: 3 };

/** The share of the load that the clients allow; 1 if the scenario has too little load, or load that cannot be thinned. */
export function reducibleShare({ services, clients, repair, monitoring }: Scenario): number {
  if (whyLimited({ services, clients }) !== undefined) return 1;
  if (repair !== undefined && monitoring !== undefined) return 1;
  const rates = clients.map((client) => {
    if (client.kind === 'probe') return 0;
    if (client.kind !== 'open') return Number.NaN;
    const { arrivals } = client;
    if (arrivals.kind === 'diurnal') return (arrivals.low + arrivals.high) / 2;
    return arrivals.kind === 'poisson' || arrivals.kind === 'constant' ? arrivals.rate : Number.NaN;
  });
  const share = RATE_MIN / sumOf(rates, (rate) => rate);
  return share <= SHARE_MAX ? share : 1;
}

/** The share of the load for the samples of a class. The steady state must have been sampled. */
export function loadShareOf({ scenario, steady }: Estimation, { single, overlap }: Stratum): number {
  const combinations = single ? [[single]] : (overlap?.combinations ?? []).map(({ parts }) => parts);
  let share = reducibleShare(scenario);
  if (share === 1) return 1;
  for (const spec of scenario.services) {
    const { failures } = kindOf(spec);
    const nodes = nodesOf(spec).length;
    const touching = combinations.map((parts) => parts.filter(({ services }) => services.includes(spec.name)));
    // What hits several nodes at once is taken to hit half of them.
    const lost = Math.max(...touching.map((parts) => sumOf(parts, ({ hitsOneNode }) => (hitsOneNode ? 1 : nodes / 2))));
    const busy = Math.max(...steady.samples.map(({ runs }) => runs[0].outcome.utilization[spec.name] ?? 0));
    if ((busy * nodes) / Math.max(1, nodes - lost) > UTILIZATION_MAX) return 1;
    const isTouched = touching.some((parts) => parts.length > 0);
    share = Math.max(share, failures?.reduction?.leastShare(spec, isTouched) ?? 1);
  }
  return share <= SHARE_MAX ? share : 1;
}

/** The reduced classes that are to be checked: the costliest, and those that take a cache away from what it shields. */
export function classesToCheck(estimation: Estimation): Stratum[] {
  const { scenario, classes, headline } = estimation;
  const reduced = [...classes.values()].filter(({ single, loadShare }) => single !== undefined && loadShare < 1);
  const lossOf = (stratum: Stratum): number => stratum.count * estimation.mean(stratum, headline);
  const [costliest] = reduced.toSorted((a, b) => lossOf(b) - lossOf(a));
  const shields = scenario.services.filter((spec) => kindOf(spec).shields?.(spec, scenario).length);
  return reduced.filter(
    (stratum) => stratum === costliest || shields.some(({ name }) => stratum.single?.services.includes(name)),
  );
}

/** `whole` repeats the first sample of the class. */
export const agreesWithWhole = (estimation: Estimation, stratum: Stratum, whole: FinishedSample): boolean =>
  ['down', 'lost'].every((amount) => {
    const [reduced, exact] = [stratum.samples[0], whole].map((sample) => estimation.excess(sample, amount));
    const larger = Math.max(reduced, exact, 0);
    // Lost requests are counted, and each of a reduced sample stands for several.
    const counting = amount === 'lost' ? larger / stratum.loadShare : 0;
    const deviation = Math.sqrt(estimation.variance(stratum, amount) + counting);
    const resolution = amount === 'down' ? estimation.resolution : 0;
    return Math.abs(reduced - exact) <= AGREEMENT.share * larger + AGREEMENT.deviations * deviation + resolution;
  });
