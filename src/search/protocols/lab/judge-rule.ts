/** The verdict on a student's rule. A page and the command line both call this, so they agree. It reads no clock. */

import type { StudentFile } from '../../../algorithms/one-function/source.ts';
import type { Walkthrough } from '../../../report/walkthrough/walkthrough.ts';
import { demand } from '../define-system.ts';
import { watchingGlobals } from '../host/user-code.ts';
import { MISUSE } from '../messages.ts';
import { show } from '../plain-data.ts';
import { explainSchedule } from '../schedule/explain-schedule.ts';
import { readSchedule } from '../schedule/schedule.ts';
import { LAB_WORDS } from '../schedule/step-words.ts';
import type { SystemReport } from '../search/search-system.ts';
import { SerialSearch } from '../search/serial-search.ts';
import { withoutPauses } from '../search/shrink-schedule.ts';
import { neededDecisions } from './needed-decisions.ts';
import { DEFAULT_LAB_RUNS, type ProtocolLab } from './protocol-lab.ts';
import { type RuleCall, withRule } from './with-rule.ts';

export interface RuleSearch {
  /** Default: 1. */
  readonly seed?: number;
  /** Default: those of the lab. */
  readonly runs?: number;
  /** Called after every run, and often while a failure is shrunk. */
  onProgress?(runs: number, isShrinking: boolean): void;
}

/** The rule has thrown, or has returned something that it must not. */
export interface RuleError {
  /** The class of the error, and its stack. */
  readonly kind: string;
  readonly frames: string;
  readonly message: string;
  /** The arguments of that call: `me = {term: 1}`. */
  readonly given: readonly string[];
}

/** It can cross threads. */
export type RuleVerdict =
  | { readonly verdict: 'failed'; readonly error: RuleError }
  | { readonly verdict: 'passed'; readonly report: SystemReport }
  | { readonly verdict: 'inconclusive'; readonly report: SystemReport; readonly reason: string }
  | { readonly verdict: 'broken'; readonly report: SystemReport; readonly walkthrough: Walkthrough };

function ruleError(thrown: unknown, given: RuleCall['given']): RuleError {
  const { name, message, stack = '' } = thrown instanceof Error ? thrown : new Error(`it throws ${show(thrown)}`);
  return {
    kind: String(name),
    frames: String(stack),
    message: String(message),
    given: Object.entries(given).map(([parameter, value]) => `${parameter} = ${show(value)}`),
  };
}

/** Throws BadSystem. */
export function judgeRule(lab: ProtocolLab, file: StudentFile, options: RuleSearch = {}): RuleVerdict {
  const { seed, runs = lab.runs ?? DEFAULT_LAB_RUNS, onProgress } = options;
  let error: RuleError | undefined;
  const system = withRule(lab, file, {
    onError(thrown, given) {
      error ??= ruleError(thrown, given);
    },
  });
  const search = new SerialSearch(system, { seed });
  while (search.runs < runs && !search.hasFailed) {
    try {
      search.advance();
    } catch (thrown) {
      // The search passes on what the rule has thrown if that is a BadSystem, as for a timer of the real world.
      if (error === undefined) throw thrown;
    }
    if (error !== undefined) return { verdict: 'failed', error };
    onProgress?.(search.runs, false);
  }
  const report = withoutPauses(
    search.conclude(() => {
      onProgress?.(search.runs, true);
      return false;
    }),
  );
  if (report.verdict === 'passed') return { verdict: 'passed', report };
  if (report.verdict === 'inconclusive') return { verdict: 'inconclusive', report, reason: report.reason };
  const { property } = report.counterexample;
  const schedule = readSchedule(report.counterexample.schedule);
  const { found } = watchingGlobals(() => explainSchedule(system, schedule, undefined, LAB_WORDS));
  demand(found, MISUSE.notDeterministic(property));
  const onReplay = (): void => onProgress?.(search.runs, true);
  const needed = watchingGlobals(() =>
    neededDecisions({ lab, file, schedule, property, shownSteps: found.shownSteps, onReplay }),
  );
  const label = new Map(Object.entries(lab.properties ?? {})).get(property);
  return {
    verdict: 'broken',
    report,
    walkthrough: { ...found.walkthrough, rule: lab.rule.name, label, needed, draws: lab.draws },
  };
}
