/** Selects the machines of a scenario that are shown, and their order. */

import type { NodeId } from '../../kernel/observation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isStore } from '../../services/replicated-store/store-spec.ts';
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

export function layoutOf({ topology, services, warmup, duration }: Scenario): IndexedLayout {
  const servers = topology.nodes.filter(({ role }) => role === 'server');
  const others = topology.nodes.filter(({ role }) => role !== 'server');
  const shown = [...servers.slice(0, SERVERS_MAX), ...others.slice(0, OTHERS_MAX)];
  const places = new Map(shown.map(({ id }, place) => [id, place]));
  return {
    layout: {
      machines: shown.map(({ name, zone, role }) => ({ name, zone, isServer: role === 'server' })),
      unseen: topology.nodes.length - shown.length,
      stores: services.filter(isStore).map(({ name }) => name),
      start: 0 - warmup,
      end: duration,
    },
    nodes: shown.map(({ id }) => id),
    placeOf: (node) => places.get(node),
  };
}
