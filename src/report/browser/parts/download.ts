/** Offers files for download. They are made in the page, without a request. */
import { csvField } from '../../../core/sanitize-text.ts';
import type { CellValue } from '../../chart.ts';
import { titledDrawing } from '../../pictures/titled-drawing.ts';
import { button } from './dom.ts';

export function download(name: string, type: string, content: string | Blob): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content], { type }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}

/** `name` has no extension. */
export function downloadCsv(name: string, columns: readonly string[], rows: readonly (readonly CellValue[])[]): void {
  const lines = [columns, ...rows].map((row) => `${row.map(csvField).join(',')}\r\n`);
  download(`${name}.csv`, 'text/csv', lines.join(''));
}

/** At twice the size, as the exported PNG files are. */
export async function svgToPng(svg: string): Promise<Blob> {
  const image = new Image();
  // The content security policy allows no other source of images.
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
  await image.decode();
  const canvas = new OffscreenCanvas(2 * image.width, 2 * image.height);
  canvas.getContext('2d')!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}

/** The buttons that save a drawing under its title. `name` has no extension. */
export function imageButtons(name: string, title: string, draw: () => string | Promise<string>): HTMLButtonElement[] {
  const svg = async (): Promise<string> => titledDrawing(title, await draw());
  return [
    button('SVG', async () => download(`${name}.svg`, 'image/svg+xml', await svg())),
    button('PNG', async () => download(`${name}.png`, 'image/png', await svgToPng(await svg()))),
  ];
}
