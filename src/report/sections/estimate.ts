/** The sections of an estimate by incidents: its classes, the chance of reaching each target, and the sensitivities. */

import { formatShare } from '../../core/units/format-quantity.ts';
import type { IncidentClassSummary, IncidentEstimate, Sensitivity, TargetOutlook } from '../../measure/result.ts';
import { formatSeconds } from '../format.ts';
import { type Medium, note, type ReportSection, type TableColumn, tableOf } from '../table.ts';

const CLASSES_MAX = 8;
const NEGLIGIBLE = 0.001;
const SENSITIVITIES = { rows: 5, least: 0.005 };

const signed = (seconds: number): string => (seconds < 0 ? `−${formatSeconds(-seconds)}` : formatSeconds(seconds));

/** Three incidents at once can have a negative share, since each of their pairs has counted the same outage. */
const signedShare = (share: number): string =>
  Math.abs(share) < NEGLIGIBLE ? '< 0.1 %' : formatShare(share).replace('-', '−');

const often = (perYear: number, medium: Medium): string =>
  perYear >= 100 ? medium.count(Math.round(perYear)) : String(Number(perYear.toPrecision(perYear < 1 ? 1 : 2)));

export const classColumns = (medium: Medium): TableColumn<IncidentClassSummary>[] => [
  ['Incidents', 'class', ({ name }) => name],
  ['a year', 'a year', ({ perYear }) => often(perYear, medium)],
  ['lasts', 'lasts', ({ lengthSeconds }) => formatSeconds(lengthSeconds)],
  ['down each', 'downtime each', ({ downSeconds }) => signed(downSeconds)],
  [null, 'downtime a year', ({ downtimeSecondsPerYear }) => signed(downtimeSecondsPerYear)],
  [null, 'standard error', ({ standardErrorSecondsPerYear }) => formatSeconds(standardErrorSecondsPerYear)],
  ['share', 'share', ({ share }) => signedShare(share)],
  [null, 'samples', ({ samples }) => String(samples)],
];

/** What the table of classes does not show. */
export function classNotes(estimate: IncidentEstimate, medium: Medium): string[] {
  const { steady, unsimulatedSecondsPerYear, classes, measure, leftOut } = estimate;
  const requests = `${medium.count(steady.requests)} simulated requests`;
  const unmeasured = unsimulatedSecondsPerYear + steady.unseenSecondsPerYear;
  const reduced = classes.filter(({ loadShare }) => loadShare !== undefined).length;
  return [
    steady.downtimeSecondsPerYear > 0
      ? `Between incidents, ${formatSeconds(steady.downtimeSecondsPerYear)} a year are lost, by ${requests}.`
      : `Between incidents, no loss was seen in ${requests}.`,
    unmeasured >= 0.001 &&
      `Rarer overlaps and rare slow requests add at most ${formatSeconds(unmeasured)} a year, which the interval includes.`,
    reduced > 0 && `${reduced} classes were simulated with a part of the load, since they stay far from saturation.`,
    measure === 'requests' && 'Without a probe, downtime is the time in which as many requests are made as were lost.',
    medium.isPage &&
      classes.some(({ order }) => order > 1) &&
      'An overlap has the downtime that it adds to that of its parts, which is negative if they have counted the same outage.',
    `Not estimated: ${leftOut.map(({ metrics, reason }) => (medium.isPage ? `${metrics} (${reason})` : metrics)).join('; ')}. --method sequential measures them.`,
  ].filter((text) => text !== false);
}

export const classesSection: ReportSection = {
  heading: 'Classes of incidents',
  blocks({ summary: { estimate } }, medium) {
    if (estimate === undefined) return [];
    const shown = estimate.classes.filter(({ share }) => share >= NEGLIGIBLE).length;
    const replay =
      estimate.classes[0]?.replay && `Replay row N: fivenines run incidents/N.yaml in the report’s folder.`;
    return [
      tableOf(medium, estimate.classes, classColumns(medium), {
        nameWidth: 36,
        rowsMax: Math.max(1, Math.min(CLASSES_MAX, shown)),
      }),
      note(classNotes(estimate, medium).join(' ')),
      note(replay),
    ];
  },
};

const MEASURES = { time: 'by time', requests: 'by request', objective: 'good requests' } as const;

/** The periods are drawn, so a chance near 0 or 1 is not known to many digits. */
export const formatChance = (chance: number): string =>
  chance > 0.99 ? '> 99 %' : chance < 0.01 ? '< 1 %' : `${Math.round(100 * chance)} %`;

export const outlookSection: ReportSection = {
  heading: 'Chance of reaching a target',
  blocks({ summary: { estimate } }, medium) {
    if (estimate === undefined || estimate.outlook.length === 0) return [];
    const columns: TableColumn<TargetOutlook>[] = [
      [
        'Chance of reaching',
        'target',
        ({ measure, target }) => `${Number((100 * target).toPrecision(12))} % ${MEASURES[measure]}`,
      ],
      ['in a month', 'in a given month', ({ month }) => formatChance(month)],
      ['in a year', 'in a given year', ({ year }) => formatChance(year)],
    ];
    return [
      tableOf(medium, estimate.outlook, columns),
      medium.isPage && note('Months of 30 days and years were drawn from the sampled incidents.', 'quiet'),
    ];
  },
};

export const sensitivitySection: ReportSection = {
  heading: 'Which assumptions matter',
  blocks({ summary: { estimate, availability } }, medium) {
    const rows = estimate?.sensitivities.filter(({ elasticity }) => medium.isPage || elasticity >= SENSITIVITIES.least);
    if (estimate === undefined || !rows?.length) return [];
    const downtime = availability[estimate.measure]?.downtimeSecondsPerYear ?? 0;
    const columns: TableColumn<Sensitivity>[] = [
      ['If it doubles', 'if it doubles', ({ source, parameter }) => `${parameter} of ${source}`],
      ['more downtime', 'more downtime', ({ elasticity }) => formatShare(Math.max(0, elasticity))],
      ['a year', 'a year', ({ elasticity }) => formatSeconds(Math.max(0, elasticity) * downtime)],
    ];
    return [
      tableOf(medium, rows, columns, { nameWidth: 50, rowsMax: SENSITIVITIES.rows }),
      medium.isPage && note('The values are linear extrapolations. Overlaps grow faster than that.', 'quiet'),
    ];
  },
};
