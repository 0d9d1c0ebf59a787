/** Services of kind `batch` in scenario files. */
import { BATCH_METRICS } from '../../measure/batches/batch-metrics.ts';
import type { BatchSpec } from '../../services/batch/batch.ts';
import { batchKind } from '../../services/batch/kind.ts';
import type { BatchDraft } from './batch/batch-shape.ts';
import { batchShape } from './batch/batch-shape.ts';
import { checkBatchLoad, idleInBatches } from './batch/check-batches.ts';
import { checkSharedMachines } from './batch/check-shared-machines.ts';
import { compileBatch } from './batch/compile-batch.ts';
import { batchMessages } from './batch/messages.ts';
import { printBatch } from './batch/print-batch.ts';
import type { ServiceFormat } from './service-format.ts';
import { prefixed, QUANTILE_NAMES } from './service-format.ts';

export const batchFormat: ServiceFormat<BatchSpec, BatchDraft> = {
  kind: batchKind,
  placeholder: '<batch>',
  distinctiveKeys: ['scheduler'],
  minimal: 'batch: {kind: batch, scheduler: random, speculation: {}}',
  shape: batchShape,
  compile: compileBatch,
  checkLoad(spec, load) {
    checkBatchLoad(spec, load);
    checkSharedMachines(spec, load);
  },
  idleSettings: idleInBatches,
  refusal: (service, caller) =>
    caller === 'client' ? batchMessages.clientOfBatch(service) : batchMessages.callOfBatch(service),
  print: printBatch,
  metricNames: ({ name, jobs }) =>
    prefixed(`batches.${name}`, [
      ...Object.keys(BATCH_METRICS),
      ...jobs.flatMap((job) => [
        ...prefixed(`wait.${job.name}`, QUANTILE_NAMES),
        ...prefixed(`response.${job.name}`, QUANTILE_NAMES),
        `dominantShare.${job.user}`,
      ]),
    ]),
};
