/** A drawing that leaves its page needs what the page gave it: a title, a margin and a background. */
import { html, trusted } from '../html/html.ts';
import { FONT } from '../theme.ts';
import { BOLDER, bold, LINE, moved, SIZE, text, wrapText } from './svg-text.ts';

/** In pixels. */
const MARGIN = 20;

export function sizeOfSvg(svg: string): { width: number; height: number } {
  const [, width, height] = /viewBox="0 0 ([\d.]+) ([\d.]+)"/.exec(svg) ?? [];
  return { width: Number(width), height: Number(height) };
}

export function titledDrawing(title: string, svg: string): string {
  const inner = sizeOfSvg(svg);
  const lines = wrapText(title, inner.width / BOLDER, SIZE.large);
  const top = MARGIN + LINE * lines.length + 10;
  const width = inner.width + 2 * MARGIN;
  const height = top + inner.height + MARGIN;
  return html`<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="${FONT}, system-ui, sans-serif" font-size="${SIZE.large}" color="#000"><rect width="100%" height="100%" fill="#fff"/>${bold(text(lines, MARGIN, MARGIN + 12))}${moved(MARGIN, top, trusted(svg))}</svg>`
    .html;
}
