/** `topology`: machines, where they stand, and the links between them. */

import { parseDuration } from '../../core/units/parse-duration.ts';
import { CLOUD_NAMES, CLOUD_SOURCE, CLOUDS } from '../cloud-round-trips.ts';
import { either } from '../decode/alternatives.ts';
import { mapOf, mapOrNames } from '../decode/collections.ts';
import { quantity, unlimitedOr } from '../decode/quantity.ts';
import { randomDuration, randomOffset } from '../decode/random-quantity.ts';
import { type Field, inherited, optional, record, type WrittenDefault, withDefault } from '../decode/record.ts';
import { choice, trueOrFalse } from '../decode/scalars.ts';
import { asCondition, knownAs, titled } from '../decode/setting.ts';
import { type Decoded, located, type Shape } from '../decode/shape.ts';
import { DEFAULTS, LATENCY_DEFAULTS } from '../defaults.ts';
import { printQuantity } from '../print/print-quantity.ts';
import { standardQuantity } from '../spelling/quantities.ts';
import { nodeAt } from '../yaml/paths.ts';
import type { TreeNode } from '../yaml/tree.ts';

const disk = record('a disk: write, fsync, bandwidth, capacity, groupCommit', {
  write: inherited(randomDuration, DEFAULTS.write, 'the time that a write to the page cache takes, without a sync'),
  fsync: inherited(randomDuration, DEFAULTS.fsync, 'time of an fsync'),
  bandwidth: knownAs(
    'throughput',
    inherited(
      unlimitedOr('bandwidth', { above: 0 }),
      DEFAULTS.unlimited,
      'the bandwidth of the disk in bytes a second',
    ),
  ),
  capacity: inherited(
    unlimitedOr('size', { above: 0 }),
    DEFAULTS.unlimited,
    'the capacity of the disk; appends beyond it fail',
  ),
  groupCommit: inherited(
    trueOrFalse,
    DEFAULTS.groupCommit,
    'whether all syncs that wait for a running fsync are then done together, by one further fsync',
  ),
});

const clock = record('a clock: offset, drift', {
  offset: inherited(
    randomOffset,
    DEFAULTS.clockOffset,
    "how far the node's wall clock is from the true time at the start; each node draws its own value",
  ),
  drift: inherited(
    quantity('ppm', { min: 0, max: 500_000 }),
    DEFAULTS.clockDrift,
    'how much faster or slower than true time a clock may run; each node draws its own rate within this limit',
  ),
});

export const SPEED_BOUNDS = { min: 0.001, max: 1000 };

export const machineShape = record('a machine: cores, speed, bandwidth, disk, clock', {
  cores: knownAs(
    'cpu vcpu cpuCores processors cpuLimit',
    inherited(titled('cores', quantity('integer', { min: 1, max: 1024 })), DEFAULTS.cores, 'CPU cores'),
  ),
  speed: inherited(
    titled('CPU speed', quantity('number', SPEED_BOUNDS)),
    DEFAULTS.speed,
    'the relative speed of the cores; at 0.5, work takes twice as long',
  ),
  bandwidth: knownAs(
    'nic networkBandwidth',
    inherited(
      unlimitedOr('bandwidth', { min: 1 }),
      DEFAULTS.unlimited,
      'the network bandwidth of the node, which all its links share. The node can send at this rate and receive at this rate at the same time',
    ),
  ),
  price: knownAs(
    'cost',
    inherited(
      quantity('number', { min: 0, max: 1e9 }),
      DEFAULTS.price,
      'the price of the node in US dollars an hour, from which the metric cost.perYear is computed; a `price` on the service overrides it',
    ),
  ),
  disk: knownAs('storage', optional(disk, 'the speed and size of the node’s disk')),
  clock: optional(asCondition(clock), 'the accuracy of the node’s clock'),
});

export type MachineDraft = Decoded<typeof machineShape>;

const chance = quantity('share', { min: 0, max: 1 });

/** For a hint: a latency is that of one direction. */
function halfOfRoundTrip(key: string, value: string): string | undefined {
  const time = parseDuration(standardQuantity(value));
  return time.ok && /rtt|ping|round/i.test(key) ? printQuantity('duration', Math.round(time.value / 2)) : undefined;
}

/** `scope` ends the documentation of each key. */
const linkSettings = (latency: WrittenDefault | undefined, scope = '') => ({
  latency: knownAs(
    'delay rtt ping roundTrip',
    latency === undefined
      ? optional(randomDuration, `the one-way latency${scope}`)
      : inherited(randomDuration, latency, `the one-way latency${scope}`),
    { convert: halfOfRoundTrip },
  ),
  loss: knownAs(
    'packetLoss lossRate drop dropRate',
    inherited(chance, DEFAULTS.none, `share of the packets lost${scope}`),
  ),
  duplicate: inherited(chance, DEFAULTS.none, `share of the datagrams delivered twice${scope}`),
  reorder: inherited(chance, DEFAULTS.none, `share of the datagrams that later ones overtake${scope}`),
  bandwidth: knownAs(
    'throughput',
    inherited(
      unlimitedOr('bandwidth', { above: 0 }),
      DEFAULTS.unlimited,
      `bytes per second in each direction, for each pair of machines${scope}`,
    ),
  ),
});

export const LINK_KEYS = ['latency', 'loss', 'duplicate', 'reorder', 'bandwidth'] as const;

export const linkShape = (name: keyof typeof LATENCY_DEFAULTS) =>
  record(`a link: ${LINK_KEYS.join(', ')}`, linkSettings(LATENCY_DEFAULTS[name]));

/** `topology.links`: the properties of the link between two locations. */
export type LinkDraft = Decoded<ReturnType<typeof linkShape>>;

const roundTrip = quantity('duration', { above: 0 });

const measuredClouds = CLOUD_NAMES.map(
  (cloud) => `${cloud} (${CLOUDS[cloud].date}) has the regions ${CLOUDS[cloud].regions.join(', ')}`,
);

const linkFields = {
  ...linkSettings(undefined, '. It applies between all nodes and clients, unless a class of links below sets its own'),
  'same-node': optional(linkShape('same-node'), 'links between processes on the same node'),
  'same-rack': optional(
    linkShape('same-rack'),
    'links within a rack; if the scenario sets links.same-zone but not this, the values of same-zone apply within racks too',
  ),
  'same-zone': knownAs('intraZone sameAz', optional(linkShape('same-zone'), 'links between the racks of a zone')),
  'cross-zone': knownAs(
    'interZone crossAz interAz',
    optional(linkShape('cross-zone'), 'links between the zones of a region'),
  ),
  'cross-region': knownAs('interRegion wan', optional(linkShape('cross-region'), 'links between regions')),
  'round-trips': knownAs(
    'rtt',
    optional(
      either(
        located(choice('cloud', CLOUD_NAMES, { aws: 'amazon ec2', gcp: 'google gce google-cloud' })),
        mapOf(
          'a table of round trips such as {eu: {us: 68ms}}',
          mapOf('round trips from this region such as {us: 68ms}', roundTrip),
        ),
      ),
      `round-trip times between regions; each direction takes half. Either a table that gives each pair once, or the name of a cloud, for the average times of ping from ${CLOUD_SOURCE}. ${measuredClouds.join('. ')}`,
    ),
  ),
  'round-trip-jitter': withDefault(
    quantity('share', { min: 0, max: 100 }),
    DEFAULTS.jitter,
    'how far the 99th percentile of the latency between regions lies above the times in links.round-trips, as a percentage of them; 0 makes the latencies constant',
  ),
};

const LINKS = 'links: latency, loss, same-zone, cross-zone, …';
const linksShape = record(LINKS, linkFields);

export type LinksDraft = Decoded<typeof linksShape>;

/** The number of nodes in a location. `compile-topology.ts` checks the total before expanding it. */
const count = located(quantity('integer', { min: 1 }));

const rack = record('a rack such as {nodes: 2}', {
  nodes: knownAs(
    'machines hosts servers instances nodeCount count size replicas workers',
    optional(count, 'the number of nodes in the rack'),
  ),
});

const zone = record('a zone such as {nodes: 2}', {
  nodes: knownAs(
    'machines hosts servers instances nodeCount count size replicas workers',
    optional(count, 'the number of nodes in the zone'),
  ),
  racks: optional(
    mapOrNames('racks such as {r1: {nodes: 2}}', rack),
    'the racks of the zone by name, instead of a number of nodes',
  ),
});

const namedZones = mapOrNames('zones such as 3, [a, b] or {a: {nodes: 2}, b: {nodes: 1}}', zone);

/** The names of zones that are given as a number. */
export const ZONE_LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];

const zoneCount = quantity('integer', { min: 1, max: ZONE_LETTERS.length });

const zones: typeof namedZones = {
  what: namedZones.what,
  schema: (definitions) => ({ anyOf: [namedZones.schema(definitions), zoneCount.schema(definitions)] }),
  decode(node, reporter) {
    if (node.type !== 'scalar' || !/^\d+$/.test(node.text)) return namedZones.decode(node, reporter);
    const items = ZONE_LETTERS.slice(0, zoneCount.decode(node, reporter) ?? 1).map((text) => ({ ...node, text }));
    return namedZones.decode({ ...node, type: 'list', items }, reporter);
  },
};

const region = record('a region such as {zones: {a: {nodes: 2}}}', {
  zones: knownAs('availabilityZones az datacenters', optional(zones, 'zones by name'), { example: '[a, b, c]' }),
  nodes: knownAs(
    'machines hosts servers instances nodeCount count size replicas workers',
    optional(count, 'shorthand for a region with a single zone, named `a`, that has this many nodes'),
  ),
});

const linksField = (shape: Shape<LinksDraft>) =>
  knownAs(
    'network',
    optional(
      asCondition(titled('', shape)),
      'the latency, loss and bandwidth of all links, or by the distance between their ends',
    ),
  );

function countOf(places: TreeNode | undefined): number {
  if (places?.type === 'scalar') return Number(places.text);
  return places?.type === 'map' ? places.entries.length : places?.type === 'list' ? places.items.length : 0;
}

/** A user who gives one latency for several regions or zones means the links between them. */
function linksForHints(topology: TreeNode | undefined): Field<unknown> {
  const hasSeveral = (key: string): boolean => countOf(nodeAt(topology, [key])) > 1;
  const widest = hasSeveral('regions') ? 'cross-region' : hasSeveral('zones') ? 'cross-zone' : undefined;
  const convert = (key: string, value: string): string => {
    const link = `{latency: ${halfOfRoundTrip(key, value) ?? value}}`;
    return widest === undefined ? link : `{${widest}: ${link}}`;
  };
  return knownAs('network latency networkLatency rtt', linksField(linksShape), { convert });
}

const topologyFields = {
  nodes: knownAs(
    'machines hosts servers instances nodeCount count size replicas workers',
    optional(
      either(count, mapOf('overrides by node such as {n3: {cores: 1}}', machineShape)),
      'either the number of nodes, all in one zone, or a mapping that overrides the hardware of single nodes by name (n1, n2, …)',
    ),
  ),
  zones: knownAs(
    'availabilityZones az datacenters',
    optional(
      zones,
      'the zones, by name, of a topology with only one region. A plain list of names, or a number of zones that are then named a, b, …, is enough if the services create their own nodes with `instances`',
    ),
    { example: '[a, b, c]' },
  ),
  regions: optional(mapOrNames('regions such as {eu: {zones: {a: {nodes: 2}}}}', region), 'regions by name'),
  links: { ...linksField(linksShape), within: linksForHints },
  streamTimeout: optional(
    quantity('duration', { min: 1000 }),
    'any two processes, callers included, share one connection. It breaks if nothing gets through for this time, and loses the messages that wait in it. Linux takes about 15min. With this key, no time is skipped or extrapolated (default: 5s between replicas, as in etcd; a caller has a connection for each request)',
  ),
  node: knownAs(
    'hardware machine resources',
    optional(machineShape, 'the hardware of every node that has no settings of its own'),
  ),
};

const TOPOLOGY = 'a topology: nodes, zones or regions, and links and node';

/** `topology`: regions, zones, racks and nodes, the links between them and the machines. */
export const topologyShape = record(TOPOLOGY, topologyFields);

/** For hints about the keys of a file that has this topology. */
export const topologyForHints = (topology: TreeNode | undefined): Shape<unknown> =>
  record(TOPOLOGY, { ...topologyFields, links: linksForHints(topology) });

export type TopologyDraft = Decoded<typeof topologyShape>;
export type ZoneDraft = Decoded<typeof zone>;
