/** The chart of docs/real-systems.md: predicted against real, in one panel for each metric. */
import type { TopLevelSpec } from 'vega-lite';
import { type Chart, ROWS } from '../../src/report/chart.ts';
import { CATEGORY_COLOURS, CATEGORY_SHAPES, INK } from '../../src/report/theme.ts';
import { mean } from '../validation/statistics.ts';
import { type Comparison, isHit, TOLERANCE } from './score.ts';

const SIZE = 250;
const TICKS = [0, 1, 3, 10, 30, 100, 300, 1000];

function panel(comparisons: readonly Comparison[], products: readonly string[]): object {
  const [{ metric, unit }] = comparisons;
  const top = 1.4 * Math.max(...comparisons.flatMap(({ trials, current }) => [...trials, current.mean]));
  const axis = (field: string, title: string) => ({
    field,
    type: 'quantitative',
    scale: { type: 'symlog', domain: [-0.3, top], nice: false },
    axis: { title, values: TICKS.filter((tick) => tick < top), format: 'd' },
  });
  const [x, y] = [(field: string) => axis(field, 'real'), (field: string) => axis(field, 'predicted')];
  const byProduct = (range: readonly string[]) => ({
    field: 'product',
    type: 'nominal',
    scale: { domain: products, range },
    legend: { title: null, orient: 'top', direction: 'horizontal' },
  });
  const band = Array.from({ length: 101 }, (_, step) => {
    const real = (top + 1) ** (step / 100) - 1;
    return { real, low: real * (1 - TOLERANCE), high: Math.min(top, real * (1 + TOLERANCE)) };
  });
  const own = { filter: { field: 'metric', equal: metric } };
  const misses = [own, { filter: '!datum.hit' }];
  const point = { x: x('real'), y: y('predicted') };
  const color = byProduct(CATEGORY_COLOURS);
  return {
    title: unit === 's' ? `${metric} in seconds` : metric,
    width: SIZE,
    height: SIZE,
    layer: [
      {
        data: { values: band },
        mark: { type: 'area', color: INK, opacity: 0.13 },
        encoding: { x: x('real'), y: y('low'), y2: { field: 'high' } },
      },
      { transform: [own], mark: 'rule', encoding: { ...point, x: x('least'), x2: { field: 'most' }, color } },
      {
        transform: [own],
        mark: { type: 'point', filled: true, size: 55, opacity: 0.85 },
        encoding: { ...point, color, shape: byProduct(CATEGORY_SHAPES) },
      },
      {
        transform: misses,
        mark: { type: 'point', filled: false, size: 260, color: INK, strokeWidth: 1 },
        encoding: point,
      },
      {
        transform: misses,
        mark: { type: 'text', align: 'left', dx: 11, dy: 7, color: INK },
        encoding: { ...point, text: { field: 'miss' } },
      },
    ],
  };
}

/** Misses are numbered in their order. */
export function comparisonChart(comparisons: readonly Comparison[]): Chart {
  const distinct = (key: 'metric' | 'product'): string[] => [...new Set(comparisons.map((each) => each[key]))];
  let misses = 0;
  const rows = comparisons.map(({ product, metric, trials, current }) => {
    const hit = isHit(current.mean, trials);
    const real = { real: mean(trials), least: Math.min(...trials), most: Math.max(...trials) };
    return { product, metric, ...real, predicted: current.mean, hit, miss: hit ? null : ++misses };
  });
  const hconcat = distinct('metric').map((metric) =>
    panel(
      comparisons.filter((each) => each.metric === metric),
      distinct('product'),
    ),
  );
  const spec = { data: { name: ROWS }, background: 'white', padding: 10, hconcat } as unknown as TopLevelSpec;
  return { name: 'real-systems', title: 'Predicted against real', caption: '', spec, rows, columns: [] };
}
