/** Tells a search in a test when to stop, and shows its progress. */
import { performance } from 'node:perf_hooks';
import { type RunningTest, runningTest } from '../../process/running-test.ts';
import type { RandomSearch, SearchLength } from './check-options.ts';
import { badValue, runsText, STOP_REASONS, secondsText } from './messages.ts';

type StopReason = keyof typeof STOP_REASONS;

/** The rest of a test's time is for the last run, the report and the test's own code. */
const SHARE_OF_TEST = 0.8;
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
  private progressDue = PROGRESS_SECONDS.first;

  /** `name`: that of the subject. Throws a RangeError for a bad limit. */
  constructor(name: string, { seconds = Infinity, signal, isFixed }: SearchLength) {
    if (typeof seconds !== 'number' || !(seconds >= 0))
      throw new RangeError(badValue('seconds', 'a number from 0 on', seconds));
    if (signal !== undefined && typeof signal?.aborted !== 'boolean')
      throw new RangeError(badValue('signal', 'an AbortSignal', signal));
    const ofTest = (isFixed ? 1 : SHARE_OF_TEST) * (this.test?.secondsLeft ?? Infinity);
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

  /** Call it often. Test runners hold back the console during synchronous work, so it writes to standard error. */
  showProgress(checked: () => string): void {
    const passed = this.secondsPassed;
    if (passed < this.progressDue) return;
    this.progressDue = passed + Math.min(passed, PROGRESS_SECONDS.pauseMax);
    process.stderr.write(`${this.name}: no violation in ${checked()} so far (${secondsText(passed)})\n`);
  }

  /** For a random search that has made only so many of its runs. `isPass`: its time was meant to end it. */
  describeEnd(made: number, { runs, seed }: RandomSearch): { readonly text: string; readonly isPass: boolean } {
    const reason = this.reasonToStop() ?? this.whenTimeIsUp;
    return {
      text: `it checked ${runsText(made, runs)} of seed ${seed} (${secondsText(this.secondsPassed)}) ${STOP_REASONS[reason]}`,
      isPass: made > 0 && (reason === 'time' || reason === 'test-time'),
    };
  }

  /** For a search that has found nothing in `made` runs. If those are not all, it says so, and throws unless that is a pass. */
  conclude(made: number, search: RandomSearch): void {
    if (made >= search.runs) return;
    const { text, isPass } = this.describeEnd(made, search);
    if (!isPass) throw new Error(`${this.name}: inconclusive: ${text}`);
    console.warn(`${this.name} passed; ${text}.`);
  }
}
