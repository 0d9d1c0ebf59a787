/** Lines on standard error that may meet a progress line. */
import { isatty } from 'node:tty';

export const CLEAR_LINE = '\r\x1b[2K';

/** A whole line that replaces any progress line, which returns with its next update. For any thread. */
export const lineAside = (text: string): string => `${isatty(2) ? CLEAR_LINE : ''}${text}\n`;

/** A line on standard error that replaces any progress line, which returns with its next update. */
export const sayAside = (text: string): void => void process.stderr.write(lineAside(text));

/** What kind of reader there is on the other end of a stream. */
export const colorWanted = (stream: NodeJS.WriteStream): boolean =>
  stream.isTTY === true && !process.env.NO_COLOR && process.env.TERM !== 'dumb';
