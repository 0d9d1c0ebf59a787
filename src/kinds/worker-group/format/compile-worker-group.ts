/** Groups of workers with their machines and their store found. */

import {
  type DraftOf,
  findService,
  type ServiceContext,
  serviceNodes,
} from '../../../scenario/compile/service-context.ts';
import { storeKind } from '../../replicated-store/kind.ts';
import type { WorkerGroupSpec } from '../worker-group.ts';
import { workerGroupMessages } from './messages.ts';
import type { WorkerGroupDraft } from './worker-group-shape.ts';

export const compileWorkerGroup = (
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
