/** The answers of a comparison before its end. */

import { answerOf } from '../../../report/comparison/headline.ts';
import { sizeOfComparison } from '../../../report/early-answers.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { writeComparison } from '../../campaigns/compare/write-comparison.ts';
import { commandLine } from '../parts/command-line.ts';
import type { EarlyAnswer } from '../parts/early-reports.ts';
import type { CompareCall } from './run-variants.ts';

export function earlyComparison({ args, folder }: CompareCall, given: Comparison | undefined): EarlyAnswer | undefined {
  if (given === undefined) return undefined;
  const comparison: Comparison = { ...given, interrupted: true, isEarly: true };
  const options = { command: commandLine(), page: args.page, formats: [], isBrief: true };
  return {
    ...sizeOfComparison(comparison),
    describe() {
      const { headline, caveat } = answerOf(comparison);
      return `So far${comparison.isRough ? ', unchecked' : ''}. ${headline} ${caveat}`.trimEnd();
    },
    ...(args.report && { write: () => writeComparison(folder, comparison, options) }),
  };
}
