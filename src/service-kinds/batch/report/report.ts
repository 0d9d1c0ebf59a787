/** Batch clusters in reports: a row for each cluster, and one for each class of its jobs. */

import { formatShare } from '../../../core/units/format-quantity.ts';
import { type DowntimeBasis, downtimeBasis } from '../../../report/downtime-basis.ts';
import { timeText } from '../../../report/format.ts';
import type { KindReport } from '../../../report/kind-report.ts';
import {
  type Medium,
  named,
  quantileTable,
  type ReportBlock,
  type TableColumn,
  tableOf,
} from '../../../report/table.ts';
import { plain } from '../../../report/text/typeset.ts';
import type { KindTrace } from '../../../report/trace/kind-trace.ts';
import { CLUSTER, pidOf } from '../../../report/trace/tracks.ts';
import type { BatchSummary } from '../measure/batch-result.ts';
import { batchHeatChart, batchUseChart, batchWaitChart } from './charts.ts';
import { jobResponseChart } from './job-response.ts';

type NamedBatch = BatchSummary & { readonly name: string };

function clusterTable(batches: readonly NamedBatch[], medium: Medium, basis: DowntimeBasis): ReportBlock {
  const count = (mean: number): string => medium.count(basis.scaleMean(mean));
  const columns: TableColumn<NamedBatch>[] = [
    ['Batch clusters', 'cluster', ({ name }) => name],
    ['jobs', 'jobs submitted', ({ submitted }) => count(submitted.mean)],
    ['finished', 'of them finished', ({ finished }) => count(finished.mean)],
    ['failed', 'failed', ({ failed }) => count(failed.mean), 'optional'],
    [null, 'unfinished at the end', ({ unfinished }) => medium.count(unfinished.mean), 'optional'],
    ['late', 'late', ({ late }) => count(late.mean), 'optional'],
    ['cores', 'cores allocated', ({ cores }) => formatShare(cores.mean)],
    ['memory', 'memory allocated', ({ memory }) => formatShare(memory.mean)],
    ['wasted', 'core time wasted', ({ wasted }) => formatShare(wasted.mean), 'optional'],
    [null, 'preemptions', ({ preemptions }) => count(preemptions.mean), 'optional'],
    [null, 'copies', ({ copies }) => count(copies.mean), 'optional'],
  ];
  return tableOf(medium, batches, columns, { nameWidth: 16 });
}

/** What a terminal has no columns for. Empty if nothing happened. */
function remarks(batch: BatchSummary, { count }: Medium, { scaleMean }: DowntimeBasis): string {
  const counts = [
    [batch.unfinished.mean, 'unfinished at the end'],
    [scaleMean(batch.preemptions.mean), 'preemptions'],
    [scaleMean(batch.copies.mean), 'speculative copies'],
    [scaleMean(batch.taskFailures.mean), 'tasks lost with their machine'],
  ] as const;
  const said = counts.filter(([mean]) => mean > 0).map(([mean, text]) => `${count(mean)} ${text}`);
  if (Object.keys(batch.dominantShare).length > 1)
    said.push(`Jain’s index of the users’ dominant shares ${batch.fairness.mean.toFixed(3)}`);
  return said.join(', ');
}

function classTable(batches: readonly NamedBatch[], medium: Medium, basis: DowntimeBasis): ReportBlock {
  const several = batches.length > 1;
  const classes = batches.flatMap(({ name, response, wait }) =>
    Object.entries(response).map(([jobClass, times]) => ({ name, jobClass, times, wait: wait[jobClass] })),
  );
  // Censored times include unfinished jobs.
  const countHeading = classes.some(({ times }) => times.censored?.length) ? 'count' : 'finished';
  if (medium.isPage || classes.length === 0) {
    const rows = classes.map(
      ({ name, jobClass, times }) => [`${several ? `${name} ` : ''}${jobClass}: response time`, times] as const,
    );
    return quantileTable(medium, 'jobs', rows, [countHeading, basis.count]);
  }
  type Column = TableColumn<(typeof classes)[number]>;
  const columns: Column[] = [
    ['Jobs', null, ({ name, jobClass }) => (several ? `${plain(name, 6)} ${plain(jobClass, 6)}` : plain(jobClass, 10))],
    [countHeading, null, ({ times }) => basis.count(times.count)],
    ['wait p50', null, ({ wait }) => (wait === undefined ? '' : timeText(wait, 'p50'))],
    ...(['p50', 'p90', 'p99', 'max'] as const).map((at): Column => [at, null, ({ times }) => timeText(times, at)]),
  ];
  return tableOf(medium, classes, columns, { rowsMax: 8 });
}

/** Batch clusters in a Perfetto trace: tasks and jobs overlap, so they are asynchronous slices. */
const batchTrace: KindTrace = {
  lasting: ['task', 'job'],
  events: {
    task({ service, node, job, task, copy, change, cores, memory }, ts, { serviceThread, open, nextId }) {
      const { tid, names } = serviceThread(node, service);
      const name = `job ${job}, task ${task}${copy ? ', copy' : ''}`;
      const key = `task/${service}/${job}/${task}/${node}`;
      if (change === 'started') {
        const slice = { pid: pidOf(node), tid, name, cat: 'task', id: `task-${nextId()}`, ts, args: { cores, memory } };
        return [...names, ...open.beginAsync(key, slice)];
      }
      const instant = { ph: 'i', s: 't', pid: pidOf(node), tid, name: `${name} ${change}`, cat: 'task', ts };
      return [...names, ...open.end(key, ts), ...(change === 'finished' ? [] : [instant])];
    },
    job({ service, job, jobClass, user, tasks, change, late }, ts, { open }) {
      const id = `job-${service}/${job}`;
      const name = `${jobClass} ${job}`;
      if (change === 'submitted')
        return open.beginAsync(id, { ...CLUSTER, name, cat: 'job', id, ts, args: { service, user, tasks } });
      return [
        ...open.end(id, ts),
        { ph: 'i', s: 't', ...CLUSTER, name: `${name} ${change}`, cat: 'job', ts, args: { late } },
      ];
    },
  },
};

export const batchReport: KindReport = {
  section: {
    heading: 'Jobs',
    position: 50,
    charts: [jobResponseChart, batchWaitChart, batchUseChart, batchHeatChart],
    blocks(result, medium) {
      const batches = named(result.summary.batches);
      if (batches.length === 0) return [];
      const basis = downtimeBasis(result);
      const notes = batches.map((batch): ReportBlock => {
        const text = medium.isPage ? '' : remarks(batch, medium, basis);
        const isCensored = Object.values(batch.response).some(({ censored }) => censored?.includes('p90'));
        return (
          text !== '' && {
            text: isCensored ? `The response times of jobs are lower bounds: ${text}.` : text,
            tone: isCensored ? 'warning' : undefined,
            subject: batches.length > 1 ? batch.name : undefined,
          }
        );
      });
      return [clusterTable(batches, medium, basis), ...notes, classTable(batches, medium, basis)];
    },
  },
  trace: batchTrace,
};
