/**
 * Finds the decisions of a rule that a violation needs, by replaying its run with another rule in one step. That rule gets one call, or else all calls
 * of the step, since a later one could make up for an earlier one.
 */
import type { StudentFile } from '../../../algorithms/one-function/source.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { NeededDecision } from '../../../report/walkthrough/walkthrough.ts';
import { copyOf, show } from '../plain-data.ts';
import { heal, isLiveness } from '../schedule/heal.ts';
import type { StepSchedule } from '../schedule/schedule.ts';
import { SteppedRun } from '../schedule/stepped-run.ts';
import { BadSystem } from '../system.ts';
import type { ProtocolLab } from './protocol-lab.ts';
import { type RuleCall, withRule } from './with-rule.ts';

export interface BrokenRule {
  readonly lab: ProtocolLab;
  readonly file: StudentFile;
  readonly schedule: StepSchedule;
  readonly property: string;
  /** See `ScheduleReplay`. */
  readonly shownSteps: readonly (number | undefined)[];
  onReplay(): void;
}

/** Each costs a replay for each decision. */
const GUESSES_MAX = 12;
const SINGLE_CALLS_MAX = 20;
/** A protocol may call the rule until its result changes. */
const CHANGED_CALLS_MAX = 1000;

function replay(
  { lab, file, schedule, onReplay }: BrokenRule,
  decide: (call: RuleCall, step: number) => unknown,
): SteppedRun {
  onReplay();
  let step = 0;
  const system = withRule(lab, { ...file, log() {} }, { intercept: (call) => decide(call, step) });
  const observe = ({ length }: SteppedRun): void => {
    step = length + 1;
  };
  const run = new SteppedRun(system, schedule, { observe });
  for (const each of schedule.steps) run.perform(each);
  return run;
}

const partsOf = (value: unknown): unknown[] =>
  typeof value === 'object' && value !== null
    ? [value, ...(value instanceof Map ? [...value.values()] : Object.values(value)).flatMap(partsOf)]
    : [value];

const neighboursOf = (value: unknown): unknown[] =>
  typeof value === 'boolean' ? [!value] : typeof value === 'number' ? [value + 1, value - 1, 0] : [];

/** The neighbours of the result, and the parts of the arguments that have its type. A `null` has any type. */
function guessResults(calls: readonly RuleCall[]): unknown[] {
  const guesses = calls.flatMap(({ given, returns }) => [
    ...neighboursOf(returns),
    ...Object.values(given)
      .flatMap(partsOf)
      .filter((part) => part != null && (returns === null || typeof part === typeof returns)),
  ]);
  return [...new Map(guesses.map((each) => [show(each), each])).values()].slice(0, GUESSES_MAX);
}

/** What takes the place of the student's rule in one step. */
type Substitute = (call: RuleCall) => unknown;

export function neededDecisions(broken: BrokenRule): NeededDecision[] {
  const calls = new Map<number | undefined, RuleCall[]>();
  const original = replay(broken, (call, step) => {
    getOrCreate(calls, step, () => []).push(copyOf(call));
    return call.returns;
  });
  heal(original);
  const isOfLiveness = isLiveness(original.system, broken.property);
  // A run for safety ends where the original has ended, or the rule would repeat its mistake in a later step.
  const same = isOfLiveness ? broken : { ...broken, schedule: original.schedule() };
  const isHarmless = (at: number | undefined, substitute: Substitute, only?: number): boolean => {
    let count = 0;
    const isChanged = (call: number): boolean => (only === undefined ? call < CHANGED_CALLS_MAX : call === only);
    try {
      const run = replay(same, (call, step) => (step === at && isChanged(count++) ? substitute(call) : call.returns));
      if (isOfLiveness) heal(run);
      return count <= CHANGED_CALLS_MAX && run.violation === undefined;
    } catch (error) {
      // A guessed result may make the protocol misuse its environment.
      if (error instanceof BadSystem) return false;
      throw error;
    }
  };
  const find = (substitutesFor: (made: readonly RuleCall[]) => Substitute[]): NeededDecision[] =>
    broken.shownSteps.flatMap((at, step) => {
      const made = calls.get(at) ?? [];
      for (const substitute of substitutesFor(made)) {
        const differing = [...made.keys()].filter((i) => show(substitute(made[i])) !== show(made[i].returns));
        const only = differing.slice(-SINGLE_CALLS_MAX).findLast((i) => isHarmless(at, substitute, i));
        if (only === undefined && !(differing.length > 0 && isHarmless(at, substitute))) continue;
        const call = made[only ?? differing[0]];
        return {
          step,
          call: made.length > 1 ? only : undefined,
          result: show(call.returns),
          instead: show(substitute(call)),
        };
      }
      return [];
    });
  const { solution, rule } = broken.lab;
  // A violation also needs many right decisions, such as the votes for its first leader. A solution makes those too.
  const deviations = solution ? find(() => [({ given }) => solution(...Object.values(copyOf(given)))]) : [];
  if (deviations.length === 1) return deviations;
  const constants = (made: readonly RuleCall[]): Substitute[] =>
    (rule.returns ?? guessResults(made)).map((result) => () => copyOf(result));
  // Some of several deviations may belong to another right rule, such as one with other quorums.
  return (deviations.length > 0 ? deviations : find(constants)).map((each) => ({ ...each, mayBeRight: true }));
}
