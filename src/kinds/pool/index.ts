import type { Kind } from '../kind.ts';
import { poolFormat } from './format/format.ts';
import { poolKind } from './kind.ts';
import type { PoolSpec } from './pool.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    pool: PoolSpec;
  }
}

export const pool: Kind = { ...poolKind, format: poolFormat };
