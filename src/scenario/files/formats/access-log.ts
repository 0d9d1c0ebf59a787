/**
 * The common and combined log formats, also with a virtual host or a container's name in front and further fields behind.
 * Apache logs the second in which a request arrived, nginx the one in which it ended; the logged time is used as it is.
 */
import { foreignLine } from '../messages.ts';
import { lineTable, padded, splitLogLine } from '../table/line-table.ts';
import { hasLogLine, type RecordingFormat } from './format.ts';

const NAMES = ['address', 'identity', 'user', 'time', 'request', 'status', 'bytes', 'referer', 'agent'];
const LOCAL_TIME = String.raw`\d\d?/[A-Za-z]{3}/\d{4}[: ]\d\d:\d\d:\d\d[^\]]{0,20}`;
const ISO_TIME = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d[^\]]{0,20}`;
const SIGNATURE = new RegExp(String.raw`^(?:[^"{]* )?\[${LOCAL_TIME}\](?: |$)|^\S+ \S+ \S+ \[${ISO_TIME}\] "`);
const TIME = new RegExp(String.raw`\[(?:${LOCAL_TIME}|${ISO_TIME})\](?= |$)`);
const ADDRESS = /^(?:[\d.]{7,15}|[\da-f]*:[\da-f]*:[\da-f:.]*),?$/i;

const parse = (line: string): string[] | undefined => {
  const time = TIME.exec(line);
  // An ISO time at the start of a line belongs to another program's message.
  if (time === null || (time[0][5] === '-' && line[time.index + time[0].length + 1] !== '"')) return undefined;
  const before = line.slice(0, time.index).trim().split(' ');
  const client = before.length > 3 ? before.findIndex((field) => ADDRESS.test(field)) : 0;
  // A user name may contain spaces.
  const [address, identity = '', ...user] = client > 0 ? before.slice(client) : before;
  const after = line.slice(time.index + time[0].length);
  const fields = [address, identity, user.join(' '), time[0]];
  return padded(splitLogLine(after.slice(Math.max(0, after.indexOf('"'))), fields), NAMES.length);
};

export const accessLog: RecordingFormat = {
  name: 'access-log',
  summary:
    'requests in an access log of nginx or Apache; its columns are address, user, time, request, status, bytes, …',
  source: 'nginx, ngx_http_log_module.c: the format "combined"; Apache httpd manual, mod_log_config',
  kind: 'timestamps',
  reading: {},
  open: (file, given) =>
    hasLogLine(file, given, SIGNATURE)
      ? { table: lineTable(file, { names: NAMES, parser: () => parse, foreign: foreignLine('an access log') }) }
      : undefined,
};
