/**
 * Hunts on worker threads. Which runs are made depends on the space, the seed and their number alone: see `campaign.ts`.
 * Each thread takes a handful of runs at a time, and now and then a finding to shrink, which goes before.
 */

import { performance } from 'node:perf_hooks';
import type { RunTally } from '../../../search/hunt/campaign.ts';
import { addTallies, createCampaign, type Trial } from '../../../search/hunt/campaign.ts';
import type { Finding } from '../../../search/hunt/finding.ts';
import { bugKeyOf } from '../../../search/hunt/general/shrink-general-plan.ts';
import type { HuntSpace } from '../../../search/hunt/hunt-space.ts';
import { comparePlans } from '../../../search/hunt/shrink/plan-cost.ts';
import type { HuntJournal, HuntPast } from '../journal/hunt-journal.ts';
import type { RunDriver } from './drive-runs.ts';
import { driveRuns } from './drive-runs.ts';
import { createFindingGroups, type FindingGroup, type FindingGroups } from './finding-groups.ts';
import { type HuntThreads, hangTimeoutOf, openHuntThreads } from './hunt-threads.ts';
import { feedCampaign, HANDFUL, runTrials } from './run-trials.ts';
import { shrinkFinding } from './shrink-finding.ts';

export interface HuntOptions {
  readonly space: HuntSpace;
  readonly seed: number;
  /** Runs in all, those of earlier calls included; undefined for no limit. */
  readonly runs?: number;
  /** Seconds of this call; undefined for no limit. */
  readonly seconds?: number;
  /** `seconds` ends only the search, because the user has set no limit. */
  readonly finishesShrinking?: boolean;
  /** Seconds for shrinking each finding; undefined for no limit. */
  readonly shrinkSeconds?: number;
  /** Different bugs after which to stop. */
  readonly stopAfter?: number;
  readonly jobs: number;
  /**
   * A pool of `jobs` threads, already warmed up by the discovery of message kinds. Its owner closes it. Default: new
   * threads.
   */
  readonly threads?: HuntThreads;
  /**
   * A run that takes this many milliseconds counts as a hang: a handler of the protocol is in an endless loop. Default:
   * `hangTimeoutOf`. See `runWithHangLimit` for how they are counted.
   */
  readonly hangTimeoutMs?: number;
  /** Absolute paths of modules that register algorithms, loaded in every worker. */
  readonly plugins: readonly string[];
  readonly journal?: HuntJournal;
  /** A run that broke a property, as soon as that is certain. */
  readonly onFinding?: (finding: Finding) => void;
  /** A new group, or one that has a smaller plan now. */
  readonly onGroup?: (group: FindingGroup) => Promise<void>;
  /** Now and then. */
  readonly onProgress?: (progress: HuntProgress) => void;
  /** Aborting it ends the runs in progress. The findings so far are kept. */
  readonly signal?: AbortSignal;
}

export interface HuntProgress extends RunTally {
  readonly runs: number;
  /** Those of earlier calls included. */
  readonly seconds: number;
  readonly runsPerSecond: number;
  readonly states: number;
  readonly failures: Readonly<Record<string, number>>;
  /** Findings that are being shrunk. */
  readonly shrinking: number;
}

export interface Hunted extends Omit<HuntProgress, 'shrinking'> {
  /** The simplest counterexample first. */
  readonly groups: readonly FindingGroup[];
  readonly interrupted: boolean;
}

const PROGRESS_INTERVAL_MS = 200;
const JOURNAL_INTERVAL_MS = 1000;
/** What is being shrunk when the time is up has so long to get done. */
const GRACE_MS = 10_000;

export async function huntAll(options: HuntOptions): Promise<Hunted> {
  const { space, plugins, journal, signal, jobs, hangTimeoutMs = hangTimeoutOf(space) } = options;
  const groups = createFindingGroups(options.stopAfter);
  const shrinks: Finding[] = [];
  /** The run that broke a property first, by property: the one to be shrunk from scratch. */
  const firsts = new Map<string, number>();
  const earlier = { runs: 0, seconds: 0, ...journal?.past };
  if (journal !== undefined) takeUp(journal.past, groups, shrinks, firsts);
  const campaign = createCampaign(space, { seed: options.seed, ...journal?.past.campaign });
  const runsMax = options.runs ?? Number.POSITIVE_INFINITY;
  const threads = options.threads ?? openHuntThreads({ threads: jobs, plugins });
  let stopped = false;
  const halt = () => {
    stopped = true;
    threads.stop();
  };
  const begin = performance.now();
  const passed = () => (performance.now() - begin) / 1000;
  let shrinking = 0;
  let graced: NodeJS.Timeout | undefined;

  const isTimeUp = (): boolean => passed() >= (options.seconds ?? Number.POSITIVE_INFINITY);
  const progress = (): HuntProgress => ({
    runs: campaign.completed,
    seconds: earlier.seconds + passed(),
    runsPerSecond: campaign.completed / (earlier.seconds + passed()),
    ...addTallies(earlier, campaign.tally),
    states: campaign.states,
    failures: { ...groups.failures },
    shrinking: shrinking + shrinks.length,
  });
  const keepProgress = () => {
    const { runs, seconds, failures, undecided, digest, tried } = progress();
    journal?.progress({ runs, seconds, failures, undecided, digest, tried }, campaign.stage);
  };

  const hangLimit = { hangTimeoutMs, threads: jobs };

  const note = (finding: Finding) => {
    const { property } = finding.violation;
    options.onFinding?.(finding);
    if (!firsts.has(property)) firsts.set(property, finding.run);
    if (!groups.note(property, bugKeyOf(finding))) return;
    journal?.finding(finding);
    shrinks.push(finding);
  };
  const shrunk = (finding: Finding) => {
    const fromScratch = firsts.get(finding.violation.property) === finding.run;
    return shrinkFinding(threads, space, { finding, fromScratch, seconds: options.shrinkSeconds }, hangLimit);
  };
  const shrink = async (finding: Finding) => {
    shrinking++;
    const answer = journal?.past.answers.get(finding.run) ?? (await shrunk(finding));
    shrinking--;
    // One that was cut short is shrunk anew by the call that goes on.
    if (answer.complete || !stopped) journal?.shrunk(finding, answer);
    const group = groups.add(finding, answer);
    if (group !== undefined) await options.onGroup?.(group);
  };
  const driver: RunDriver<Trial> = {
    lanes: jobs,
    limit: runsMax - earlier.runs,
    // The first runs are slow, since nothing is compiled yet, and a finding waits for the rest of its task.
    handful: (proposed) => Math.min(HANDFUL, 1 + (proposed >> 2)),
    next: campaign.next,
    run: async (trials) => feedCampaign(campaign, trials, await runTrials(threads, space, trials, hangLimit), note),
    urgent() {
      // What is left to shrink is for a call that goes on.
      const finding = groups.full ? undefined : shrinks.shift();
      return finding && shrink(finding);
    },
    isOver: () => stopped || isTimeUp() || groups.full,
  };

  const ticker = setInterval(() => {
    options.onProgress?.(progress());
    if (isTimeUp() && !stopped && !options.finishesShrinking) graced ??= setTimeout(halt, GRACE_MS);
  }, PROGRESS_INTERVAL_MS);
  // No caller can catch the error of a timer, so it ends the hunt like the error of a run.
  let keeper: NodeJS.Timeout | undefined;
  const journalFailure = new Promise<never>((_, reject) => {
    keeper = setInterval(() => {
      try {
        keepProgress();
      } catch (error) {
        reject(error);
      }
    }, JOURNAL_INTERVAL_MS);
  });
  const search = async (): Promise<void> => {
    await driveRuns(driver);
    campaign.flush().forEach(note);
    for (let next = shrinks.shift(); next !== undefined && !groups.full; next = shrinks.shift()) await shrink(next);
  };
  if (signal?.aborted) halt();
  signal?.addEventListener('abort', halt, { once: true });
  try {
    await Promise.race([search(), journalFailure]);
  } finally {
    clearInterval(ticker);
    clearInterval(keeper);
    clearTimeout(graced);
    signal?.removeEventListener('abort', halt);
    if (options.threads === undefined) await threads.close();
  }
  keepProgress();
  const { shrinking: _, ...result } = progress();
  const simplestFirst = [...groups.list].sort((a, b) => comparePlans(a.best.plan, b.best.plan));
  return { ...result, groups: simplestFirst, interrupted: signal?.aborted === true };
}

/** What an earlier call did; findings that it did not get to shrink go first. */
function takeUp(
  { failures, findings, answers }: HuntPast,
  groups: FindingGroups,
  shrinks: Finding[],
  firsts: Map<string, number>,
): void {
  groups.restore(failures, findings);
  for (const finding of findings) {
    const { property } = finding.violation;
    firsts.set(property, Math.min(finding.run, firsts.get(property) ?? finding.run));
    const answer = answers.get(finding.run);
    if (answer === undefined) shrinks.push(finding);
    else groups.add(finding, answer);
  }
}
