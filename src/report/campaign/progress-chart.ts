/**
 * Charts the states reached or the runs completed during a campaign. Where the curve flattens, further runs of the same
 * kind find little.
 */
import { type Chart, ROWS } from '../chart.ts';
import { onAxis, timeUnitFor } from '../charts/layout.ts';
import { CATEGORY_COLOURS } from '../theme.ts';
import type { CampaignStatus } from './campaign-status.ts';

/** Without scripts it has one size for all screens, so it is drawn for the small ones. */
const WIDTH = 380;
const COUNT_LABEL = "datum.value >= 1000 ? format(datum.value, '~s') : format(datum.value, '~r')";

/** undefined as long as there is no line to draw. */
export function progressChart({ of, began, course }: CampaignStatus): Chart | undefined {
  const last = course.at(-1);
  if (last === undefined || last.at <= course[0].at) return undefined;
  const unit = timeUnitFor((last.at - began) / 1000);
  const what = of === 'hunt' ? 'states' : 'runs';
  return {
    name: 'course',
    title: of === 'hunt' ? 'States reached' : 'Runs made',
    caption:
      of === 'hunt'
        ? 'Distinct cluster states that the runs have reached. Once the line flattens, more runs of this kind find ' +
          'little that is new.'
        : 'By all workers together.',
    columns: ['time', what],
    rows: course.map((moment) => ({ time: onAxis((moment.at - began) / 1000, unit), [what]: moment[what] })),
    spec: {
      data: { name: ROWS },
      width: WIDTH,
      height: 170,
      mark: { type: 'line', color: CATEGORY_COLOURS[0], strokeWidth: 2 },
      encoding: {
        x: {
          field: 'time',
          type: 'quantitative',
          title: `since the beginning, ${unit.name}`,
          axis: { format: '~f', tickCount: 6 },
        },
        y: { field: what, type: 'quantitative', title: null, axis: { labelExpr: COUNT_LABEL, tickCount: 4 } },
      },
    },
  };
}
