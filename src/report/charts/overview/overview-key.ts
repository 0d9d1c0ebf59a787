/** The key below the time axis: an entry for each colour and pattern that occurs. It wraps where the plot is narrow. */

import type { LoadResource } from '../../../engine/measure/result.ts';
import { FILLED, GUTTER, HATCHED, OUTLINED } from './mark-styles.ts';
import type { MarkType, OverviewMark } from './overview-layout.ts';

/** In pixels. A character has a generous mean width. */
const SIZE = { swatch: 14, height: 10, character: 6.2, space: 4, between: 12, line: 15, axis: 31 };
/** The widths of the plot and its gutter for which the key is laid out, from the widest. */
const ROOMS = [900, 480, 310];
const WORDS_MAX = 3;
const LOAD_LEVELS = [0, 0.33, 0.67, 1];

interface KeyEntry {
  readonly mark: MarkType;
  readonly text: string;
}

/** What the key names beyond the types of the marks. */
export interface KeyTerms {
  /** Those of the rows that show a load. */
  readonly resources: readonly LoadResource[];
  /** The words of the degraded servers, for which a short span has no room. */
  readonly words: readonly string[];
}

function entriesOf(marks: readonly OverviewMark[], { resources, words }: KeyTerms): KeyEntry[] {
  const has = (...types: MarkType[]): boolean => marks.some(({ mark }) => types.includes(mark));
  const shares = resources.filter((resource) => resource !== 'requests');
  const load = resources.length > shares.length ? 'low to high' : '0 to 100 %';
  const harms = new Set(marks.flatMap(({ mark, row }) => (mark === 'harm' && row !== null ? row.toLowerCase() : [])));
  const reds = [
    ...harms,
    has('lost') && (harms.size > 0 ? 'failed requests' : 'failed'),
    has('overloaded') && 'overloaded',
  ];
  const red = (['lost', 'harm', 'overloaded'] as const).find((type) => has(type)) ?? 'lost';
  const texts: Partial<Record<MarkType, string>> = {
    load: `${resources.length === 1 ? resources[0] : 'load'} ${load}`,
    [red]: reds.filter(Boolean).join(', '),
    leader: 'leader',
    follower: 'follower',
    up: 'up',
    degraded: words.length > WORDS_MAX ? 'degraded' : words.join(', '),
    down: 'down',
    starting: 'starting or draining',
    band: 'during a fault',
  };
  return (Object.entries(texts) as [MarkType, string][]).flatMap(([mark, text]) => (has(mark) ? { mark, text } : []));
}

/** A hatching is a row of narrow bars, at these parts of its swatch. */
const HATCHES = [0, 0.29, 0.58, 0.87];

const swatchesOf = ({ mark }: KeyEntry): number[] => (mark === 'load' ? LOAD_LEVELS : [1]);

/** The offset and the line of each entry. */
function wrapped(entries: readonly KeyEntry[], room: number): { left: number; line: number }[] {
  let left = 0;
  let line = 0;
  return entries.map((entry) => {
    const width = swatchesOf(entry).length * SIZE.swatch + SIZE.space + Math.ceil(entry.text.length * SIZE.character);
    if (left > 0 && left + width > room) {
      left = 0;
      line++;
    }
    left += width + SIZE.between;
    return { left: left - width - SIZE.between, line };
  });
}

/** The layers of the key, with data of their own. `height`: that of the plot. */
export function keyLayers(marks: readonly OverviewMark[], terms: KeyTerms, height: number): object[] {
  const entries = entriesOf(marks, terms);
  const layouts = ROOMS.map((room) => wrapped(entries, room));
  const rowOf = (entry: KeyEntry, index: number, swatch: number) => ({
    ...entry,
    lefts: layouts.map((places) => places[index].left + swatch * SIZE.swatch),
    lines: layouts.map((places) => places[index].line),
  });
  const swatches = entries.flatMap((entry, i) =>
    entry.mark === 'down'
      ? HATCHES.map((part) => ({ ...rowOf(entry, i, part), level: 1 }))
      : swatchesOf(entry).map((level, j) => ({ ...rowOf(entry, i, j), level })),
  );
  const labels = entries.map((entry, i) => rowOf(entry, i, swatchesOf(entry).length));
  const layout = `(width >= ${ROOMS[0]} ? 0 : width + ${GUTTER} >= ${ROOMS[1]} ? 1 : 2)`;
  const left = `(width >= ${ROOMS[0]} ? 0 : -${GUTTER}) + datum.lefts[${layout}]`;
  const middle = `${height + SIZE.axis} + ${SIZE.line} * datum.lines[${layout}]`;
  const half = `(datum.mark === 'starting' ? 1 : ${SIZE.height / 2})`;
  const box = {
    x: { expr: left },
    x2: { expr: `${left} + (datum.mark === 'down' ? ${HATCHED.strokeDash[0]} : ${SIZE.swatch})` },
    y: { expr: `${middle} - ${half}` },
    y2: { expr: `${middle} + ${half}` },
  };
  const only = (accepts: (mark: MarkType) => boolean) => swatches.filter(({ mark }) => accepts(mark));
  const label = {
    type: 'text',
    align: 'left',
    baseline: 'middle',
    fontSize: 10.5,
    opacity: 0.75,
    text: { expr: 'datum.text' },
    x: { expr: `${left} + ${SIZE.space}` },
    y: { expr: middle },
    limit: { expr: `max(1, width - (${left}) - ${SIZE.space})` },
  };
  const layers = [
    [only((mark) => mark !== 'degraded'), { ...FILLED, ...box }],
    [only((mark) => mark === 'degraded'), { ...OUTLINED, ...box }],
    [labels, label],
  ] as const;
  return layers.flatMap(([values, mark]) => (values.length === 0 ? [] : { data: { values }, mark, encoding: {} }));
}
