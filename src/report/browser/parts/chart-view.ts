/** Draws a Vega specification, and keeps the drawing at the width of its column. */
import type * as Vega from 'vega';
import type { Row } from '../../chart.ts';
import { hideTooltip, showTooltip } from './tooltip.ts';

/** Earlier scripts of the page define it: see `PageAssets`. */
declare const vega: typeof Vega & { readonly expressionInterpreter: Vega.ViewOptions['expr'] };

export interface ChartView {
  readonly view: Vega.View;
  /** Holds the drawing. It is not in the page before `mountView`. */
  readonly holder: HTMLElement;
}

/** `rows` become the data set `rows` of the specification. */
export async function createView(spec: Vega.Spec, rows: readonly Row[]): Promise<ChartView> {
  const data = spec.data?.map((entry) => (entry.name === 'rows' ? { ...entry, values: [...rows] } : entry));
  // The content security policy forbids generated code, so expressions are interpreted.
  const view = new vega.View(vega.parse({ ...spec, data }, undefined, { ast: true }), {
    expr: vega.expressionInterpreter,
    renderer: 'svg',
    tooltip: (_handler, event, _item, value) => showTooltip(event, value),
  });
  const holder = document.createElement('div');
  holder.setAttribute('aria-hidden', 'true');
  view.initialize(holder);
  await view.runAsync();
  return { view, holder };
}

/** Replaces the content of `plot` with the drawing. The returned observer refits it whenever `plot` changes its width. */
export async function mountView(chart: ChartView, plot: HTMLElement, widthSignal: string): Promise<ResizeObserver> {
  await fitWidth(chart, plot, widthSignal);
  plot.replaceChildren(chart.holder);
  // One fit at a time: a screen that is turned passes through many widths, and the last one counts.
  let fittedWidth = plot.clientWidth;
  let fitting = Promise.resolve();
  const observer = new ResizeObserver(() => {
    if (plot.clientWidth === fittedWidth) return;
    fittedWidth = plot.clientWidth;
    fitting = fitting.then(() => fitWidth(chart, plot, widthSignal));
  });
  observer.observe(plot);
  plot.onpointerleave = hideTooltip;
  return observer;
}

async function fitWidth({ view, holder }: ChartView, plot: HTMLElement, widthSignal: string): Promise<void> {
  const drawnWidth = (): number => Number(holder.querySelector('svg')!.getAttribute('width'));
  const draw = (width: number): Promise<unknown> => view.signal(widthSignal, width).resize().runAsync();
  // Start from a wide chart: beside a narrow one the legend may be what takes the room.
  if (drawnWidth() < plot.clientWidth) await draw(plot.clientWidth);
  // Axes and legends take what they need, and a legend may wrap at the new width, so this takes several passes.
  // The last passes only shrink, so that nothing is cut off in the end.
  for (let pass = 0; pass < 6; pass++) {
    const current: number = view.signal(widthSignal);
    const drawnBefore = drawnWidth();
    const width = Math.max(90, Math.floor(current + plot.clientWidth - drawnBefore));
    if (width === current || (pass > 1 && width > current)) return;
    await draw(width);
    // The legend is too wide, and it does not shrink with the chart.
    if (pass > 0 && current - width > 4 && drawnWidth() >= drawnBefore) {
      await draw(current);
      return;
    }
  }
}
