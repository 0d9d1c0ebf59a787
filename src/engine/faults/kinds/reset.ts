/**
 * Resets connections while both ends stay up, as when a firewall drops its state or a proxy restarts. In-flight
 * messages are lost, both sides are notified at once, and the next message opens a new connection. Datagrams are not
 * affected.
 */
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { othersThan } from '../routes.ts';

export const reset: FaultKind = {
  name: 'reset',
  summary: 'resets the connections between two groups, or all those of one group; in-flight messages are lost',
  example: '{reset: [leader of store, n2], at: 1min}',
  effects: { links: 'impaired' },
  huntedByDefault: true,
  targets: 'groups',
  groups: { min: 1, max: 2 },
  lasting: false,
  audible: true,
  obscurity: 4,
  parameters: {},
  inject({ cluster, groups: [first, second] }) {
    cluster.resetConnections(first, second ?? [...first, ...othersThan(cluster, first)]);
    return undefined;
  },
  describe: (groups) => `connection reset ${linksText(groups)}`,
};
