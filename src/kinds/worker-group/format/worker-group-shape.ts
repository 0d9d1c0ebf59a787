/** A `services.<name>` of kind worker-group: workers that elect one of them, and the storage that it writes to. */

import { algorithmShape } from '../../../scenario/decode/algorithm-shape.ts';
import { randomInterval } from '../../../scenario/decode/random-quantity.ts';
import { optional, record, required, withDefault } from '../../../scenario/decode/record.ts';
import { references, truth } from '../../../scenario/decode/scalars.ts';
import type { Decoded } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { placementFields } from '../../../scenario/format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../../scenario/format/service-fields.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';

export const workerGroupShape = (vocabulary: Vocabulary) =>
  record('a group of workers such as {kind: worker-group, nodes: n4..n6, store: locks, election: client-go}', {
    kind: serviceKindField('worker-group', 'workers that elect a leader with a lock in a replicated store'),
    nodes: optional(nodesShape, 'the nodes, with one worker on each; all nodes by default'),
    ...placementFields,
    store: required(references('the name of a replicated store'), 'the replicated store that holds the lock'),
    election: required(algorithmShape('election recipe', vocabulary.elections), 'the leader election recipe'),
    writeEvery: withDefault(
      randomInterval,
      DEFAULTS.leaderWrites,
      'the interval at which the leader writes to its storage, without first checking that it still leads',
    ),
    fence: withDefault(
      truth,
      DEFAULTS.fence,
      'the storage checks fencing tokens, and rejects writes of a leader that has been succeeded',
    ),
  });

export type WorkerGroupDraft = Decoded<ReturnType<typeof workerGroupShape>>;
