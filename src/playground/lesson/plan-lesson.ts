/**
 * Plays a lesson through before its page is written: finds the moment of each step and takes each action. A run is deterministic, so
 * every reader sees exactly these moments, and a step that cannot be reached is an error of the file and not a page that hangs.
 */
import { formatCount, formatDuration } from '../../core/units/format-quantity.ts';
import type { LessonAction, LessonStep } from '../../scenario/format/lesson.ts';
import type { ParsedScenario } from '../../scenario/parse-scenario.ts';
import { list, say } from '../../scenario/problems/phrases.ts';
import type { Problem, Sentence } from '../../scenario/problems/problem.ts';
import { createReporter } from '../../scenario/problems/reporter.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TreeNode } from '../../scenario/yaml/tree.ts';
import { addAction, type UserAction } from '../engine/user-action.ts';
import { type Moment, valueAt } from '../frame-at.ts';
import { changeBetween } from '../text-change.ts';
import { undoLabel } from '../undo-label.ts';
import { eventsLike, findPause, LESSON_EVENTS_MAX, type LessonRun, momentAtTime, openLessonRun } from './find-pause.ts';
import type { LessonTask, PlannedStep } from './planned-step.ts';

export type PlannedLesson =
  | { readonly ok: true; readonly steps: readonly PlannedStep[] }
  | { readonly ok: false; readonly problems: readonly Problem[] };

const messages = {
  neverReached: (step: number, { time }: Moment, others: readonly string[] = []) =>
    say('conflict', `the run never reaches step ${step} of the lesson after ${formatDuration(time)}`, {
      expected: `a later event within \`duration\` and the first ${formatCount(LESSON_EVENTS_MAX)} events${others.length === 0 ? '' : `; the run has ${list(others)}`}`,
    }),
  impossible: (step: number, reason: string) =>
    say('conflict', `the action of step ${step} of the lesson is not possible: ${reason}`),
  noStore: 'the scenario has no replicated store',
  noFault: (node: string) => `${node} has no fault at that moment`,
  notRunning: (node: string) => `${node} is not running at that moment`,
};

/** `parse` reads a changed text of the same file. */
export function planLesson(
  steps: readonly LessonStep[],
  original: { readonly scenario: Scenario; readonly text: string },
  parse: (text: string) => ParsedScenario,
): PlannedLesson {
  const planned: PlannedStep[] = [];
  let { text } = original;
  let run = openLessonRun(original.scenario);
  let from: Moment = { event: 0, time: run.layout.start };
  for (const [i, step] of steps.entries()) {
    const { until, wait, title, predict, highlight = [] } = step;
    const reached = until === undefined ? from : findPause(run, until.value, from);
    if (until !== undefined && reached === undefined)
      return failure(until.node, messages.neverReached(i + 1, from, eventsLike(run, until.value, from)));
    const moment = reached && wait !== undefined ? momentAtTime(run, reached.time + wait, reached.event) : reached;
    if (moment === undefined) return failure(step.node, messages.neverReached(i + 1, from));
    let task: LessonTask | undefined;
    from = moment;
    if (step.do !== undefined) {
      const taken = takeAction(step.do.value, text, run, moment, parse);
      if (typeof taken === 'string') return failure(step.do.node, messages.impossible(i + 1, taken));
      ({ task, text } = taken);
      run = openLessonRun(taken.scenario);
      // The new branch numbers its events differently. Starting just before the action lets the next step see its first effects.
      const before = momentAtTime(run, moment.time - 1);
      if (before === undefined) return failure(step.do.node, messages.neverReached(i + 1, from));
      from = { event: before.event, time: moment.time };
      if (steps[i + 1]?.until === undefined) from = momentAtTime(run, moment.time, before.event) ?? from;
    }
    planned.push({ title, say: step.say, highlight: highlight.map(({ text }) => text), moment, predict, task });
  }
  return { ok: true, steps: planned };
}

function failure(node: TreeNode, sentence: Sentence): PlannedLesson {
  const reporter = createReporter();
  reporter.report(node, sentence);
  return { ok: false, problems: reporter.problems };
}

/** Returns the reason if the action is not possible. */
function takeAction(
  written: LessonAction,
  text: string,
  run: LessonRun,
  moment: Moment,
  parse: (text: string) => ParsedScenario,
): { readonly task: LessonTask; readonly text: string; readonly scenario: Scenario } | string {
  const resolved = resolveAction(written, run, moment);
  if (typeof resolved === 'string') return resolved;
  const edited = addAction(text, resolved.action);
  if (!edited.ok) return edited.message;
  const parsed = parse(edited.text);
  if (!parsed.ok) return parsed.problems[0].message;
  const task = { ...resolved, words: edited.words, line: edited.line, change: changeBetween(text, edited.text) };
  return { task, text: edited.text, scenario: parsed.scenario };
}

const VERBS = { crash: 'Crash', pause: 'Pause', isolate: 'Cut off' } as const;

function resolveAction(
  written: LessonAction,
  run: LessonRun,
  { event, time: at }: Moment,
): Pick<LessonTask, 'action' | 'label' | 'node'> | string {
  const { machines, stores } = run.layout;
  const [segment] = run.segmentsFrom(Math.max(event - 1, 0));
  const placeOf = (node: string): number => machines.findIndex(({ name }) => name === node);
  const { heal, write, read, value, via, set } = written;
  for (const verb of ['crash', 'pause', 'isolate'] as const) {
    const node = written[verb]?.value;
    if (node === undefined) continue;
    const views = segment.views[placeOf(node)];
    if (views !== undefined && valueAt(views, event).power !== 'up') return messages.notRunning(node);
    return { action: { do: verb, machine: node, at }, label: `${VERBS[verb]} ${node}`, node };
  }
  if (heal !== undefined) {
    const node = heal.value;
    const fault = valueAt(segment.faultState, event).faults.findLast((one) => one.at.includes(placeOf(node)));
    if (fault === undefined) return messages.noFault(node);
    return {
      action: { do: 'heal', fault: fault.name, at },
      label: `${undoLabel(fault.effects) ?? 'Heal'} ${node}`,
      node,
    };
  }
  if (set !== undefined) {
    return { action: { do: 'set', settings: set, at }, label: `Try ${set.map(([, to]) => to).join(', ')}` };
  }
  if (stores.length === 0) return messages.noStore;
  const key = write ?? read ?? '';
  const action: UserAction = {
    do: write === undefined ? 'read' : 'write',
    store: stores[0],
    key,
    value,
    via: via?.value,
    at,
  };
  return {
    action,
    label: write === undefined ? `Read ${key}` : `Write ${key}${value === undefined ? '' : ` = ${value}`}`,
  };
}
