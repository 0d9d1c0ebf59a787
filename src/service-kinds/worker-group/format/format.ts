/** Services of kind `worker-group` in scenario files. */
import { electionRecipes } from '../../../algorithms/election/registry.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { SECOND } from '../../../core/time.ts';
import {
  type DraftOf,
  findService,
  type ServiceContext,
  serviceNodes,
} from '../../../scenario/compile/service-context.ts';
import { algorithmShape } from '../../../scenario/decode/algorithm-shape.ts';
import { randomInterval } from '../../../scenario/decode/random-quantity.ts';
import { optional, record, required, withDefault } from '../../../scenario/decode/record.ts';
import { references, trueOrFalse } from '../../../scenario/decode/scalars.ts';
import type { Decoded } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { placementFields } from '../../../scenario/format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../../scenario/format/service-fields.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import { EVENTS_PER_MESSAGE } from '../../../scenario/service-format.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';
import { storeKind } from '../../replicated-store/kind.ts';
import { workerGroupKind } from '../kind.ts';
import type { WorkerGroupSpec } from '../worker-group.ts';
import { isWorkerGroup } from '../worker-group.ts';
import { lockProblem } from './check-locks.ts';
import { workerGroupMessages } from './messages.ts';

/** A write to a store of three replicas. */
const EVENTS_PER_RENEWAL = 20;

/** A `services.<name>` of kind worker-group: workers that elect one of them, and the storage that it writes to. */
const workerGroupShape = (vocabulary: Vocabulary) =>
  record('a group of workers such as {kind: worker-group, nodes: n4..n6, store: locks, election: client-go}', {
    kind: serviceKindField('worker-group', 'workers that elect a leader with a lock in a replicated store'),
    nodes: optional(nodesShape, 'the nodes, with one worker on each; all nodes by default'),
    ...placementFields,
    store: required(references('the name of a replicated store'), 'the replicated store that holds the lock'),
    election: required(algorithmShape('election recipe', vocabulary.elections), 'the leader election recipe'),
    writeEvery: withDefault(
      randomInterval,
      DEFAULTS.leaderWrites,
      "the interval at which a worker that believes itself the leader writes to the storage; it does not ask the lock's store first",
    ),
    fence: withDefault(
      trueOrFalse,
      DEFAULTS.fence,
      'the storage checks fencing tokens, and rejects writes of a leader that has been succeeded',
    ),
  });

export type WorkerGroupDraft = Decoded<ReturnType<typeof workerGroupShape>>;

/** Groups of workers with their machines and their store found. */
const compileWorkerGroup = (
  { name, key, draft }: DraftOf<WorkerGroupDraft>,
  { formats, places, reporter }: ServiceContext,
): WorkerGroupSpec => {
  const { election, writeEvery, fence } = draft;
  const store = findService(draft.store, [...formats.keys()], reporter);
  const kind = formats.get(store ?? '')?.kind.name ?? storeKind.name;
  if (store !== undefined && kind !== storeKind.name) {
    reporter.report(draft.store[0], workerGroupMessages.locksElsewhere(store, kind));
  }
  return {
    kind: 'worker-group',
    name,
    nodes: serviceNodes(name, key, draft.nodes, places, reporter),
    store: store ?? '',
    election: election.name,
    options: election.options,
    writeEvery,
    fence,
  };
};

export const workerGroupFormat: ServiceFormat<WorkerGroupSpec, WorkerGroupDraft> = {
  kind: workerGroupKind,
  knownAs: { 'worker-group': 'leader-election controller singleton' },
  placeholder: '<group>',
  distinctiveKeys: ['election'],
  shape: workerGroupShape,
  meteredAlgorithms: ({ election }) => [electionRecipes.get(election)],
  references: ({ store }) => store.slice(0, 1),
  compile: compileWorkerGroup,
  check({ services, drafts, vocabulary, reporter }) {
    for (const group of services.filter(isWorkerGroup)) {
      const problem = lockProblem(group, services, vocabulary);
      const written = drafts.find(({ name }) => name === group.name);
      if (problem !== undefined && written !== undefined) reporter.report(written.draft.store[0], problem);
    }
  },
  idleSettings: ({ services }) =>
    services.some(isWorkerGroup)
      ? []
      : [{ path: ['verify', 'oneLeader'], why: ['it applies to worker groups, and there is none', 'a worker-group'] }],
  refusal: workerGroupMessages.callOfWorkers,
  written: ({ election, options }) => ({ election: { name: election, options } }),
  cost({ nodes, election, options, writeEvery }) {
    const renewEvery = electionRecipes.get(election)?.renewals?.(options).every ?? SECOND;
    const writes = SECOND / Math.max(1, createDistribution(writeEvery).mean);
    return { eventsPerSecond: (nodes.length * EVENTS_PER_RENEWAL * SECOND) / renewEvery + writes * EVENTS_PER_MESSAGE };
  },
};
