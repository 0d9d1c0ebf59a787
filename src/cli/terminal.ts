/** Output to standard output and standard error: colour, width and progress lines. */

import stringWidth from 'string-width';
import { formatCount, formatDuration } from '../core/units/format-quantity.ts';
import type { HuntProgress } from '../host/campaigns/hunt/hunt-all.ts';
import {
  type LiveLine,
  type ProgressBar,
  type ProgressDisplay,
  trackProgress,
} from '../host/commands/parts/progress.ts';
import { batchesOf } from '../host/files/write-file.ts';
import { CLEAR_LINE } from '../host/process/line-aside.ts';
import { plain } from '../report/text/typeset.ts';

const USUAL_WIDTH = 80;
const MIN_WIDTH = 40;
const MAX_WIDTH = 120;

/** Columns to write in. Some pseudo-terminals say 0, which means that they do not know. */
export const widthOf = (stream: NodeJS.WriteStream): number =>
  Math.max(MIN_WIDTH, Math.min(stream.columns || USUAL_WIDTH, MAX_WIDTH));

/** To standard output, what may be longer than a string, and no faster than it is read. */
export async function printParts(parts: Iterable<string>): Promise<void> {
  for (const batch of batchesOf(parts)) await print(batch);
}

/** A reader that closes the pipe early is not an error. `main.ts` reports all other errors. */
const print = (text: string): Promise<void> => new Promise((resolve) => process.stdout.write(text, () => resolve()));

/** In columns. A narrower bar is left out. */
const BAR = { usual: 24, min: 8 };
/** The columns that a bar leaves for the numbers, so that its width does not change with them. */
const USUAL_NUMBERS = 36;
/** A label is not cut to fewer columns. */
const LABEL_MIN = 10;

/** The columns of a live line. One that fills the terminal's last column may wrap, and can then not be erased. */
const roomIn = (stream: NodeJS.WriteStream): number => Math.min(stream.columns || USUAL_WIDTH, MAX_WIDTH) - 1;

/** The label gives way to `text`, which has the numbers. */
const labelled = (label: string, text: string, room: number): string =>
  plain(`${plain(label, Math.max(LABEL_MIN, room - 1 - text.length))} ${text}`.trimStart(), room);

/** One line on a terminal's standard error, rewritten in place; silent everywhere else. */
export function progressLine(stream: NodeJS.WriteStream = process.stderr): ProgressDisplay {
  if (stream.isTTY !== true) return { show: () => {}, clear: () => {} };
  return {
    show({ stage, share, finished, planned, secondsLeft = 0, note }) {
      const tenths = Math.round(secondsLeft * 10);
      const left = tenths > 0 ? ` ${formatDuration(tenths * 1e5)} left` : '';
      const end = note === undefined ? '' : ` · ${note}`;
      const numbers = `${Math.floor(share * 100)} % · ${finished}/${planned} runs${left}${end}`;
      const room = roomIn(stream);
      const width = Math.min(BAR.usual, room - stringWidth(stage) - USUAL_NUMBERS - end.length);
      const filled = Math.round(share * width);
      const bar = width < BAR.min ? '' : `${'━'.repeat(filled)}${'─'.repeat(width - filled)} `;
      stream.write(CLEAR_LINE + labelled(stage, bar + numbers, room));
    },
    clear: () => stream.write(CLEAR_LINE),
  };
}

export const createProgress = (label: string, runs: number, stream?: NodeJS.WriteStream): ProgressBar =>
  trackProgress(label, runs, progressLine(stream));

const SILENT = { update: () => {}, beside: () => {}, end: () => {} };

/** A line of any text after `label`, on a terminal's standard error, rewritten in place; silent everywhere else. */
export function createStatusLine(label = ''): LiveLine & { update(text: string): void } {
  const stream = process.stderr;
  if (stream.isTTY !== true) return SILENT;
  let now = '';
  let end = '';
  const update = (text: string): void => {
    now = text;
    stream.write(CLEAR_LINE + labelled(label, now + end, roomIn(stream)));
  };
  return {
    update,
    beside(text) {
      end = ` · ${text}`;
      update(now);
    },
    end: () => stream.write(CLEAR_LINE),
  };
}

export interface HuntTicker extends LiveLine {
  update(progress: TickedHunt): void;
}

/** A hunt of a program has no states. */
type TickedHunt = Pick<HuntProgress, 'runs' | 'runsPerSecond' | 'failures'> & Partial<HuntProgress>;

/** How a hunt goes, in one line on a terminal's standard error; silent everywhere else. */
export function createHuntTicker(label: string): HuntTicker {
  const line = createStatusLine(label);
  return { ...line, update: (progress) => line.update(describeHunt(progress)) };
}

/** Seconds or runs per second: a whole number, but two digits below 1, so that a short or slow hunt does not show 0. */
export const formatPace = (value: number): number => (value < 1 ? Number(value.toPrecision(2)) : Math.round(value));

function describeHunt({ runs, runsPerSecond, states, failures, shrinking = 0 }: TickedHunt): string {
  const broken = Object.entries(failures).map(([property, count]) => `${property} ×${count}`);
  return [
    `${formatCount(runs)} runs`,
    `${formatPace(runsPerSecond)}/s`,
    ...(states === undefined ? [] : [`${formatCount(states)} states`]),
    ...(broken.length === 0 ? ['nothing found'] : broken),
    ...(shrinking === 0 ? [] : [`shrinking ${shrinking}`]),
  ].join(' · ');
}
