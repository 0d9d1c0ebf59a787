/** Two metrics of every variant, and the frontier: the variants that no other variant beats in both (Pareto). */
import type { Interval } from '../../simulation/compare/comparison.ts';
import type { LinePicture, PicturePoint } from '../pictures/picture.ts';
import { SERIES_COLOURS } from '../pictures/series-style.ts';
import type { ChartData, ChartMetric } from './chart-data.ts';
import { arrange, choicesOf, lowerCased, sentences, variedOf } from './picture-view.ts';
import { quantityOfMetric, spreadOf } from './sweep-picture.ts';

export interface TradeOff {
  /** Indices of metrics. */
  readonly x: number;
  readonly y: number;
  /** By axis: the only value that is shown, or −1 for all. */
  readonly held: readonly number[];
}

export interface TradeOffPoint {
  readonly name: string;
  /** That of its variant in all pictures. */
  readonly style: number;
  readonly x: Interval;
  readonly y: Interval;
  /** No other point has means that are at least as good, and one better. */
  readonly isOnFrontier: boolean;
  /** The same, but counting only gaps that exceed both intervals. */
  readonly isUnbeaten: boolean;
}

/** With more points, only the frontier has names. */
const LABELS_MAX = 12;

/** Availability by time and downtime say the same, and trade nothing off. */
const subjectOf = ({ name }: ChartMetric): string =>
  name === 'downtime.seconds' ? 'availability.time' : (/^availability\.\w+/.exec(name)?.[0] ?? name);

/** A cost against a benefit, from the columns of the table if two of them vary. It is taken at the last value of each numeric condition and the first of others. Undefined without two such metrics. */
export function defaultTradeOff(data: ChartData): TradeOff | undefined {
  const { metrics, axes } = data;
  const judged = metrics.filter(({ better, means }) => better !== 'neither' && means.some(Boolean));
  const varied = judged.filter(({ means }) => new Set(means.map((value) => value?.mean)).size > 1);
  const columns = [data.pictured, ...data.sides]
    .map((metric) => metrics[metric])
    .filter((each) => varied.includes(each));
  const candidates = [...columns, ...varied, ...judged.filter(({ asked }) => asked)];
  const otherThan = (first: ChartMetric | undefined): ChartMetric | undefined =>
    first && candidates.find((metric) => subjectOf(metric) !== subjectOf(first));
  const x = columns.find(({ unit }) => unit === 'money') ?? otherThan(candidates[0]);
  const y = otherThan(x);
  const choices = choicesOf(data);
  const held = axes.map(({ values, quantity }, axis) =>
    choices.includes(axis) ? -1 : quantity ? values.length - 1 : 0,
  );
  return x && y && { x: metrics.indexOf(x), y: metrics.indexOf(y), held };
}

export function tradeOffPoints(data: ChartData, { x, y, held }: TradeOff): TradeOffPoint[] {
  const metrics = [data.metrics[x], data.metrics[y]];
  const { series, places } = arrange(data, { along: -1, series: variedOf(data), held });
  const points = places.flatMap((place) => {
    const values = metrics
      .flatMap(({ means }) => means[place.variant] ?? [])
      .filter(({ mean }) => Number.isFinite(mean));
    return values.length === 2 ? { name: series[place.series], values, ...data.variants[place.variant] } : [];
  });
  const isJudged = x !== y && metrics.every(({ better }) => better !== 'neither');
  const gain = (i: number, a: number, b: number): number => (metrics[i].better === 'higher' ? a - b : b - a);
  const isApart = ({ ci95: a }: Interval, { ci95: b }: Interval): boolean =>
    a !== null && b !== null && (a[1] < b[0] || b[1] < a[0]);
  return points.map(({ name, style, values, isUnmet }) => {
    const better = points.filter((other) => {
      const gains = other.values.map(({ mean }, i) => gain(i, mean, values[i].mean));
      const counts = !other.isUnmet && !other.values.some(({ censored }) => censored);
      return counts && gains.every((each) => each >= 0) && gains.some((each) => each > 0);
    });
    return {
      name,
      style,
      x: values[0],
      y: values[1],
      isOnFrontier: isJudged && !isUnmet && better.length === 0,
      isUnbeaten:
        isJudged && !isUnmet && !better.some((other) => other.values.some((value, i) => isApart(value, values[i]))),
    };
  });
}

/** Undefined if no variant has both metrics. */
export function tradeOffPicture(data: ChartData, tradeOff: TradeOff): LinePicture | undefined {
  const x = data.metrics[tradeOff.x];
  const y = data.metrics[tradeOff.y];
  const all = tradeOffPoints(data, tradeOff).sort((a, b) => a.x.mean - b.x.mean);
  if (all.length === 0) return undefined;
  const pointsWhere = (test: (point: TradeOffPoint) => boolean): PicturePoint[] =>
    all.filter(test).map((point) => ({
      x: point.x.mean,
      xSpread: spreadOf(point.x),
      y: spreadOf(point.y),
      label:
        all.length <= LABELS_MAX || point.isOnFrontier
          ? `${point.name}${point.x.censored || point.y.censored ? ' (≥)' : ''}`
          : '',
      caveat: point.x.censored || point.y.censored ? '≥' : undefined,
      detail: point.name,
    }));
  const isJudged = all.some(({ isUnbeaten }) => isUnbeaten);
  return {
    kind: 'lines',
    name: 'trade-off',
    title: `${y.title} against ${lowerCased(x.title)}`,
    key: sentences(
      isJudged && 'The line joins the Pareto frontier: the variants that no other beats in both metrics.',
      isJudged && data.requirements !== '' && `Required for the frontier: ${data.requirements}.`,
      arrange(data, { along: -1, series: variedOf(data), held: tradeOff.held }).note,
    ),
    caption: sentences('Values with their 95 % intervals.', ...new Set([...x.notes, ...y.notes])),
    along: quantityOfMetric(x),
    y: quantityOfMetric(y),
    panels: [{ title: '' }],
    lines: [
      ...[...new Set(all.map(({ style }) => style))].map((style) => ({
        panel: 0,
        series: '',
        style,
        only: 'markers' as const,
        points: pointsWhere((point) => point.style === style),
      })),
      {
        panel: 0,
        series: '',
        style: -1,
        only: 'line',
        points: pointsWhere(({ isOnFrontier }) => isOnFrontier).map((point) => ({
          x: point.x,
          y: point.y && [point.y[0], point.y[0], point.y[0]],
        })),
      },
    ],
  };
}

/** For print, a legend names the points, since Vega-Lite cannot keep labels apart. */
export function printedTradeOff(data: ChartData, { held }: TradeOff, picture: LinePicture): LinePicture {
  const frontier = picture.lines[picture.lines.length - 1];
  const markers = picture.lines
    .slice(0, -1)
    .sort((a, b) => a.style - b.style)
    .map((line) =>
      line.style < 0
        ? { ...line, style: -1 - SERIES_COLOURS.length }
        : { ...line, series: line.points[0].detail ?? '' },
    );
  return {
    ...picture,
    key: sentences(
      data.requirements !== '' && `Required for the frontier: ${data.requirements}.`,
      arrange(data, { along: -1, series: variedOf(data), held }).note,
    ),
    lines: [...markers, ...(frontier.points.length > 1 ? [{ ...frontier, series: 'Pareto frontier', style: -1 }] : [])],
  };
}
