/** The latencies of the clients and the failover times. A terminal has one table for both. */

import { failoverRows } from '../../engine/measure/failover.ts';
import { withoutTotal } from '../../engine/measure/latency-totals.ts';
import { percentileLabel, USUAL_PERCENTILES } from '../../engine/measure/percentiles.ts';
import type { Quantiles, Summary } from '../../engine/measure/result.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { formatSeconds, quantileTexts } from '../format.ts';
import { percentileRange, WHY_OPEN } from '../interval-messages.ts';
import { simulatedSentence, unansweredSentence } from '../messages.ts';
import { note, quantileTable, type ReportSection, type TableColumn, tableOf } from '../table.ts';
import { plain } from '../text/typeset.ts';

/** The latencies that a terminal shows. */
const LATENCIES_MAX = 6;

type Row = readonly [name: string, times: Quantiles];

const latencyRows = ({ latency }: Summary, nameOf = (client: string) => client): Row[] =>
  Object.entries(latency).flatMap(([client, operations]) =>
    withoutTotal(operations)
      .filter(([, { count }]) => count > 0)
      .map(([operation, times]): Row => [`${nameOf(client)} ${operation}`, times]),
  );

const cutOffNote = ({ failover }: Summary) =>
  failover.censored !== undefined && note('A failover had not ended when its run did.', 'warning');

/** Textbooks state the mean, which the tables of percentiles lack. */
function meanNote({ latency, meanLatencyIntervals }: Summary): string | undefined {
  const means = Object.entries(latency).flatMap(([client, operations]) =>
    withoutTotal(operations).flatMap(([operation, { count, mean }]) => {
      const range = percentileRange({ ci95: meanLatencyIntervals?.[`${client}.${operation}`] });
      return count === 0
        ? []
        : `${plain(client, 14)} ${operation} ${formatSeconds(mean)}${range && ` (within ${range})`}`;
    }),
  );
  if (means.length === 0) return undefined;
  return `Mean latency of the successful requests: ${means.slice(0, LATENCIES_MAX).join('; ')}.`;
}

function intervalNote({ latency, percentiles }: Summary): string | undefined {
  const all = Object.entries(latency).flatMap(([client, operations]) =>
    withoutTotal(operations).flatMap(([operation, { withTimeouts }]) => {
      const p99 = percentiles?.[`latency.${client}.${operation}.p99`];
      const range = percentileRange(p99);
      return range === ''
        ? []
        : { ...p99, text: `${plain(client, 14)} ${operation} ${range}${withTimeouts ? ' with timeouts' : ''}` };
    }),
  );
  const shown = all.slice(0, LATENCIES_MAX);
  if (shown.length === 0) return undefined;
  const [open] = shown.flatMap(({ openTail }) => openTail ?? []);
  const advice = open ? ` An upper end needs a longer duration, because ${WHY_OPEN[open.reason]}.` : '';
  return `95 % interval of the p99: ${shown.map(({ text }) => text).join('; ')}.${advice}`;
}

export const timesSection: ReportSection = {
  heading: 'Failover and latency',
  blocks(result, medium) {
    const { summary } = result;
    const failovers = failoverRows(summary);
    const rows = [...failovers, ...latencyRows(summary, (client) => plain(client, 14))];
    const missing = unansweredSentence(result);
    if (rows.length === 0 && missing === undefined) return [];
    const { count } = downtimeBasis(result);
    const columns: TableColumn<Row>[] = [
      [rows.length === 0 ? 'Times  none' : 'Times', null, ([name]) => name],
      ['count', null, ([, times]) => count(times.count)],
      ...[...USUAL_PERCENTILES.map(percentileLabel), 'max'].map(
        (title, i): TableColumn<Row> => [title, null, ([, times]) => quantileTexts(times)[i]],
      ),
    ];
    const table = tableOf(medium, rows, columns, { nameWidth: 22, rowsMax: failovers.length + LATENCIES_MAX });
    return [
      table,
      note(meanNote(summary)),
      note(intervalNote(summary)),
      cutOffNote(summary),
      note(missing),
      note(simulatedSentence(result)),
    ];
  },
};

export const failoverSection: ReportSection = {
  heading: 'Time without a leader',
  topic: 'Incidents',
  blocks(result, medium) {
    const { count, title } = downtimeBasis(result);
    return [
      quantileTable(medium, '', failoverRows(result.summary), [title('count'), count]),
      cutOffNote(result.summary),
    ];
  },
};

export const latencySection: ReportSection = {
  heading: 'Latency',
  topic: 'Latency',
  blocks(result, medium) {
    const { count, title } = downtimeBasis(result);
    const hasUnanswered = unansweredSentence(result) !== undefined;
    return [
      quantileTable(medium, 'client and operation', latencyRows(result.summary), [title('answers'), count]),
      note(meanNote(result.summary), 'quiet'),
      note(intervalNote(result.summary), 'quiet'),
      hasUnanswered && note('Failed requests are not in these latencies.', 'quiet'),
      simulatedSentence(result) !== undefined &&
        note('Some latencies are extrapolated from simulated requests.', 'quiet'),
    ];
  },
};
