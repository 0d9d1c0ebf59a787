import { cacheCoherence } from '../cache/cache-coherence.ts';
import type { Kind } from '../kind.ts';
import { poolFormat } from './format/format.ts';
import type { Pool } from './install-pool.ts';
import { poolKind, poolsOf } from './kind.ts';
import type { PoolSpec } from './pool.ts';
import { flowConservation } from './verify/flow-conservation.ts';
import { littlesLaw } from './verify/littles-law.ts';

declare module '../../services/service.ts' {
  interface ServiceSpecs {
    pool: PoolSpec;
  }
}

declare module '../../simulation/build-simulation.ts' {
  interface Simulation {
    /** @deprecated Use `services`: these are the `groups` of its pools. */
    readonly pools: readonly Pool[];
  }
}

export const pool: Kind = {
  ...poolKind,
  format: poolFormat,
  checks: ({ built }) => ({ flows: () => poolsOf(built()?.services ?? new Map()).flatMap((pool) => pool.flows()) }),
  invariants: [flowConservation, littlesLaw, cacheCoherence],
  alias: 'pools',
};
