/** Reports the best answer so far while a slow command goes on. It writes the report, renews it, and prints the answers that are news. */
import { type AnswerSize, isImpliedBy, isNews } from '../../../report/early-answers.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { sayAside } from '../../process/line-aside.ts';
import { cpuSecondsOfProcess } from './long-run-notice.ts';

export interface EarlyAnswer extends AnswerSize {
  describe(): string;
  /** Returns the path of what to look at. Absent: the answer has no report. */
  write?: () => Promise<string>;
}

/** In CPU-seconds. A quicker command reports only its result. */
const SLOW = 10;
const LOOK_MS = 250;
/** A step that took some time is not repeated until the command has worked for this many times as long. */
const WORK_PER_REPORT = 20;

export class EarlyReports {
  private readonly label: string;
  private readonly folder: OutputFolder;
  private readonly files: readonly string[];
  private readonly begin = cpuSecondsOfProcess();
  private readonly timer = setInterval(() => this.look(), LOOK_MS).unref();
  private offered: (() => EarlyAnswer | undefined) | undefined;
  private unwritten: EarlyAnswer | undefined;
  private printed: EarlyAnswer | undefined;
  private onSlow: (() => void) | undefined;
  private writing: Promise<void> | undefined;
  /** In CPU-seconds of the process: when the next answer may be assembled, and when a report may be renewed without news. */
  private readonly due = { answer: this.begin + SLOW, report: 0 };

  /** `files`: those of a report in `folder`. Call `end` before the final report is written. */
  constructor(label: string, folder: OutputFolder, files: readonly string[]) {
    this.label = label;
    this.folder = folder;
    this.files = files;
  }

  /** Calls `act` once, unless the command ends before it is slow. */
  whenSlow(act: () => void): void {
    this.onSlow = act;
  }

  /** `answer` is called only if the command is slow, or with `isUrgent`, and only if no later offer has replaced it by then. */
  offer(answer: () => EarlyAnswer | undefined, isUrgent = false): void {
    this.offered = answer;
    if (isUrgent && this.due.answer < Infinity) this.due.answer = 0;
    this.look();
  }

  /** Takes back the answers so far, whose assumption has proved false or whose command has failed. After `end`, it does nothing. */
  async withdraw(): Promise<void> {
    this.offered = this.unwritten = undefined;
    await this.writing;
    if (this.printed === undefined) return;
    if (this.printed.write) for (const file of this.files) this.folder.remove(file);
    this.printed = undefined;
    sayAside(`${this.label}: the early answer is withdrawn`);
  }

  async end(): Promise<void> {
    clearInterval(this.timer);
    this.offered = this.unwritten = this.onSlow = undefined;
    this.due.answer = Infinity;
    await this.writing;
    this.printed = undefined;
  }

  private look(): void {
    if (cpuSecondsOfProcess() >= this.begin + SLOW) {
      this.onSlow?.();
      this.onSlow = undefined;
    }
    // The final report meets any lasting failure again, and explains it. Until then, the journal keeps the work.
    this.writing ??= this.report()
      .catch((error: Error) => {
        this.due.answer = Infinity;
        sayAside(`${this.label}: no early report was written: ${error.message}`);
      })
      .finally(() => {
        this.writing = undefined;
      });
  }

  private async report(): Promise<void> {
    const { offered, due } = this;
    if (offered !== undefined && cpuSecondsOfProcess() >= due.answer) {
      this.offered = undefined;
      this.unwritten = (await this.paced('answer', offered)) ?? this.unwritten;
    }
    const answer = this.unwritten;
    if (answer === undefined || isImpliedBy(this.printed, answer)) return;
    const isPrinted = isNews(this.printed, answer) || Boolean(answer.write && !this.printed?.write);
    if (!isPrinted && cpuSecondsOfProcess() < due.report) return;
    this.unwritten = undefined;
    const path = answer.write && (await this.paced('report', answer.write));
    if (!isPrinted) return;
    this.printed = answer;
    sayAside(`${this.label}: ${answer.describe()}${path ? ` Ctrl-C keeps it in ${path}` : ''}`);
  }

  private async paced<Value>(step: 'answer' | 'report', make: () => Value | Promise<Value>): Promise<Value> {
    const begin = performance.now();
    const value = await make();
    const next = cpuSecondsOfProcess() + (WORK_PER_REPORT * (performance.now() - begin)) / 1000;
    if (this.due[step] < Infinity) this.due[step] = next;
    return value;
  }
}
