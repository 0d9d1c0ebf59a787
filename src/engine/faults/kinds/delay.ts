/** A delay spike: a congested or re-routed path adds latency to every message. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { linksText } from '../describe-group.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';
import { impairRoutes, LINK_FAULT, linkRoutes, ONE_WAY } from '../routes.ts';

export const delay: FaultKind = {
  ...LINK_FAULT,
  name: 'delay',
  knownAs: 'latency network-delay network-latency lag',
  summary: 'adds a fixed or random latency to each message',
  example: '{delay: [zone a, rest], by: {normal: {mean: 50ms, sd: 10ms}}, at: 1h, for: 5min}',
  effects: { links: 'impaired' },
  huntedByDefault: true,
  byChance: true,
  parameters: {
    by: { type: 'random-duration', knownAs: 'latency amount time', doc: 'added to the latency of every message' },
    oneWay: ONE_WAY,
  },
  neutral: { by: { kind: 'constant', value: 0 } },
  addedLatency: (parameters) => createDistribution(read.random(parameters, 'by')).quantile(0.99),
  inject: (injection) =>
    impairRoutes(injection.cluster, linkRoutes(injection), { extraLatency: read.random(injection.parameters, 'by') }),
  describe: (groups) => `delay ${linksText(groups)}`,
};
