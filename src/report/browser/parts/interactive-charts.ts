/** Replaces the static drawings of `renderFigure` with interactive ones, which have tooltips, zoom and downloads. */
import type { View } from 'vega';
import type { FigureData } from '../../html/figure-data.ts';
import { createView, mountView } from './chart-view.ts';
import { button, element, findElement, markReady, toolbar } from './dom.ts';
import { download, downloadCsv, imageButtons } from './download.ts';

/** Draws the charts one after the other, shortly before they are seen: a phone takes a second for some of them. */
export function drawChartsWhenNear(charts: readonly FigureData[]): void {
  const byFigure = new Map<Element, FigureData>(charts.map((chart) => [element(`chart-${chart.name}`), chart]));
  let drawing = Promise.resolve();
  const observer = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        if (!isIntersecting) continue;
        observer.unobserve(target);
        const chart = byFigure.get(target)!;
        drawing = drawing
          .then(() => drawChart(chart))
          .catch((error) => console.error(`chart ${chart.name} stays as it was drawn: ${error}`));
      }
      drawing.then(markReady);
    },
    { rootMargin: '50% 0px' },
  );
  for (const figure of byFigure.keys()) observer.observe(figure);
  if (charts.length === 0) markReady();
}

async function drawChart(chart: FigureData): Promise<void> {
  const { name, columns, zoom } = chart;
  const figure = element(`chart-${name}`);
  const rows = chart.rows.map((row) => Object.fromEntries(columns.map((column, i) => [column, row[i]])));
  const drawn = await createView(chart.vega, rows);
  await mountView(drawn, figure.querySelector<HTMLElement>('.plot')!, chart.widthSignal);
  if (chart.opensTime) openPlaygroundOnClick(drawn.view, figure);
  figure.dataset.drawn = 'yes';

  const vegaLite = (): string => JSON.stringify({ ...chart.spec, data: { name: 'rows', values: rows } }, null, 1);
  figure.append(
    toolbar([
      ...(zoom === undefined ? [] : zoomButtons(drawn.view, zoom)),
      ...imageButtons(name, figure.querySelector('h3')!.textContent!, () => drawn.view.toSVG()),
      button('CSV', () => downloadCsv(name, columns, chart.rows)),
      button('Vega-Lite', () => download(`${name}.vl.json`, 'application/json', vegaLite())),
    ]),
  );
}

/** A touch shows the tooltip instead, since a finger cannot point without clicking. */
function openPlaygroundOnClick(view: View, figure: HTMLElement): void {
  const link = findElement<HTMLAnchorElement>('play');
  if (link === null) return;
  figure.classList.add('opens-time');
  figure.querySelector<HTMLElement>('.plot')!.addEventListener('click', (event) => {
    // The frame of the plot is the first background that Vega draws.
    const plot = figure.querySelector('svg path.background')!.getBoundingClientRect();
    const x = event.clientX - plot.left;
    if ((event as PointerEvent).pointerType === 'touch' || x < 0 || x > plot.width) return;
    const seconds: number = view.scale('x').invert((x * view.width()) / plot.width);
    location.assign(`${link.getAttribute('href')}#seed=${link.dataset.seed}&time=${seconds.toFixed(3)}`);
  });
}

function zoomButtons(view: View, { signal, domain }: NonNullable<FigureData['zoom']>): HTMLButtonElement[] {
  const [low, high] = domain;
  const show = (from: number, to: number): Promise<View> => view.signal(signal, [from, to]).runAsync();
  const zoomBy = (factor: number): void => {
    const [from, to] = view.signal(signal) || domain;
    const half = ((to - from) * factor) / 2;
    const middle = (from + to) / 2;
    show(Math.max(low, middle - half), Math.min(high, middle + half));
  };
  return [
    button('Zoom in', () => zoomBy(0.5)),
    button('Zoom out', () => zoomBy(2)),
    button('All', () => show(low, high)),
  ];
}
