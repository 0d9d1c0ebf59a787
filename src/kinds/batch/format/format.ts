/** Services of kind `batch` in scenario files. */

import { Resolved } from '../../../scenario/decode/record.ts';
import { printForNodes } from '../../../scenario/print/node-list.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import type { BatchSpec } from '../batch.ts';
import { batchKind } from '../kind.ts';
import type { BatchDraft } from './batch-shape.ts';
import { batchShape } from './batch-shape.ts';
import { checkBatchLoad, checkJobs, idleInBatches } from './check-batches.ts';
import { checkSharedMachines } from './check-shared-machines.ts';
import { compileBatch, standardMemory } from './compile-batch.ts';
import { batchMessages } from './messages.ts';

export const batchFormat: ServiceFormat<BatchSpec, BatchDraft> = {
  kind: batchKind,
  placeholder: '<batch>',
  distinctiveKeys: ['scheduler'],
  shape: batchShape,
  compile: compileBatch,
  checkLoad(spec, load) {
    checkBatchLoad(spec, load);
    checkSharedMachines(spec, load);
  },
  checkJobs,
  idleSettings: idleInBatches,
  refusal: (service, caller) =>
    caller === 'client' ? batchMessages.clientOfBatch(service) : batchMessages.callOfBatch(service),
  written: ({ nodes, memory, scheduler, options }, { servers }) => ({
    memory: new Resolved(
      printForNodes(memory, nodes, servers, standardMemory().value, (size) => printQuantity('size', size)),
    ),
    scheduler: { name: scheduler, options },
  }),
};
