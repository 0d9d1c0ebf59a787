/** What runs measure of a group of members, as it is stored in results. */
import type { HistogramData } from '../../core/statistics/histogram.ts';
import type { MeanOverRuns, Quantiles } from '../result.ts';

/** A stretch in which a member was `well`, `impaired` (paused, slow, cut off) or `down`, or was held for something by others. */
export interface DetectionSpan {
  readonly node: string;
  readonly state: 'well' | 'impaired' | 'down' | 'suspected' | 'failed for some' | 'failed for most';
  readonly startSeconds: number;
  readonly endSeconds: number;
}

/** A group of members that watch over each other in one run: see `detection/watch-detection.ts`. */
export interface RunDetection {
  /** Seconds from a crash in the measured period until somebody suspected it, and until every member that was well held it for failed. */
  readonly firstSuspicion: HistogramData;
  readonly everybodyKnows: HistogramData;
  /** Crashes that were over before everybody knew, or not known at the end of the run. */
  readonly undetected: number;
  /** Members held for failed though they were well, once for each who believed it; and those of them who were well themselves. */
  readonly falsePositives: number;
  readonly falsePositivesByHealthy: number;
  /** How often a member that had been up all the time was held for failed by some, and then by nobody any more. */
  readonly flaps: number;
  /** Seconds that members were held for failed by somebody though they were well, added up: what false alarms cost. */
  readonly wrongedSeconds: number;
  /** Sent, for each member and second. */
  readonly messages: number;
  readonly bytes: number;
  /** Kept for the run with the timeline: what members were, and what they were held for. */
  readonly timeline?: { readonly truth: readonly DetectionSpan[]; readonly beliefs: readonly DetectionSpan[] };
}

/** A group of members over all runs: the figures of `RunDetection` for a run, on average, and times of all runs together. */
export interface DetectionSummary {
  readonly firstSuspicion: Quantiles;
  readonly everybodyKnows: Quantiles;
  readonly undetected: MeanOverRuns;
  readonly falsePositives: MeanOverRuns;
  readonly falsePositivesByHealthy: MeanOverRuns;
  readonly flaps: MeanOverRuns;
  readonly wrongedSeconds: MeanOverRuns;
  readonly messages: MeanOverRuns;
  readonly bytes: MeanOverRuns;
}
