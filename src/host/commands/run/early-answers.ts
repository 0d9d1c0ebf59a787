/** The answers of a slow scenario before its end: from the first samples of an estimate, from a chained run, or from the finished runs. */
import type { ChosenMethod, RoughBasis } from '../../../engine/measure/estimate-result.ts';
import type { Result } from '../../../engine/measure/result.ts';
import { earlyText, sizeOfResult } from '../../../report/early-answers.ts';
import { assembleResult, type FinishedRun, type ResultContext } from '../../../simulation/assemble-result.ts';
import { assembleRough } from '../../../simulation/assemble-rough.ts';
import { sequentialCpuSeconds } from '../../../simulation/sequential-cost.ts';
import { costOfSkipping, LONG_RUN } from '../../../simulation/shortcuts/choose-method.ts';
import { isScripted } from '../../../simulation/shortcuts/fault-schedule/interval-context.ts';
import { isObstacle } from '../../../simulation/shortcuts/incidents/plan-estimates.ts';
import { planRoughChain } from '../../../simulation/shortcuts/incidents/rough/rough-chain.ts';
import { missingClasses } from '../../../simulation/shortcuts/incidents/rough/rough-loss.ts';
import type { Estimation } from '../../../simulation/shortcuts/incidents/summarize/estimation.ts';
import { leadingAvailability } from '../../../simulation/worst-harm.ts';
import { followOnWorkers } from '../../campaigns/run/estimate-all.ts';
import { writeReport } from '../../files/write-report.ts';
import { sayAside } from '../../process/line-aside.ts';
import { commandLine, currentBuild } from '../parts/command-line.ts';
import { type EarlyAnswer, EarlyReports } from '../parts/early-reports.ts';
import { resultFiles } from '../parts/result-folders.ts';
import type { Job } from './plan-jobs.ts';

/** Runs that are predicted to take this many CPU-seconds begin with a chained run. Others get one once they prove slow. */
const CHAIN_FIRST = 30;
/** This many events take seconds, so a known answer is shown before them. */
export const WAIT_EVENTS = 1_000_000;

export function earlyAnswerOf({ args, folder }: Job, soFar: Result): EarlyAnswer {
  const result: Result = { ...soFar, isEarly: true };
  const options = { command: commandLine(), formats: [], page: args.page };
  return {
    ...sizeOfResult(result),
    describe: () => earlyText(result),
    ...(args.report && { write: () => writeReport(folder, result, [], options) }),
  };
}

export class EarlyAnswers {
  private readonly job: Job;
  private readonly reports: EarlyReports;
  private readonly ended = new AbortController();
  /** By seed. */
  private readonly finished = new Map<number, FinishedRun>();
  private rough: { readonly estimation: Estimation; readonly basis: RoughBasis } | undefined;
  private method: ChosenMethod | undefined;
  private followsRuns = false;
  private hasHurried = false;
  private chaining: Promise<void> | undefined;

  /** Call `end` before the final report is written. */
  constructor(job: Job) {
    this.job = job;
    this.method = job.method;
    this.reports = new EarlyReports(job.label, job.folder, resultFiles('run'));
  }

  takeSamples(estimation: Estimation): void {
    this.rough = { estimation, basis: 'first samples' };
    this.reports.offer(() => this.best());
  }

  /** Sequential runs begin. They replace an estimate only if its assumptions have proved false. */
  async prepareRuns(method: ChosenMethod | undefined, scenario: Job['scenario']): Promise<void> {
    const { args, shard } = this.job;
    this.method = method;
    await this.withdraw();
    const isLong = scenario.duration >= LONG_RUN;
    // A queue of short runs has its own page of progress.
    this.followsRuns = shard === undefined && args.merging === undefined && (isLong || args.queue === undefined);
    if (!this.followsRuns || !isLong) return;
    const skipping = costOfSkipping(scenario);
    const isSlow = skipping === 'slow' || sequentialCpuSeconds(scenario) >= CHAIN_FIRST;
    // The first cheap runs end as soon as a chained run would.
    if (skipping !== 'cheap' && (isSlow || args.time !== undefined)) return this.chain(isSlow);
    this.reports.whenSlow(() => {
      // The runs report any failure that the chained run shares with them.
      if (this.resultOfRuns() === undefined) this.chaining = this.chain(true).catch(() => {});
    });
  }

  /** `isResumed`: the run comes from the journal, and the next one may follow at once. */
  takeRun(run: FinishedRun, isResumed: boolean): void {
    if (!this.followsRuns) return;
    this.finished.set(run.result.seed, run);
    // Only the first answer skips the pacing, since each costs the summary of all finished runs.
    const isUrgent = !isResumed && !this.hasHurried && run.result.events >= WAIT_EVENTS;
    this.hasHurried ||= isUrgent;
    this.reports.offer(() => this.best(), isUrgent);
  }

  /** Undefined if there is none. */
  roughResult(interrupted: boolean): Result | undefined {
    const { precision } = this.job;
    const result = this.rough && assembleRough(this.rough.estimation, this.rough.basis, this.context(interrupted));
    const missed = precision && {
      wanted: precision.wanted,
      achieved: null,
      reached: false,
      maxRuns: precision.maxRuns,
    };
    return result && { ...result, method: this.method, ...(missed && { precision: missed }) };
  }

  async withdraw(): Promise<void> {
    this.rough = undefined;
    await this.reports.withdraw();
  }

  async end(): Promise<void> {
    this.ended.abort();
    await this.reports.end();
    await this.chaining;
  }

  private context(interrupted: boolean): ResultContext {
    const { source, values, used, warnings } = this.job;
    return { ...currentBuild(), interrupted, text: source.text, overrides: values, plugins: used, warnings };
  }

  private best(): EarlyAnswer | undefined {
    const best = this.resultOfRuns() ?? this.roughResult(true);
    return best && earlyAnswerOf(this.job, best);
  }

  /**
   * Undefined once all have finished, and until they have a loss with an interval, since a few runs may miss whole classes of incidents.
   * A scripted scenario needs no interval, because each of its runs has all its faults.
   */
  private resultOfRuns(): Result | undefined {
    const { scenario, precision } = this.job;
    const runs = precision?.maxRuns ?? scenario.runs;
    if (this.finished.size === 0 || this.finished.size >= runs) return undefined;
    const finished = [...this.finished.values()].sort((a, b) => a.result.seed - b.result.seed);
    const result = { ...assembleResult({ ...scenario, runs }, finished, this.context(true)), method: this.method };
    const measure = leadingAvailability(result);
    const estimate = measure && result.summary.availability[measure];
    const hasLoss = estimate && estimate.mean < 1;
    return hasLoss && (estimate.ci95 || isScripted(scenario)) ? result : undefined;
  }

  private async chain(isUrgent: boolean): Promise<void> {
    const { scenario, plugins, jobs, label } = this.job;
    const signal = AbortSignal.any([this.job.signal, this.ended.signal]);
    const plan = planRoughChain(scenario, this.method?.rulesOutFastForward === true);
    const { value } = await followOnWorkers(plan, { ...currentBuild(), jobs, plugins, signal, skip: true });
    if (value === undefined) return;
    const sayNone = (reason: string): void => sayAside(`${label}: there is no rough answer, because ${reason}`);
    if (isObstacle(value)) return sayNone(value.reason);
    this.rough = { estimation: value, basis: 'chained run' };
    const [missing] = missingClasses(value);
    if (missing !== undefined && value.total('down') + value.total('lost') === 0)
      sayNone(`the chained run has lost nothing, and has not fully measured "${missing}"`);
    else this.reports.offer(() => this.best(), isUrgent);
  }
}
