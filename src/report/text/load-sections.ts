/** Pools and batch clusters in the summary. */
import { formatShare } from '../../core/units/format-quantity.ts';
import type { BatchSummary } from '../../kinds/batch/measure/batch-result.ts';
import type { Quantiles, Result } from '../../measure/result.ts';
import { formatCount, formatRate, timeText } from '../format.ts';
import { poolSentences } from '../messages.ts';
import { storeRows } from '../store-table.ts';
import { type Paint, plain, type Section, tableSection, wrap } from './typeset.ts';

const MAX_POOLS = 6;

/** A line for each pool of servers, and what else there is to say about it. */
export function poolsSection(result: Result, paint: Paint, width: number): Section {
  const pools = Object.entries(result.summary.pools ?? {});
  if (pools.length === 0) return [];
  const shown = pools.slice(0, MAX_POOLS);
  const lines = tableSection(
    paint,
    ['Pools', 'good/s', 'lost/s', 'retries', 'busy', 'ready', 'wait p99', 'total p99'],
    [
      ...shown.map(([name, pool]) => [
        plain(name, 14),
        formatRate(pool.goodput.mean, ' '),
        formatRate(pool.unanswered.mean, ' '),
        formatShare(pool.retryShare.mean),
        formatShare(pool.utilization.mean),
        formatRate(pool.readyMean.mean, ' '),
        ...[pool.wait, pool.sojourn].map((times) => timeText(times, 'p99')),
      ]),
      ...(pools.length > shown.length ? [[`… ${pools.length - shown.length} more`]] : []),
    ],
    ['left', 'right', 'right', 'right', 'right', 'right', 'right', 'right'],
  );
  const notes = shown.flatMap(([name, pool]) => {
    const sentences = poolSentences(pool, result.summary.load[name]);
    if (sentences.length === 0) return [];
    return wrap(`${pools.length > 1 ? `${plain(name, 14)}: ` : ''}${sentences.join('; ')}`, width - 2);
  });
  return [...lines, ...notes.map((line) => paint('dim', `  ${line}`))];
}

/** A line for each metric of the stores that are replicated by a scheme. */
export function storesSection(result: Result, paint: Paint): Section {
  const figures = storeRows(result, ' ');
  if (figures.length === 0) return [];
  const columns = ['Copies', 'mean', ...(result.runs.length > 1 ? ['95 % interval'] : [])];
  return tableSection(
    paint,
    columns,
    figures.map(([store, title, ...values]) => [plain(`${store} ${title}`.trim(), 40), ...values]),
    ['left', 'right', 'right'],
  );
}

const MAX_CLASSES = 8;

const count = (value: number): string => formatCount(Math.round(value * 10) / 10, ' ');

function responses(batch: BatchSummary): (readonly [string, Quantiles, Quantiles | undefined])[] {
  return Object.entries(batch.response).map(([jobClass, response]) => [jobClass, response, batch.wait[jobClass]]);
}

/** A line for each batch cluster; a line for each class of its jobs. */
export function batchesSections(result: Result, paint: Paint, width: number): Section[] {
  const batches = Object.entries(result.summary.batches ?? {});
  if (batches.length === 0) return [];
  const several = batches.length > 1;
  const clusters = tableSection(
    paint,
    ['Batch clusters', 'jobs', 'finished', 'failed', 'late', 'cores', 'memory', 'wasted'],
    batches.map(([name, batch]) => [
      plain(name, 16),
      ...[batch.submitted, batch.finished, batch.failed, batch.late].map(({ mean }) => count(mean)),
      ...[batch.cores, batch.memory, batch.wasted].map(({ mean }) => formatShare(mean)),
    ]),
    ['left', 'right', 'right', 'right', 'right', 'right', 'right', 'right'],
  );
  const notes = batches.flatMap(([name, batch]) => {
    const entries: readonly (readonly [number, string])[] = [
      [batch.unfinished.mean, 'unfinished at the end'],
      [batch.preemptions.mean, 'preemptions'],
      [batch.copies.mean, 'speculative copies'],
      [batch.taskFailures.mean, 'tasks lost with their machine'],
    ];
    const said = entries.filter(([mean]) => mean > 0).map(([mean, text]) => `${count(mean)} ${text}`);
    if (Object.keys(batch.dominantShare).length > 1) {
      said.push(`Jain’s index of the users’ dominant shares ${batch.fairness.mean.toFixed(3)}`);
    }
    if (said.length === 0) return [];
    return wrap(`${several ? `${plain(name, 16)}: ` : ''}${said.join(', ')}`, width - 2).map((line) =>
      paint('dim', `  ${line}`),
    );
  });
  const classes = batches.flatMap(([name, batch]) =>
    responses(batch).map(([jobClass, response, wait]) => [
      several ? `${plain(name, 6)} ${plain(jobClass, 6)}` : plain(jobClass, 10),
      formatCount(response.count, ' '),
      wait === undefined ? '' : timeText(wait, 'p50'),
      ...(['p50', 'p90', 'p99', 'max'] as const).map((figure) => timeText(response, figure)),
    ]),
  );
  if (classes.length === 0) return [[...clusters, ...notes]];
  const shown = classes.slice(0, MAX_CLASSES);
  const more = classes.length > shown.length ? [[`… ${classes.length - shown.length} more`]] : [];
  return [
    [...clusters, ...notes],
    tableSection(
      paint,
      ['Jobs', 'finished', 'wait p50', 'p50', 'p90', 'p99', 'max'],
      [...shown, ...more],
      ['left', 'right', 'right', 'right', 'right', 'right', 'right'],
    ),
  ];
}
