/** A table or a grid as a Vega-Lite chart. Names stand on the axes, so variants need no colours. */
import { ROWS, type Row } from '../chart.ts';
import { INK } from '../theme.ts';
import type { GridPicture, GridSide, TablePicture } from './picture.ts';
import { quantityScale } from './quantity-scale.ts';
import { PRINTED_TEXT, specAxis } from './spec-axis.ts';
import { inPanels } from './spec-panels.ts';
import { widest, wrapText } from './svg-text.ts';

/** In pixels. */
const LINE = 12;
const GAP = 8;
const BARS_MIN = 90;
const NAMES_MAX = 240;
const HEADING_MAX = 70;
/** Makes a layer draw one mark in each panel. */
const ONCE = [{ sample: 1 }];
/** Light enough for a black interval to show on it. */
const BAR_COLOUR = '#8fb8d8';

const namesAxis = (title: readonly string[]): object => ({
  field: 'name',
  sort: null,
  axis: {
    title: title.length === 0 ? null : title,
    domain: false,
    ticks: false,
    labelPadding: 4,
    labelExpr: "split(datum.value, '\\n')",
    labelOffset: { expr: `${-LINE / 2} * (length(split(datum.value, '\\n')) - 1)` },
    labelLineHeight: LINE,
    labelLimit: 0,
    maxExtent: NAMES_MAX + GAP,
  },
});

/** Bars with their intervals. Their values, and any further columns, stand to their right. */
export function tableSpec(
  { groups, lengths, labels = '', columns, printsColumns }: TablePicture,
  width: number,
): object {
  const bars = groups.flatMap(({ title, bars }) => bars.map((bar) => ({ ...bar, panel: title })));
  let right = 0;
  const sides = ['', ...(printsColumns ? columns : [])].map((title, column) => {
    const texts = bars.map((bar) => (column === 0 ? (bar.lengthText ?? bar.text) : bar.cells[column - 1].text));
    const heading = wrapText(title, HEADING_MAX, PRINTED_TEXT);
    right += Math.round(GAP + widest([...heading, ...texts], PRINTED_TEXT));
    return { field: `text_${column}`, texts, heading, dx: right };
  });
  const room = width - right - GAP;
  const longestWord = widest(
    bars.flatMap(({ label }) => label.split(' ')),
    PRINTED_TEXT,
  );
  const nameRoom = Math.min(NAMES_MAX, Math.max(longestWord, room / 2));
  const names = bars.map(({ label }) => wrapText(label, nameRoom, PRINTED_TEXT));
  const values = bars.map(({ panel, length, emphasis }, i): Row => {
    const [mean = null, low = null, high = null] = length ?? [];
    const texts = Object.fromEntries(sides.map(({ field, texts }) => [field, texts[i]]));
    return { panel, name: names[i].join('\n'), mean, low, high, faint: emphasis === 'grey', ...texts };
  });
  const y = namesAxis(wrapText(labels, Math.max(HEADING_MAX, LINE * groups[0].bars.length), PRINTED_TEXT));
  const texts = sides.flatMap(({ field, heading, dx }) => {
    const mark = { type: 'text', x: 'width', dx, align: 'right', lineHeight: LINE };
    const above = { transform: ONCE, mark: { ...mark, y: 4 - LINE * heading.length, text: heading } };
    return [{ mark, encoding: { y, text: { field } } }, ...(heading.length === 0 ? [] : [above])];
  });
  const plot = Math.max(BARS_MIN, Math.floor(room - widest(names.flat(), PRINTED_TEXT)));
  // Titles are centred on the bars.
  const titleRoom = plot + 2 * Math.min(right, Math.max(GAP, room - plot));
  const ends = bars.flatMap(({ length }) => length ?? []);
  // Bars begin at 0.
  const scale = quantityScale({ ...lengths, isLog: false }, [0], ends, Math.max(3, Math.round(plot / 50)));
  const x = specAxis(scale, [], titleRoom);
  const opacity = { condition: { test: 'datum.faint', value: 0.35 }, value: 1 };
  const layer = [
    // These come first, so that a variant without a bar keeps its place among the names.
    ...texts,
    {
      mark: { type: 'bar', color: BAR_COLOUR, height: LINE },
      encoding: { y, x: { ...x.channel('mean'), stack: null }, opacity },
    },
    { mark: { type: 'rule', color: INK }, encoding: { y, x: x.channel('low'), x2: x.field('high') } },
    { transform: ONCE, mark: { type: 'rule', color: INK, strokeWidth: 0.7 }, encoding: { x: { datum: 0 } } },
  ];
  const step = 5 + LINE * Math.max(...names.map(({ length }) => length));
  const height = step * Math.max(...groups.map((group) => group.bars.length));
  const titles = groups.map(({ title }) => title);
  const chart = inPanels({ width: plot, height, layer }, titles, 1, titleRoom);
  return {
    data: { name: ROWS, values },
    ...chart,
    ...('facet' in chart && { resolve: { scale: { y: 'independent' } } }),
  };
}

/** A heat map of the means, in one hue. */
export function gridSpec({ across, down, panels, cells, quantity }: GridPicture, width: number): object {
  const values = cells.map((cell) => ({
    panel: panels[cell.panel],
    across: across.texts[cell.across],
    down: down.texts[cell.down],
    mean: cell.row.mean,
    caveat: cell.row.censored ? '≥' : '',
  }));
  const means = values.flatMap(({ mean }) => (typeof mean === 'number' ? mean : []));
  const plot = Math.max(BARS_MIN, Math.floor(width - widest(down.texts, PRINTED_TEXT) - 4 * GAP));
  const { axis, scale, ...mean } = specAxis(quantityScale(quantity, means, [], 4), [], plot).channel('mean');
  const side = (field: string, { title, texts }: GridSide, labelAngle = 0) => ({
    field,
    title,
    scale: { domain: texts },
    axis: { labelLimit: 0, labelAngle },
  });
  const fill = {
    ...mean,
    scale: { ...scale, scheme: 'blues' },
    legend: { ...axis, titleLimit: 0, gradientLength: Math.min(plot, 200) },
  };
  const isCrowded = widest(across.texts, PRINTED_TEXT) + 2 > plot / across.texts.length;
  const view = {
    width: plot,
    height: { step: LINE + 3 },
    encoding: { x: side('across', across, isCrowded ? -90 : 0), y: side('down', down) },
    layer: [
      { mark: 'rect', encoding: { fill } },
      { mark: 'text', encoding: { text: { field: 'caveat' } } },
    ],
  };
  return { data: { name: ROWS, values }, ...inPanels(view, panels, 1) };
}
