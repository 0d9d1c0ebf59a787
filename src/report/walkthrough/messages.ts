/** The sentences of a walkthrough. */
import { formatCount } from '../../core/units/format-quantity.ts';
import type { NeededDecision, Walkthrough, WalkthroughCall, WalkthroughMessage } from './walkthrough.ts';

const steps = (count: number): string => `${formatCount(count)} ${count === 1 ? 'step' : 'steps'}`;

function describeLength({ stepCount, cycle }: Walkthrough): string {
  if (cycle === undefined) return stepCount === 0 ? 'from the start' : `in ${steps(stepCount)}`;
  return stepCount === 0 ? 'in a loop' : `in a loop after ${steps(stepCount)}`;
}

/** The properties that every protocol has. */
const FAILURES = new Map([
  ['exception', 'The code throws an exception'],
  ['halted', 'A node halts'],
]);

export const propertyName = ({ property, label }: Walkthrough): string =>
  label === undefined ? property : `“${label}”`;

export const describeViolation = (walk: Walkthrough): string =>
  `${FAILURES.get(walk.property) ?? `${propertyName(walk)} is violated`} ${describeLength(walk)}`;

/** For the last step of a run without a cycle. */
export function describeLastStep(walk: Walkthrough): string {
  const { property, healedFrom } = walk;
  if (FAILURES.has(property)) return `${FAILURES.get(property)} in this step.`;
  return `${healedFrom === undefined ? 'This step' : 'The run ends here, and'} violates ${propertyName(walk)}.`;
}

/** Whether steps before this one are left out, although no step stands for them. */
export const followsJump = ({ steps: all }: Walkthrough, step: number): boolean => all[step].before !== undefined;

const isInCycle = ({ cycle }: Walkthrough, step: number): boolean => cycle !== undefined && step >= cycle.from;

/** On the diagram's axis. The annotated trace has the same numbers. */
export function stepNumber(walk: Walkthrough, step: number): string {
  if (isInCycle(walk, step)) return `${followsJump(walk, step) ? '… ' : ''}↻${step - (walk.cycle?.from ?? 0) + 1}`;
  return walk.steps[step].type === 'gap' ? '…' : step === 0 ? 'start' : String(step);
}

export function stepTitle(walk: Walkthrough, step: number): string {
  const { from = 0 } = walk.cycle ?? {};
  if (isInCycle(walk, step)) return `Step ${step - from + 1} of ${walk.steps.length - from} in the cycle`;
  if (walk.steps[step].type === 'gap') return `Steps ${step} to ${formatCount(walk.stepCount)}`;
  return step === 0 ? 'Start' : `Step ${step} of ${formatCount(walk.stepCount)}`;
}

export function stepCause(walk: Walkthrough, step: number): string {
  const { steps: all } = walk;
  if (followsJump(walk, step)) return `Much later, ${all[step].cause}.`;
  if (step === 0) return 'The run starts.';
  return all[step].type === 'gap'
    ? 'They are left out. The table shows what they have changed.'
    : `${all[step].cause}.`;
}

export const describeNeeded = ({ call, result, instead, mayBeRight }: NeededDecision): string =>
  `${call === undefined ? 'This decision' : `Decision ${call + 1} of this step`} leads to the violation: with “${instead}” instead of “${result}” here, this run has none.` +
  (mayBeRight ? ' It may still be right, if the mistake is in another step.' : '');

export const NONE_NEEDED =
  'No decision is marked, because none of the single changes that were tried prevents the violation.';

/** In a lab, a call is one of the student's rule. */
export const callWords = ({ rule }: Walkthrough) =>
  rule === undefined
    ? { lane: 'calls', open: 'call without an answer', list: 'Calls so far' }
    : { lane: 'clients', open: 'client waits', list: 'Clients' };

export const FATES: Readonly<Record<WalkthroughMessage['arrivals'][number]['fate'], string>> = {
  delivered: 'arrives in',
  copy: 'a copy arrives in',
  lost: 'is lost in',
};

/** For a message that none of the steps takes. */
export const describeAbsence = ({ unseenFate }: WalkthroughMessage): string =>
  unseenFate === undefined ? 'does not arrive in this run' : `${FATES[unseenFate]} a step that is not shown`;

/** What the client of a call knows after this step. */
export function callStatus({ outcomes }: WalkthroughCall, step: number): string {
  const outcome = outcomes.findLast((each) => each.step <= step);
  if (outcome === undefined) return 'pending';
  if (outcome.status === 'ok') return outcome.result === undefined ? 'succeeded' : `returned ${outcome.result}`;
  return outcome.status === 'refused' ? 'refused' : 'no answer: its node crashed';
}
