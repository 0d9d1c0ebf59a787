/** What the availability by time means where probes go through a pool. */

import { formatShare } from '../core/units/format-quantity.ts';
import type { ProbeCoverage } from '../engine/measure/availability/availability-result.ts';
import type { Result } from '../engine/measure/result.ts';
import { listOf } from './findings/cause-messages.ts';

/** A list names at most this many calls. */
const CALLS_MAX = 6;

const callsWith = ({ calls }: ProbeCoverage, applies: (share: number) => boolean): string =>
  listOf(
    calls
      .filter(({ share }) => applies(share))
      .map(({ call, share }) => (share % 1 === 0 ? call : `${call} (${formatShare(share)})`)),
    'and',
    CALLS_MAX,
  );

function partialSentence(probe: ProbeCoverage): string {
  const some = callsWith(probe, (share) => share > 0 && share < 1);
  return some && `Only some probes make these calls, unless you set their path: ${some}.`;
}

function probeSentence(probe: ProbeCoverage): string {
  const [always, never] = [1, 0].map((wanted) => callsWith(probe, (share) => share === wanted));
  return [
    `Probes (${probe.client}) go to ${probe.target}.`,
    always && `They need: ${always}.`,
    partialSentence(probe),
    never && `They do not need: ${never}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

export const probeSentences = ({ scenario }: Result): string[] => (scenario.probes ?? []).map(probeSentence);

/** An outage of such a call counts only in part. */
export const probeCaveats = ({ scenario }: Result): string[] =>
  (scenario.probes ?? []).map(partialSentence).filter(Boolean).slice(0, 1);
