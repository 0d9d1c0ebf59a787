/** Errors that the campaign must notice, as patches of the estimator's source. A patch names its file relative to `src/`. */
import type { Mutant } from '../zoo/mutant.ts';

export type PlantedError = Pick<Mutant, 'id' | 'patches'>;

export const PLANTED_ERRORS: readonly PlantedError[] = [];
