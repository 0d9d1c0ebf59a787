/** Links with every default filled in, and a link per pair of regions that the table of round trips names. */

import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { nearestName } from '../../core/nearest-name.ts';
import type { LinkPlan, LinkSpec } from '../../engine/cluster/topology.ts';
import { CLOUD_NAMES, CLOUD_SOURCE, CLOUDS, type CloudName, cloudRoundTrip, isMeasured } from '../cloud-round-trips.ts';
import { randomDuration } from '../decode/random-quantity.ts';
import { decodeDefault } from '../decode/record.ts';
import type { Located } from '../decode/shape.ts';
import { LATENCY_DEFAULTS } from '../defaults.ts';
import type { LinkDraft, LinksDraft } from '../format/topology-shape.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';
import { nodeAt } from '../yaml/paths.ts';
import { keyIn, type TreeNode } from '../yaml/tree.ts';

type LinkClass = keyof typeof LATENCY_DEFAULTS;

const standardLatency = new Map(
  Object.entries(LATENCY_DEFAULTS).map(([name, { text }]) => [name, decodeDefault(randomDuration, text)]),
);

const latencyOf = (name: LinkClass): DistributionSpec => standardLatency.get(name)!().value;

/** `all`: the settings directly under `links`. */
const link = (name: LinkClass, draft: LinkDraft | undefined, all?: LinkDraft): LinkSpec => ({
  latency: draft?.latency ?? all?.latency ?? latencyOf(name),
  loss: draft?.loss ?? all?.loss ?? 0,
  duplicate: draft?.duplicate ?? all?.duplicate ?? 0,
  reorder: draft?.reorder ?? all?.reorder ?? 0,
  bandwidth: draft?.bandwidth ?? all?.bandwidth ?? Number.POSITIVE_INFINITY,
});

/**
 * The one-way latency: half the round trip. With jitter it is lognormal, and `jitter` sets how far its 99th percentile
 * lies above the median.
 */
const oneWay = (roundTrip: number, jitter: number): DistributionSpec =>
  jitter === 0
    ? { kind: 'constant', value: roundTrip / 2 }
    : { kind: 'lognormal', median: roundTrip / 2, p99: (roundTrip / 2) * (1 + jitter) };

type RoundTrips = NonNullable<LinksDraft['round-trips']>;

const readTable = (
  table: Exclude<RoundTrips, Located<CloudName>>,
  regions: readonly string[],
  reporter: Reporter,
): Map<string, number> => {
  const times = new Map<string, number>();
  const check = (name: string, at: TreeNode): boolean => {
    if (regions.includes(name)) return true;
    reporter.report(at, messages.unknownReference('region', name, nearestName(name, regions), regions));
    return false;
  };
  for (const row of table) {
    if (!check(row.name, row.key)) continue;
    for (const { name, key, value } of row.value ?? []) {
      if (!check(name, key)) continue;
      if (name === row.name) reporter.report(key, messages.sameRegion(name));
      else if (value !== undefined) times.set(`${row.name}→${name}`, value);
    }
  }
  return times;
};

function readCloud(
  { value: cloud, node }: Located<CloudName>,
  regions: readonly string[],
  reporter: Reporter,
): Map<string, number> {
  const known = CLOUDS[cloud].regions;
  const measured = regions.filter((region) => isMeasured(cloud, region));
  if (measured.length < 2 && regions.length > 1) reporter.report(node, messages.noMeasuredRegions(cloud, known));
  else if (regions.length > 1) {
    for (const region of regions.filter((each) => !measured.includes(each)))
      reporter.warn(node, messages.unmeasuredRegion(region, cloud, nearestName(region, known)));
  }
  return new Map(measured.flatMap((from) => measured.map((to) => [`${from}→${to}`, cloudRoundTrip(cloud, from, to)])));
}

/** The names of regions at AWS and Google Cloud, such as `il-central-1` and `me-west1`, and most of those at Azure, such as `eastus2`. */
const CLOUD_REGIONS = [
  /^[a-z]+-(?:gov-)?(?:north|south|east|west|central)(?:east|west)?-?\d{1,2}$/,
  /^(?:north|south|east|west|central)+(?:us|europe|asia|india)\d?$/,
  /^(?:uk|japan|korea|canada|brazil|australia|france|germany|sweden|norway|switzerland)(?:north|south|east|west|central)+$/,
];

/** Real names suggest real distances, which the default latency does not have. `at`: the place of the regions in the file. */
function warnOfSameDistance(regions: readonly string[], at: Span, reporter: Reporter): void {
  const real = regions.filter((region) => CLOUD_REGIONS.some((form) => form.test(region)));
  if (real.length < 2) return;
  const cloud = CLOUD_NAMES.find((each) => real.filter((region) => isMeasured(each, region)).length > 1);
  reporter.warn(at, messages.sameDistance(cloud && { cloud, date: CLOUDS[cloud].date, source: CLOUD_SOURCE }));
}

/** More regions than any provider has; every pair of them gets a link of its own. */
const REGIONS_MAX = 1_000;

const regionPairs = (
  draft: LinksDraft,
  regions: readonly string[],
  crossRegion: LinkSpec,
  reporter: Reporter,
): Record<string, LinkSpec> => {
  const pairs: Record<string, LinkSpec> = {};
  const table = draft['round-trips'];
  if (table === undefined) return pairs;
  const isCloud = 'value' in table;
  const at = isCloud ? table.node : table[0]?.key;
  if (regions.length > REGIONS_MAX) {
    if (at !== undefined) reporter.report(at, messages.tooManyRegions(regions.length, REGIONS_MAX));
    return pairs;
  }
  const times = isCloud ? readCloud(table, regions, reporter) : readTable(table, regions, reporter);
  for (const from of regions) {
    for (const to of regions) {
      if (from === to) continue;
      const time = times.get(`${from}→${to}`) ?? times.get(`${to}→${from}`);
      if (time !== undefined)
        pairs[`${from}→${to}`] = { ...crossRegion, latency: oneWay(time, draft['round-trip-jitter']) };
      else if (from < to && !isCloud && at !== undefined) reporter.warn(at, messages.roundTripMissing(from, to));
    }
  }
  return pairs;
};

/** Links between nodes of one rack are those within its zone, unless given. */
export const compileLinks = (
  draft: LinksDraft | undefined,
  regions: readonly string[],
  topology: TreeNode,
  reporter: Reporter,
): LinkPlan => {
  const statesDistance = [['round-trips'], ['latency'], ['cross-region', 'latency']].some((path) =>
    nodeAt(topology, ['links', ...path]),
  );
  if (!statesDistance) warnOfSameDistance(regions, keyIn(topology, 'regions') ?? topology, reporter);
  const crossRegion = link('cross-region', draft?.['cross-region'], draft);
  return {
    sameNode: link('same-node', draft?.['same-node']),
    sameRack: link('same-rack', draft?.['same-rack'] ?? draft?.['same-zone'], draft),
    sameZone: link('same-zone', draft?.['same-zone'], draft),
    crossZone: link('cross-zone', draft?.['cross-zone'], draft),
    crossRegion,
    regionPairs: draft === undefined ? {} : regionPairs(draft, regions, crossRegion, reporter),
  };
};
