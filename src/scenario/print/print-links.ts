/** Prints the link settings that differ from the defaults. */
import type { LinkPlan, LinkSpec } from '../../engine/cluster/topology.ts';
import { printRecord } from '../decode/record.ts';
import { LINK_KEYS, linkShape } from '../format/topology-shape.ts';
import { defaultScenario } from './default-values.ts';
import { printDistribution } from './print-distribution.ts';
import { printQuantity } from './print-quantity.ts';
import { differences, type Mapping, mapping, same, unlessEmpty, type WrittenField } from './yaml-layout.ts';

/** The table of round trips between regions, and their common jitter, are reconstructed from the links. */
const wrong = (pair: string): RangeError => new RangeError(`no table of round trips makes the link ${pair}`);

/** Microseconds there and back. */
const roundTripOf = ({ latency }: LinkSpec, pair: string): number => {
  if (latency.kind === 'constant') return 2 * latency.value;
  if (latency.kind === 'lognormal') return 2 * latency.median;
  throw wrong(pair);
};

/** Neighbouring doubles to try, since the quotient of two may be off by a rounding or two. */
const NEIGHBOURS = [0, 1, -1, 2, -2, 3, -3];

/** Lost when 1 is added to it. */
const NEGLIGIBLE = 1e-17;

/** The shortest jitter such that p99 = median · (1 + jitter), to the bit, for all of them. */
const jitterOf = (links: readonly LinkSpec[]): number | undefined => {
  const curves = links.flatMap(({ latency }) => (latency.kind === 'lognormal' ? [latency] : []));
  if (curves.length === 0) return 0;
  if (curves.length < links.length) return undefined;
  const [{ median, p99 }] = curves;
  const fits = (jitter: number): boolean => curves.every((curve) => curve.median * (1 + jitter) === curve.p99);
  const quotient = p99 / median;
  for (let digits = 1; digits <= 17; digits++) {
    const jitter = Number((quotient - 1).toPrecision(digits));
    if (jitter > 0 && fits(jitter)) return jitter;
  }
  if (quotient === 1 && fits(NEGLIGIBLE)) return NEGLIGIBLE;
  return NEIGHBOURS.map((steps) => quotient + steps * quotient * Number.EPSILON - 1).find(
    (jitter) => jitter > 0 && fits(jitter),
  );
};

/** Nothing where there is no table. RangeError on links that differ from others by more than their latency. */
const printRoundTrips = ({ regionPairs, crossRegion }: LinkPlan, regions: readonly string[]): WrittenField[] => {
  const pairs = Object.entries(regionPairs);
  if (pairs.length === 0) return [];
  for (const [pair, link] of pairs) {
    if (!same({ ...link, latency: crossRegion.latency }, crossRegion)) throw wrong(pair);
  }
  const jitter = jitterOf(Object.values(regionPairs));
  if (jitter === undefined) throw wrong(pairs[0][0]);
  const timeOf = (from: string, to: string): number | undefined => {
    const pair = `${from}→${to}`;
    return pair in regionPairs ? roundTripOf(regionPairs[pair], pair) : undefined;
  };
  const rows = regions.map((from, index): [string, ReturnType<typeof mapping>] => {
    // One direction is enough where both take as long.
    const cells = regions
      .filter((to, other) => to !== from && (other > index || timeOf(from, to) !== timeOf(to, from)))
      .map((to): [string, string | undefined] => {
        const time = timeOf(from, to);
        return [to, time === undefined ? undefined : printQuantity('duration', time)];
      });
    return [from, mapping(...cells)];
  });
  const table: WrittenField = ['round-trips', mapping(...rows.filter(([, cells]) => cells.fields.length > 0))];
  return jitter === 0 ? [table] : [table, ['round-trip-jitter', printQuantity('share', jitter)]];
};

const printLink = (link: LinkSpec, standard: LinkSpec): Mapping =>
  printRecord(linkShape('same-zone'), { ...differences(link, standard) });

/** The links within a rack if only those within a zone are given: they inherit the zone's settings. */
const taken = (zone: LinkSpec, standardZone: LinkSpec, standardRack: LinkSpec): LinkSpec => ({
  ...zone,
  latency: same(zone.latency, standardZone.latency) ? standardRack.latency : zone.latency,
});

const printSameRack = ({ sameRack, sameZone }: LinkPlan, standard: LinkPlan): Mapping | undefined => {
  if (same(sameRack, taken(sameZone, standard.sameZone, standard.sameRack))) return undefined;
  // Rack links inherit from the zone unless they have a setting of their own.
  return (
    unlessEmpty(printLink(sameRack, standard.sameRack)) ?? mapping(['latency', printDistribution(sameRack.latency)])
  );
};

const BETWEEN_NODES = ['crossRegion', 'crossZone', 'sameZone', 'sameRack'] as const;

/** The settings that go directly under `links`: no class has its default, and the widest shares its value with another. */
function commonSettings(links: LinkPlan, standard: LinkPlan): Partial<LinkSpec> {
  const keys = LINK_KEYS.filter(
    (key) =>
      BETWEEN_NODES.every((name) => !same(links[name][key], standard[name][key])) &&
      BETWEEN_NODES.slice(1).some((name) => same(links[name][key], links.crossRegion[key])),
  );
  return Object.fromEntries(keys.map((key) => [key, links.crossRegion[key]]));
}

/** `regions` in the order of the topology. RangeError on links that no file can describe. */
export const printLinks = (links: LinkPlan, regions: readonly string[]): Mapping => {
  const defaults = defaultScenario().topology.links;
  const common = commonSettings(links, defaults);
  const standard = { ...defaults };
  for (const name of BETWEEN_NODES) standard[name] = { ...defaults[name], ...common };
  return mapping(
    ...printRecord(linkShape('same-zone'), common).fields,
    ['same-node', unlessEmpty(printLink(links.sameNode, standard.sameNode))],
    ['same-rack', printSameRack(links, standard)],
    ['same-zone', unlessEmpty(printLink(links.sameZone, standard.sameZone))],
    ['cross-zone', unlessEmpty(printLink(links.crossZone, standard.crossZone))],
    ['cross-region', unlessEmpty(printLink(links.crossRegion, standard.crossRegion))],
    ...printRoundTrips(links, regions),
  );
};
