/** Services of kind `worker-group` in scenario files. */
import { electionRecipes } from '../../../algorithms/election/registry.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { SECOND } from '../../../core/time.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import { EVENTS_PER_MESSAGE } from '../../../scenario/service-format.ts';
import { workerGroupKind } from '../kind.ts';
import type { WorkerGroupSpec } from '../worker-group.ts';
import { isWorkerGroup } from '../worker-group.ts';
import { lockProblem } from './check-locks.ts';
import { compileWorkerGroup } from './compile-worker-group.ts';
import { workerGroupMessages } from './messages.ts';
import type { WorkerGroupDraft } from './worker-group-shape.ts';
import { workerGroupShape } from './worker-group-shape.ts';

/** A write to a store of three replicas. */
const EVENTS_PER_RENEWAL = 20;

export const workerGroupFormat: ServiceFormat<WorkerGroupSpec, WorkerGroupDraft> = {
  kind: workerGroupKind,
  placeholder: '<group>',
  distinctiveKeys: ['election'],
  shape: workerGroupShape,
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
