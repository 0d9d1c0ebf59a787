/** Prints a scenario's errors and warnings, and the notices about slow runs. */

import { formatDuration } from '../../../core/units/format-quantity.ts';
import type { ParsedScenario } from '../../../scenario/parse-scenario.ts';
import { formatProblem, type Problem } from '../../../scenario/problems/problem.ts';
import type { SlowRunNotice } from '../../campaigns/run/slow-run-notices.ts';
import type { ReadSource } from '../../files/load-scenario.ts';
import { colorWanted } from '../../process/line-aside.ts';
import { UsageError } from '../../process/usage-error.ts';

/** Legal, and probably not what was meant. */
export function reportWarnings(warnings: readonly Problem[]): void {
  if (warnings.length === 0) return;
  const texts = warnings.map((warning) => describeProblem({ ...warning, message: `warning: ${warning.message}` }));
  process.stderr.write(`${texts.join('\n\n')}\n\n`);
}

type FailedLoad = Extract<ParsedScenario | ReadSource, { ok: false }>;

/** Its message begins with the place of the first problem, and has colours if standard error shows them. */
export class InvalidScenario extends UsageError {}

export const describeProblem = (problem: Problem): string =>
  formatProblem(problem, { color: colorWanted(process.stderr) });

export const invalidScenario = (...files: FailedLoad[]): InvalidScenario =>
  new InvalidScenario(
    files
      .map((file) => ('unreadable' in file ? file.unreadable : file.problems.map(describeProblem).join('\n\n')))
      .join('\n'),
    files.flatMap((file) => ('unreadable' in file ? [] : file.problems)),
  );

export const reportProblems = (file: FailedLoad): void =>
  void process.stderr.write(`${invalidScenario(file).message}\n`);

/** What keeps a run, since when, and for how long. */
export function describeSlowRun({ seed, reason, since, until, secondsLeft }: SlowRunNotice): string {
  const left = formatDuration(Math.round(secondsLeft) * 1e6);
  return (
    `the run with seed ${seed} has not fast-forwarded since ${formatDuration(since)} (reason: ${reason}); ` +
    `simulating every second up to ${formatDuration(until)} will take about ${left}`
  );
}
