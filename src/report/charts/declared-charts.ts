/** Draws the charts that kinds of services declare in their metric families. */

import type { MeteredRun } from '../../engine/measure/meter.ts';
import { metricFamilies } from '../../engine/measure/metric-families.ts';
import { type DeclaredChart, type MetricFamily, sectionOf } from '../../engine/measure/metric-family.ts';
import type { Result, RunResult } from '../../engine/measure/result.ts';
import { type Chart, ROWS } from '../chart.ts';
import { capitalized, inWords } from '../metric-title.ts';
import { isInOverview } from './heat-map.ts';
import { chosenRun, firstDrawn, legendColumns, lineStyles, onAxis, timeUnitFor, WIDTH } from './layout.ts';
import { SERIES_COLOURS } from './palette.ts';

/** A page shows the charts of at most this many services of one kind. */
const SERVICES_MAX = 4;

function draw({ title, caption, yTitle, points }: DeclaredChart, name: string, service: string): Chart {
  const unit = timeUnitFor(points.reduce((last, { seconds }) => Math.max(last, seconds), 0));
  const series = [...new Set(points.map((point) => point.series))];
  const legend = series.length > 1 && series.length <= SERIES_COLOURS.length;
  return {
    name,
    title: `${title}: ${service}`,
    caption,
    columns: ['series', 'time', 'value'],
    rows: points.map(({ series, seconds, value }) => ({ series, time: onAxis(seconds, unit), value })),
    spec: {
      data: { name: ROWS },
      width: WIDTH,
      height: 140,
      mark: { type: 'line', strokeWidth: 1.5, tooltip: true },
      encoding: {
        x: { field: 'time', type: 'quantitative', title: `simulated time, ${unit.name}` },
        y: { field: 'value', type: 'quantitative', title: yTitle },
        ...lineStyles('series', series, legend ? { title: null, columns: legendColumns(series) } : null),
      },
    },
  };
}

const AXIS_UNITS = {
  seconds: 's',
  share: 'share',
  bytes: 'bytes',
  money: '$',
  'per second': 'per second',
  count: '',
  number: '',
};

const CAPTIONS = {
  counter: 'The rate in each interval of one run.',
  gauge: 'The mean in each interval of one run.',
  mean: 'The mean in each interval of one run that has any values.',
  histogram: 'The median and the 99th percentile in each interval of one run that has any values.',
};

export const meteredChartName = (section: string, metric: string): string =>
  `${section}-${metric}`.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** A chart for each series that a `MetricMeter` has kept. */
const meteredCharts = ({ section, metrics }: MetricFamily, run: MeteredRun): DeclaredChart[] =>
  Object.entries(metrics).flatMap(([name, { title = inWords(name), unit, series }]) => {
    const kept = series ? run.series?.[name] : undefined;
    if (kept === undefined) return [];
    const perSecond = kept.type === 'counter' && unit !== 'per second' ? ' per second' : '';
    const units = `${AXIS_UNITS[unit]}${perSecond}`.trim();
    return {
      name: meteredChartName(section, name),
      title: capitalized(title),
      caption: CAPTIONS[kept.type],
      yTitle: units === '' ? title : `${title} (${units})`,
      points: kept.points,
    };
  });

/** The charts whose line the overview draws below their service. */
const IN_OVERVIEW = ['queue-backlog', 'cache-hit-rate'];

const isFlat = ({ points }: DeclaredChart): boolean => points.every(({ value }) => value === 0);

export function declaredCharts(runs: readonly RunResult[], overview?: Result['overview']): Chart[] {
  const run = chosenRun(runs);
  if (run === undefined) return [];
  return [...metricFamilies.values()].flatMap((family) => {
    const services = Object.entries(sectionOf(run, family) ?? {});
    const more = ` In the run with seed ${run.seed}.${firstDrawn(SERVICES_MAX, services.length, 'services of this kind')}`;
    return services.slice(0, SERVICES_MAX).flatMap(([service, measured], index) =>
      [...meteredCharts(family, measured as MeteredRun), ...(family.charts?.(measured) ?? [])]
        .filter(({ points }) => points.length > 0)
        .map((chart) => ({
          // The name becomes a file name, so it has a letter in place of the service's name.
          ...draw(chart, index === 0 ? chart.name : `${chart.name}-${'abcd'[index]}`, service),
          caption: chart.caption + more,
          section: family.title,
          isFileOnly: isFlat(chart) || (IN_OVERVIEW.includes(chart.name) && isInOverview(overview, [service])),
        })),
    );
  });
}
