import { addServiceKind } from '../../engine/service-runtime/registry.ts';
import type { Kind } from '../kind.ts';
import type { BatchSpec } from './batch.ts';
import { batchFormat } from './format/format.ts';
import type { Batch } from './install-batch.ts';
import { batchKind } from './kind.ts';
import type { BatchSummary, RunBatch } from './measure/batch-result.ts';
import { watchJobRecords } from './measure/job-records.ts';
import { batchRemedies } from './remedies.ts';
import { batchReport } from './report/report.ts';

export type * from './observations.ts';

declare module '../../engine/service-runtime/service.ts' {
  interface ServiceSpecs {
    batch: BatchSpec;
  }
}

declare module '../../simulation/build-simulation.ts' {
  interface Simulation {
    /** @deprecated Use `services`: these are the `groups` of its batch clusters. */
    readonly batches: readonly Batch[];
  }
}

declare module '../../engine/measure/result.ts' {
  interface RunResult {
    readonly batches?: Readonly<Record<string, RunBatch>>;
  }
  interface Summary {
    readonly batches?: Readonly<Record<string, BatchSummary>>;
  }
}

export const batch: Kind = {
  ...batchKind,
  remedies: batchRemedies,
  format: batchFormat,
  report: batchReport,
  watchRecords: watchJobRecords,
  alias: 'batches',
};

addServiceKind(batch);
