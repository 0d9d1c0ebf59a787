/** Text in a drawing. No font is at hand to measure it, so its width is estimated for a wide one. */
import { holdNumbers, releaseNumbers } from '../format.ts';
import { type Html, html } from '../html/html.ts';

/** The height of a line of text, in pixels. */
export const LINE = 16;
/** The usual size of text, and that of names and values in tables. */
export const SIZE = { small: 12, large: 14 };
/** How much wider bold text is. */
export const BOLDER = 1.13;

/** A part of a drawing that begins at the top left. */
export interface DrawnPart {
  readonly content: Html;
  readonly height: number;
}

export const rounded = (pixels: number): number => Math.round(10 * pixels) / 10;

/** As shares of the size. */
function letterWidth(letter: string): number {
  if (/[ijlftr.,:;'’·|!()/\s-]/.test(letter)) return 0.36;
  if (/[mwMW%—…≥]/.test(letter)) return 0.92;
  return letter >= '\u2e80' ? 1.05 : /[A-Z]/.test(letter) ? 0.68 : 0.62;
}

export const textWidth = (text: string, size = SIZE.small): number =>
  size * [...text].reduce((sum, letter) => sum + letterWidth(letter), 0);

export const widest = (texts: readonly string[], size = SIZE.small): number =>
  texts.reduce((most, each) => Math.max(most, textWidth(each, size)), 0);

/** Breaks a text into lines that fit, at spaces and hyphens if it can. */
export function wrapText(whole: string, pixels: number, size = SIZE.small): string[] {
  const fits = (line: string): boolean => textWidth(line.trimEnd(), size) <= Math.max(pixels, 2 * size);
  const words = holdNumbers(whole).match(/[^ -]*[ -]+|[^ -]+/g) ?? [];
  const lines: string[] = [];
  for (const piece of words.flatMap((word) => (fits(word) ? word : [...word]))) {
    if (lines.length > 0 && fits(lines[lines.length - 1] + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece);
  }
  return lines.map((line) => releaseNumbers(line).trim());
}

/** `y` is the baseline of the first line. */
export const text = (lines: string | readonly string[], x: number, y: number, anchor = 'start'): Html[] =>
  [lines]
    .flat()
    .map(
      (line, i) =>
        html`<text x="${rounded(x)}" y="${rounded(y + LINE * i)}"${anchor !== 'start' && html` text-anchor="${anchor}"`}>${line}</text>`,
    );

export const bold = (content: Html | readonly Html[]): Html => html`<g font-weight="600">${content}</g>`;
export const quiet = (content: Html | readonly Html[]): Html => html`<g fill-opacity="0.72">${content}</g>`;
export const moved = (x: number, y: number, content: Html | readonly Html[]): Html =>
  html`<g transform="translate(${rounded(x)} ${rounded(y)})">${content}</g>`;
