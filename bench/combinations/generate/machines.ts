/**
 * Failure domains and the nodes in them. A node is written as `<domain.index>` until the file is written, because its name
 * (n1, n2, …) depends on the order of the file, and one property changes that order.
 */
import type { Draw } from './draw.ts';

export interface Domain {
  readonly region: string;
  readonly zone: string;
  readonly rack?: string;
}

export interface Machines {
  readonly domains: readonly Domain[];
  /** Number of nodes in each domain. */
  readonly counts: number[];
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

/** The domains that have a node. */
export const usedDomains = ({ domains, counts }: Machines): Domain[] => domains.filter((_, i) => counts[i] > 0);
