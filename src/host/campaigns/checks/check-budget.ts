/** Tells a search in a test when to stop, and shows its progress. */

import { performance } from 'node:perf_hooks';
import { counted } from '../../../search/explore/messages.ts';
import { type RunningTest, runningTest } from '../../process/running-test.ts';
import type { RandomSearch, SearchLength } from './check-options.ts';
import { badValue, runsText, STOP_REASONS, secondsText, tooShort, violationFound } from './messages.ts';

type StopReason = keyof typeof STOP_REASONS;

/** When the search and the shrinking end. The rest of a test's time is for the last run, the report and the test's own code. */
const SHARE_OF_TEST = { search: 0.8, conclusion: 0.9 };
/** The first runs have few faults or none, so a search that the test's timeout ends before so many says nothing. */
const RUNS_MIN = 20;
/** Progress is first shown after so many seconds. Each pause is then as long as the search so far, up to that limit. */
const PROGRESS_SECONDS = { first: 10, pauseMax: 300 };

export class CheckBudget {
  /** From its creation. May be Infinity. */
  readonly seconds: number;
  readonly test: RunningTest | undefined = runningTest();
  /** Aborts with the caller's signal, or with `abort`. */
  readonly signal: AbortSignal;
  private readonly controller = new AbortController();
  private readonly name: string;
  private readonly begin = performance.now();
  private readonly whenTimeIsUp: StopReason;
  private hasAnnounced = false;
  private progressDue = PROGRESS_SECONDS.first;

  /** `name`: that of the subject. Throws a RangeError for a bad limit. */
  constructor(name: string, { seconds = Infinity, signal, isFixed }: SearchLength) {
    if (typeof seconds !== 'number' || !(seconds >= 0))
      throw new RangeError(badValue('seconds', 'a number from 0 on', seconds));
    if (signal !== undefined && typeof signal?.aborted !== 'boolean')
      throw new RangeError(badValue('signal', 'an AbortSignal', signal));
    const { timeoutSeconds = Infinity, secondsLeft = Infinity } = this.test ?? {};
    // Work that was asked for ends only when the test has certainly timed out.
    const ofTest = isFixed ? timeoutSeconds : SHARE_OF_TEST.search * secondsLeft;
    this.name = name;
    this.seconds = Math.min(seconds, ofTest);
    this.signal = AbortSignal.any([this.controller.signal, ...(signal ? [signal] : [])]);
    this.whenTimeIsUp = seconds <= ofTest ? 'time' : isFixed ? 'timeout' : 'test-time';
  }

  get secondsPassed(): number {
    return (performance.now() - this.begin) / 1000;
  }

  abort(): void {
    this.controller.abort();
  }

  reasonToStop(): StopReason | undefined {
    if (this.signal.aborted) return 'aborted';
    return this.secondsPassed >= this.seconds ? this.whenTimeIsUp : undefined;
  }

  /** Whether even the shrinking of a failure must end. */
  mustEnd(): boolean {
    return this.signal.aborted || this.secondsPassed >= SHARE_OF_TEST.conclusion * (this.test?.secondsLeft ?? Infinity);
  }

  /** Call it often. */
  showProgress(checked: () => string): void {
    this.showWhenDue(() => `no violation in ${checked()}`);
  }

  announce(property: string, run: number): void {
    if (this.hasAnnounced) return;
    this.hasAnnounced = true;
    this.print(violationFound(property, run));
    this.progressDue = this.secondsPassed + PROGRESS_SECONDS.first;
  }

  showShrinking(steps: number): void {
    this.showWhenDue(() => `shrunk to ${counted(steps, 'step')}`);
  }

  /** For a random search that has made only so many of its runs. `untried`: the kinds of faults that it has yet to inject. */
  describeEnd(
    made: number,
    { runs, seed }: RandomSearch,
    untried: readonly string[] = [],
  ): { readonly text: string; readonly isPass: boolean } {
    const reason = this.reasonToStop() ?? this.whenTimeIsUp;
    const isTooShort = reason === 'test-time' && (made < RUNS_MIN || untried.length > 0);
    const text = `no violation in ${runsText(made, runs)} of seed ${seed} (${secondsText(this.secondsPassed)}) ${STOP_REASONS[reason]}`;
    return {
      text: isTooShort ? `${tooShort(untried)}; ${text}` : text,
      isPass: made > 0 && !isTooShort && (reason === 'time' || reason === 'test-time'),
    };
  }

  /** For a search that has found nothing in `made` runs. If those are not all, it says so, and throws unless that is a pass. */
  conclude(made: number, search: RandomSearch): void {
    if (made >= search.runs) return;
    const { text, isPass } = this.describeEnd(made, search);
    if (!isPass) throw new Error(`${this.name}: inconclusive: ${text}`);
    if (this.whenTimeIsUp === 'time') console.warn(`${this.name}: ${text}.`);
    else this.print(`${text}.`);
  }

  private showWhenDue(progress: () => string): void {
    const passed = this.secondsPassed;
    if (passed < this.progressDue) return;
    this.progressDue = passed + Math.min(passed, PROGRESS_SECONDS.pauseMax);
    this.print(`${progress()} so far (${secondsText(passed)})`);
  }

  /** Test runners hold back the console during synchronous work, and some reporters hide it for a test that passes. */
  private print(line: string): void {
    process.stderr.write(`${this.name}: ${line}\n`);
  }
}
