/**
 * Access logs of AWS load balancers. An Application Load Balancer logs the time of the response in `time` and that of the
 * request in `request_creation_time`. A Classic Load Balancer has no `type` field, and its `time` is that of the request.
 */
import { foreignLine } from '../messages.ts';
import { lineTable, padded, splitLogLine } from '../table/line-table.ts';
import { hasLogLine, type RecordingFormat } from './format.ts';

const NAMES = `type time elb client target request_processing_time target_processing_time response_processing_time
  elb_status_code target_status_code received_bytes sent_bytes request user_agent ssl_cipher ssl_protocol
  target_group_arn trace_id domain_name chosen_cert_arn matched_rule_priority request_creation_time actions_executed
  redirect_url error_reason target_port_list target_status_code_list classification classification_reason`.split(/\s+/);
const CLASSIC_NAMES = NAMES.slice(1, NAMES.indexOf('target_group_arn'));
const CREATED = NAMES.indexOf('request_creation_time');

const TIME = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z`;
const ENDPOINTS_AND_DURATIONS = String.raw`\S+ \S+:\d+ \S+ (?:-?[\d.]+ ){3}`;
const APPLICATION = new RegExp(`^(?:https?|h2|grpcs|wss?) ${TIME} `);
const CLASSIC = new RegExp(`^${TIME} ${ENDPOINTS_AND_DURATIONS}`);
/** Found by its neighbours, the rule's priority and the actions: a stray quote in a request shifts the fields. */
const CREATION_TIME = new RegExp(`" \\S+ (${TIME})(?: "|$)`);

const parseApplication = (line: string): string[] | undefined => {
  if (!APPLICATION.test(line)) return undefined;
  const fields = splitLogLine(line);
  const created = CREATION_TIME.exec(line)?.[1];
  // Logs from before 2018 and lines that were cut short end before the field.
  if (created === undefined && fields.length > CREATED + 1 && fields[CREATED] !== '-') return undefined;
  padded(fields, NAMES.length)[CREATED] = created ?? fields[1];
  return fields;
};

const parseClassic = (line: string): string[] | undefined =>
  CLASSIC.test(line) ? padded(splitLogLine(line), CLASSIC_NAMES.length) : undefined;

export const alb: RecordingFormat = {
  name: 'alb',
  summary: 'requests in an access log of an AWS Application or Classic Load Balancer',
  source: 'AWS user guides of the Application and Classic Load Balancers: Access Log Entries',
  kind: 'timestamps',
  reading: {},
  open(file, given) {
    const foreign = foreignLine('a load balancer log');
    if (hasLogLine(file, given, APPLICATION)) {
      const table = lineTable(file, { names: NAMES, parser: () => parseApplication, foreign });
      return { table, keys: () => ({ time: NAMES[CREATED] }) };
    }
    if (!hasLogLine(file, given, CLASSIC)) return undefined;
    return { table: lineTable(file, { names: CLASSIC_NAMES, parser: () => parseClassic, foreign }) };
  },
};
