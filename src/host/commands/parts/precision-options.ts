/** The options of `run --precision`, and its progress messages. */

import { RUNS_MAX } from '../../../scenario/format/scenario-shape.ts';
import type { PrecisionGoal } from '../../campaigns/run/simulate-to-precision.ts';
import { UsageError } from '../../process/usage-error.ts';
import type { ArgumentsOf } from './options.ts';
import { last, wholeNumber } from './options.ts';

export type PrecisionArguments = ArgumentsOf<typeof PRECISION_OPTIONS>;

const USUAL_MAX_RUNS = 1000;

export const PRECISION_OPTIONS = {
  precision: {
    string: true,
    describe:
      'Add runs until the number of nines is known to within this margin, such as 0.1 [0.1 with the method incidents; else none]',
  },
  'max-runs': {
    string: true,
    describe: `Maximum number of runs, or of simulated incidents, that --precision may use; exit code 3 if they are not enough [${USUAL_MAX_RUNS}]`,
  },
} as const;

/** `conflicts` says which of the options that cannot be combined with `--precision` were given. */
export function readPrecision(
  args: PrecisionArguments,
  runs: number | undefined,
  conflicts: Readonly<Record<string, boolean>>,
): PrecisionGoal | undefined {
  const wanted = readMargin(args);
  const limit = wholeNumber('max-runs', last(args.maxRuns), 2, RUNS_MAX);
  if (wanted === undefined) {
    if (limit !== undefined) throw new UsageError('--max-runs requires --precision');
    return undefined;
  }
  const [conflict] = Object.keys(conflicts).filter((option) => conflicts[option]);
  if (conflict !== undefined) {
    throw new UsageError(
      `--precision cannot be combined with ${conflict}, which needs a fixed number of runs: use --runs instead`,
    );
  }
  const maxRuns = limit ?? USUAL_MAX_RUNS;
  if (runs !== undefined && runs > maxRuns) {
    throw new UsageError(
      `--precision stops at ${maxRuns} runs, fewer than --runs ${runs}: raise the limit with --max-runs`,
    );
  }
  return { wanted, maxRuns };
}

/** In nines. */
export function readMargin(args: PrecisionArguments): number | undefined {
  const text = last(args.precision);
  if (text === undefined) return undefined;
  const wanted = /^(\d+\.?\d*|\.\d+)(e-?\d+)?$/.test(text) ? Number(text) : 0;
  if (!(wanted > 0 && wanted < Infinity)) {
    throw new UsageError(`--precision takes a positive number of nines, such as 0.1, not "${text}"`);
  }
  return wanted;
}

export function sayLook(runs: number, achieved: number | null, next: number): string {
  const state = achieved === null ? 'not bounded yet' : `known to ±${Number(achieved.toPrecision(2))}`;
  return `after ${runs} run${runs === 1 ? '' : 's'} the number of nines is ${state}; continuing to ${next} runs`;
}
