/** HTTP Archives, as browsers and proxies export them. Each entry is a request, including those that a cache answered. */
import { listAt, readJsonDocument, recordsTable, startsAsJson } from '../table/json-table.ts';
import type { RecordingFormat } from './format.ts';

const NAMES = ['startedDateTime', 'request.method', 'request.url', 'response.status', 'serverIPAddress', '_fromCache'];

export const har: RecordingFormat = {
  name: 'har',
  summary: 'requests in an HTTP Archive; its columns are request.method, request.url, response.status, …',
  source: 'HTTP Archive (HAR) 1.2, in ahmadnassri/har-spec',
  kind: 'timestamps',
  reading: { time: 'startedDateTime' },
  open(file) {
    const matches = /"log"\s*:\s*\{/.test(file.head) && /"(?:entries|startedDateTime)"\s*:/.test(file.head);
    if (!startsAsJson(file) || !matches) return undefined;
    const document = readJsonDocument(file);
    const entries = listAt(document.value, 'log', 'entries');
    return entries && { table: recordsTable(file, document, entries, NAMES) };
  },
};
