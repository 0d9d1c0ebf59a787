/** Shrinks a finding on a thread of the hunt; candidates may never end, as any run may. */
import type { Finding } from '../../hunt/finding.ts';
import type { HuntSpace } from '../../hunt/hunt-space.ts';
import { HANG, type HuntThreads, type Patience, runPatiently } from './hunt-threads.ts';
import type { ShrinkAnswer } from './hunt-worker.ts';

/** Where more candidates never end than that, shrinking stops before the last of them. */
const ENDLESS_MAX = 4;

/** `fromScratch`: whether any smaller plan will do that breaks the same property. */
export async function shrinkFinding(
  pool: HuntThreads,
  space: HuntSpace,
  { finding, fromScratch }: { readonly finding: Finding; readonly fromScratch: boolean },
  patience: Patience,
): Promise<ShrinkAnswer> {
  if (finding.violation.property === HANG) return unshrunk(finding);
  // Where a candidate never ends, shrinking begins anew and leaves it out.
  const endless: number[] = [];
  while (endless.length <= ENDLESS_MAX + 1) {
    const budget = endless.length > ENDLESS_MAX ? { budget: endless.at(-1) } : {};
    const task = { type: 'shrink', space, finding, fromScratch, endless, ...budget } as const;
    const shrunk = await runPatiently(pool, task, `shrinking run ${finding.run}`, patience);
    if ('answer' in shrunk) return shrunk.answer;
    endless.push(shrunk.hungAt);
  }
  return unshrunk(finding);
}

/** Where shrinking leads nowhere: as it was found. */
const unshrunk = ({ plan, violation: { property, detail, atSeconds } }: Finding): ShrinkAnswer => ({
  plan,
  shape: `${property}: not shrunk`,
  detail,
  atSeconds,
  tried: 0,
  complete: false,
});
