/** Datagrams arrive twice: a retransmitting switch, a routing loop. Streams never show it. */

import { formatShare } from '../../../core/units/format-quantity.ts';
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { impairRoutes, LINK_FAULT, linkRoutes, ONE_WAY } from '../routes.ts';

export const duplicate: FaultKind = {
  ...LINK_FAULT,
  name: 'duplicate',
  summary: 'a share of the datagrams arrives twice',
  example: '{duplicate: all nodes, share: 10%, at: 0s}',
  effects: { links: 'impaired' },
  huntedByDefault: true,
  audible: true,
  byChance: true,
  needs: 'datagrams',
  parameters: {
    share: { type: 'share', doc: 'share of the datagrams delivered twice', min: 0, max: 1 },
    oneWay: ONE_WAY,
  },
  neutral: { share: 0 },
  inject: (injection) =>
    impairRoutes(injection.cluster, linkRoutes(injection), { duplicate: read.number(injection.parameters, 'share') }),
  describe: (groups, parameters) =>
    `duplication (${formatShare(read.number(parameters, 'share'))}) ${linksText(groups)}`,
};
