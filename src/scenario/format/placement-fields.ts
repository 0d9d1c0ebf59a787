/** The keys with which a service of any kind asks for nodes of its own. */

import { quantity } from '../decode/quantity.ts';
import { optional, type RecordOf } from '../decode/record.ts';
import { references } from '../decode/scalars.ts';
import { knownAs } from '../decode/setting.ts';
import { located } from '../decode/shape.ts';
import { machineShape } from './topology-shape.ts';

export const placementFields = {
  instances: knownAs(
    'replicas replicaCount desiredCount desiredCapacity count size clusterSize poolSize servers pods hosts machines members brokers backends replicationFactor',
    optional(
      located(quantity('integer', { min: 0, max: 1e6 })),
      'instead of listing `nodes`: the number of nodes that are created for this service alone, named <service>-1, <service>-2, …',
    ),
  ),
  zones: knownAs(
    'availabilityZones az topologySpreadConstraints antiAffinity podAntiAffinity spread region location',
    optional(
      located(references('a list of zones, region eu, or a number of zones')),
      'with `instances`: the zones over which the created nodes are spread evenly (default: all)',
    ),
  ),
  node: knownAs(
    'resources machine hardware instanceType',
    optional(
      located(machineShape),
      'the hardware of the nodes that `instances` creates, where it differs from topology.node',
    ),
  ),
};

export type PlacementDraft = RecordOf<typeof placementFields>;
