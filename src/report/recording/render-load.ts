/**
 * What `fivenines load` shows: the load over time, its statistics, how the file was understood, and how a scenario says
 * so.
 */
import { SECOND } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import type { Recording } from '../../scenario/files/recording/read-recording.ts';
import { formatCount, formatRate } from '../format.ts';
import { createPaint, plain } from '../text/typeset.ts';
import { parseSummaryLines } from './parse-summary.ts';
import { type RecordingSummary, summarizeRecording } from './summarize-recording.ts';

export interface ShownRecording {
  readonly file: string;
  readonly recording: Recording;
  /** Lines of a scenario. */
  readonly written: readonly string[];
  /** What else is to be known. */
  readonly hints: readonly string[];
}

const LABEL = 10;

export const renderLoad = (
  { file, recording, written, hints }: ShownRecording,
  { color, width }: { readonly color: boolean; readonly width: number },
): string => {
  const paint = createPaint(color);
  const summary = summarizeRecording(recording, Math.min(72, width - 12));
  const { seconds, requests, meanPerSecond, peakPerSecond, peakAtSeconds } = summary;
  const what = recording.jobs === undefined ? 'Requests' : 'Jobs';
  const lines: (readonly [string, string])[] = [
    [what, `${formatCount(Math.round(requests))}, ${formatLoad(meanPerSecond)} on average`],
    [
      'Peak',
      `${formatLoad(peakPerSecond)}, ${peakAtSeconds === 0 ? 'at' : `${formatDuration(peakAtSeconds * SECOND)} after`} the start`,
    ],
    ['Span', formatDuration(seconds * SECOND)],
    ...parseSummaryLines(recording),
  ];
  return [
    paint('bold', plain(file)),
    '',
    ...drawLoad(summary, width),
    '',
    ...lines.map(([label, text]) => `${paint('dim', label.padEnd(LABEL))}${plain(text, 200)}`),
    ...hints.flatMap((hint) => ['', hint]),
    '',
    `In a scenario, as a key of ${recording.jobs === undefined ? 'a client' : 'a class of jobs'}:`,
    '',
    ...written.map((line) => `    ${line}`),
    '',
  ].join('\n');
};

const HEIGHT = 8;
/** Eighths of a line. */
const BLOCKS = [' ', '▁', '▂', '▃', '▄', '▅', '▆', '▇', '█'];
const WIDEST = 6;

/**
 * A load over time as bars of plain text, which need neither colours nor a wide terminal. Lines of at most `width`
 * characters: bars between a scale on the left and times below.
 */
const drawLoad = ({ perSecond, stretchSeconds, seconds }: RecordingSummary, width: number): string[] => {
  const highest = perSecond.reduce((most, rate) => Math.max(most, rate), 0);
  const top = formatLoad(highest);
  const margin = ' '.repeat(top.length);
  const bar = Math.max(1, Math.min(WIDEST, Math.floor((width - top.length - 3) / perSecond.length)));
  // What is there is seen, however little it is.
  const heights = perSecond.map((rate) => (rate > 0 ? Math.max(1, Math.round((rate / highest) * HEIGHT * 8)) : 0));
  const lines = Array.from({ length: HEIGHT }, (_, row) => {
    const below = (HEIGHT - 1 - row) * 8;
    const bars = heights.map((height) => BLOCKS[Math.max(0, Math.min(8, height - below))].repeat(bar)).join('');
    return `${row === 0 ? top : margin} │${bars}`.trimEnd();
  });
  const length = perSecond.length * bar;
  const end = formatDuration(Math.max(seconds, stretchSeconds * perSecond.length) * SECOND);
  const from = '0';
  const to = end;
  const gap = Math.max(1, length - from.length - to.length + 1);
  return [...lines, `${margin.slice(1)}0 └${'─'.repeat(length)}`, `${margin}  ${from}${' '.repeat(gap)}${to}`];
};

/** A rate in the unit in which it reads best: `12.5/s`, `30/min`, `2/h`. */
const formatLoad = (perSecond: number): string => {
  const [factor, unit] =
    perSecond === 0 || perSecond >= 1
      ? [1, 's']
      : perSecond >= 1 / 60
        ? [60, 'min']
        : perSecond >= 1 / 3600
          ? [3600, 'h']
          : [86_400, 'd'];
  return `${formatRate(perSecond * factor)}/${unit}`;
};
