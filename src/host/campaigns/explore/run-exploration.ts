/** Runs an exploration on this thread, within its limits, and lets signals and timers through meanwhile. */

import { totalmem } from 'node:os';
import { performance } from 'node:perf_hooks';
import { setImmediate } from 'node:timers/promises';
import { hasBounds } from '../../../search/explore/bounds.ts';
import type { Exploration, ExplorationProgress, ExplorationStop } from '../../../search/explore/exploration.ts';
import { isHeapFull } from '../../process/memory.ts';
import { withSilentChecks } from './conclude-system.ts';
import { refusingPromises } from './refuse-promises.ts';
import type { ExplorationSubject } from './subject.ts';

export interface ExplorationLimits {
  /** Wall-clock time. Default: none with bounds, and 60 without. */
  readonly seconds?: number;
  /** The resident memory of the whole process. Default: 4 GiB, or half of the machine's if that is less. */
  readonly memoryBytes?: number;
}

/** The time limit of an exploration without bounds. */
export const WIDENING_SECONDS = 60;
const MEMORY_BYTES_USUAL = 4 * 2 ** 30;
/** The share of the limit at which a search stops. The rest is for the last batch of states and for the report. */
const NEAR = 0.9;

/** 4 GiB, or half of the memory of the machine or the container if that is less. */
export const defaultMemoryBytes = (): number =>
  Math.min(MEMORY_BYTES_USUAL, Math.floor(Math.min(totalmem(), process.constrainedMemory() || totalmem()) / 2));

export interface ExplorationControl {
  readonly signal?: AbortSignal;
  /** Called a few times a second. `rate` is in states per second of wall-clock time, since the call before. */
  readonly onProgress?: (progress: ExplorationProgress, rate: number) => void;
}

const PROGRESS_MS = 200;
/** A widening search uses all its time, so the test of its checks may take this share more. */
const OVERTIME = 0.1;

/** Rejects with CannotExplore. */
export async function runExploration(
  subject: ExplorationSubject,
  limits: ExplorationLimits,
  { signal, onProgress }: ExplorationControl = {},
): Promise<Exploration> {
  const { seconds = hasBounds(subject.bounds) ? Number.POSITIVE_INFINITY : WIDENING_SECONDS } = limits;
  const { memoryBytes = defaultMemoryBytes() } = limits;
  const end = performance.now() + 1000 * seconds;
  const reasonToStop = (): ExplorationStop | undefined => {
    if (signal?.aborted) return 'interrupt';
    if (process.memoryUsage.rss() >= NEAR * memoryBytes || isHeapFull()) return 'memory';
    return performance.now() >= end ? 'time' : undefined;
  };
  const work = subject.explore();
  let last = { at: performance.now(), states: 0 };
  const advance = (stop?: ExplorationStop) => refusingPromises(() => work.next(stop));
  for (let step = advance(); ; step = advance(reasonToStop())) {
    if (step.done) {
      if (step.value.verdict !== 'holds' || subject.system === undefined) return step.value;
      const mustEnd = (): boolean => signal?.aborted || performance.now() >= end + 1000 * seconds * OVERTIME;
      return withSilentChecks(step.value, subject.system, { runs: Infinity }, mustEnd);
    }
    const at = performance.now();
    const { states } = step.value;
    if (at - last.at < PROGRESS_MS) continue;
    // Wider bounds start a new search, from no states.
    onProgress?.(step.value, (1000 * (states < last.states ? states : states - last.states)) / (at - last.at));
    last = { at, states };
    await setImmediate();
  }
}
