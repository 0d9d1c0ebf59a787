import type { Memory } from '../../../core/parameters.ts';

/** The size of the pool is then the largest that any earlier peak or incident has called for. */
export const NEVER_SCALES_IN: Memory = { forEver: 'never removes servers' };
