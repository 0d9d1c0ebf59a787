/** Messages about the files that a scenario names and that `fivenines load` reads. */
import { count, list, oneOf, quote, say } from '../problems/phrases.ts';

export const messages = {
  unsafePath: (path: string) =>
    say('bad-file', `${quote(path)} may lie outside the scenario's folder`, {
      expected: 'a relative path without .., such as load/arrivals.csv',
    }),
  unreadableFile: (path: string, reason: string) => say('bad-file', `cannot read ${quote(path)}: ${reason}`),
  csvTooManyRows: (limit: number) =>
    say('bad-csv', `more than ${count(limit)} rows that count`, { expected: 'a filter, or a part of the file' }),
  csvEmpty: (what: string) => say('bad-csv', 'the file has no rows', { expected: what }),
  csvHeader: (
    missing: readonly string[],
    found: readonly string[],
    columns: readonly { readonly name: string; readonly what: string }[],
    help: string,
  ) =>
    say('bad-csv', `this header has no column ${missing.map(quote).join(' or ')}, but ${list(found.map(quote))}`, {
      expected: `${columns.map(({ name, what }) => `${quote(name)}, ${what}`).join('; ')}. Without a header, columns are read in order; ${help}`,
    }),
  csvColumns: (found: number, expected: string) =>
    say('bad-csv', `this row has ${found === 1 ? 'one column' : `${found} columns`}`, { expected }),
  csvValue: (message: string) => say('bad-csv', message),
  csvBeyondEnd: (rows: number, end: string) =>
    say(
      'questionable',
      rows === 1
        ? `this row lies after the end of the run (${end}): it never happens`
        : `this row and all below lie after the end of the run (${end}): they never happen`,
    ),
  csvOrder: (line: number, clock: boolean) =>
    say('bad-csv', `this time lies before the one on line ${line}`, {
      expected: clock ? 'times that ascend, or dates with them where they go past midnight' : 'times that ascend',
    }),
  badRow: (problem: 'not-closed' | 'within' | 'not-json') =>
    problem === 'not-json'
      ? say('bad-csv', 'this line holds no JSON object', { expected: 'one object on each line' })
      : say(
          'bad-csv',
          problem === 'not-closed' ? 'a quote in this row is never closed' : 'a quote ends within a field here',
          { expected: 'quotes around whole fields, and "" for a quote within them' },
        ),
  noColumn: (file: string, name: string, nearest: string | undefined, names: readonly string[]) =>
    say('bad-csv', `${file} has no column ${quote(name)}`, oneOf(names.map(quote), nearest)),
  noHeader: (file: string, name: string) =>
    say('bad-csv', `${file} has no header that names ${quote(name)}`, {
      expected: 'the number of the column, from 1',
    }),
  countsBackwards: (counts: string) =>
    say('bad-csv', `the columns ${quote(counts)} run backwards`, { expected: 'the first one first, such as 1..1440' }),
  notSuchTime: (text: string, expected: string) =>
    say('bad-csv', text === '' ? 'there is no time here' : `cannot read ${quote(text)} as a time`, { expected }),
  unclearDate: (text: string) =>
    say('bad-csv', `${quote(text)} can be meant in two ways`, {
      expected: 'dates: day-first, or dates: month-first, beside the file; or dates such as 2026-03-02',
    }),
  unclearSerial: (text: string) =>
    say('bad-csv', `${quote(text)} can be seconds, or a date as spreadsheets count them`, {
      expected: 'unit: d for dates, or unit: s for seconds, beside the file',
    }),
  /** `short`: what the scenario has instead of a mapping, `rates: load.csv`. */
  thousandsOrDecimals: (text: string, short?: { readonly kind: string; readonly file: string }) => {
    const whole = text.replace(/[.,]/, '');
    const decimals = text.replace(/[.,]\d{3}/, (part) => part.replace(/^.0+$|0+$/, '').replace(',', '.'));
    const [forWhole, forDecimals] = text.includes('.') ? ['comma', 'point'] : ['point', 'comma'];
    return say('bad-csv', `${quote(text)} can be ${whole} or ${decimals}`, {
      expected: `${short === undefined ? `decimal: ${forWhole}` : `{${short.kind}: {file: ${short.file}, decimal: ${forWhole}}}`} for ${whole}, or decimal: ${forDecimals} for ${decimals}`,
    });
  },
  mixedMarks: (text: string) =>
    say('bad-csv', `${quote(text)} has another mark before its decimals than the rest of the file`, {
      expected: 'decimal: comma, or decimal: point, beside the file, and numbers that keep to it',
    }),
  notACount: (text: string) =>
    say('bad-csv', `${quote(text)} is no number of requests`, { expected: 'a whole number' }),
  noTasks: () => say('bad-csv', 'this job has no tasks', { expected: 'a filter that leaves such jobs out' }),
  endsBeforeStart: () =>
    say('bad-csv', 'this job ends before it starts', { expected: 'a filter such as where: {status: Terminated}' }),
  sameTime: (line: number) =>
    say('bad-csv', `line ${line} has a rate for this time already`, {
      expected: 'where: {…}, so that one row is left for each time, or sum: true to add them up',
    }),
  notForCounts: (key: string) => say('conflict', `${key} means nothing beside counts`, { expected: 'one of the two' }),
  countsWithoutPer: () =>
    say('missing-key', 'counts needs per', { expected: 'per: how long each column lasts, such as 1min' }),
  endAndRuntime: () => say('conflict', 'both end and runtime are given', { expected: 'one of them' }),
  badCondition: (text: string) =>
    say('bad-csv', `${quote(text)} compares with no number`, { expected: 'a condition such as ">= 400"' }),
  noRowPasses: (file: string, column: string, wanted: readonly string[], seen: readonly string[], nearest?: string) =>
    say('bad-csv', `no row of ${file} that is left has ${wanted.map(quote).join(' or ')} in ${quote(column)}`, {
      ...(nearest === undefined ? { expected: `one of ${list(seen.map(quote))}` } : { suggestion: quote(nearest) }),
    }),
  noLoad: (file: string, why: string, expected: string) =>
    say('bad-csv', `${file} gives no load: ${why}`, { expected }),
};
