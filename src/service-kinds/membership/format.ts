/** Services of kind `membership` in scenario files. */

import { detectionAlgorithms } from '../../algorithms/detection/registry.ts';
import { serviceNodes } from '../../scenario/compile/service-context.ts';
import { optional, record } from '../../scenario/decode/record.ts';
import type { Decoded } from '../../scenario/decode/shape.ts';
import { detectorFields, watchRate } from '../../scenario/format/detector-fields.ts';
import { placementFields } from '../../scenario/format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../scenario/format/service-fields.ts';
import { say } from '../../scenario/problems/phrases.ts';
import type { ServiceFormat } from '../../scenario/service-format.ts';
import type { Vocabulary } from '../../scenario/vocabulary.ts';
import { membershipKind } from './kind.ts';
import type { MembershipSpec } from './membership.ts';

/** What a member knows of another. */
const BYTES_PER_PEER = 150;

const membershipShape = (vocabulary: Vocabulary) =>
  record('a group of members such as {kind: membership, detector: swim}', {
    kind: serviceKindField('membership', 'a group of members that run a failure detector'),
    nodes: optional(nodesShape, 'the nodes, with one member on each; all nodes by default'),
    ...placementFields,
    ...detectorFields(vocabulary),
  });

export const membershipFormat: ServiceFormat<MembershipSpec, Decoded<ReturnType<typeof membershipShape>>> = {
  kind: membershipKind,
  knownAs: { membership: 'gossip swim memberlist serf' },
  placeholder: '<members>',
  distinctiveKeys: ['detector'],
  minimal: 'members: {kind: membership, detector: swim}',
  meteredAlgorithms: ({ detector }) => [detectionAlgorithms.get(detector)],
  shape: membershipShape,
  compile: ({ name, key, draft: { kind, nodes, detector, transport, messageCost } }, { places, reporter }) => ({
    kind,
    name,
    nodes: serviceNodes(name, key, nodes, places, reporter),
    detector: detector.name,
    options: detector.options,
    transport,
    messageCost,
  }),
  refusal: (service) =>
    say('conflict', `${service} is a membership group: it cannot be called`, {
      expected: 'a pool or a replicated store',
    }),
  written: ({ detector, options }) => ({ detector: { name: detector, options } }),
  cost: (spec) => ({
    eventsPerSecond: watchRate(spec),
    bytesAtStart: spec.nodes.length * spec.nodes.length * BYTES_PER_PEER,
  }),
};
