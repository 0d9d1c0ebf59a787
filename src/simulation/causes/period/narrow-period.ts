/** Finds the time within a period at which one of its several causes lost, so that its mechanism and its times are its own. */

import { sum } from '../../../engine/measure/aggregate-runs.ts';
import type { CauseEvidence } from '../evidence.ts';
import { type LossPeriod, lossIn } from '../loss-periods.ts';
import type { LossPart } from './loss-part.ts';

/** Single slots have too few losses to compare. */
const SLOTS_PER_BLOCK = 5;
/** A cause acts in a block if it has this part of its typical share there. */
const PART_OF_TYPICAL = 0.5;
const ROUNDING = 1e-9;

/** The largest share such that the blocks with at least that much have lost `amount`. A cause cannot have lost more than its time has. */
function shareThatHolds(amount: number, blocks: readonly { readonly loss: number; readonly share: number }[]): number {
  let missing = amount;
  for (const { loss, share } of blocks.toSorted((a, b) => b.share - a.share)) {
    missing -= loss;
    if (missing <= ROUNDING * amount) return share;
  }
  return 0;
}

/** `parts`: all of the period. The result is the whole period if the experiments show nothing narrower. */
export function narrowPeriod(
  period: LossPeriod,
  part: LossPart,
  parts: readonly LossPart[],
  evidence: CauseEvidence,
): LossPeriod {
  if (part.basis !== 'experiment' || parts.length === 1) return period;
  const { run } = period;
  const named = [...new Set(parts.flatMap(({ basis, sets }) => (basis === 'experiment' ? sets.flat() : [])))];
  const lostWithout = (removed: readonly number[]): (readonly number[])[] => {
    const lost = evidence.lostBySlot(
      run.seed,
      removed.toSorted((a, b) => a - b),
    );
    return lost === undefined ? [] : [lost];
  };
  // Its loss stays with each of its sets alone. With one set, it also goes without each of its sources.
  const stays = part.sets.flatMap((set) => lostWithout(named.filter((source) => !set.includes(source))));
  const goes = part.sets.length > 1 ? lostWithout(named) : part.sets[0].flatMap((source) => lostWithout([source]));
  const blocks = Array.from({ length: Math.ceil(period.slots.length / SLOTS_PER_BLOCK) }, (_, i) => {
    const block = { slots: period.slots.slice(i * SLOTS_PER_BLOCK, (i + 1) * SLOTS_PER_BLOCK) };
    const loss = lossIn(block, run.lost);
    const own = Math.min(
      loss,
      ...stays.map((lost) => lossIn(block, lost)),
      ...goes.map((lost) => loss - lossIn(block, lost)),
    );
    return { ...block, loss, share: Math.max(0, own / loss || 0) };
  });
  // Each block weighs as much as the cause loses in it.
  const typical =
    sum(blocks.map(({ loss, share }) => loss * share * share)) / sum(blocks.map(({ loss, share }) => loss * share));
  const least = Math.min(PART_OF_TYPICAL * typical, shareThatHolds(part.amount, blocks));
  const own = blocks.filter(({ share }) => share >= least);
  const loss = sum(own.map((block) => block.loss));
  return loss > 0 ? { ...period, slots: own.flatMap(({ slots }) => slots), loss } : period;
}
