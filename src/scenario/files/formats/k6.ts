/** The granular output of k6. Each request yields a sample of about ten metrics; `http_reqs` has exactly one per request. */
import { jsonLinesTable } from '../table/json-table.ts';
import { openByHeader, type RecordingFormat } from './format.ts';

export const k6Csv: RecordingFormat = {
  name: 'k6',
  summary: 'requests of a load test: k6 run --out csv=FILE',
  source: 'Grafana k6 documentation, Results output, CSV',
  kind: 'timestamps',
  reading: { time: 'timestamp', where: { metric_name: ['http_reqs'] } },
  fixed: true,
  needsFilter: true,
  open: (file, given) => openByHeader(file, given, ['metric_name', 'timestamp', 'metric_value'], true),
};

const isK6Line = (line: string): boolean =>
  /"type"\s*:\s*"(?:Metric|Point)"/.test(line) && /"metric"\s*:/.test(line) && /"data"\s*:/.test(line);

export const k6Json: RecordingFormat = {
  name: 'k6-json',
  summary: 'requests of a k6 load test as JSON Lines, to the nanosecond: k6 run --out json=FILE',
  source: 'Grafana k6 documentation, Results output, JSON',
  kind: 'timestamps',
  reading: { time: 'data.time', where: { type: ['Point'], metric: ['http_reqs'] } },
  fixed: true,
  needsFilter: true,
  open(file) {
    const table = isK6Line(file.lines[0]?.text ?? '') ? jsonLinesTable(file, ['data.time']) : undefined;
    return table && { table };
  },
};
