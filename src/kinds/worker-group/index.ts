import type { Kind } from '../kind.ts';
import { workerGroupFormat } from './format/format.ts';
import { workerGroupKind } from './kind.ts';
import type { WorkerGroupSpec } from './worker-group.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    'worker-group': WorkerGroupSpec;
  }
}

export const workerGroup: Kind = { ...workerGroupKind, format: workerGroupFormat };
