/** What a comparison says of the variants whose queues had not settled. */

import type { Comparison } from '../../simulation/compare/comparison.ts';
import { advisedSettings } from '../../simulation/settling/advice.ts';
import { variantNames } from './messages.ts';

/** It names one warm-up that is long enough for all variants. Undefined if all have settled. */
export function unsettledText(comparison: Comparison): string | undefined {
  const some = comparison.variants.flatMap(({ unsettled }, variant) => (unsettled ? variant : []));
  if (some.length === 0) return undefined;
  const settings = advisedSettings(comparison.variants.flatMap(({ unsettled }) => unsettled ?? []));
  return (
    `Queues had not settled after the warm-up: ${variantNames(comparison, some)}. ` +
    `Their latencies are probably too low, which may change the answer. Set ${settings}.`
  );
}
