/** Distribution of the time from losing a leader to having the next one. */

import { failoverRows } from '../../engine/measure/failover.ts';
import { rankOf } from '../../engine/measure/percentiles.ts';
import { type ChartMaker, ROWS, type Row } from '../chart.ts';
import { INK } from '../theme.ts';
import { tip } from './encodings.ts';
import { timeUnitFor, WIDTH } from './layout.ts';
import { lowerBounds } from './lower-bounds.ts';

const MAX_POINTS = 400;
/** Fewer failovers have no distribution to speak of. */
const DISTRIBUTION_MIN = 10;

export const failoverChart: ChartMaker = (result, runs) => {
  const seconds = runs.flatMap((run) => run.failovers.map((failover) => failover.seconds)).sort((a, b) => a - b);
  if (seconds.length === 0) return undefined;
  const unit = timeUnitFor(seconds[seconds.length - 1]);
  const every = Math.max(1, Math.ceil(seconds.length / MAX_POINTS));
  const rows: Row[] = [{ kind: 'cdf', seconds: seconds[0], value: seconds[0] / unit.seconds, share: 0, label: null }];
  for (let i = 0; i < seconds.length; i++) {
    if (i % every !== 0 && i !== seconds.length - 1) continue;
    rows.push({
      kind: 'cdf',
      seconds: seconds[i],
      value: seconds[i] / unit.seconds,
      share: (i + 1) / seconds.length,
      label: null,
    });
  }
  for (const name of ['p50', 'p90', 'p99'] as const) {
    const value = result.summary.failover[name];
    rows.push({
      kind: 'quantile',
      seconds: value,
      value: value / unit.seconds,
      share: rankOf(name),
      label: result.summary.failover.censored?.includes(name) ? `${name} ≥` : name,
    });
  }
  const unfinished = runs.some((run) => run.failovers.some(({ censored }) => censored));
  const ofStores = failoverRows(result.summary).length > 1 ? ' of all stores' : '';
  const x = {
    field: 'value',
    type: 'quantitative' as const,
    title: `time without a leader, ${unit.name}`,
    scale: { zero: true },
    axis: { format: '~f' },
  };
  const y = {
    field: 'share',
    type: 'quantitative' as const,
    title: 'share of failovers within',
    scale: { domain: [0, 1] },
    axis: { format: '~%', tickCount: 5 },
  };
  return {
    name: 'failover',
    section: 'Time without a leader',
    isFileOnly: seconds.length < DISTRIBUTION_MIN,
    title: 'Failover',
    caption: `The cumulative distribution of ${seconds.length} failovers${ofStores} in all runs: the share that had a new leader within a given time. Dots mark the median, the 90th and the 99th percentile.${lowerBounds(unfinished, 'failovers')}`,
    columns: ['kind', 'seconds', 'share', 'label', 'value'],
    rows,
    spec: {
      data: { name: ROWS },
      width: WIDTH,
      height: 180,
      layer: [
        {
          transform: [{ filter: "datum.kind == 'cdf'" }],
          mark: { type: 'line', interpolate: 'step-after', color: INK, strokeWidth: 2 },
          encoding: { x, y, order: { field: 'share', type: 'quantitative' } },
        },
        {
          transform: [{ filter: "datum.kind == 'quantile'" }],
          mark: { type: 'point', filled: true, opacity: 1, size: 70, color: INK },
          encoding: {
            x,
            y,
            tooltip: [tip('label', 'quantile'), tip('seconds', 'seconds', '.4~g')],
          },
        },
        {
          transform: [{ filter: "datum.kind == 'quantile'" }],
          mark: { type: 'text', align: 'left', dx: 9, dy: 9, fontSize: 11, color: INK },
          encoding: { x, y, text: { field: 'label', type: 'nominal' } },
        },
      ],
    },
  };
};
