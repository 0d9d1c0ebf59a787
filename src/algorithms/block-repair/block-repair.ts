/** The contract of a block repair policy: in which order the blocks that lack fragments are repaired. */
import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';

/** The least urgent priority. */
export const PRIORITY_MAX = 254;

export interface BlockRepair extends AlgorithmEntry {
  /**
   * A whole number from 0, the most urgent, to `PRIORITY_MAX`. Blocks of one priority are repaired in the order in which they got it.
   * It must depend on its arguments only.
   */
  priority(block: DamagedBlock, options: ParameterValues): number;
}

export interface DamagedBlock {
  /** The fragments that the metadata leader counts on, those being copied included. Less than `width`. */
  readonly fragments: number;
  /** The fragments that a read needs: 1 for replicas. */
  readonly needed: number;
  /** The fragments of a complete block. */
  readonly width: number;
}
