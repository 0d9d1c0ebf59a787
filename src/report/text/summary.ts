/** The result of a run in a terminal. The brief form has its findings, the warnings and the expectations; the full form adds all tables. */

import type {
  AvailabilityEstimate,
  AvailabilityValue,
  ExpectationOutcome,
  Result,
} from '../../engine/measure/result.ts';
import { isYearly } from '../findings/availability-finding.ts';
import { findingsOf } from '../findings/findings.ts';
import { answerWarnings } from '../findings/messages.ts';
import {
  formatAvailability,
  formatCount,
  formatInterval,
  formatNines,
  formatOutcome,
  formatSeconds,
} from '../format.ts';
import { intervalNotes } from '../interval-messages.ts';
import { serviceSections } from '../kind-report.ts';
import { briefBasis, coverageSentence, lostRequestsSentence, methodLine } from '../messages.ts';
import { probeSentences } from '../probe-messages.ts';
import { alertsSection } from '../sections/alerts.ts';
import { changesSection } from '../sections/changes.ts';
import { declaredSections } from '../sections/declared.ts';
import { classesSection, clientsSection, outlookSection, sensitivitySection } from '../sections/estimate.ts';
import { estimatedLoadSection } from '../sections/estimated-load.ts';
import { objectiveSection } from '../sections/objective.ts';
import { rareEventsSection } from '../sections/rare-events.ts';
import { repairSection } from '../sections/repair.ts';
import { timesSection } from '../sections/times.ts';
import { isWarningNote, type ReportSection, TERMINAL } from '../table.ts';
import { uncheckedProperties, undecidedHistories, verdictOf } from '../verdict.ts';
import { bottleneckLines, downtimeSection, lostRequestsSection, servicesSection } from './cause-sections.ts';
import { answerSection, causesSection, loadSection, lossStrip, numbersSection } from './finding-sections.ts';
import {
  align,
  createPaint,
  noteLines,
  type Paint,
  plain,
  type Section,
  tableSection,
  typesetBlocks,
  wrap,
} from './typeset.ts';

export interface SummaryOptions {
  /** ANSI colours. */
  readonly color: boolean;
  /** Columns of the terminal, to which sentences are wrapped; the tables need 80 at most. */
  readonly width: number;
  /** Leaves out the sections that do not fit in about 30 lines, and names them. Default: false. */
  readonly isBrief?: boolean;
}

/** A brief summary takes further sections while it stays within this length. */
const BRIEF_LINES = 34;

const MAX_EXPECTATIONS = 6;
const MAX_VIOLATIONS = 3;

const left = (shown: number, all: number): string[][] => (all > shown ? [[`… ${all - shown} more`]] : []);

function availabilitySection(result: Result, paint: Paint, width: number): Section {
  const { time, requests, userUptime } = result.summary.availability;
  const columns = isYearly(result) ? 5 : 4;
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
  if (rows.length === 0) return [];
  const titles = ['Availability', 'mean', '95 % interval', 'nines', 'downtime a year'].slice(0, columns);
  const remarks = intervalNotes(result).flatMap(({ text, isWarning }) =>
    isWarning ? [] : wrap(plain(text, 800), width - 2).map((line) => paint('dim', `  ${line}`)),
  );
  const lines = [
    ...tableSection(paint, titles, rows),
    ...remarks,
    ...probeSentences(result, true)
      .slice(0, 2)
      .flatMap((text) => noteLines(text, paint, width)),
  ];
  if (requests === undefined) return lines;
  return [...lines, ...wrap(lostRequestsSentence(result), width - 2).map((line) => `  ${line}`)];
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
    shown.map((expectation) => [
      plain(expectation.expression, 48),
      formatOutcome(expectation, result.rough !== undefined),
    ]),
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
    ...uncheckedProperties(result).map((text) => `  ${plain(text, Number.MAX_SAFE_INTEGER)}`),
  ];
  if (count === 0) return [`${paint('bold', 'Violations')}  ${open.length === 0 ? 'none' : 'none found'}`, ...open];
  return [
    `${paint('bold', 'Violations')}  ${paint('red', formatCount(count, ' '))}`,
    ...result.violations.slice(0, MAX_VIOLATIONS).flatMap(({ property, seed, atSeconds, detail }) =>
      `${property}, seed ${seed}, at ${formatSeconds(atSeconds)}: ${detail}`
        .split('\n')
        .flatMap((line) => wrap(plain(line, Number.MAX_SAFE_INTEGER), width - 4))
        .map((line, i) => (i === 0 ? '  ' : '    ') + line),
    ),
    ...left(MAX_VIOLATIONS, Math.max(count, result.violations.length)).map(([text]) => `  ${text}`),
    ...open,
  ];
}

/** The rank of a part that the brief form never has. */
const NEVER = Number.POSITIVE_INFINITY;

interface SummaryPart {
  readonly heading: string;
  readonly sections: readonly Section[];
  /** The brief form adds the parts with the lowest ranks first. Absent: it always has this part. */
  readonly rank?: number;
  /** What the brief form shows of the part if it leaves it out. */
  readonly warnings?: Section;
  /** It shows that something went wrong, so it follows the findings and is never left out. */
  readonly isWrong?: boolean;
}

function partsOf(result: Result, paint: Paint, width: number, isBrief: boolean): SummaryPart[] {
  const { summary } = result;
  const verdict = verdictOf(result);
  const label = verdict === 'measured' && result.rough !== undefined ? 'rough' : verdict;
  const colour = label === 'failed' ? 'red' : label === 'undecided' || label === 'rough' ? 'yellow' : 'green';
  const always = (...sections: Section[]): SummaryPart => ({ heading: '', sections });
  /** They stand with the answer, and not below their tables. */
  const ofSections: string[] = [];
  const ranked = (rank: number, { heading, blocks: blocksOf }: ReportSection): SummaryPart => {
    const blocks = blocksOf(result, TERMINAL);
    const warnings = blocks
      .flatMap((block) => (block && 'text' in block && block.tone === 'notice' ? block : []))
      .flatMap(({ text, subject = heading }) => wrap(plain(`${subject}: ${text}`, 800), width))
      .map((line) => paint('yellow', line));
    const isWrong = blocks.some(isWarningNote);
    ofSections.push(...blocks.filter(isWarningNote).map(({ text }) => text));
    return {
      heading,
      rank: isWrong ? undefined : rank,
      sections: typesetBlocks(
        blocks.filter((block) => !isWarningNote(block)),
        paint,
        width,
      ),
      warnings,
      isWrong,
    };
  };
  const findings = findingsOf(result);
  const warn = (texts: readonly string[]): Section =>
    texts.flatMap((text) => wrap(plain(text, Number.MAX_SAFE_INTEGER), width)).map((line) => paint('yellow', line));
  /** The findings already have the main facts of these tables. */
  const detailed = (heading: string, ...sections: Section[]): SummaryPart => ({ heading, sections, rank: NEVER });
  const parts: SummaryPart[] = [
    always([...loadSection(findings, result, paint, width, isBrief), ...bottleneckLines(summary, paint, width)]),
    ranked(4, repairSection),
    detailed('Availability', availabilitySection(result, paint, width)),
    detailed(classesSection.heading, ...typesetBlocks(classesSection.blocks(result, TERMINAL), paint, width)),
    ranked(0, clientsSection),
    { ...ranked(NEVER, estimatedLoadSection), heading: 'Load in incidents' },
    ranked(1, outlookSection),
    ranked(4, sensitivitySection),
    { ...ranked(0, objectiveSection), rank: undefined },
    { heading: 'Services', rank: 5, sections: [servicesSection(summary, paint)] },
    detailed('Downtime', downtimeSection(result, paint, width)),
    ranked(4, alertsSection),
    ranked(4, changesSection),
    detailed('Lost requests', lostRequestsSection(result, paint, width)),
    always(...typesetBlocks(rareEventsSection.blocks(result, TERMINAL), paint, width)),
    ranked(2, timesSection),
    ...serviceSections().map((section) => ranked(3, section)),
    ...declaredSections({ isBrief }).map((section) => ranked(1, section)),
  ];
  const expectations = expectationSection(result, paint);
  const violations = violationSection(result, paint, width);
  const isMissed = result.expectations.some(({ pass, undecided }) => !pass && !undecided);
  const isViolated = summary.violations > 0;
  return [
    always(
      [`${paint('bold', plain(result.scenario.name, width - 12))}  ${paint(colour, label)}`],
      answerSection(findings, result, paint, width),
      isViolated ? violations : [],
      isMissed ? expectations : [],
      numbersSection(findings, result, paint, width),
      warn(answerWarnings(result, ofSections)),
      lossStrip(findings, result, paint, width),
      causesSection(findings, result, paint, width),
    ),
    ...parts.filter(({ isWrong }) => isWrong),
    ...parts.filter(({ isWrong }) => !isWrong),
    always(isMissed ? [] : expectations, isViolated ? [] : violations),
  ];
}

const linesOf = (sections: readonly Section[]): string[] =>
  sections.filter(({ length }) => length > 0).flatMap((section, i) => (i === 0 ? section : ['', ...section]));

/** The method. A brief summary has a line for it, and what else limits its answer. */
function closingLines(result: Result, paint: Paint, width: number, isBrief: boolean): Section {
  const bounds = intervalNotes(result).flatMap(({ briefText }) => briefText ?? []);
  const limits = [...probeSentences(result, true).slice(0, 1), ...bounds];
  const texts = isBrief ? [...limits, methodLine(result) + briefBasis(result)] : [coverageSentence(result)];
  return texts
    .flatMap((text) => wrap(plain(text.replaceAll('\u202f', ' '), 800), width))
    .map((line) => paint('dim', line));
}

/** Ends with a line feed. */
export function renderSummary(result: Result, { color, width, isBrief = false }: SummaryOptions): string {
  const paint = createPaint(color);
  const parts = partsOf(result, paint, width, isBrief).filter(({ sections }) =>
    sections.some(({ length }) => length > 0),
  );
  const closing = closingLines(result, paint, width, isBrief);
  const without = (omitted: readonly SummaryPart[]): string[] => {
    const names = omitted.map(({ heading }) => heading.toLowerCase()).join('; ');
    const hint = names === '' ? [] : wrap(`--full and the report also show ${names}.`, width);
    return linesOf([
      ...parts.flatMap((part) => (omitted.includes(part) ? [part.warnings ?? []] : part.sections)),
      [...hint.map((line) => paint('dim', line)), ...closing],
    ]);
  };
  let omitted = parts.filter(({ rank }) => isBrief && rank !== undefined);
  for (const part of omitted.filter(({ rank }) => rank !== NEVER).sort((a, b) => Number(a.rank) - Number(b.rank))) {
    const fewer = omitted.filter((other) => other !== part);
    if (without(fewer).length <= BRIEF_LINES) omitted = fewer;
  }
  return `${without(omitted).join('\n')}\n`;
}
