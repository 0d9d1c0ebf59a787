/** The median and the 99th percentile of the latency over time, or a line of text if they stay the same. */

import { formatShare } from '../../../core/units/format-quantity.ts';
import type { LatencyCourse, SecondsSpan } from '../../../engine/measure/result.ts';
import { formatSeconds } from '../../format.ts';
import { HEIGHT, lengthOf, type OverviewLayout, roundUp, runsWithin } from './overview-layout.ts';

type Windows = LatencyCourse['windows'];

const NAMES = { p50: 'median', p99: 'p99' };
/**
 * The latency varies if one window has `spike` times the p99 that nine in ten stay below, or if the usual values of two parts of the run
 * have these ratios. With exponential service times and 20 requests in a window, chance alone gives spikes of 2.
 */
const VARIES = { spike: 3, parts: 10, p50: 1.5, p99: 3 };
/** A name takes about this share of the view on a phone. */
const NAME_SHARE = 0.16;

/** A line has a gap only if no latency is known for this share of the view. */
const GAP_SHARE = 0.03;

const quantileOf = (values: readonly number[], p: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(p * (values.length - 1))];

function varies(windows: Windows): boolean {
  const tails = windows.map(({ p99 }) => p99);
  if (windows.some(({ timedOut }) => timedOut) || Math.max(...tails) > VARIES.spike * quantileOf(tails, 0.9))
    return true;
  const size = Math.ceil(windows.length / VARIES.parts);
  const parts = Array.from({ length: Math.ceil(windows.length / size) }, (_, i) =>
    windows.slice(i * size, (i + 1) * size),
  );
  return (['p50', 'p99'] as const).some((quantile) => {
    const usual = parts.map((part) =>
      quantileOf(
        part.map((window) => window[quantile]),
        0.5,
      ),
    );
    return Math.max(...usual) > VARIES[quantile] * Math.min(...usual);
  });
}

/** The first stretch in which the p99 leaves room for a name above it, or else the one in which it is lowest. */
function placeForNames(windows: Windows, length: number, most: number): Windows {
  const stretches = windows
    .filter(({ startSeconds }, i) => i === 0 || startSeconds + length <= windows[windows.length - 1].endSeconds)
    .map((first) =>
      windows.filter(
        ({ startSeconds }) => startSeconds >= first.startSeconds && startSeconds < first.startSeconds + length,
      ),
    );
  const peaks = stretches.map((stretch) => Math.max(most / 2, ...stretch.map(({ p99 }) => p99)));
  return stretches[peaks.indexOf(Math.min(...peaks))];
}

/** A window lasts until the next one if the gap is short, or usual for a client with few requests. */
function bridged(windows: Windows, view: SecondsSpan): Windows {
  const gaps = windows.map(({ endSeconds }, i) => (windows[i + 1]?.startSeconds ?? endSeconds) - endSeconds);
  const most = Math.max(GAP_SHARE * lengthOf(view), 2 * quantileOf(gaps, 0.5));
  return windows.map((window, i) => (gaps[i] > most ? window : { ...window, endSeconds: window.endSeconds + gaps[i] }));
}

export function addLatency(layout: OverviewLayout, course: LatencyCourse): void {
  const { client, overall } = course;
  const windows = bridged(course.windows, layout.view);
  if (windows.length === 0) return;
  if (!varies(windows)) {
    const values = overall && `: median ${formatSeconds(overall.p50)}, p99 ${formatSeconds(overall.p99)}`;
    const hasLosses = layout.view.requests.some(({ lost }) => lost > 0);
    layout.addLine('Latency', `steady${hasLosses ? ' answers' : ''}${values ?? ''}`);
    return;
  }
  const most = roundUp(Math.max(1e-6, ...windows.map(({ p99 }) => p99)));
  const yOf = layout.addStrip('Latency', HEIGHT.strip, most, formatSeconds);
  for (const quantile of ['p50', 'p99'] as const) {
    for (const [i, window] of windows.entries()) {
      const { [quantile]: value, timedOut } = window;
      const text = `${formatSeconds(value)}${timedOut ? `; ${formatShare(timedOut)} time out` : ''}`;
      const before = windows[i - 1];
      const isJoined = before !== undefined && window.startSeconds - before.endSeconds < 1e-6;
      // `bottom` is where the line comes from, so that it forms steps and has gaps where every request failed at once.
      layout.add(quantile, yOf(value), yOf(isJoined ? before[quantile] : value), {
        ...layout.times(window),
        row: `${quantile} of ${client}`,
        value,
        text,
      });
    }
  }
  const note = (text: string, top: number, span: SecondsSpan): void =>
    layout.add('note', top, top + 11, { ...layout.times(span), row: 'Latency', text });
  for (const { parts, ...span } of runsWithin(windows.filter(({ timedOut }) => timedOut))) {
    const top = yOf(Math.min(...parts.map(({ p99 }) => p99)));
    layout.add('timeouts', top, yOf(0), layout.times(span));
    note('timeouts', Math.min(top + 2, yOf(0) - 12), span);
  }
  const { requests, startSeconds, endSeconds } = layout.view;
  const ends = [startSeconds, ...windows.map((window) => window.endSeconds)];
  for (const [i, from] of ends.entries()) {
    const gap = { startSeconds: from, endSeconds: windows[i]?.startSeconds ?? endSeconds };
    const isLossy = requests.some((bin) => bin.lost > 0 && bin.startSeconds < gap.endSeconds && bin.endSeconds > from);
    if (isLossy && lengthOf(gap) > GAP_SHARE * lengthOf(layout.view)) note('only errors', yOf(0) - 13, gap);
  }
  const stretch = placeForNames(windows, NAME_SHARE * lengthOf(layout.view), most);
  const rest = { startSeconds: stretch[0].startSeconds, endSeconds };
  const tail = Math.max(...stretch.map(({ p99 }) => p99));
  const median = Math.min(...stretch.map(({ p50 }) => p50));
  // If even the median times out, there is one line, and the place below it is taken.
  const isOne = median >= tail && stretch.some(({ timedOut }) => timedOut);
  note(isOne ? `${NAMES.p50} and ${NAMES.p99}` : NAMES.p99, yOf(tail) - 12, rest);
  if (!isOne) note(NAMES.p50, yOf(median) + 1, rest);
  layout.height += 7;
}
