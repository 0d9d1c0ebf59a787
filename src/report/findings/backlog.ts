/** The largest backlog of a queue or a batch cluster in the run that is drawn. */
import type { HarmRow, Overview } from '../../engine/measure/result.ts';

/** A smaller `peak` is ordinary queueing, and so is a steady backlog below `standing`. Above this `share` of its peak, a backlog never counts as cleared. */
const NOTABLE = { peak: 5, standing: 50, share: 0.1 };

/** `bins`: the windows in which it was not cleared. */
export function largestBacklog({
  services,
  startSeconds,
  endSeconds,
}: Overview): { service: string; peak: number; bins: HarmRow['bins'] } | undefined {
  const backlogs = services.flatMap(({ name, series }) => {
    const values = series?.isBacklog ? series.values.map((value) => value ?? 0) : [];
    const peak = Math.max(0, ...values);
    // A backlog has cleared when it is back within the scatter around its lower quartile.
    const usual = values.toSorted((a, b) => a - b)[values.length >> 2];
    const scatter = 2 * usual + NOTABLE.peak;
    const cleared = Math.min(NOTABLE.share * peak, scatter);
    const timeAt = (window: number): number => startSeconds + ((endSeconds - startSeconds) * window) / values.length;
    const bins = values.flatMap((amount, i) =>
      amount >= cleared ? { startSeconds: timeAt(i), endSeconds: timeAt(i + 1), amount } : [],
    );
    return peak >= Math.min(scatter, NOTABLE.standing) ? { service: name, peak, bins } : [];
  });
  return backlogs.sort((a, b) => b.peak - a.peak).at(0);
}
