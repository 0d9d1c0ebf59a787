/** A chart in every format that it is drawn or kept in: Vega, SVG, PNG, a Vega-Lite file, CSV. */
import type { Spec } from 'vega';
import type { TopLevelSpec } from 'vega-lite';
import { csvField } from '../core/sanitize-text.ts';
import { type Chart, ROWS, type Row } from './chart.ts';
import { FONT, VEGA_CONFIG } from './theme.ts';

export interface CompiledChart {
  /** Without its rows: see `withRows`. */
  readonly vega: Spec;
  /** What Vega-Lite, and Vega when it was drawn, had to say; empty for a sound chart. */
  readonly warnings: readonly string[];
}

/**
 * Compiles a chart's Vega-Lite specification to Vega, with the theme, and collects every warning on the way. Loads
 * Vega-Lite on first use: it takes some 100 ms, which a run without charts need not wait for.
 */
export async function chartToVega(chart: Chart): Promise<CompiledChart> {
  const { compile } = await import('vega-lite');
  const warnings: string[] = [];
  const logger = {
    level: () => logger,
    error: (...words: readonly unknown[]) => {
      warnings.push(words.map(String).join(' '));
      return logger;
    },
    warn: (...words: readonly unknown[]) => {
      warnings.push(words.map(String).join(' '));
      return logger;
    },
    info: () => logger,
    debug: () => logger,
  };
  const { spec } = compile(chart.spec, {
    config: VEGA_CONFIG,
    logger: logger as unknown as NonNullable<Parameters<typeof compile>[1]>['logger'],
  });
  return { vega: spec, warnings };
}

/** The specification with the rows that it refers to by name. */
function withRows(vega: Spec, rows: readonly Row[]): Spec {
  return {
    ...vega,
    data: vega.data?.map((entry) =>
      entry.name === ROWS ? { ...entry, values: rows.map((row) => ({ ...row })) } : entry,
    ),
  } as Spec;
}

export interface DrawnChart extends CompiledChart {
  /** Axes and text are `currentColor`: black where nothing says otherwise, the page's ink when inlined. */
  readonly svg: string;
}

/** Draws a chart as a standalone SVG. */
export async function chartToSvg(chart: Chart): Promise<DrawnChart> {
  const [{ vega, warnings }, { parse, View, logger, Warn }] = await Promise.all([chartToVega(chart), import('vega')]);
  const heard: string[] = [...warnings];
  const listener = logger(Warn, undefined, (_method: unknown, _level: unknown, input: readonly unknown[]) => {
    const message = input.map(String).join(' ');
    // Panning listens to the browser's window, which a drawing on paper does without.
    if (message !== 'Can not resolve event source: window') heard.push(message);
  });
  const view = new View(parse(withRows(vega, chart.rows)), { renderer: 'none', logger: listener });
  const svg = await view.toSVG();
  view.finalize();
  return { vega, svg, warnings: heard };
}

export interface PngOptions {
  /** Paths of TTF files of `IBM Plex Sans`, regular and semibold. */
  readonly fontFiles: readonly string[];
  /** Pixels for each unit of the drawing. Default 2. */
  readonly scale?: number;
  /** Default white. */
  readonly background?: string;
}

/** Draws a chart as a PNG: its SVG, rasterised by resvg with the fonts it is handed (without any, text would vanish). */
export async function chartToPng(chart: Chart, options: PngOptions): Promise<Uint8Array> {
  const [{ svg }, { Resvg }] = await Promise.all([chartToSvg(chart), import('@resvg/resvg-js')]);
  const drawing = new Resvg(svg, {
    background: options.background ?? '#ffffff',
    fitTo: { mode: 'zoom', value: options.scale ?? 2 },
    font: {
      fontFiles: [...options.fontFiles],
      loadSystemFonts: false,
      defaultFontFamily: FONT,
      sansSerifFamily: FONT,
    },
  });
  return drawing.render().asPng();
}

/** A chart as a Vega-Lite file that stands alone: rows, title and theme included (vega.github.io/editor opens it). */
export function chartToSpec(chart: Chart): TopLevelSpec {
  const values = chart.rows.map((row) => ({ ...row }));
  return {
    $schema: 'https://vega.github.io/schema/vega-lite/v6.json',
    description: chart.caption,
    ...chart.spec,
    data: { name: ROWS, values },
    config: VEGA_CONFIG,
  } as TopLevelSpec;
}

/** A chart's rows as CSV (RFC 4180), with a header and CRLF. Missing values are empty fields. */
export function chartToCsv({ columns, rows }: Pick<Chart, 'columns' | 'rows'>): string {
  const lines = [columns, ...rows.map((row) => columns.map((column) => row[column]))];
  return lines.map((cells) => `${cells.map(csvField).join(',')}\r\n`).join('');
}
