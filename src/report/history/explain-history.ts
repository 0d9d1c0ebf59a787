/** The verdict on a history as text: in one line, and if it is not linearizable, why, with a timeline in ASCII. */
import { type HistoryValue, valueText } from '../../engine/verify/history/history-value.ts';
import type { Operation } from '../../engine/verify/history/operation.ts';
import { type Assumptions, UNKNOWN } from '../../engine/verify/linearizability/assumptions.ts';
import type { Model } from '../../engine/verify/linearizability/model.ts';
import type { StopReason } from '../../engine/verify/linearizability/search.ts';
import type { LinearizabilityVerdict, Refutation } from '../../engine/verify/linearizability/verdict.ts';
import { formatCount } from '../format.ts';
import { align, createPaint, type Paint, plain } from '../text/typeset.ts';
import { failureTimeline, linesOfOperation, type TimelineRow } from './failure-timeline.ts';

export interface ExplainedHistory {
  /** As messages show it. */
  readonly file: string;
  readonly model: Model;
  readonly operations: readonly Operation[];
  /** The number of lines about a process that is not a client. No verdict covers them. */
  readonly ignored?: number;
  readonly verdict: LinearizabilityVerdict;
  /** What every object was taken to hold at first, if anything was said about it. */
  readonly initial?: HistoryValue;
  /** The assumptions that would reverse the verdict. */
  readonly hinges?: readonly Assumptions[];
}

const WIDTH = 80;
const ROWS_MAX = 14;
const LABEL_MAX = 36;
const STATE_MAX = 60;
/** Columns for the drawing, beside the table. */
const DRAWING_MAX = 40;

/** Ends with a line break. */
export function explainHistory(checked: ExplainedHistory, options: { readonly color: boolean }): string {
  const paint = createPaint(options.color);
  const { file, model, operations, ignored = 0, verdict, initial, hinges = [] } = checked;
  const skipped = ignored === 0 ? '' : `; ${ignoredSentence(ignored)}`;
  const count = `${formatCount(operations.length)} ${operations.length === 1 ? 'operation' : 'operations'}, model ${model.name}${startPhrase(initial)}${skipped}`;
  const head = (style: 'green' | 'red' | 'yellow', word: string): string =>
    `${plain(file, 200)}: ${paint(style, word)} (${count})\n`;
  const notes = hinges.flatMap((hinge) => ['', ...wrapped(hingeSentence(hinge, verdict.verdict))]);
  const noted = notes.map((line) => `${line}\n`).join('');
  if (verdict.verdict === 'linearizable') return head('green', 'linearizable') + noted;
  if (verdict.verdict === 'unknown') {
    if (verdict.reason === 'no-answer') return `${head('yellow', 'unknown')}\n  ${STOP_REASONS[verdict.reason]}.\n`;
    const where = verdict.partition === '' ? '' : ` at ${plain(verdict.partition)}`;
    return `${head('yellow', 'unknown')}\n  ${STOP_REASONS[verdict.reason]}${where}, after ${formatCount(verdict.steps)} ${verdict.steps === 1 ? 'step' : 'steps'}.\n`;
  }
  return head('red', 'not linearizable') + noted + explain(verdict.counterexample, model, paint);
}

function explain(counterexample: Refutation, model: Model, paint: Paint): string {
  const { last, prefixes, exact } = counterexample;
  const [prefix, ...others] = prefixes;
  const lines = ['', ...wrapped(whereSentence(counterexample, model, (text) => plain(text, LABEL_MAX)))];
  if (prefix !== undefined) {
    const { length } = prefix.order;
    lines.push(
      ...wrapped(
        `${exact ? 'The longest prefix' : 'The longest prefix found in time'} has ${length} ${length === 1 ? 'operation' : 'operations'} and ends in the state: ${plain(prefix.state, STATE_MAX)}.`,
      ),
    );
    for (const operation of prefix.stuck.slice(0, 3)) {
      lines.push(`  Then ${paint('red', plain(model.describe(operation), LABEL_MAX))} cannot come next.`);
    }
    const ends = others.map(({ state }) => plain(state, STATE_MAX));
    if (ends.length > 0) lines.push(...wrapped(`Other prefixes of that length end in: ${ends.join('; ')}.`));
  } else {
    lines.push(`  ${plain(model.describe(last), LABEL_MAX)} cannot be placed.`);
  }
  return [...lines, '', ...drawing(counterexample, model, paint), ''].join('\n');
}

/** Lines of a sentence, indented. */
function wrapped(sentence: string): string[] {
  const lines: string[] = [];
  for (const word of sentence.split(' ')) {
    const last = lines.length - 1;
    if (last < 0 || lines[last].length + word.length >= WIDTH) lines.push(`  ${word}`);
    else lines[last] += ` ${word}`;
  }
  return lines;
}

function drawing(counterexample: Refutation, model: Model, paint: Paint): string[] {
  const { rows, columns, omitted } = failureTimeline(counterexample, ROWS_MAX);
  const step = Math.max(1, Math.floor(DRAWING_MAX / Math.max(1, columns)));
  const table = rows.map((row) => [
    row.placement === 'stuck' ? 'x' : String(row.place ?? '?'),
    `p${row.operation.process}`,
    plain(model.describe(row.operation), LABEL_MAX),
    linesOfOperation(row.operation),
    bar(row, columns, Math.min(step, 3)),
  ]);
  const heading = ['order', '', 'operation', 'lines', ''];
  const [first, ...rest] = align([heading, ...table], ['right', 'left', 'left', 'right', 'left']);
  const painted = rest.map((line, i) => {
    const { placement } = rows[i];
    return placement === 'stuck' ? paint('red', line) : placement === 'placed' ? line : paint('dim', line);
  });
  const left = omitted > 0 ? [paint('dim', `  ${formatCount(omitted)} more before these`)] : [];
  const legend = paint('dim', '  order: place in the prefix; x cannot come next; ? need not have happened');
  return [paint('bold', `  ${first}`), ...painted.map((line) => `  ${line}`), ...left, legend];
}

/** `|` call and return, `<` called before, `>` not returned by then. */
function bar({ from, to }: TimelineRow, columns: number, step: number): string {
  const start = Math.max(0, from) * step;
  const open = to >= columns;
  const stop = open ? columns * step : to * step;
  const inner = '-'.repeat(Math.max(0, stop - start - 1));
  return `${' '.repeat(start)}${from < 0 ? '<' : '|'}${inner}${open ? '>' : '|'}`;
}

export const STOP_REASONS: Readonly<Record<StopReason | 'no-answer', string>> = {
  'no-answer': 'No operation succeeded, so there is nothing to check',
  steps: 'The step budget was used up',
  memory: 'The memory budget of the search was used up',
  stopped: 'The time limit was reached',
};

/** What is said about a history, in text and on the page alike. Without a full stop. */
export const ignoredSentence = (lines: number): string =>
  `${formatCount(lines)} ${lines === 1 ? 'line' : 'lines'} of the nemesis skipped`;

/** `clip` bounds what comes from the history. */
export function whereSentence(
  { partition, last, exact }: Refutation,
  model: Model,
  clip: (text: string) => string,
): string {
  const line = last.lines?.[1];
  const place = line === undefined ? '' : ` (line ${line})`;
  const key = partition === '' ? '' : ` of ${clip(partition)}`;
  const what = `No order of the operations${key} explains ${clip(model.describe(last))} by process ${last.process}${place}`;
  return exact ? `${what}; the history before it is linearizable.` : `${what}.`;
}

const VALUE_MAX = 60;

/** Behind the name of a model. */
export function startPhrase(initial: HistoryValue | undefined): string {
  if (initial === undefined) return '';
  return initial === UNKNOWN ? ' from any first value' : ` from ${plain(valueText(initial), VALUE_MAX)}`;
}

/** What turns the verdict, and the option that says so. */
export function hingeSentence({ initial, nil }: Assumptions, verdict: LinearizabilityVerdict['verdict']): string {
  const turned = verdict === 'linearizable' ? 'it is not linearizable' : 'it is linearizable';
  if (nil === 'knossos') {
    return `A read of nil is taken to mean that the key was absent. If such reads carry no information, as in Knossos, ${turned}: --nil knossos.`;
  }
  if (nil === 'absent') {
    const rule = verdict === 'linearizable' ? 'a read of nil carries no information' : 'no set is ever nil';
    return `Here, as in Knossos, ${rule}. If nil was read because nothing was there, ${turned}: --nil absent.`;
  }
  if (initial === UNKNOWN) {
    return `The verdict depends on the initial value. If each key may start with any value, ${turned}: --initial ${UNKNOWN}.`;
  }
  const text = plain(valueText(initial), VALUE_MAX);
  const option = /^[\w.-]+$/.test(text) ? text : `'${text}'`;
  return `The verdict depends on the initial value. If that was ${text}, ${turned}: --initial ${option}.`;
}
