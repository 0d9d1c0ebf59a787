/**
 * A hunt in chunks, for many machines. A chunk's findings depend only on (space, seed, chunk), so they are the same on
 * any worker and in any repetition. Coverage guides the runs within a chunk and is discarded after it, as `campaign.ts`
 * does after a stage.
 */
import { performance } from 'node:perf_hooks';
import { createCampaign, type Trial } from '../../hunt/campaign.ts';
import { nameOf } from '../../hunt/coverage/corpus.ts';
import type { Finding } from '../../hunt/finding.ts';
import type { HuntSpace } from '../../hunt/hunt-space.ts';
import { createConditionVariable } from './condition-variable.ts';
import type { HangLimit, HuntThreads } from './hunt-threads.ts';
import { HANDFUL, runTrials } from './run-trials.ts';

/** Some seconds of one thread: a lost one costs little, and small hunts still have several. */
export const CHUNK_RUNS = 1024;

export interface ChunkTask {
  readonly space: HuntSpace;
  readonly seed: number;
  /** Numbers the chunks of a hunt, from 0. */
  readonly chunk: number;
  /** At most `CHUNK_RUNS`. */
  readonly runs: number;
}

export interface HuntedChunk extends Pick<ChunkTask, 'chunk' | 'runs'> {
  readonly seconds: number;
  /** Names of the distinct states that were met, in the order of their numbers. */
  readonly states: readonly number[];
  /** Runs that broke a property, by property. */
  readonly failures: Readonly<Record<string, number>>;
  /** The first of each property: what a frequent bug breaks once more says nothing new. */
  readonly findings: readonly Finding[];
}

/**
 * undefined if `signal` ended it before. `lanes`: threads that work on it, default all. `onRuns`: now and then, with how many
 * are made.
 */
export async function huntChunk(
  { space, seed, chunk, runs }: ChunkTask,
  threads: HuntThreads,
  { signal, lanes, ...hangLimit }: HangLimit & { readonly lanes?: number },
  onRuns?: (made: number) => void,
): Promise<HuntedChunk | undefined> {
  const begin = performance.now();
  const firstRun = chunk * CHUNK_RUNS;
  const campaign = createCampaign(space, { seed, firstRun });
  const runsFinished = createConditionVariable();
  const failures: Record<string, number> = {};
  const findings: Finding[] = [];
  const note = (finding: Finding): void => {
    const { property } = finding.violation;
    failures[property] = (failures[property] ?? 0) + 1;
    if (failures[property] === 1) findings.push(finding);
  };
  let proposed = 0;
  const takeTrials = (): Trial[] => {
    const trials: Trial[] = [];
    while (trials.length < HANDFUL && proposed < runs) {
      const trial = campaign.next();
      if (trial === undefined) break;
      proposed++;
      trials.push(trial);
    }
    return trials;
  };
  const lane = async (): Promise<void> => {
    while (!signal?.aborted) {
      const trials = takeTrials();
      if (trials.length === 0) {
        if (proposed >= runs) return;
        await runsFinished.wait();
        continue;
      }
      const ran = await runTrials(threads, space, trials, hangLimit);
      for (const [i, { outcome, plan }] of ran.entries()) campaign.feed(trials[i], outcome, plan).forEach(note);
      onRuns?.(campaign.completed - firstRun);
      runsFinished.notifyAll();
    }
    runsFinished.notifyAll();
  };
  await Promise.all(Array.from({ length: lanes ?? hangLimit.threads }, lane));
  if (campaign.completed < firstRun + runs) return undefined;
  const states = new Set(campaign.stage.met.flatMap((met) => met.states.map(nameOf)));
  return {
    ...{ chunk, runs, seconds: (performance.now() - begin) / 1000 },
    ...{ states: [...states].sort((a, b) => a - b), failures, findings },
  };
}
