/** The pictures of a report over time: the run or the quiet day on one time axis, and incidents enlarged. */

import type { IncidentClassSummary, Result, ServiceRows, TimeView, Violation } from '../../../engine/measure/result.ts';
import type { Chart } from '../../chart.ts';
import { sourceRemarks } from '../../findings/cause-messages.ts';
import { findingsOf } from '../../findings/findings.ts';
import { spanText } from '../../findings/messages.ts';
import { formatSeconds } from '../../format.ts';
import { addDisturbances, type Remarks } from './disturbance-lanes.ts';
import { addLatency } from './latency-row.ts';
import { type MarkType, OverviewLayout } from './overview-layout.ts';
import { overviewSpec } from './overview-spec.ts';
import { addHarms, addLosses, addTraffic } from './request-rows.ts';
import { addServices } from './service-rows.ts';
import { byNotability, hasChanged, shownServices } from './shown-services.ts';

const WIDTH = { whole: 980, half: 400 };
/** The rows that services may have together, before the less notable ones get one row each. */
const ROWS = { run: 24, quietDay: 16, incident: 9, unchanged: 5 };
/** A run gets its costliest incident enlarged if that takes less than this share of it. */
const ENLARGED_BELOW = 0.05;
const COLUMNS = ['mark', 'service', 'row', 'start_seconds', 'end_seconds', 'value', 'text', 'top', 'bottom', 'level'];

interface ViewChart extends Pick<Chart, 'name' | 'title' | 'caption' | 'opensTime'> {
  readonly width: number;
  readonly origin?: number;
}

function chartOf(layout: OverviewLayout, { width, origin = 0, ...words }: ViewChart): Chart {
  const { marks, height, view } = layout;
  const { startSeconds, endSeconds, services } = view;
  const servicesWith = (type: MarkType): ServiceRows[] =>
    services.filter(({ name }) => marks.some(({ mark, service }) => mark === type && service === name));
  const terms = {
    resources: [...new Set(servicesWith('load').flatMap(({ resource }) => resource ?? []))],
    words: [...new Set(servicesWith('degraded').flatMap(({ all }) => all.degraded?.map(({ word }) => word) ?? []))],
  };
  return {
    ...words,
    columns: COLUMNS,
    rows: marks,
    spec: overviewSpec(marks, { startSeconds, endSeconds, width, height, origin, terms }),
  };
}

/** What a report has found about the run that it draws. */
interface RunNotes {
  readonly remarks?: Remarks;
  readonly violation?: Violation;
}

const isByTime = (result: Result): boolean => findingsOf(result).availability?.measure === 'time';

function incidentChart(
  view: TimeView,
  result: Result,
  words: Omit<ViewChart, 'width'>,
  { remarks, violation }: RunNotes = {},
): Chart {
  const layout = new OverviewLayout(view);
  const addBands = addDisturbances(layout, remarks, violation);
  addLosses(layout, isByTime(result));
  // Only the servers that changed their state have anything to show, and a few others for comparison.
  const changed = view.services
    .filter(({ rows }) => rows.some(hasChanged))
    .map((service) =>
      service.rows.length > ROWS.unchanged ? { ...service, rows: service.rows.filter(hasChanged) } : service,
    );
  addServices(layout, shownServices(byNotability(changed, result).slice(0, ROWS.incident / 3), result, ROWS.incident));
  addBands();
  return chartOf(layout, { ...words, width: WIDTH.half });
}

/** An incident is timed from the start of its first disturbance. */
const originOf = ({ disturbances, startSeconds }: TimeView): number =>
  disturbances.find((each) => each.startSeconds >= startSeconds)?.startSeconds ?? startSeconds;

export const typicalChartName = (number: number): string => `typical-incident-${number}`;

function typicalCharts(classes: readonly IncidentClassSummary[], result: Result): Chart[] {
  return classes.flatMap(({ name, typical, loadShare }, i) => {
    if (typical === undefined) return [];
    return incidentChart(typical, result, {
      name: typicalChartName(i + 1),
      title: `A typical incident: ${name}`,
      caption:
        loadShare === undefined
          ? 'One sample of the estimate.'
          : 'One sample of the estimate, with a part of the load.',
      origin: originOf(typical),
    });
  });
}

/** Empty for results of earlier releases. */
export function overviewCharts(result: Result): Chart[] {
  const { overview, summary, runs } = result;
  if (overview === undefined) return [];
  const { seed, services, incident, latency, harms = [], startSeconds, endSeconds } = overview;
  const layout = new OverviewLayout(overview);
  if (summary.estimate !== undefined) {
    addServices(layout, shownServices(services, result, ROWS.quietDay));
    const title = `Where the load goes in ${endSeconds === 86_400 ? 'a day' : formatSeconds(endSeconds)} without incidents`;
    const day = { ...chartOf(layout, { name: 'quiet-day', title, caption: '', width: WIDTH.whole }), section: 'Load' };
    return [...typicalCharts(summary.estimate.classes, result), ...(layout.marks.length > 0 ? [day] : [])];
  }
  const run = runs.find((each) => each.seed === seed);
  const remarks = sourceRemarks(findingsOf(result).otherSources);
  const violation = result.violations.find((each) => each.seed === seed);
  const addBands = addDisturbances(layout, remarks, violation);
  addHarms(layout, harms);
  addLosses(layout, isByTime(result));
  if (latency !== undefined) addLatency(layout, latency);
  addTraffic(layout, result.overview?.arrivals);
  addServices(layout, shownServices(services, result, ROWS.run));
  addBands();
  if (layout.marks.length === 0) return [];
  const isSkipped =
    run !== undefined &&
    run.skippedSeconds > 0 &&
    layout.marks.some(({ mark }) => mark === 'load' || mark === 'spread');
  const whole = chartOf(layout, {
    name: 'overview',
    title: 'Faults, failed requests, latency and servers over time',
    caption: [
      `Seed ${seed}${runs.length > 1 ? `, one of ${runs.length} runs` : ''}.`,
      latency &&
        !latency.overall &&
        overview.requests.some(({ lost }) => lost > 0) &&
        'Latency is that of the answers.',
      isSkipped && 'Load in skipped time is estimated.',
    ]
      .filter(Boolean)
      .join(' '),
    width: WIDTH.whole,
    opensTime: true,
  });
  const isShort =
    incident !== undefined &&
    incident.endSeconds - incident.startSeconds < ENLARGED_BELOW * (endSeconds - startSeconds);
  if (!isShort || [...incident.requests, ...(incident.probes ?? [])].every(({ lost }) => lost === 0)) return [whole];
  const origin = originOf(incident);
  const enlarged = incidentChart(
    incident,
    result,
    {
      name: 'costliest-incident',
      title: `The costliest incident of this run, ${spanText({ startSeconds: origin, endSeconds: origin })}`,
      caption: '',
      origin,
      opensTime: true,
    },
    { remarks, violation },
  );
  return [whole, enlarged];
}
