/** What `maelstrom test` prints and writes. Text that came from the nodes is stripped of control characters. */
import { join } from 'node:path';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import { formatShare } from '../../core/units/format-quantity.ts';
import { checkIsolation } from '../../engine/verify/isolation/check-isolation.ts';
import type { OutputFolder } from '../../host/files/output/output-folder.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { formatCount } from '../../report/format.ts';
import { html, numbers, renderTable } from '../../report/html/html.ts';
import { renderIsolationPage } from '../../report/isolation/render-isolation-page.ts';
import { renderSpaceTime } from '../../report/space-time/render-space-time.ts';
import { align } from '../../report/text/typeset.ts';
import type { LatencyQuantiles, TestResult } from '../../runners/maelstrom/judge-test.ts';
import type { TestOptions } from '../../runners/maelstrom/test-plan.ts';
import type { RecordedTest } from '../../runners/maelstrom/test-tasks.ts';
import { WORKLOADS } from '../../runners/maelstrom/workloads/registry.ts';
import { HISTORY_FILE } from '../../runners/maelstrom/workloads/transactions.ts';
import type { MaelstromArguments } from './flags.ts';

export interface TestReport {
  readonly options: TestOptions;
  /** In the order of their seeds, up to the first that failed. */
  readonly results: readonly TestResult[];
  /** The failed seed, or else the first. */
  readonly shown: TestResult;
  readonly recorded: RecordedTest;
  /** The command that runs the shown seed. */
  readonly command: string;
  readonly isInterrupted: boolean;
}

const COLUMNS = ['count', 'ok', 'fail', 'unknown', 'p50 ms', 'p95 ms', 'p99 ms', 'max ms'];
/** The terminal lists the steps of a shrunk test up to this many. */
const STEPS_MAX = 30;
const ISOLATION_PAGE = 'isolation.html';

const counted = (count: number, noun: string): string => `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;
const visible = (text: string): string =>
  replaceHidden(text, (character) => (/[\n\t]/.test(character) ? character : ''));
const timeText = (time: Micros): string => `${toSeconds(time).toFixed(6).padStart(11)} s`;
const milliseconds = (value: number): string => value.toFixed(value < 100 ? 1 : 0);
const quantileCells = (of: LatencyQuantiles | undefined): string[] =>
  of === undefined ? ['', '', '', ''] : [of.p50, of.p95, of.p99, of.max].map(milliseconds);

function tableRows({ operations, stableLatency }: TestResult): string[][] {
  const rows = Object.entries(operations).map(([type, { count, ok, fail, info, latency }]) => [
    ...[type, ...[count, ok, fail, info].map((each) => formatCount(each))],
    ...quantileCells(latency),
  ]);
  return stableLatency === undefined
    ? rows
    : [...rows, ['stable after', '', '', '', '', ...quantileCells(stableLatency)]];
}

function metricLines({ availability, messages, counts = {} }: TestResult): string[] {
  const { servers, clients, serversPerOperation: each } = messages;
  const perOperation = each === undefined ? '' : ` (${each.toFixed(2)} per operation)`;
  const checked = Object.entries(counts).map(([name, count]) => `${formatCount(count)} ${name}`);
  return [
    `Messages: ${formatCount(servers)} between servers${perOperation}, ${formatCount(clients)} with clients`,
    ...(availability === undefined ? [] : [`Availability: ${formatShare(availability)}`]),
    ...(checked.length === 0 ? [] : [`Values: ${checked.join(', ')}`]),
  ];
}

function headline({ options: { workload }, results, shown, isInterrupted }: TestReport): string {
  if (shown.failure !== undefined) return `${workload} is invalid with seed ${shown.seed}: ${shown.failure.property}`;
  if (isInterrupted) return `${workload} is undecided: interrupted after ${counted(results.length, 'seed')}`;
  const undecided = results.filter(({ valid }) => valid === 'unknown').length;
  if (undecided > 0)
    return `${workload} is undecided: the history of ${counted(undecided, 'seed')} was too short to show anything, or too hard to check`;
  return `${workload} is valid with ${results.length === 1 ? `seed ${shown.seed}` : counted(results.length, 'seed')}`;
}

const shrunkSentence = ({ nodeCount, operations, steps }: RecordedTest): string =>
  `Shrunk to ${counted(nodeCount, 'node')}, ${counted(operations.filter(({ isFinal }) => !isFinal).length, 'request')} and ` +
  counted(Math.ceil(steps.filter(({ tone }) => tone === 'fault').length / 2), 'fault');

/** Printed before the test is shrunk, which can take long. */
export const foundText = (seed: number, { property, detail }: NonNullable<TestResult['failure']>): string =>
  visible(`Seed ${seed} fails with ${property}: ${detail.split('\n')[0]}\nShrinking it; Ctrl-C stops that.\n`);

export function summaryText(report: TestReport, folder: string): string {
  const { options, shown, recorded, command } = report;
  const rows = tableRows(shown);
  const table =
    rows.length === 0 ? [] : align([['', ...COLUMNS], ...rows], ['left', ...COLUMNS.map(() => 'right' as const)]);
  const lines = [
    headline(report),
    '',
    `Seed ${shown.seed}: ${counted(options.nodeCount, 'node')}, ${shown.virtualSeconds.toFixed(1)} virtual seconds, fingerprint ${shown.fingerprint}`,
    ...[...table, ...metricLines(shown)].map((line) => `  ${line}`.trimEnd()),
    '',
  ];
  if (recorded.failure !== undefined) {
    const steps = recorded.steps.length > STEPS_MAX ? [] : recorded.steps;
    lines.push(`${shrunkSentence(recorded)}:`, ...steps.map(({ time, text }) => `${timeText(time)}  ${text}`));
    lines.push('', recorded.failure.detail, '', `Replay: ${command}`);
  }
  return visible(`${[...lines, `Report: ${join(folder, 'index.html')}`].join('\n')}\n`);
}

/** The lines that the `--log-…` flags ask for, in the order of time. */
export function logText({ log, messages }: RecordedTest, flags: MaelstromArguments): string {
  const sent = flags['log-net-send'] ? messages : [];
  const received = flags['log-net-recv'] ? messages : [];
  const lines = [
    ...received.flatMap(({ received: time, line }) => (time === undefined ? [] : { time, text: `recv ${line}` })),
    ...(flags['log-stderr'] ? log : []).map(({ time, node, text }) => ({ time, text: `${node} ${text}` })),
    ...sent.map(({ sent: time, line }) => ({ time, text: `send ${line}` })),
  ];
  return visible(
    lines
      .sort((a, b) => a.time - b.time)
      .map(({ time, text }) => `${timeText(time)}  ${text}\n`)
      .join(''),
  );
}

export function resultsJson({ options: { workload }, results, isInterrupted }: TestReport): string {
  const valid =
    results.find((result) => result.valid === false)?.valid ??
    ((!isInterrupted && results.every((result) => result.valid === true)) || 'unknown');
  return `${JSON.stringify({ schema: 1, version: packageVersion(), workload, valid, ...(isInterrupted && { interrupted: true }), tests: results }, null, 2)}\n`;
}

export async function writeReport(report: TestReport, folder: OutputFolder): Promise<void> {
  const { options, shown, recorded, command } = report;
  const { diagram, failure, operations, log } = recorded;
  const history = WORKLOADS[options.workload].history?.(operations);
  const rows = tableRows(shown);
  const summary = html`${rows.length > 0 && renderTable([{ title: `Seed ${shown.seed}` }, ...numbers(...COLUMNS)], rows)}
<p>${metricLines(shown).join('. ')}.</p>${history && html`<p><a href="${ISOLATION_PAGE}">The check of the transactions</a></p>`}<h2>${failure === undefined ? 'Messages' : shrunkSentence(recorded)}</h2>
${diagram.omission && html`<p class="quiet">${diagram.omission}</p>`}`;
  const isValid = !report.isInterrupted && report.results.every(({ valid }) => valid === true);
  const detail = failure?.detail.split('\n')[0] ?? (isValid ? 'No violation was found.' : 'The test is incomplete.');
  const heading = { kind: 'a Maelstrom test', isValid, summary };
  const page = await renderSpaceTime(
    { ...diagram, title: headline(report), detail, command },
    packageVersion(),
    heading,
  );
  folder.write('results.json', resultsJson(report));
  folder.write(
    'operations.jsonl',
    operations.map((operation) => `${JSON.stringify(operation)}\n`),
  );
  folder.write(
    'nodes.log',
    log.map(({ time, node, text }) => `${timeText(time)}  ${node} ${visible(text)}\n`),
  );
  if (history !== undefined) {
    folder.write(
      HISTORY_FILE,
      history.map((event) => `${JSON.stringify(event)}\n`),
    );
    const result = checkIsolation(history, options.consistencyModels);
    folder.write(ISOLATION_PAGE, await renderIsolationPage(HISTORY_FILE, result, packageVersion()));
  }
  folder.write('index.html', page);
}
