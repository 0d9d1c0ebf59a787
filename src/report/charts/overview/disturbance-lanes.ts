/** The top of a time view: a lane for each source of disturbances and for the first violation, and their bands behind the rows below. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { escapeHidden } from '../../../core/sanitize-text.ts';
import type { DisturbanceSpan, Violation } from '../../../engine/measure/result.ts';
import { type OverviewLayout, runsWithin } from './overview-layout.ts';

const LANE = 18;
const LANES_MAX = 5;
/** With more disturbances, their bands would cover the picture. */
const BANDS_MAX = 12;

/** What the experiments found of the sources that did no harm, by their labels. */
export type Remarks = ReadonlyMap<string, string>;

const labelOf = ({ name, source = name }: DisturbanceSpan): string => source;

/** One lane for each source. If they are too many, one for each category, and one for the rest, which takes harmless ones first. */
function lanesOf(
  disturbances: readonly DisturbanceSpan[],
  remarks: Remarks,
): { name: string; spans: DisturbanceSpan[] }[] {
  const areMany = new Set(disturbances.map(labelOf)).size > LANES_MAX;
  const groups = new Map<string, DisturbanceSpan[]>();
  const categories = new Map<string, string>();
  for (const span of disturbances) {
    const category = getOrCreate(categories, labelOf(span), () => span.category ?? span.name);
    const key = areMany ? category : labelOf(span);
    getOrCreate(groups, key, (): DisturbanceSpan[] => []).push(span);
  }
  const lanes = [...groups].map(([key, spans]) => ({
    name: new Set(spans.map(labelOf)).size === 1 ? labelOf(spans[0]) : key,
    spans,
  }));
  if (lanes.length <= LANES_MAX) return lanes;
  const rest = lanes.toSorted((a, b) => Number(remarks.has(a.name)) - Number(remarks.has(b.name))).slice(LANES_MAX - 1);
  const others = rest.flatMap(({ spans }) => spans).sort((a, b) => a.startSeconds - b.startSeconds);
  return [
    ...lanes.filter((lane) => !rest.includes(lane)),
    { name: `${rest.length} other kinds of faults and changes`, spans: others },
  ];
}

/** The name that a scenario gives a fault need not say what the fault does. Undefined unless all spans have the same title. */
function commonTitle(name: string, spans: readonly DisturbanceSpan[]): string | undefined {
  const [{ title }] = spans;
  return spans.every((span) => span.name === name && span.title === title) ? title : undefined;
}

/**
 * Returns the function that draws the bands of the faults, and the line of the violation, over what has been added since.
 * `violation`: the first of the run.
 */
export function addDisturbances(
  layout: OverviewLayout,
  remarks: Remarks = new Map(),
  violation?: Violation,
): () => void {
  const { disturbances, startSeconds, endSeconds } = layout.view;
  const isIdle = (span: DisturbanceSpan): boolean => remarks.get(labelOf(span)) === 'no effect';
  for (const { name, spans } of lanesOf(disturbances, remarks)) {
    const top = layout.height;
    // A fault that loses nothing can still show in the latency below it.
    const remark = remarks.get(name) === 'no effect' ? 'no added loss' : remarks.get(name);
    const text = remark === undefined ? (commonTitle(name, spans) ?? name) : `${name} (${remark})`;
    layout.add('disturbance name', top, top + 12, {
      ...layout.times(spans[0]),
      text,
      level: spans.every(isIdle) ? 0 : 1,
    });
    for (const span of spans)
      layout.add('disturbance', top + 13, top + 16, {
        ...layout.times(span),
        row: span.name,
        level: isIdle(span) ? 0 : 1,
      });
    layout.height += LANE;
  }
  const isViolated =
    violation !== undefined && violation.atSeconds >= startSeconds && violation.atSeconds <= endSeconds;
  const violated = isViolated && {
    ...layout.times({ startSeconds: violation.atSeconds, endSeconds: violation.atSeconds }),
    text: `first violation: ${escapeHidden(violation.property)}`,
  };
  if (violated) {
    layout.add('amount', layout.height + 1, layout.height + 13, violated);
    layout.height += LANE - 3;
  }
  const top = layout.height;
  return () => {
    const faults = disturbances.filter((span) => span.kind !== 'change' && !isIdle(span));
    for (const band of runsWithin(faults.length > BANDS_MAX ? [] : faults))
      layout.add('band', top, layout.height, layout.times(band));
    if (violated) layout.add('violation', top - 13, layout.height, { ...violated, row: 'violation' });
  };
}
