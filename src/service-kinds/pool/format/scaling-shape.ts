/** `services.<pool>.scaling`: the bounds of its autoscaler, what it knows and when, and what machines cost. */

import { listOf } from '../../../scenario/decode/collections.ts';
import { positive, quantity } from '../../../scenario/decode/quantity.ts';
import { randomDuration } from '../../../scenario/decode/random-quantity.ts';
import { inherited, optional, record, required, withDefault } from '../../../scenario/decode/record.ts';
import { text } from '../../../scenario/decode/scalars.ts';
import { knownAs, tunable } from '../../../scenario/decode/setting.ts';
import { type Decoded, located } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { nodesShape } from '../../../scenario/format/service-fields.ts';

const instances = located(quantity('integer', { min: 0, max: 1e6 }));

const metrics = record('metrics such as {every: 15s, window: 30s, delay: 10s}', {
  every: tunable(
    knownAs(
      'interval period syncPeriod pollingInterval',
      withDefault(positive, DEFAULTS.metricsEvery, 'the interval at which servers report their metrics'),
    ),
  ),
  window: tunable(
    withDefault(
      positive,
      DEFAULTS.metricsWindow,
      'each report is an average over this window. For autoscalers that average their reports, such as target-tracking, it is at least the time between two decisions',
    ),
  ),
  delay: withDefault(quantity('duration'), DEFAULTS.metricsDelay, 'the delay until a report reaches the autoscaler'),
});

export const nodePoolShape = record('a node pool such as {name: on-demand, nodes: n1..n20, price: 0.1}', {
  name: required(located(text('a name')), 'the name of this group of machines in reports'),
  nodes: required(located(nodesShape), "the machines of this group, which must be among the service's nodes"),
  price: optional(
    quantity('number', { min: 0, max: 1e9 }),
    'the price of one of these machines, in US dollars an hour (default: the price of the service)',
  ),
  provisioning: optional(randomDuration, 'the provisioning time of these machines (default: that of `scaling`)'),
});

export const scalingShape = record('scaling such as {min: 2, max: 20}', {
  min: tunable(
    knownAs(
      'minimum minReplicas minInstances minSize minCapacity minReplicaCount minScale',
      withDefault(instances, DEFAULTS.minInstances, 'the minimum number of servers'),
    ),
  ),
  max: tunable(
    knownAs(
      'maximum maxReplicas maxInstances maxSize maxCapacity maxReplicaCount maxScale',
      optional(instances, 'the maximum number of servers (default: one on each node of the service)'),
    ),
  ),
  every: tunable(
    knownAs(
      'interval period syncPeriod pollingInterval',
      withDefault(positive, DEFAULTS.scalingEvery, 'how often the autoscaler decides'),
    ),
  ),
  metrics: withDefault(
    metrics,
    { text: '{}', source: 'see its keys' },
    'the metrics pipeline that feeds the autoscaler',
  ),
  request: optional(
    quantity('number', { above: 0, max: 1024 }),
    "the cores that a server reserves at first, as with a CPU request in Kubernetes. The autoscaler sees CPU use as a share of this (default: the number of cores of the service's largest node)",
  ),
  provisioning: knownAs(
    'bootTime startupTime provisioningTime',
    inherited(
      randomDuration,
      DEFAULTS.provisioning,
      'the provisioning time of a new machine, from the scaling decision to the start of its server',
    ),
  ),
  pools: optional(
    located(
      listOf('a list of node pools such as {name: on-demand, nodes: n1..n20, price: 0.1}', located(nodePoolShape)),
    ),
    'groups of machines with their own price and provisioning time. The autoscaler fills the groups in this order, and removes servers from the last group first. With `autoscaler: none`, the groups keep their prices and their order (default: one group with all nodes)',
  ),
});

export type ScalingDraft = Decoded<typeof scalingShape>;
