/** A `services.<name>` of kind membership: members that monitor each other with a failure detector. */

import { algorithmShape } from '../../../scenario/decode/algorithm-shape.ts';
import { randomDuration } from '../../../scenario/decode/random-quantity.ts';
import { optional, record, required, withDefault } from '../../../scenario/decode/record.ts';
import { choice } from '../../../scenario/decode/scalars.ts';
import type { Decoded } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { placementFields } from '../../../scenario/format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../../scenario/format/service-fields.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';

/** A failure detector, and how its messages travel. */
export const detectorFields = (vocabulary: Vocabulary) => ({
  detector: required(
    algorithmShape('failure detector', vocabulary.detection),
    'the failure detector that the members run',
  ),
  transport: withDefault(
    choice('transport', ['stream', 'datagram']),
    DEFAULTS.memberTransport,
    'datagram: may be lost, duplicated, reordered. stream: in order, like TCP, and late instead of lost',
  ),
  messageCost: withDefault(
    randomDuration,
    DEFAULTS.memberMessageCost,
    'the CPU time for each message; a member handles one at a time, so messages queue on a slow node',
  ),
});

export const membershipShape = (vocabulary: Vocabulary) =>
  record('a group of members such as {kind: membership, detector: swim}', {
    kind: serviceKindField('membership', 'a group of members that run a failure detector'),
    nodes: optional(nodesShape, 'the nodes, with one member on each; all nodes by default'),
    ...placementFields,
    ...detectorFields(vocabulary),
  });

export type MembershipDraft = Decoded<ReturnType<typeof membershipShape>>;
