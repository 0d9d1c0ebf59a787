/**
 * What a person takes in at a glance after a run: availability, where the downtime came from, failover, latency, load,
 * expectations, violations. At most some forty lines, ten more with pools and jobs;
 * whatever is longer says how much it left out.
 */

import { measurementsOf } from '../../measure/metric-families.ts';
import type { RareDowntime } from '../../measure/rare-events/rare-events-summary.ts';
import type { AvailabilityEstimate, AvailabilityValue, ExpectationOutcome, Result } from '../../measure/result.ts';
import {
  formatAvailability,
  formatCount,
  formatInterval,
  formatNines,
  formatOutcome,
  formatRare,
  formatSeconds,
} from '../format.ts';
import { intervalNotes } from '../interval-messages.ts';
import { serviceSections } from '../kind-report.ts';
import { coverageSentence, rareEventsSentences, seenCauses } from '../messages.ts';
import { probeSentences } from '../probe-messages.ts';
import { alertsSection } from '../sections/alerts.ts';
import { changesSection } from '../sections/changes.ts';
import { declaredSections } from '../sections/declared.ts';
import { classesSection, outlookSection, sensitivitySection } from '../sections/estimate.ts';
import { objectiveSection } from '../sections/objective.ts';
import { repairSection } from '../sections/repair.ts';
import { timesSection } from '../sections/times.ts';
import { note, type ReportBlock, type ReportSection, type TableColumn, TERMINAL, tableOf } from '../table.ts';
import { undecidedHistories, verdictOf } from '../verdict.ts';
import { downtimeSection, lostRequestsSection, servicesSection } from './cause-sections.ts';
import { align, createPaint, type Paint, plain, type Section, tableSection, typesetBlocks, wrap } from './typeset.ts';

export interface SummaryOptions {
  /** ANSI colours. */
  readonly color: boolean;
  /** Columns of the terminal, to which sentences are wrapped; the tables need 80 at most. */
  readonly width: number;
}

const MAX_EXPECTATIONS = 6;
const MAX_VIOLATIONS = 3;

/** Notes beneath a table, for what its values do not say. */
const notes = (sentence: string | undefined, paint: Paint, width: number): string[] =>
  sentence === undefined ? [] : wrap(plain(sentence, 400), width - 2).map((line) => paint('dim', `  ${line}`));

const left = (shown: number, all: number): string[][] => (all > shown ? [[`… ${all - shown} more`]] : []);

function availabilitySection(result: Result, paint: Paint, width: number): Section {
  const { time, requests, userUptime } = result.summary.availability;
  const columns = result.scenario.scripted ? 4 : 5;
  const cells = (name: string, value: AvailabilityValue, interval: string): string[] =>
    [
      name,
      formatAvailability(value.mean),
      interval,
      formatNines(value.nines),
      formatSeconds(value.downtimeSecondsPerYear),
    ].slice(0, columns);
  const row = (name: string, estimate: AvailabilityEstimate | undefined): string[][] => {
    if (estimate === undefined) return [];
    const { corrected } = estimate;
    return [
      cells(name, estimate, formatInterval(estimate)),
      ...(corrected ? [cells(' corrected', corrected, '')] : []),
    ];
  };
  const rows = [...row('by time', time), ...row('by request', requests), ...row('by user', userUptime)];
  if (rows.length === 0 && measurementsOf(result.summary).some(({ family }) => family.needsNoClients)) return [];
  if (rows.length === 0) return [paint('bold', 'Availability'), '  not measured: no client and no probe'];
  const titles = ['Availability', 'mean', '95 % interval', 'nines', 'downtime a year'].slice(0, columns);
  const remarks = intervalNotes(result).flatMap(({ text, isWarning }) =>
    wrap(plain(text, 800), width - 2).map((line) => paint(isWarning ? 'yellow' : 'dim', `  ${line}`)),
  );
  const lines = [
    ...tableSection(paint, titles, rows),
    ...remarks,
    ...probeSentences(result, true)
      .slice(0, 2)
      .flatMap((text) => notes(text, paint, width)),
  ];
  if (requests === undefined) return lines;
  const { attempted, failed, unknown } = requests;
  const counts = `  ${formatCount(attempted, ' ')} requests, ${formatCount(failed, ' ')} failed, ${formatCount(unknown, ' ')} of unknown outcome`;
  return [...lines, paint('dim', counts)];
}

const MAX_RARE_CAUSES = 3;

function rareEventsBlocks({ summary: { rareEvents: rare } }: Result): ReportBlock[] {
  if (rare === undefined) return [];
  const columns: TableColumn<RareDowntime & { readonly cause: string }>[] = [
    ['Rare events', null, ({ cause }) => cause],
    ['unavailable', null, ({ unavailability }) => formatRare(unavailability.mean)],
    ['95 % interval', null, ({ unavailability }) => unavailability.ci95.map(formatRare).join(' … ')],
    ['nines', null, ({ nines }) => nines?.toFixed(2) ?? ''],
    ['downtime a year', null, ({ downtimeSecondsPerYear }) => formatSeconds(downtimeSecondsPerYear)],
  ];
  const rows = [{ ...rare, cause: 'by time' }, ...seenCauses(rare).slice(0, MAX_RARE_CAUSES)];
  return [tableOf(TERMINAL, rows, columns, { nameWidth: 24 }), ...rareEventsSentences(rare).map((text) => note(text))];
}

function expectationSection(result: Result, paint: Paint): Section {
  const ordered = [
    ...result.expectations.filter((expectation) => !expectation.pass),
    ...result.expectations.filter((expectation) => expectation.pass),
  ];
  if (ordered.length === 0) return [];
  const mark = ({ pass, undecided }: ExpectationOutcome): string =>
    pass ? paint('green', '✓') : undecided ? paint('yellow', '?') : paint('red', '✗');
  const shown = ordered.slice(0, MAX_EXPECTATIONS);
  const lines = align(
    shown.map((expectation) => [plain(expectation.expression, 48), formatOutcome(expectation)]),
    ['left', 'left'],
  );
  return [
    paint('bold', 'Expectations'),
    ...shown.map((expectation, i) => `  ${mark(expectation)} ${lines[i]}`),
    ...left(MAX_EXPECTATIONS, ordered.length).map(([text]) => `  ${text}`),
  ];
}

function violationSection(result: Result, paint: Paint, width: number): Section {
  const count = result.summary.violations;
  const undecided = undecidedHistories(result).map(
    ({ seed, model, operations, undecided = 'the budget is spent' }) =>
      `  ${model ?? 'linearizability'}, seed ${seed}: not decided for ${formatCount(operations, ' ')} operations (${undecided})`,
  );
  const open = [
    ...undecided.slice(0, MAX_VIOLATIONS),
    ...left(MAX_VIOLATIONS, undecided.length).map(([text]) => `  ${text}`),
  ];
  if (count === 0) return [`${paint('bold', 'Violations')}  ${open.length === 0 ? 'none' : 'none found'}`, ...open];
  return [
    `${paint('bold', 'Violations')}  ${paint('red', formatCount(count, ' '))}`,
    ...result.violations
      .slice(0, MAX_VIOLATIONS)
      .map((violation) =>
        plain(
          `  ${violation.property}, seed ${violation.seed}, at ${formatSeconds(violation.atSeconds)}: ${violation.detail}`,
          width,
        ),
      ),
    ...left(MAX_VIOLATIONS, Math.max(count, result.violations.length)).map(([text]) => `  ${text}`),
    ...open,
  ];
}

/** Ends with a line feed. */
export function renderSummary(result: Result, options: SummaryOptions): string {
  const paint = createPaint(options.color);
  const verdict = verdictOf(result);
  const colour = verdict === 'failed' ? 'red' : verdict === 'undecided' ? 'yellow' : 'green';
  const typeset = ({ blocks }: ReportSection): Section[] =>
    typesetBlocks(blocks(result, TERMINAL), paint, options.width);
  const sections: Section[] = [
    [
      `${paint('bold', plain(result.scenario.name, options.width - 12))}  ${paint(colour, verdict)}`,
      ...wrap(coverageSentence(result).replaceAll('\u202f', ' '), options.width).map((line) => paint('dim', line)),
    ],
    ...typeset(repairSection),
    availabilitySection(result, paint, options.width),
    ...[classesSection, outlookSection, sensitivitySection].flatMap(typeset),
    ...typeset(objectiveSection),
    servicesSection(result.summary, paint, options.width),
    downtimeSection(result, paint, options.width),
    ...typeset(alertsSection),
    ...typeset(changesSection),
    lostRequestsSection(result, paint, options.width),
    ...typesetBlocks(rareEventsBlocks(result), paint, options.width),
    ...typeset(timesSection),
    ...[...serviceSections(), ...declaredSections()].flatMap(typeset),
    expectationSection(result, paint),
    violationSection(result, paint, options.width),
  ];
  return `${sections
    .filter((section) => section.length > 0)
    .map((section) => section.join('\n'))
    .join('\n\n')}\n`;
}
