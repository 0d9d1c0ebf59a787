/** Services of kind `worker-group` in scenario files. */
import { ELECTION_METRICS } from '../../measure/elections/election-metrics.ts';
import { workerGroupKind } from '../../services/worker-group/kind.ts';
import type { WorkerGroupSpec } from '../../services/worker-group/worker-group.ts';
import { isWorkerGroup } from '../../services/worker-group/worker-group.ts';
import type { ServiceFormat } from './service-format.ts';
import { prefixed, QUANTILE_NAMES } from './service-format.ts';
import { lockProblem } from './worker-group/check-locks.ts';
import { compileWorkerGroup } from './worker-group/compile-worker-group.ts';
import { workerGroupMessages } from './worker-group/messages.ts';
import { printWorkerGroup } from './worker-group/print-worker-group.ts';
import type { WorkerGroupDraft } from './worker-group/worker-group-shape.ts';
import { workerGroupShape } from './worker-group/worker-group-shape.ts';

export const workerGroupFormat: ServiceFormat<WorkerGroupSpec, WorkerGroupDraft> = {
  kind: workerGroupKind,
  placeholder: '<group>',
  distinctiveKeys: ['election'],
  minimal: 'workers: {kind: worker-group, store: store, election: client-go}',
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
  print: printWorkerGroup,
  metricNames: ({ name }) =>
    prefixed(`elections.${name}`, [...Object.keys(ELECTION_METRICS), ...prefixed('takeover', QUANTILE_NAMES)]),
};
