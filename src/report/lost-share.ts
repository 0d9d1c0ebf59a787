/** The share of lost requests that a picture draws for a span of time. */

import type { HarmRow, RequestBin } from '../engine/measure/overview/overview-result.ts';

/** `late`: further losses, which are not part of the share. */
export type ShareBin = HarmRow['bins'][number] & { readonly late?: number };

/**
 * The requests that end after a run are mostly timeouts, since the others were quick. In the share of the last bin they would draw a
 * spike where nothing has happened. They count only if that bin would otherwise hide the loss.
 */
export function lostShareOf({ startSeconds, endSeconds, ended, lost, late }: RequestBin): ShareBin {
  if (late === undefined || lost - late.lost < 1) return { startSeconds, endSeconds, amount: lost, of: ended };
  return { startSeconds, endSeconds, amount: lost - late.lost, of: ended - late.ended, late: late.lost };
}
