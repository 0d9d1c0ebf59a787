/** The largest backlog of a queue or a batch cluster in the run that is drawn. */
import type { SecondsSpan, ServiceSeries } from '../../engine/measure/overview/overview-result.ts';
import type { HarmRow, Overview } from '../../engine/measure/result.ts';

/**
 * A window with a mean below `mean` has ordinary queueing, and a steady backlog below `standing` is ordinary too. So is a brief one below
 * `brief`, since a long run has such maxima by chance. A backlog has not cleared while over `share` of its rise is left.
 */
const NOTABLE = { mean: 5, standing: 50, brief: 50, share: 0.1 };

export interface Backlog {
  /** The measured maximum. Absent in older results, which have only the means of windows. */
  readonly peak?: number;
  readonly largestMean: number;
  /** From its rise until it had cleared. Absent if it stood all the time, and in older results. */
  readonly span?: SecondsSpan;
  /** By window, for a picture: the maximum where it stands out, and otherwise the mean. */
  readonly heights: readonly number[];
  /** The windows in which it had not cleared, with their heights. */
  readonly bins: HarmRow['bins'];
}

/** Undefined if the series is no backlog, or only an ordinary one. */
export function notableBacklog(series: ServiceSeries, { startSeconds, endSeconds }: SecondsSpan): Backlog | undefined {
  if (!series.isBacklog) return undefined;
  const means = series.values.map((value) => value ?? 0);
  const { maxima = means, spans = [] } = series.peaks ?? {};
  const sorted = means.toSorted((a, b) => a - b);
  const largestMean = sorted[means.length - 1];
  const largest = Math.max(...maxima);
  // The usual size is the lower quartile.
  const scatter = 2 * sorted[means.length >> 2] + NOTABLE.mean;
  const isLasting = largestMean >= Math.min(scatter, NOTABLE.standing);
  if (!isLasting && largest < Math.max(scatter, NOTABLE.brief)) return undefined;
  const isStanding = largest < scatter;
  const floor = isStanding ? 0 : sorted[0];
  const cleared = Math.min(floor + NOTABLE.share * (largest - floor), scatter);
  const standsOut = Math.max(scatter, NOTABLE.share * largest);
  const heights = means.map((mean, i) => (maxima[i] >= standsOut ? maxima[i] : mean));
  const timeAt = (window: number): number => startSeconds + ((endSeconds - startSeconds) * window) / means.length;
  const bins = heights.flatMap((amount, i) =>
    amount >= cleared ? { startSeconds: timeAt(i), endSeconds: timeAt(i + 1), amount } : [],
  );
  const span = isStanding ? undefined : (spans.find(({ level }) => level >= cleared) ?? spans.at(-1));
  return { ...(series.peaks && { peak: largest }), largestMean, span, heights, bins };
}

export function largestBacklog(overview: Overview): (Backlog & { readonly service: string }) | undefined {
  const backlogs = overview.services.flatMap(({ name, series }) => {
    const backlog = series && notableBacklog(series, overview);
    return backlog ? { ...backlog, service: name } : [];
  });
  return backlogs.sort((a, b) => (b.peak ?? b.largestMean) - (a.peak ?? a.largestMean)).at(0);
}
