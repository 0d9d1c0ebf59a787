/** `services.<pool>.scaling`: the bounds of its autoscaler, what it knows and when, and what machines cost. */
import { listOf } from '../../../scenario/decode/collections.ts';
import { quantity } from '../../../scenario/decode/quantity.ts';
import { randomDuration } from '../../../scenario/decode/random-quantity.ts';
import { optional, record, required, withDefault } from '../../../scenario/decode/record.ts';
import { text } from '../../../scenario/decode/scalars.ts';
import { type Decoded, located } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { nodesShape } from '../../../scenario/format/service-fields.ts';

const instances = located(quantity('integer', { min: 0, max: 1e6 }));
const positive = quantity('duration', { above: 0 });

const metrics = record('metrics such as {every: 15s, window: 30s, delay: 10s}', {
  every: withDefault(positive, DEFAULTS.metricsEvery, 'the interval at which servers report their metrics'),
  window: withDefault(positive, DEFAULTS.metricsWindow, 'each report is an average over this window'),
  delay: withDefault(quantity('duration'), DEFAULTS.metricsDelay, 'the delay until a report reaches the autoscaler'),
});

export const nodePoolShape = record('a node pool such as {name: on-demand, nodes: n1..n20, price: 0.1}', {
  name: required(located(text('a name')), 'the name of this group of machines in reports'),
  nodes: required(located(nodesShape), 'its machines, all of them nodes of the pool'),
  price: optional(
    quantity('number', { min: 0, max: 1e9 }),
    'US dollars an hour of one of these machines (default: the price of the service)',
  ),
  provisioning: withDefault(
    randomDuration,
    DEFAULTS.provisioning,
    'the provisioning time, from the scaling decision to the start of the server',
  ),
});

export const scalingShape = record('scaling such as {min: 2, max: 20}', {
  min: withDefault(instances, DEFAULTS.minInstances, 'the minimum number of servers'),
  max: optional(instances, 'the maximum number of servers (default: one on each of its nodes)'),
  every: withDefault(positive, DEFAULTS.scalingEvery, 'how often the autoscaler decides'),
  metrics: withDefault(
    metrics,
    { text: '{}', source: 'see its keys' },
    'the metrics pipeline that feeds the autoscaler',
  ),
  request: optional(
    quantity('number', { above: 0, max: 1024 }),
    'the initial CPU request of a server in cores, against which its utilisation is measured (default: the ' +
      'cores of its largest machine)',
  ),
  pools: optional(
    located(
      listOf('a list of node pools such as {name: on-demand, nodes: n1..n20, price: 0.1}', located(nodePoolShape)),
    ),
    'groups of machines with their own price and provisioning time. The autoscaler uses them in this order, and scales in from the last (default: one group with all nodes)',
  ),
});

export type ScalingDraft = Decoded<typeof scalingShape>;
