/**
 * Histories whose operations may span lines or share one, alone or in a vector or array: cut into forms first, so that each
 * is read, and blamed, by itself.
 */
import { type EdnForm, ednForms } from './edn-forms.ts';
import type { HistoryEvent } from './history-event.ts';
import { type HistoryProblem, PROBLEMS_MAX } from './history-problem.ts';
import { type HistoryValue, isList } from './history-value.ts';
import { EVENTS_MAX, LINE_LENGTH_MAX, type ParsedHistory, TOO_MANY_EVENTS } from './parsed-history.ts';
import { type EventFault, type Members, type ReadEvent, readEvent } from './read-event.ts';

export interface FormSyntax {
  /** As messages call it. */
  readonly name: string;
  /** Throws an Error on what is not in this syntax. */
  read(text: string): HistoryValue;
  /** What an operation looks like. */
  readonly expected: string;
  /** A member as it is written. */
  member(name: string): string;
}

export function parseForms(text: string, syntax: FormSyntax): ParsedHistory {
  const events: HistoryEvent[] = [];
  const problems: HistoryProblem[] = [];
  let ignored = 0;
  const unreadable = ednForms(text, (form) => {
    const read = readForm(form, syntax);
    if ('event' in read) events.push(read.event);
    else if ('ignored' in read) ignored++;
    else problems.push(place(form, read.fault, syntax));
    if (events.length > EVENTS_MAX) problems.push(place(form, { message: TOO_MANY_EVENTS }, syntax));
    return problems.length < PROBLEMS_MAX && events.length <= EVENTS_MAX;
  });
  if (unreadable !== undefined) problems.push({ ...unreadable, length: 1 });
  return { events, problems, ignored };
}

function readForm({ text, line }: EdnForm, syntax: FormSyntax): ReadEvent {
  if (text.length > LINE_LENGTH_MAX) {
    return { fault: { message: `the operation has ${text.length} characters; at most ${LINE_LENGTH_MAX} are read` } };
  }
  let value: HistoryValue;
  try {
    value = syntax.read(text);
  } catch {
    return { fault: { message: `this is not ${syntax.name}` } };
  }
  if (typeof value !== 'object' || value === null || isList(value)) {
    return { fault: { message: 'this is not an operation', expected: syntax.expected } };
  }
  return readEvent(value as Members, line);
}

function place(form: EdnForm, { member, ...sentence }: EventFault, syntax: FormSyntax): HistoryProblem {
  const [firstLine] = form.text.split('\n', 1);
  const written = member === undefined ? '' : syntax.member(member);
  const found = member === undefined ? -1 : firstLine.indexOf(written);
  return {
    ...sentence,
    line: form.line,
    column: form.column + Math.max(0, found),
    length: found === -1 ? Math.max(1, firstLine.length) : written.length,
  };
}
