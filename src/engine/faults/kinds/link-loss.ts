/** Packets get lost: a bad cable, a full buffer. A stream feels it as retransmission delay. */

import { formatShare } from '../../../core/units/format-quantity.ts';
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { impairRoutes, LINK_FAULT, linkRoutes, ONE_WAY } from '../routes.ts';

export const linkLoss: FaultKind = {
  ...LINK_FAULT,
  name: 'link-loss',
  knownAs: 'loss packet-loss network-loss drop',
  summary:
    'a share of the packets is lost: on all links of the group if one is given, or on the links between two groups',
  caveat:
    'Each message counts as one packet, whatever its size, and there is no congestion control. A message of 1 MB is therefore delayed no more often than one of 100 bytes. Add the fault `bandwidth` for the throughput that TCP would lose.',
  example: '{link-loss: [zone a, zone b], share: 5%, at: 1h, for: 10min}',
  effects: { links: 'impaired' },
  huntedByDefault: true,
  byChance: true,
  simpler: 'partition',
  parameters: {
    share: {
      type: 'share',
      knownAs: 'loss rate probability percent percentage',
      doc: 'share of the packets lost, besides what the link loses anyway',
      min: 0,
      max: 1,
    },
    oneWay: ONE_WAY,
  },
  addedLatency: (parameters) => (read.number(parameters, 'share') <= 0.01 ? 0 : undefined),
  neutral: { share: 0 },
  inject: (injection) =>
    impairRoutes(injection.cluster, linkRoutes(injection), { loss: read.number(injection.parameters, 'share') }),
  describe: (groups, parameters) =>
    `packet loss (${formatShare(read.number(parameters, 'share'))}) ${linksText(groups)}`,
};
