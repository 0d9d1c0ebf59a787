/**
 * Failure domains and the nodes in them. A node is written as `<domain.index>` until the file is written, because its name
 * (n1, n2, …) depends on the order of the file, and one property changes that order.
 */
import type { Draw, Mapping } from './draw.ts';

export interface Domain {
  readonly region: string;
  readonly zone: string;
  readonly rack?: string;
}

export interface Machines {
  readonly domains: readonly Domain[];
  /** Number of nodes in each domain. */
  readonly counts: number[];
  /** A service has nodes of its own, in every domain. */
  hasOwnNodes?: true;
}

const LAYOUTS: readonly (readonly Domain[])[] = [
  [{ region: 'eu', zone: 'a' }],
  ['a', 'b', 'c'].map((zone) => ({ region: 'eu', zone })),
  ['r1', 'r2', 'r3'].map((rack) => ({ region: 'eu', zone: 'a', rack })),
  [
    { region: 'eu', zone: 'a' },
    { region: 'eu', zone: 'b' },
    { region: 'us', zone: 'c' },
  ],
  [
    { region: 'eu', zone: 'a' },
    { region: 'us', zone: 'b' },
    { region: 'ap', zone: 'c' },
  ],
];

export function drawMachines(draw: Draw): Machines {
  const domains = draw.pick(LAYOUTS);
  return { domains, counts: domains.map(() => 0) };
}

/** Nodes for one service, spread evenly over the domains. With `shared`, it takes nodes of other services where there are any. */
export function takeNodes({ counts }: Machines, size: number, shared: boolean): string[] {
  const next = counts.map((count) => (shared ? 0 : count));
  return Array.from({ length: size }, (_, i) => {
    const domain = i % counts.length;
    const index = next[domain]++;
    counts[domain] = Math.max(counts[domain], index + 1);
    return `<${domain}.${index}>`;
  });
}

/** The nodes of a service, and the keys that place it there: `nodes`, or `instances` for nodes of its own. */
export function placeService(
  draw: Draw,
  machines: Machines,
  name: string,
  size: number,
  shared: boolean,
): { nodes: string[]; keys: Mapping } {
  // Own nodes take the racks of a zone in the order of the file, which one property changes.
  if (shared || machines.domains[0].rack !== undefined || !draw.chance(0.35)) {
    const nodes = takeNodes(machines, size, shared);
    return { nodes, keys: { nodes } };
  }
  machines.hasOwnNodes = true;
  return {
    nodes: Array.from({ length: size }, (_, i) => `${name}-${i + 1}`),
    keys: {
      instances: size,
      zones: machines.domains.map(({ zone }) => zone),
      node: draw.maybe(0.4, () => ({ cores: 8, price: 0.75 })),
    },
  };
}

/** The domains that the file lists. */
export const usedDomains = ({ domains, counts, hasOwnNodes }: Machines): Domain[] =>
  domains.filter((_, i) => hasOwnNodes || counts[i] > 0);
