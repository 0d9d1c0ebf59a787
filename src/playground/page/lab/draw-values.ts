/** A space-time diagram of one key, which scrolls to the left: its writes, the version that each replica holds, and its reads. */
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import type { Micros } from '../../../core/time.ts';
import { termColour } from '../../../report/term-colour.ts';
import type { Clip, KeyOperation, ValuesClip } from '../../lab/clip/clip.ts';
import { changeAt } from '../../lab/clip/clip-frame.ts';
import { formatLeft } from '../format-time.ts';
import { WIDTH } from '../place-tiers.ts';

/** The x of the oldest time and of the present. The names stand to the left, and the present versions to the right. */
const LEFT = 68;
const NOW = WIDTH - 42;
const LANE = 32;
const ROW = 17;
const ROWS = { writes: 2, reads: 4 };
const LABEL_WIDTH = 34;

const nameOf = (version: number): string => (version === 0 ? 'none' : `v${version}`);

const packed = new WeakMap<ValuesClip, { readonly span: Micros; readonly rows: Map<KeyOperation, number> }>();

/**
 * The row of each operation, so that neither bars nor labels overlap. The first row of the reads is kept for stale ones, which are always
 * drawn. Another operation that finds no room is left out.
 */
function rowsOf(values: ValuesClip, span: Micros): Map<KeyOperation, number> {
  const known = packed.get(values);
  if (known?.span === span) return known.rows;
  const rows = new Map<KeyOperation, number>();
  const freeFrom = new Array<Micros>(ROWS.writes + ROWS.reads).fill(-Infinity);
  for (const operation of values.operations.toSorted((a, b) => a.invokedAt - b.invokedAt)) {
    const { isRead, missed, invokedAt, time } = operation;
    const mayUse = (row: number): boolean =>
      missed ? row >= ROWS.writes : isRead ? row > ROWS.writes : row < ROWS.writes;
    const free = freeFrom.findIndex((from, row) => mayUse(row) && from < invokedAt);
    const row = missed ? Math.max(free, ROWS.writes) : free;
    if (row < 0) continue;
    rows.set(operation, row);
    freeFrom[row] = time + (span * (LABEL_WIDTH + (isRead && !missed ? 10 : 45))) / (NOW - LEFT);
  }
  packed.set(values, { span, rows });
  return rows;
}

/** `span`: the time that the picture covers. */
export function drawValues(
  { layout, views }: Clip,
  values: ValuesClip,
  now: Micros,
  span: Micros,
  label: string,
): TemplateResult {
  const { replicas, operations } = values;
  const x = (time: Micros): number => Math.max(LEFT, NOW - ((NOW - LEFT) * Math.max(0, now - time)) / span);
  const top = ROWS.writes * ROW + 10;
  const bottom = top + replicas.length * LANE;
  const lanes = replicas.map(({ place, versions }, lane) => {
    const y = top + lane * LANE;
    const { power } = changeAt(views[place], now).value;
    const bands = versions.map(({ time, value }, i) => {
      const from = x(time);
      const width = x(versions[i + 1]?.time ?? now) - from;
      if (width <= 0) return [];
      return svg`<rect x=${from} y=${y + 3} width=${width} height=${LANE - 6} fill=${termColour(value)}></rect>
        ${width > LABEL_WIDTH ? svg`<text x=${from + 5} y=${y + 21}>${nameOf(value)}</text>` : nothing}`;
    });
    return svg`<text y=${y + 21}>${layout.machines[place].name.slice(-8)}</text>${bands.flat()}
      <text x=${NOW + 4} y=${y + 21}>${power === 'up' ? nameOf(changeAt(versions, now).value) : power}</text>`;
  });
  const isVisible = ({ invokedAt, time }: KeyOperation): boolean => invokedAt <= now && time > now - span;
  const draw = ([operation, row]: [KeyOperation, number]) => {
    if (!isVisible(operation)) return [];
    const { isRead, version, invokedAt, time, reply, missed } = operation;
    const y = ROW * row + (isRead ? bottom + 14 - ROW * ROWS.writes : 10);
    const bar = svg`<path class="bar" d="M${x(invokedAt)} ${y}H${x(time)}"></path>`;
    if (time > now) return bar;
    const lane = replicas.findIndex(({ place }) => place === reply?.place);
    const source = reply && lane >= 0 ? `${x(reply.time)} ${top + (lane + 0.5) * LANE}` : `${x(time)} ${y}`;
    const text = `${nameOf(version)}${missed ? ' stale' : isRead ? '' : ' ✓'}`;
    return svg`<g class=${missed ? 'missed' : ''}>${bar}
      ${isRead ? svg`<path d="M${x(time)} ${y}L${source}"></path><path class="bar" d="M${source}h0"></path>` : svg`<path class="ack" d="M${x(time)} ${y}V${bottom}"></path>`}
      <text x=${x(time) + 5} y=${y + 5}>${text}</text></g>`;
  };
  const marks = [...rowsOf(values, span)].flatMap(draw);
  const stale = operations.findLast((each) => each.missed && each.time <= now && isVisible(each));
  const caption =
    stale?.missed &&
    `Stale: a read began ${formatLeft(stale.invokedAt - stale.missed.time)} after ${nameOf(stale.missed.version)} was acknowledged, and returned ${nameOf(stale.version)}.`;
  return html`<svg class="values" viewBox="0 0 ${WIDTH} ${bottom + 10 + ROWS.reads * ROW}" role="img" aria-label=${label}>
      <text y="23">writes</text><text y=${bottom + 36}>reads</text>${lanes}${marks}</svg>
    <p class="counts told bad">${caption}</p>`;
}
