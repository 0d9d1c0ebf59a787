/** Datagrams overtake each other: several paths, several queues. Streams put them in order again. */

import { formatShare } from '../../../core/units/format-quantity.ts';
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { impairRoutes, LINK_FAULT, linkRoutes, ONE_WAY } from '../routes.ts';

export const reorder: FaultKind = {
  ...LINK_FAULT,
  name: 'reorder',
  summary: 'a share of the datagrams is delayed, so that later ones overtake them',
  example: '{reorder: all nodes, share: 20%, at: 0s}',
  effects: { links: 'impaired' },
  huntedByDefault: true,
  audible: true,
  byChance: true,
  needs: 'datagrams',
  parameters: {
    share: {
      type: 'share',
      doc: "the share of the datagrams that get an extra delay, drawn from the link's latency distribution",
      min: 0,
      max: 1,
    },
    oneWay: ONE_WAY,
  },
  inject: (injection) =>
    impairRoutes(injection.cluster, linkRoutes(injection), { reorder: read.number(injection.parameters, 'share') }),
  describe: (groups, parameters) =>
    `reordering (${formatShare(read.number(parameters, 'share'))}) ${linksText(groups)}`,
};
