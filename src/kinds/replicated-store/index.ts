import type { Kind } from '../kind.ts';
import { storeFormat } from './format/format.ts';
import { storeKind } from './kind.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    'replicated-store': ReplicatedStoreSpec;
  }
}

export const store: Kind = { ...storeKind, format: storeFormat };
