/**
 * The default text format of Envoy and Istio. A line is written when its request ends and begins with the start time. The
 * fields after the response flags differ between versions and have no names here.
 */
import { foreignLine } from '../messages.ts';
import { lineTable, padded, splitLogLine } from '../table/line-table.ts';
import { hasLogLine, type RecordingFormat } from './format.ts';

const NAMES = ['time', 'request', 'status', 'flags'];
const START_TIME = String.raw`\[\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[^\]]{0,20}\]`;
/** `kubectl logs --prefix`, Docker Compose and Emissary put up to two words in front. */
const SIGNATURE = new RegExp(String.raw`^(?:[^\s"{]+ +){0,2}${START_TIME} "`);
const ENTRY = new RegExp(`${START_TIME} ".*`, 's');

const parse = (line: string): string[] | undefined => {
  const entry = ENTRY.exec(line);
  return entry === null ? undefined : padded(splitLogLine(entry[0]), NAMES.length);
};

export const envoy: RecordingFormat = {
  name: 'envoy',
  summary: 'requests in an access log of Envoy or Istio; its columns are time, request, status and flags',
  source: 'Envoy documentation, Access logging, Default Format String',
  kind: 'timestamps',
  reading: {},
  open: (file, given) =>
    hasLogLine(file, given, SIGNATURE)
      ? { table: lineTable(file, { names: NAMES, parser: () => parse, foreign: foreignLine('an Envoy access log') }) }
      : undefined,
};
