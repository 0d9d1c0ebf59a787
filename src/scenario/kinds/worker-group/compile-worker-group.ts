/** Groups of workers with their machines and their store found. */
import type { WorkerGroupSpec } from '../../../services/worker-group/worker-group.ts';
import { type DraftOf, findService, type ServiceContext, serviceNodes } from '../../compile/service-context.ts';
import { sentences } from '../../sentences.ts';
import type { WorkerGroupDraft } from './worker-group-shape.ts';

export const compileWorkerGroup = (
  { name, key, draft }: DraftOf<WorkerGroupDraft>,
  { kinds, places, reporter }: ServiceContext,
): WorkerGroupSpec => {
  const { election, writeEvery, fence } = draft;
  const store = findService(draft.store, [...kinds.keys()], reporter);
  const kind = kinds.get(store ?? '') ?? 'replicated-store';
  if (store !== undefined && kind !== 'replicated-store') {
    reporter.report(draft.store[0], sentences.locksElsewhere(store, kind));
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
