/** A bandwidth cap: messages queue for the link. The smallest cap in force counts. */
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { impairRoutes, LINK_FAULT, linkRoutes, ONE_WAY } from '../routes.ts';

export const bandwidth: FaultKind = {
  ...LINK_FAULT,
  name: 'bandwidth',
  summary: 'limits the bandwidth of the links to `rate`, so that messages queue; the queue drains when the fault ends',
  example: '{bandwidth: leader of store, rate: 1MiB/s, at: 1h, for: 10min}',
  effects: { links: 'throttled' },
  simpler: 'partition',
  parameters: {
    rate: { type: 'bandwidth', doc: 'the bandwidth of each affected link', min: 1 },
    oneWay: ONE_WAY,
  },
  inject: (injection) =>
    impairRoutes(injection.cluster, linkRoutes(injection), { bandwidth: read.number(injection.parameters, 'rate') }),
  describe: (groups) => `bandwidth cap ${linksText(groups)}`,
};
