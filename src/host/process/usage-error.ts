import type { Problem } from '../../scenario/problems/problem.ts';

/** Bad input. A command ends with exit code 2, and `run` and `compare` of the library reject with it. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
  /** The problems of a scenario, each with its file, line and column. Empty for other input, such as an option. */
  readonly problems: readonly Problem[];

  constructor(message: string, problems: readonly Problem[] = []) {
    super(message);
    this.problems = problems;
  }
}
