/**
 * Nodes for the services that say how many instances they have. A node is named after its service (`web-1`), and fault streams are
 * keyed by node name, so the size and placement of one service do not change the faults of another.
 */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { Place } from '../../engine/cluster/topology.ts';
import type { Named } from '../decode/collections.ts';
import { isName } from '../decode/scalars.ts';
import { attempted } from '../decode/shape.ts';
import type { PlacementDraft } from '../format/placement-fields.ts';
import { type MachineDraft, ZONE_LETTERS } from '../format/topology-shape.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { ServiceDraft } from '../service-format.ts';
import { formatOf } from '../service-formats.ts';
import type { ScalarNode } from '../yaml/tree.ts';
import type { Layout } from './layout.ts';
import { placementMessages } from './placement-messages.ts';
import { selectZones } from './topology-index.ts';

/** The nodes that one service asks for. */
export interface NodeRequest {
  readonly service: string;
  readonly count: number;
  /** In the order in which they get nodes. */
  readonly zones: readonly string[];
  readonly machine: MachineDraft | undefined;
}

type Services = readonly Named<ServiceDraft>[];

const PLACEMENT_KEYS = ['instances', 'zones', 'node'] as const;

/** Whether a service decides itself which nodes it needs, so that the topology need not have any. An external one needs none. */
export const hasPlacement = ({ node, value }: Services[number]): boolean =>
  attempted(node, PLACEMENT_KEYS, ['nodes']) ||
  (value !== undefined && value.nodes === undefined && formatOf(value).nodeCount?.(value) !== undefined);

/** `zones: 3`; undefined for names. */
const zoneCount = ([first, second]: readonly ScalarNode[]): number | undefined =>
  second === undefined && first?.key !== undefined && /^\d+$/.test(first.text) ? Number(first.text) : undefined;

/** The zones of a file whose topology lists none. They are sorted, so that the order of the services does not matter. */
export function zonesNamedBy(services: Services): string[] {
  const lists = services.flatMap(({ value }) => (value?.zones === undefined ? [] : [value.zones.value]));
  const names = lists
    .filter((list) => zoneCount(list) === undefined)
    .flatMap((list) => list.map(({ text }) => text.trim().replace(/^zone\s+/, '')))
    .filter(isName);
  if (names.length > 0) return [...new Set(names)].sort();
  const wanted = lists.reduce((most, list) => Math.max(most, zoneCount(list) ?? 0), 1);
  return ZONE_LETTERS.slice(0, wanted);
}

/** Alternates between regions, so that a few instances do not all end up in the first region. */
export function alternateRegions(zones: readonly Pick<Place, 'zone' | 'region'>[]): string[] {
  const seen = new Map<string, { count: number }>();
  return zones
    .map(({ zone, region }) => ({ zone, round: getOrCreate(seen, region, () => ({ count: 0 })).count++ }))
    .sort((a, b) => a.round - b.round)
    .map(({ zone }) => zone);
}

function zonesOf(service: string, written: PlacementDraft['zones'], layout: Layout, reporter: Reporter): string[] {
  const regions = new Map(layout.zones.map(({ name, region }) => [name, region]));
  const ordered = (zones: Iterable<string>): string[] =>
    alternateRegions([...zones].map((zone) => ({ zone, region: regions.get(zone) ?? '' })));
  const all = ordered(regions.keys());
  if (written === undefined) return all;
  const wanted = zoneCount(written.value);
  if (wanted === 0 || written.value.length === 0) reporter.report(written.node, placementMessages.noZones(service));
  else if (wanted !== undefined && wanted > all.length) {
    reporter.report(written.node, placementMessages.tooManyZones(wanted, all.length));
  }
  const zones = wanted === undefined ? ordered(selectZones(written.value, layout, reporter)) : all.slice(0, wanted);
  // After an error the service still gets nodes, so that no further errors follow from this one.
  return zones.length === 0 ? all : zones;
}

/** A service gets nodes of its own if it has a placement key, or if it names no nodes and the topology has none to share. */
export function requestNodes(services: Services, layout: Layout, reporter: Reporter): NodeRequest[] {
  const hasShared = layout.stands.some(({ count }) => count > 0);
  return services.flatMap(({ name, key, node, value: draft }): NodeRequest[] => {
    if (draft === undefined) return [];
    const written = PLACEMENT_KEYS.find((each) => draft[each] !== undefined);
    if (written === undefined && (hasShared || draft.nodes !== undefined)) return [];
    if (written !== undefined && draft.nodes !== undefined) {
      reporter.report(draft[written]?.node.key ?? key, placementMessages.nodesBesidePlacement(written));
    }
    const needed = formatOf(draft).nodeCount?.(draft);
    if (needed === 0) return [];
    const count = needed ?? draft.instances?.value;
    if (count === 0) reporter.report(draft.instances?.node ?? key, placementMessages.zeroInstances(name));
    else if (count === undefined && draft.nodes === undefined && !attempted(node, ['instances'])) {
      reporter.report(key, placementMessages.noInstances(name));
    }
    const zones = zonesOf(name, draft.zones, layout, reporter);
    return [{ service: name, count: count || 1, zones, machine: draft.node?.value }];
  });
}

/** See `ServiceFormat.auxiliaryNodes`. */
export function requestAuxiliaryNodes(services: Services, layout: Layout, reporter: Reporter): NodeRequest[] {
  return services.flatMap(({ name, value: draft }): NodeRequest[] => {
    const wanted = draft && formatOf(draft).auxiliaryNodes?.(name, draft);
    if (wanted === undefined) return [];
    const namesake = services.find((other) => other.name === wanted.owner);
    if (namesake !== undefined)
      reporter.report(namesake.key, placementMessages.nameOfAuxiliaryNodes(wanted.owner, name));
    const zones = zonesOf(name, undefined, layout, reporter);
    return namesake === undefined ? [{ service: wanted.owner, count: wanted.count, zones, machine: undefined }] : [];
  });
}

/** The rack of each node: round-robin over the zones, and within a zone over its racks. */
export function racksFor({ count, zones }: NodeRequest, layout: Layout): Place[] {
  const byZone = new Map<string, Place[]>();
  for (const { region, zone, rack } of layout.stands) getOrCreate(byZone, zone, () => []).push({ region, zone, rack });
  const choices = zones.map((zone) => byZone.get(zone) ?? []).filter((racks) => racks.length > 0);
  return Array.from({ length: choices.length === 0 ? 0 : count }, (_, index) => {
    const racks = choices[index % choices.length];
    return racks[Math.floor(index / choices.length) % racks.length];
  });
}
