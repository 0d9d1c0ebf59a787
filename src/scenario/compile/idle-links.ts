/** Settings of links that no message crosses. Where the scenario leaves a doubt, a link counts as crossed. */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { NodePlan } from '../../engine/cluster/topology.ts';
import { kindOf, usedNodesOf } from '../../engine/service-runtime/registry.ts';
import { LINK_KEYS } from '../format/topology-shape.ts';
import type { Scenario } from '../scenario.ts';
import { nodeAt } from '../yaml/paths.ts';
import type { TreeNode } from '../yaml/tree.ts';
import type { Ineffective } from './ineffective-settings.ts';

const ALL_LINKS = 'the same settings directly under links, which apply between all nodes';

/** Why no message crosses a class of links, and what would give its settings an effect. */
const UNCROSSED = {
  'same-node': ['no node has two processes that exchange messages', ALL_LINKS],
  'same-rack': ['no two nodes of a rack exchange messages, and clients have racks of their own', ALL_LINKS],
  'same-zone': ['no message passes between two racks of a zone', ALL_LINKS],
  'cross-zone': ['no region has a second zone', 'same-zone, for links within one, or zones in the topology'],
  'cross-region': ['there is only one region', 'cross-zone or same-zone, for links within it'],
} as const;

const OVERRIDDEN = ['every class of links in use has a value of its own', 'one of the two'] as const;

const ONE_NODE = ['no message passes between two nodes', 'a client, or a service on two nodes'] as const;

type LinkClass = keyof typeof UNCROSSED;

export const LINK_CLASSES = Object.keys(UNCROSSED) as LinkClass[];

/** Whether a place has more than one value of `inner`. */
function isDivided(nodes: readonly NodePlan[], place: 'region' | 'zone', inner: 'zone' | 'rack'): boolean {
  return new Set(nodes.map((node) => node[inner])).size > new Set(nodes.map((node) => node[place])).size;
}

/** The classes within a rack. Any two services may talk, as may the nodes of a control plane with a detector of its own. */
function crossedInRacks({ topology, services, controlPlane }: Scenario): Record<'same-node' | 'same-rack', boolean> {
  const racks = new Map<string, { readonly nodes: Set<number>; readonly services: Set<string>; hasPeers: boolean }>();
  const taken = new Set<number>();
  let isNodeShared = false;
  for (const spec of services) {
    const reach = kindOf(spec).ownMessages?.(spec);
    for (const node of usedNodesOf(spec)) {
      const rack = getOrCreate(racks, topology.nodes[node].rack, () => ({
        nodes: new Set<number>(),
        services: new Set<string>(),
        hasPeers: controlPlane?.detection !== undefined,
      }));
      rack.nodes.add(node);
      rack.services.add(spec.name);
      rack.hasPeers ||= reach !== 'none';
      isNodeShared ||= reach === undefined || taken.has(node);
      taken.add(node);
    }
  }
  return {
    'same-node': isNodeShared,
    'same-rack': [...racks.values()].some((rack) => rack.nodes.size > 1 && (rack.hasPeers || rack.services.size > 1)),
  };
}

function crossedClasses(scenario: Scenario): Record<LinkClass, boolean> {
  const { nodes } = scenario.topology;
  return {
    ...crossedInRacks(scenario),
    'same-zone': isDivided(nodes, 'zone', 'rack'),
    'cross-zone': isDivided(nodes, 'region', 'zone'),
    'cross-region': nodes.some(({ region }) => region !== nodes[0].region),
  };
}

/** An ideal network has a latency of zero in every class, and asks for no effect of any. */
function isInstant(link: TreeNode | undefined): boolean {
  const latency = nodeAt(link, ['latency']);
  return link?.type === 'map' && link.entries.length === 1 && latency?.type === 'scalar' && /^0\D*$/.test(latency.text);
}

export function uncrossedLinks(scenario: Scenario, tree: TreeNode): Ineffective[] {
  const path = ['topology', 'links'];
  const written = (...keys: string[]): TreeNode | undefined => nodeAt(tree, [...path, ...keys]);
  // A service or client with an error is missing from the scenario, and so are its messages.
  const isWhole = (['services', 'clients'] as const).every((key) => {
    const entries = nodeAt(tree, [key]);
    return entries?.type !== 'map' || entries.entries.length <= scenario[key].length;
  });
  if (written() === undefined || !isWhole) return [];
  const crossed = crossedClasses(scenario);
  // Without settings of its own, a rack has those of its zone.
  const sources = LINK_CLASSES.filter((name) => crossed[name]).map((name) =>
    name === 'same-rack' && written(name) === undefined ? 'same-zone' : name,
  );
  const unused = LINK_CLASSES.filter((name) => !sources.includes(name) && !isInstant(written(name)));
  const betweenNodes = sources.filter((name) => name !== 'same-node');
  const overridden = LINK_KEYS.filter((key) => betweenNodes.every((name) => written(name, key) !== undefined));
  return [
    ...unused.map((name) => ({ path: [...path, name], why: UNCROSSED[name] })),
    ...overridden.map((key) => ({ path: [...path, key], why: betweenNodes.length > 0 ? OVERRIDDEN : ONE_NODE })),
  ];
}
