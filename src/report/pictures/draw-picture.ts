/** Draws a picture as SVG without a library, so that a lab can redraw it after every seed. */
import { type Html, html } from '../html/html.ts';
import { FAULT_COLOUR, FONT } from '../theme.ts';
import { drawBars } from './draw-bars.ts';
import type { AnyPicture, Picture, PictureLine, PicturePoint } from './picture.ts';
import {
  faultMarks,
  LETTER,
  legendOf,
  PANEL_GAP,
  type PictureScale,
  pictureLayout,
  styleOfLine,
  wrapLabel,
} from './picture-layout.ts';

type Layout = ReturnType<typeof pictureLayout>;

/** The height of a line of text, and the width of a legend's symbol with its space. */
const LINE = 16;
const SYMBOL = 32;

const rounded = (pixels: number): number => Math.round(10 * pixels) / 10;
const shareOn = ({ domain: [low, high] }: PictureScale, place: number): number => (place - low) / (high - low);

const text = (lines: readonly string[], x: number, y: number, anchor = 'start'): Html[] =>
  lines.map(
    (line, i) => html`<text x="${rounded(x)}" y="${rounded(y + LINE * i)}" text-anchor="${anchor}">${line}</text>`,
  );

function stroke(line: PictureLine, path: string): Html {
  const { colour, dash } = styleOfLine(line);
  return html`<path d="${path}" fill="none" stroke="${colour}" stroke-width="${line.style < 0 ? 1.3 : 2}" stroke-linejoin="round" stroke-linecap="round" stroke-dasharray="${dash.map((length) => rounded(1.4 * length)).join()}"/>`;
}

const ofVariant = ({ variant, series }: PictureLine, content: Html): Html =>
  html`<g${variant !== undefined && html` data-variant="${variant}"`}><title>${series}</title>${content}</g>`;

/** A dashed line across the bars. There is none if some servers have no bar. */
function drawMeanOfRanks({ points }: PictureLine, { y, panelWidth, panelHeight }: Layout): Html | false {
  if (points.at(-1)?.x !== points.length) return false;
  const mean = points.reduce((sum, point) => sum + (point.y?.[0] ?? 0), 0) / points.length;
  const at = rounded(panelHeight * (1 - shareOn(y, y.place(mean))));
  // Near the axis, the line and its label would cover the bars.
  if (at > panelHeight - LINE) return false;
  return html`<path d="M0,${at}H${rounded(panelWidth)}" stroke="currentColor" stroke-dasharray="4 3"/>${text(['mean'], panelWidth, at - 5, 'end')}`;
}

function drawLine({ along, lines }: Picture, line: PictureLine, layout: Layout): Html {
  const { x, y, panelWidth, panelHeight, barWidth } = layout;
  const { colour, marker } = styleOfLine(line);
  const pieces: {
    at: number;
    mean: number;
    low: number;
    high: number;
    label?: string;
    detail?: string;
    isLowest: boolean;
  }[][] = [[]];
  const beside = lines.filter(({ panel }) => panel === line.panel).flatMap(({ points }) => points);
  const isLowest = ({ x: at, y: own }: PicturePoint): boolean =>
    !beside.some((other) => other.x === at && other.y !== null && own !== null && other.y[0] < own[0]);
  for (const point of line.points) {
    const [mean, low, high] = (point.y ?? []).map((value) => rounded(panelHeight * (1 - shareOn(y, y.place(value)))));
    if (point.y === null) pieces.push([]);
    else
      pieces[pieces.length - 1].push({
        at: rounded(panelWidth * shareOn(x, x.place(point.x))),
        mean,
        low,
        high,
        label: point.label,
        detail: point.detail,
        isLowest: point.label !== undefined && isLowest(point),
      });
  }
  const points = pieces.flat();
  const labels = points.map(({ at, mean, low, high, label, isLowest: mayBeBelow }, i) => {
    const isLeft = at < panelWidth / 2;
    // A label reaches towards the middle, and gives way to a line that rises there, unless it would then stand on another line.
    const neighbour = points[isLeft ? i + 1 : i - 1];
    const isBelow = along !== 'rank' && mayBeBelow && neighbour?.mean < mean - LINE && low + LINE < panelHeight;
    return label
      ? text([label], isLeft ? at - 6 : at + 6, isBelow ? low + LINE : high - 7, isLeft ? 'start' : 'end')
      : [];
  });
  if (along === 'rank') {
    const bars = points.map(({ at, mean }) => `M${at},${panelHeight}V${mean}`).join('');
    const ranges = points.map(({ at, low, high }) => `M${at},${low}V${high}`).join('');
    return html`<path d="${bars}" stroke="${colour}" stroke-width="${rounded(barWidth)}"/><path d="${ranges}" stroke="currentColor" opacity="0.6"/>${labels}${drawMeanOfRanks(line, layout)}`;
  }
  // Over time, a value holds for its whole window. A slope would show a change before it happens.
  const through = (piece: typeof points, end: 'mean' | 'low' | 'high'): string =>
    piece
      .flatMap((point, i) => {
        const before = piece[i - 1];
        if (along !== 'time' || before === undefined) return `${point.at},${point[end]}`;
        const edge = rounded((before.at + point.at) / 2);
        const step = `${edge},${before[end]} ${edge},${point[end]}`;
        return i === piece.length - 1 ? [step, `${point.at},${point[end]}`] : step;
      })
      .join(' ');
  const joined = pieces.filter((piece) => piece.length > 1);
  const band = joined.map((piece) => `M${through(piece, 'low')} ${through(piece.toReversed(), 'high')}Z`).join('');
  const lone = pieces.filter((piece) => piece.length === 1).flat();
  const marked = typeof along !== 'string' && line.style >= 0 ? points : [];
  return html`${line.style >= 0 && html`<path d="${band}" fill="${colour}" opacity="0.15" pointer-events="none"/>`}
${stroke(line, joined.map((piece) => `M${through(piece, 'mean')}`).join(''))}${lone.map(({ at, mean }) => html`<circle cx="${at}" cy="${mean}" r="1.6" fill="${colour}"/>`)}
${marked.map(({ at, mean, detail }) => html`<path pointer-events="all" transform="translate(${at} ${mean})" d="${marker}" fill="none" stroke="${colour}" stroke-width="1.5"><title>${line.series}: ${detail}</title></path>`)}${labels}`;
}

function drawPanel(picture: Picture, panel: number, layout: Layout): Html {
  const { x, y, columns, panelWidth: width, panelHeight: height } = layout;
  const faults = faultMarks(picture, panel, x, width).map(
    ({ from, to, label, labelAt }) =>
      html`<path d="M${rounded(from)},-14H${rounded(to)}V${height}H${rounded(from)}Z" fill="${FAULT_COLOUR}" opacity="0.09"/>${text([label], labelAt, -3)}`,
  );
  const rows = y.ticks.map(([place, label]) => {
    const at = rounded(height * (1 - shareOn(y, place)));
    return html`<path d="M0,${at}H${width}" stroke="currentColor" opacity="0.12"/>${panel % columns === 0 && text([label], -6, at + 4, 'end')}`;
  });
  const ticks = x.ticks.map(([place, label]) => {
    const at = rounded(width * shareOn(x, place));
    return html`<path d="M${at},${height}v4" stroke="currentColor" opacity="0.4"/>${text([label], at, height + LINE, 'middle')}`;
  });
  const lines = picture.lines.filter((line) => line.panel === panel).sort((a, b) => a.style - b.style);
  return html`${faults}${rows}${ticks}<path d="M0,${height}H${width}" stroke="currentColor" opacity="0.4"/>${lines.map((line) => ofVariant(line, drawLine(picture, line, layout)))}`;
}

function drawLegend(picture: Picture, width: number): { readonly entries: Html[]; readonly height: number } {
  let left = 0;
  let top = 0;
  let height = 0;
  const entries = legendOf(picture).map((line) => {
    const length = SYMBOL + LETTER * line.series.length;
    if (left + length > width) {
      left = 0;
      top = height;
    }
    const label = wrapLabel(line.series, width - SYMBOL);
    const entry = html`${stroke(line, `M${rounded(left)},${top + 9}h${SYMBOL - 6}`)}${text(label, left + SYMBOL, top + 13)}`;
    left += length + 12;
    height = top + LINE * label.length + 4;
    return picture.panels.length === 1 ? ofVariant(line, entry) : entry;
  });
  return { entries, height };
}

/** The parts that show one variant have the attribute `data-variant`. */
export function drawPicture(picture: Picture, width: number): Html {
  const layout = pictureLayout(picture, width);
  const { left, columns, panelWidth, panelHeight } = layout;
  const legend = drawLegend(picture, width);
  const [xTitle, yTitle] = [layout.x, layout.y].map(({ title }) => wrapLabel(title, width));
  const titles = picture.panels.map(({ title }) => wrapLabel(title, 0.9 * (panelWidth + PANEL_GAP)));
  const head = LINE * (1 + Math.max(...titles.map(({ length }) => length)));
  const top = legend.height + LINE * yTitle.length + 6;
  const rowHeight = head + panelHeight + LINE + 10;
  const bottom = top + rowHeight * Math.ceil(titles.length / columns);
  const height = bottom + LINE * xTitle.length;
  const panels = titles.map((title, i) => {
    const across = left + (i % columns) * (panelWidth + PANEL_GAP);
    const down = top + Math.floor(i / columns) * rowHeight + head;
    return html`<g transform="translate(${rounded(across)} ${down})"><g font-weight="600">${text(title, 0, 13 - head)}</g>${drawPanel(picture, i, layout)}</g>`;
  });
  return html`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="${FONT}, system-ui, sans-serif" font-size="12" fill="currentColor">${legend.entries}${text(yTitle, 1, legend.height + LINE)}${panels}${text(xTitle, width / 2, bottom + 10, 'middle')}</svg>`;
}

export const drawAnyPicture = (picture: AnyPicture, width: number): Html =>
  'bars' in picture ? drawBars(picture, width) : drawPicture(picture, width);
