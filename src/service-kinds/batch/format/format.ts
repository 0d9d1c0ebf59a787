/** Services of kind `batch` in scenario files. */

import { schedulingAlgorithms } from '../../../algorithms/scheduling/registry.ts';
import {
  type DraftOf,
  type ServiceContext,
  serviceNodes,
  valuesForNodes,
} from '../../../scenario/compile/service-context.ts';
import { quantity } from '../../../scenario/decode/quantity.ts';
import { decodeDefault, Resolved } from '../../../scenario/decode/record.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { printForNodes } from '../../../scenario/print/node-list.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import type { BatchSpec } from '../batch.ts';
import { batchKind } from '../kind.ts';
import type { BatchDraft } from './batch-shape.ts';
import { batchShape } from './batch-shape.ts';
import { checkBatchLoad, checkJobs, checkSharedMachines, idleInBatches } from './check-batches.ts';
import { batchMessages } from './messages.ts';

/** Batch clusters with their machines found and every default filled in. */
const standardMemory = decodeDefault(quantity('size'), DEFAULTS.memory.text);

const compileBatch = ({ name, key, draft }: DraftOf<BatchDraft>, { places, reporter }: ServiceContext): BatchSpec => {
  const { memory, scheduler, speculation } = draft;
  const nodes = serviceNodes(name, key, draft.nodes, places, reporter);
  return {
    kind: 'batch',
    name,
    nodes,
    memory: valuesForNodes(memory, 'memory', nodes, standardMemory().value, places, reporter),
    scheduler: scheduler.name,
    options: scheduler.options,
    ...(speculation === undefined ? {} : { speculation }),
  };
};

export const batchFormat: ServiceFormat<BatchSpec, BatchDraft> = {
  kind: batchKind,
  knownAs: { batch: 'job cronjob scheduler spark slurm' },
  placeholder: '<batch>',
  distinctiveKeys: ['scheduler'],
  shape: batchShape,
  meteredAlgorithms: ({ scheduler }) => [schedulingAlgorithms.get(scheduler)],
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
