/**
 * The W3C extended log format of IIS and CloudFront. A `#Fields` line names the columns and may change within a file. `date`
 * and `time` give the second in which the response ended; the added column `start` subtracts the whole seconds of `time-taken`.
 */
import { MILLISECOND, SECOND } from '../../../core/time.ts';
import { foreignLine, messages } from '../messages.ts';
import { parseDate } from '../recording/parse-date.ts';
import { IGNORED, type LineParser, lineTable, splitLogLine } from '../table/line-table.ts';
import { RecordingError } from '../table/table.ts';
import type { RecordingFormat } from './format.ts';

const FIELDS = /^#Fields:[ \t]*(\S.*)$/im;
const DATE = /^#(?:Start-)?Date:[ \t]*(\S+)/i;
const CLOCK = /^\d\d?:\d\d(?::\d\d(?:\.\d+)?)?$/;
const CLOUDFRONT = /\bx-edge-/;

const namesIn = (directive: string): string[] => directive.replaceAll('"', '').trim().split(/\s+/);

/** Reads the entries below one `#Fields` line into the columns `names`. `day` is the date for entries without one. */
const entryParser = (directive: string, names: readonly string[], day: () => string): LineParser => {
  const own = namesIn(directive);
  const places = names.map((name) => own.indexOf(name));
  const [date, time, taken] = ['date', 'time', 'time-taken'].map((name) => own.indexOf(name));
  const secondsTaken = (text = ''): number =>
    // The specification and CloudFront count seconds, with decimals; IIS counts whole milliseconds.
    Math.round(Number(text) / (text.includes('.') || CLOUDFRONT.test(directive) ? 1 : SECOND / MILLISECOND)) || 0;
  return (line) => {
    const fields = line.includes('\t') ? line.split('\t') : splitLogLine(line);
    // A clock in the last field of a short line may have lost its seconds.
    if (!CLOCK.test(fields[time] ?? '') || (fields.length < own.length && fields.length === time + 1)) return undefined;
    const end = parseDate(`${date === -1 ? day() : fields[date]} ${fields[time]}`);
    if (typeof end !== 'number' || !/^-?[\d.]*$/.test(fields[taken] ?? '')) return undefined;
    const start = end / SECOND - Math.max(0, secondsTaken(fields[taken]));
    return [...places.map((at) => fields[at] ?? ''), String(start)];
  };
};

const parserFor = (names: readonly string[]): LineParser => {
  let day = '2000-01-01';
  let parseEntry = entryParser(names.join(' '), names, () => day);
  return (line) => {
    if (!line.startsWith('#')) return parseEntry(line);
    const directive = FIELDS.exec(line)?.[1];
    if (directive !== undefined) parseEntry = entryParser(directive, names, () => day);
    day = DATE.exec(line)?.[1] ?? day;
    return IGNORED;
  };
};

export const w3c: RecordingFormat = {
  name: 'w3c',
  summary: 'requests in a W3C extended log of IIS or CloudFront; its #Fields line names the columns',
  source:
    'W3C WD-logfile-960323, read in excerpts; the variants of IIS and CloudFront were not checked against a source',
  kind: 'timestamps',
  reading: {},
  open(file, given) {
    const directive = given.separator === undefined ? FIELDS.exec(file.head)?.[1] : undefined;
    if (directive === undefined || !/\b(?:cs|sc|c|s|x)[-(]/.test(directive)) return undefined;
    const names = namesIn(directive);
    if (!names.includes('time')) throw new RecordingError(file.start, messages.noTimeColumn(names));
    const syntax = { names: [...names, 'start'], directives: true, foreign: foreignLine('a W3C log') };
    return { table: lineTable(file, { ...syntax, parser: () => parserFor(names) }), keys: () => ({ time: 'start' }) };
  },
};
