/** Parts of a whole, of which the file may leave shares out. */

import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { TreeNode } from '../yaml/tree.ts';

/** Less than the distance from 1 to the greatest draw, so every draw falls into a share. */
const SUM_TOLERANCE = 1e-10;

/** The parts without a share split the rest evenly. Reports shares that cannot add up to 1. `what`: `the shares of oneOf`. */
export function completeShares(
  shares: readonly (number | undefined)[],
  what: string,
  node: TreeNode,
  reporter: Reporter,
): number[] {
  const total = shares.reduce((sum: number, share) => sum + (share ?? 0), 0);
  const open = shares.filter((share) => share === undefined).length;
  if (total > 1 + SUM_TOLERANCE || (open === 0 && total < 1 - SUM_TOLERANCE))
    reporter.report(node.key ?? node, messages.weightsOff(what, total));
  return shares.map((share) => share ?? Math.max(0, 1 - total) / open);
}
