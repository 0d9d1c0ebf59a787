/** A full partition: no message passes between any two of the groups; within a group nothing changes. */
import { sideText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { betweenAll, impairRoutes, othersThan } from '../routes.ts';

export const partition: FaultKind = {
  name: 'partition',
  knownAs: 'network-partition netsplit split split-brain',
  summary: 'no message passes between the groups. If only one group is given, it is cut off from all other machines',
  example: '{partition: [zone a, rest], at: 40d, for: 90s}',
  effects: { links: 'partitioned' },
  huntedByDefault: true,
  targets: 'groups',
  groups: { min: 1, max: 64 },
  lasting: true,
  obscurity: 3,
  parameters: {},
  inject({ cluster, groups }) {
    const sides = groups.length === 1 ? [groups[0], othersThan(cluster, groups[0])] : groups;
    return impairRoutes(cluster, betweenAll(sides), { blocked: true });
  },
  describe: ([first, second = 'rest', ...more]) =>
    more.length > 0
      ? `partition into ${[first, second, ...more].map(sideText).join(' | ')}`
      : `partition of ${sideText(first)} from ${sideText(second)}`,
};
