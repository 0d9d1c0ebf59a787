/** Public traces, each read by the columns that its `source` describes. */
import { MINUTE, SECOND } from '../../../core/time.ts';
import { delimitedTable } from '../table/delimited-table.ts';
import { layoutWithoutHeader } from '../table/layout.ts';
import { openByHeader, type RecordingFormat } from './format.ts';

const byHeader =
  (names: readonly string[]): RecordingFormat['open'] =>
  (file, given) =>
    openByHeader(file, given, names);

const byFirstRow =
  (row: RegExp, separator: string): RecordingFormat['open'] =>
  (file) =>
    row.test(file.lines[0]?.text ?? '')
      ? { table: delimitedTable(file, layoutWithoutHeader(file, separator)) }
      : undefined;

export const PUBLIC_TRACES: readonly RecordingFormat[] = [
  {
    name: 'azure-functions-2019',
    summary: 'calls of serverless functions in each minute of a day, a row for each function',
    source: 'Azure/AzurePublicDataset, AzureFunctionsDataset2019.md',
    kind: 'rates',
    reading: { counts: '1..1440', per: MINUTE, where: { Trigger: ['http'] } },
    fixed: true,
    open(file, given) {
      const table = openByHeader(file, given, ['HashOwner', 'HashApp', 'HashFunction', 'Trigger', '1'])?.table;
      return table && { table, keys: () => ({ counts: `1..${table.names?.findLast((name) => /^\d/.test(name))}` }) };
    },
  },
  {
    name: 'azure-functions-2021',
    summary: 'calls of serverless functions, by the time at which they ended',
    source: 'Azure/AzurePublicDataset, AzureFunctionsInvocationTrace2021.md',
    kind: 'timestamps',
    reading: { time: 'end_timestamp' },
    fixed: true,
    open: byHeader(['app', 'func', 'end_timestamp', 'duration']),
  },
  {
    name: 'azure-llm',
    summary: 'requests to large language models',
    source: 'Azure/AzurePublicDataset, AzureLLMInferenceDataset2023.md',
    kind: 'timestamps',
    reading: { time: 'TIMESTAMP' },
    fixed: true,
    open: byHeader(['TIMESTAMP', 'ContextTokens', 'GeneratedTokens']),
  },
  {
    name: 'google-2011',
    summary: 'jobs submitted to a Borg cell: job_events of clusterdata-2011-2, which begin at 600 s',
    source: 'google/cluster-data, ClusterData2011_2.md; the columns as its Convert.scala reads them',
    kind: 'timestamps',
    reading: { time: '1', unit: 'us', where: { 4: ['0'] }, start: 600 * SECOND },
    fixed: true,
    open: byFirstRow(/^\d+,\d?,\d+,[0-8],[^,]*,[0-3]?,[^,]*,[^,]*$/, ','),
    jobs: true,
  },
  {
    name: 'alibaba-2018',
    summary: 'batch tasks with their instances and runtimes: batch_task of cluster-trace-v2018',
    source: 'alibaba/clusterdata, cluster-trace-v2018/schema.txt',
    kind: 'timestamps',
    reading: { time: '6', where: { 5: ['Terminated'] }, end: '7', tasks: '2' },
    fixed: true,
    open: byFirstRow(/^[^,]*,\d*,j_\d+,\d*,[A-Z][a-z]+,\d*,\d*,[\d.]*,[\d.]*$/, ','),
    jobs: true,
  },
  {
    name: 'alibaba-microservices-2021',
    summary: "the request rates of Alibaba's microservices: the table MSRTQps of cluster-trace-microservices-v2021",
    source: 'alibaba/clusterdata, cluster-trace-microservices-v2021/README.md',
    kind: 'rates',
    reading: { time: 'timestamp', unit: 'ms', rate: 'value', sum: true },
    open(file, given) {
      const table = openByHeader(file, given, ['timestamp', 'msname', 'msinstanceid', 'value'])?.table;
      // The documentation calls the column "metrics", and the published files "metric".
      const column = table?.names?.find((name) => /^metrics?$/i.test(name));
      return table && column ? { table, keys: () => ({ where: { [column]: ['providerRPC_MCR'] } }) } : undefined;
    },
  },
  {
    name: 'wikipedia-2007',
    summary: 'a public trace of a tenth of the requests to Wikipedia, with columns separated by spaces',
    source: "the WikiBench trace, as Caffeine's WikipediaTraceReader.java describes it",
    kind: 'timestamps',
    reading: { time: '2', separator: 'space' },
    fixed: true,
    open: byFirstRow(/^\d+ \d+\.\d+ https?:\S+ \S+$/, ' '),
  },
  {
    name: 'wikimedia-2019',
    summary: 'requests for images to a cache of Wikimedia',
    source: "Wikimedia's caching data set of 2019; the columns are taken from third-party readers of it",
    kind: 'timestamps',
    reading: { time: 'relative_unix' },
    fixed: true,
    open: byHeader(['relative_unix', 'hashed_path_query']),
  },
];
