/** A test that drives one run of a system by hand. */
import type { Message } from '../../algorithms/environment.ts';
import { CheckBudget } from '../../host/campaigns/checks/check-budget.ts';
import { watchCheck } from '../../host/campaigns/checks/watch-check.ts';
import { refusingPromises } from '../../host/campaigns/explore/refuse-promises.ts';
import { pendingCallbacks } from '../../host/campaigns/explore/run-system-search.ts';
import { systemSubject } from '../../host/campaigns/explore/subject.ts';
import { writeCounterexample } from '../../host/campaigns/explore/write-counterexample.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { causeOf } from '../../search/explore/properties/failures.ts';
import { demand, demandNames } from '../../search/protocols/define-system.ts';
import type { DrivenRun } from '../../search/protocols/drive/driven-run.ts';
import { describeLastSteps, unusedRule } from '../../search/protocols/drive/messages.ts';
import { ScriptDriver } from '../../search/protocols/drive/script-driver.ts';
import { watchingGlobals } from '../../search/protocols/host/user-code.ts';
import { fewestNodes } from '../../search/protocols/layout.ts';
import { describeSystemCounterexample, HOW_TO_STEP, MISUSE, regressionLine } from '../../search/protocols/messages.ts';
import { NARROWING_KEYS, narrowSystem, type SystemNarrowing } from '../../search/protocols/narrow-system.ts';
import {
  explainSchedule,
  lastStepsOf,
  type SystemCounterexample,
} from '../../search/protocols/schedule/explain-schedule.ts';
import { heal } from '../../search/protocols/schedule/heal.ts';
import type { StepSchedule } from '../../search/protocols/schedule/schedule.ts';
import { SteppedRun } from '../../search/protocols/schedule/stepped-run.ts';
import type { SystemDefinition } from '../../search/protocols/system.ts';
import type { SystemNames } from '../../search/protocols/system-names.ts';

/** Each role has its fewest nodes, unless `nodes` says otherwise. */
export interface SystemDriveOptions<Names extends SystemNames = SystemNames> extends SystemNarrowing<Names> {
  /** Seeds the random numbers of the nodes. Default: 1. */
  readonly seed?: number;
  /** The folder for the steps, the annotated trace and the page of a counterexample. Default: no files. */
  readonly writeTo?: string;
}

const KEYS = ['seed', 'writeTo', ...NARROWING_KEYS];
/** Below the error of a script. */
const LAST_STEPS_SHOWN = 10;

/** A driven run has violated a property. The message is the report. */
export class FailedDrivenRun extends Error {
  override readonly name = 'FailedDrivenRun';
  /** `replaySystem` takes its `schedule`. */
  readonly counterexample!: SystemCounterexample;

  constructor(message: string, counterexample: SystemCounterexample) {
    super(message, causeOf(counterexample));
    // Test runners print the enumerable members of an error, which would repeat the trace.
    Object.defineProperty(this, 'counterexample', { value: counterexample });
  }

  /** vitest would otherwise print the report again, as an object. */
  toJSON(): object {
    return { name: this.name };
  }
}

/**
 * Starts the nodes, and lets the script drive them. The safety properties are checked after each step. When the script has ended, all
 * faults heal, and the liveness properties are checked. Rejects with a FailedDrivenRun, or with what the script throws.
 *
 * @example
 * it('keeps a lock through a crash', () => driveSystem(lock, (run) => {
 *   const first = run.call(0, 'acquire');
 *   run.until(() => first.status === 'ok');
 *   run.crash(0);
 *   run.restart(0);
 *   run.call(0, 'acquire');
 * }));
 */
export function driveSystem<State, Op, M extends Message, R, Names extends SystemNames = SystemNames>(
  definition: SystemDefinition<State, Op, M, R, Names>,
  script: (run: NoInfer<DrivenRun<State, Op, M, Names>>) => unknown,
  options?: SystemDriveOptions<NoInfer<Names>>,
): Promise<void>;
export function driveSystem(
  definition: unknown,
  script: (run: DrivenRun) => unknown,
  options: SystemDriveOptions = {},
): Promise<void> {
  return watchCheck('driveSystem', () => {
    demand(
      typeof script === 'function',
      MISUSE.expected('the second argument of driveSystem', 'a function of the run'),
    );
    demandNames('driveSystem', Object.keys(options), KEYS);
    demand(Number.isSafeInteger(options.seed ?? 1), MISUSE.expected('seed', 'a whole number'));
    const system = narrowSystem(definition, options);
    return { budget: new CheckBudget(system.name, { isFixed: true }), search: drive(system, script, options) };
  });
}

const guarded = <T>(work: () => T): T => refusingPromises(() => watchingGlobals(work));

async function drive(
  system: SystemDefinition,
  script: (run: DrivenRun) => unknown,
  { seed = 1, writeTo }: SystemDriveOptions,
): Promise<void> {
  await pendingCallbacks();
  const run = guarded(() => new SteppedRun(system, { nodes: fewestNodes(system), seed }));
  const driver = new ScriptDriver(run, guarded);
  try {
    const own = driver.forScript();
    if (run.violation === undefined) await script(own);
    // The losses of its last rules belong to the script.
    own.heal();
  } catch (error) {
    if (run.violation === undefined) throw withLastSteps(error, system, driver.end());
  }
  const schedule = driver.end();
  guarded(() => heal(run));
  run.release();
  if (run.violation !== undefined) throw await failureOf(system, schedule, run.violation.property, writeTo);
  for (const { name } of driver.rules.unused) console.warn(unusedRule(system.name, name));
}

/** The error stays the same object, so that a test runner shows the line and the difference of an assertion. */
function withLastSteps(error: unknown, system: SystemDefinition, schedule: StepSchedule): unknown {
  try {
    const { steps, states } = guarded(() => lastStepsOf(system, schedule, LAST_STEPS_SHOWN));
    const { message, stack } = error as Error;
    const longer = `${message}\n${describeLastSteps(steps, schedule.steps.length, states)}`;
    if (typeof stack === 'string')
      Object.assign(error as Error, { message: longer, stack: stack.replace(message, () => longer) });
  } catch {
    // A mistake of the definition ends the replay too, and the error names it.
  }
  return error;
}

async function failureOf(
  system: SystemDefinition,
  schedule: StepSchedule,
  property: string,
  writeTo: string | undefined,
): Promise<FailedDrivenRun> {
  const { counterexample } = guarded(() => explainSchedule(system, schedule, system)).found ?? {};
  demand(counterexample?.property === property, MISUSE.notDeterministic(property));
  const transcript = JSON.stringify(counterexample.schedule);
  const files =
    writeTo &&
    (await writeCounterexample(new OutputFolder(writeTo), {
      subject: systemSubject(system),
      transcript,
      report: describeSystemCounterexample(system.name, counterexample),
      replayOf: (file) => regressionLine(JSON.stringify(file)),
    }));
  const brief = describeSystemCounterexample(system.name, counterexample, 'brief');
  return new FailedDrivenRun(`${brief}\n${files ? `Diagram: ${files.page}` : HOW_TO_STEP}`, counterexample);
}
