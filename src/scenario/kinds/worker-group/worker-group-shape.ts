/** A `services.<name>` of kind worker-group: workers that elect one of them, and the storage that it writes to. */

import { algorithmShape } from '../../decode/algorithm-shape.ts';
import { randomInterval } from '../../decode/random-quantity.ts';
import { optional, record, required, withDefault } from '../../decode/record.ts';
import { references, truth } from '../../decode/scalars.ts';
import type { Decoded } from '../../decode/shape.ts';
import { DEFAULTS } from '../../defaults.ts';
import { placementFields } from '../../format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../format/service-fields.ts';
import type { Vocabulary } from '../../vocabulary.ts';

export const workerGroupShape = (vocabulary: Vocabulary) =>
  record('a group of workers such as {kind: worker-group, nodes: n4..n6, store: locks, election: client-go}', {
    kind: serviceKindField('worker-group', 'workers that elect one of them to lead, by a lock in a store'),
    nodes: optional(nodesShape, 'one worker on each; all nodes by default'),
    ...placementFields,
    store: required(references('the name of a replicated store'), 'the replicated store that holds the lock'),
    election: required(algorithmShape('election recipe', vocabulary.elections), 'how they agree on who leads'),
    writeEvery: withDefault(
      randomInterval,
      DEFAULTS.leaderWrites,
      'from one write of the leader to its storage to the next; it asks nobody before whether it still leads',
    ),
    fence: withDefault(
      truth,
      DEFAULTS.fence,
      'the storage checks fencing tokens: it refuses a leader that had a successor',
    ),
  });

export type WorkerGroupDraft = Decoded<ReturnType<typeof workerGroupShape>>;
