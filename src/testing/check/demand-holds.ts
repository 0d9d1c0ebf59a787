/** Runs an exploration in a test. */

import { CheckBudget } from '../../host/campaigns/checks/check-budget.ts';
import { type CheckLimits, numberInEnvironment } from '../../host/campaigns/checks/check-options.ts';
import { GapsOfTest } from '../../host/campaigns/checks/gaps-of-test.ts';
import { LIMIT_OF_TEST } from '../../host/campaigns/checks/messages.ts';
import {
  type ExplorationLimits,
  runExploration,
  WIDENING_SECONDS,
} from '../../host/campaigns/explore/run-exploration.ts';
import type { ExplorationSubject } from '../../host/campaigns/explore/subject.ts';
import { writeCounterexample } from '../../host/campaigns/explore/write-counterexample.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { hasBounds } from '../../search/explore/bounds.ts';
import type { Exploration } from '../../search/explore/exploration.ts';
import { counted, describeExploration, describeWidened } from '../../search/explore/messages.ts';
import { causeOf } from '../../search/explore/properties/failures.ts';
import { HOW_TO_STEP } from '../../search/protocols/messages.ts';

/** The verdict is not `holds`. The message is the whole report. */
export class FailedExploration extends Error {
  override readonly name = 'FailedExploration';
  readonly exploration: Exploration;

  constructor(message: string, exploration: Exploration) {
    super(message, exploration.verdict === 'broken' ? causeOf(exploration.counterexample) : undefined);
    this.exploration = exploration;
  }

  /** vitest would otherwise print the report again, as an object. */
  toJSON(): object {
    return { name: this.name };
  }
}

export interface ExplorationCheckOptions extends ExplorationLimits, Pick<CheckLimits, 'signal'> {
  /** The folder for the steps, the annotated trace and the page of a counterexample. Default: no files. */
  readonly writeTo?: string;
}

/** Gives the code that replays a counterexample, or an empty text if that needs a file and none was written. */
type ReplayCall = (transcript: string, file: string | undefined) => string;

/** For `watchCheck`. Bounds must be explored whole. Without them, the search widens them for as long as it may. */
export function startExploration(
  subject: ExplorationSubject,
  options: ExplorationCheckOptions,
  replayCall: ReplayCall,
) {
  const isFixed = hasBounds(subject.bounds);
  const seconds = isFixed ? options.seconds : (numberInEnvironment('SECONDS') ?? options.seconds ?? WIDENING_SECONDS);
  const budget = new CheckBudget(subject.name, { seconds, signal: options.signal, isFixed });
  return { budget, search: GapsOfTest.during((gaps) => demandHolds(subject, options, budget, replayCall, gaps)) };
}

async function demandHolds(
  subject: ExplorationSubject,
  options: ExplorationCheckOptions,
  budget: CheckBudget,
  replayCall: ReplayCall,
  gaps: GapsOfTest,
): Promise<Exploration> {
  const exploration = await runExploration(
    subject,
    { ...options, seconds: budget.seconds },
    { signal: budget.signal, onProgress: ({ states }) => budget.showProgress(() => counted(states, 'state')) },
  );
  if (exploration.verdict === 'holds') {
    // What a widening search has proved depends on its time.
    if (exploration.widening?.at(-1)?.verdict === 'stopped') console.warn(describeWidened(exploration));
    gaps.addExploration(subject.name, exploration);
    return exploration;
  }
  const report = describeExploration(exploration);
  if (exploration.verdict !== 'broken') {
    const reason = budget.reasonToStop();
    const hint = reason === 'timeout' || reason === 'test-time' ? `\n${LIMIT_OF_TEST}` : '';
    throw new FailedExploration(report + hint, exploration);
  }
  const { transcript } = exploration.counterexample;
  const replayOf = (file?: string): string => replayCall(transcript, file);
  const { writeTo } = options;
  const files =
    writeTo === undefined
      ? undefined
      : await writeCounterexample(new OutputFolder(writeTo), {
          subject,
          transcript,
          report,
          replayOf,
          isShortest: true,
        });
  const call = replayOf(files?.transcript);
  throw new FailedExploration(
    [
      report,
      files ? `Diagram: ${files.page}` : subject.regressionTest && HOW_TO_STEP,
      call && `Regression test:\n${call}`,
    ]
      .filter(Boolean)
      .join('\n'),
    exploration,
  );
}
