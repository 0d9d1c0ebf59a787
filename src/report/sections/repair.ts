/** The section on repairs: what the downtime waited for, and what was done. */

import type { RepairPhases, RepairSummary } from '../../engine/measure/result.ts';
import { type DowntimeBasis, downtimeBasis } from '../downtime-basis.ts';
import { atLeast, formatMeasuredTime, formatWhole } from '../format.ts';
import { note, type ReportSection, type TableColumn, tableOf } from '../table.ts';

const time = (seconds: number): string => (seconds === 0 ? '' : formatMeasuredTime(seconds));

type Wait = RepairPhases & { readonly name: string; readonly otherwise: number; readonly isCensored?: boolean };

const COLUMNS: readonly TableColumn<Wait>[] = [
  ['Waiting for repair', '', ({ name }) => name],
  ['noticing', 'noticing', ({ noticing }) => time(noticing)],
  ['deciding', 'deciding', ({ deciding }) => time(deciding)],
  ['doing', 'doing', ({ doing }) => time(doing)],
  ['no repair', 'no repair', ({ otherwise }) => time(otherwise)],
  [
    'all',
    'all',
    ({ noticing, deciding, doing, otherwise, isCensored }) =>
      atLeast(isCensored, formatMeasuredTime(noticing + deciding + doing + otherwise)),
  ],
];

const LEGEND =
  'Noticing: the failure was not yet detected. Deciding: it was detected, but the repair waited for a grace period, a budget or the ' +
  "operator's response. Doing: the repair was in progress. No repair: a leader was being elected, or no node was broken.";

export const repairSection: ReportSection = {
  heading: 'Waiting for repair',
  topic: 'Incidents',
  blocks(result, medium) {
    const { repair } = result.summary;
    if (repair === undefined) return [];
    const { downtime, timeToRepair, phases } = repair;
    const isDown = downtime !== undefined && Object.values(downtime).some((seconds) => seconds > 0);
    const basis = downtimeBasis(result);
    const { title, scale } = basis;
    const waited = isDown && {
      name: title('downtime'),
      noticing: scale(downtime.noticing),
      deciding: scale(downtime.deciding),
      doing: scale(downtime.doing),
      otherwise: scale(downtime.otherwise),
    };
    const waits = [
      ...(waited ? [waited] : []),
      ...(timeToRepair.count > 0
        ? [{ ...phases, name: 'mean time to repair', otherwise: 0, isCensored: timeToRepair.censored !== undefined }]
        : []),
    ];
    return [
      tableOf(medium, waits, COLUMNS),
      note(actionsSentence(repair, basis), repair.unrepaired.mean > 0 ? 'notice' : undefined),
      medium.isPage && waits.length > 0 && note(LEGEND, 'quiet'),
    ];
  },
};

/** The number of actions, and how many of them were applied to healthy machines. */
function actionsSentence({ actions, unrepaired }: RepairSummary, basis: DowntimeBasis): string {
  const count = (mean: number): string => formatWhole(basis.scaleMean(mean));
  const done = Object.entries(actions).map(([action, { needed, needless }]) => {
    const all = needed.mean + needless.mean;
    const vain = needless.mean > 0 ? ` (${count(needless.mean)} on healthy machines)` : '';
    return `${count(all)} × ${action}${vain}`;
  });
  const left = unrepaired.mean > 0 ? `. Machines still broken at the end: ${formatWhole(unrepaired.mean)}` : '';
  return `Repairs ${basis.isYearly ? 'per year' : 'per run'}: ${done.length === 0 ? 'none' : done.join(', ')}${left}.`;
}
