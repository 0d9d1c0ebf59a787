import type { Kind } from '../kind.ts';
import type { BatchSpec } from './batch.ts';
import { batchFormat } from './format/format.ts';
import { batchKind } from './kind.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    batch: BatchSpec;
  }
}

export const batch: Kind = { ...batchKind, format: batchFormat };
