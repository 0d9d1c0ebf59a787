/** Selects the machines of a scenario that are shown, and their order. */

import type { NodePlan } from '../../engine/cluster/topology.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isPool } from '../../service-kinds/pool/pool.ts';
import { isStore } from '../../service-kinds/replicated-store/store-spec.ts';
import { findTiers, type NodeTier } from './find-tiers.ts';
import type { RunLayout } from './trace-segment.ts';

/** More than that would be dots without names. */
const SERVERS_MAX = 40;
const OTHERS_MAX = 10;

export interface IndexedLayout {
  readonly layout: RunLayout;
  /** Node ids, in the order of `layout.machines`. */
  readonly nodes: readonly NodeId[];
  /** The position of a node in the layout; undefined if it is not shown. */
  placeOf(node: NodeId): number | undefined;
}

/** Up to `max` of the nodes, in their order. Each tier gets an equal share, so that a large one does not hide the others. */
function shareOut(nodes: readonly NodePlan[], tiers: readonly NodeTier[], max: number): NodePlan[] {
  const ranks = new Map(tiers.flatMap((tier) => tier.nodes.map((node, rank) => [node, rank] as const)));
  const byRank = nodes.toSorted((a, b) => (ranks.get(a.id) ?? 0) - (ranks.get(b.id) ?? 0));
  return byRank.slice(0, max).sort((a, b) => a.id - b.id);
}

export function layoutOf(scenario: Scenario): IndexedLayout {
  const { topology, services, warmup, duration } = scenario;
  const tiers = findTiers(scenario);
  const servers = topology.nodes.filter(({ role }) => role === 'server');
  const others = topology.nodes.filter(({ role }) => role !== 'server');
  const shown = [...shareOut(servers, tiers, SERVERS_MAX), ...shareOut(others, tiers, OTHERS_MAX)];
  const places = new Map(shown.map(({ id }, place) => [id, place]));
  const isClient = ({ name }: NodePlan): boolean =>
    scenario.clients.some((client) => client.name === name.split('@')[0]);
  const [pool] = services.length === 1 ? services.filter(isPool) : [];
  return {
    layout: {
      machines: shown.map(({ name, zone, role }) => ({ name, zone, isServer: role === 'server' })),
      unseen: topology.nodes.length - shown.length,
      tiers: tiers.map(({ nodes, ...tier }) => {
        const own = nodes.flatMap((node) => places.get(node) ?? []);
        return { ...tier, places: own, unseen: nodes.length - own.length };
      }),
      stores: services.filter(isStore).map(({ name }) => name),
      start: 0 - warmup,
      end: duration,
      pool: pool && {
        balancer: pool.routing.balancer,
        capacity: pool.queue.limit + pool.concurrency,
        places: shown.flatMap((node, place) => (isClient(node) || pool.nodes.includes(node.id) ? place : [])),
      },
    },
    nodes: shown.map(({ id }) => id),
    placeOf: (node) => places.get(node),
  };
}
