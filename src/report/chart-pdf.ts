/** A chart as vector PDF with embedded fonts, at the exact width of one or two columns of a paper. The libraries load on first use. */
import type { Chart } from './chart.ts';
import { drawSpecFile } from './chart-formats.ts';

/** In points: 3.33 and 7 inches, as in the two-column templates of ACM and USENIX. */
export const COLUMN_WIDTHS = { '1col': 240, '2col': 504 } as const;

/** Labels of 11 pixels become 8 points. */
const POINTS_PER_PIXEL = 8 / 11;

export interface PdfOptions {
  /** In points. */
  readonly width: number;
  /** The paths of TTF files: regular and semibold. */
  readonly fontFiles: readonly string[];
}

interface TextItem {
  readonly fontSize?: number;
  readonly fontWeight?: number | string;
}

const isBold = ({ fontWeight }: TextItem): boolean => fontWeight === 'bold' || Number(fontWeight) >= 600;

/** The converter knows no `currentColor` and no weight but `bold`, and refuses the gap of length 0 that makes a line solid. */
const convertible = (svg: string): string =>
  svg
    .replaceAll('="currentColor"', '="#000"')
    .replace(/ font-weight="[6-9]00"/g, ' font-weight="bold"')
    .replace(/ stroke-dasharray="[\d.]+,0"/g, '');

export interface DrawnPdf {
  /** The same chart gives the same bytes. */
  readonly bytes: Uint8Array;
  /** The characters of the chart that the font lacks. They are drawn as boxes. */
  readonly missing: string;
}

export async function chartToPdf(chart: Chart, { width, fontFiles }: PdfOptions): Promise<DrawnPdf> {
  const [{ default: PdfDocument }, { default: drawSvg }] = await Promise.all([
    import('pdfkit'),
    import('svg-to-pdfkit'),
  ]);
  const [regular, bold] = fontFiles;
  const info = { Title: chart.title, Subject: chart.caption, Creator: 'fivenines', CreationDate: new Date(0) };
  const document = new PdfDocument({ autoFirstPage: false, font: regular, pdfVersion: '1.4', info });
  const textWidth = (item: TextItem, text: string): number =>
    document
      .font(isBold(item) ? bold : regular)
      .fontSize(item.fontSize ?? 11)
      .widthOfString(text);
  const pixels = width / POINTS_PER_PIXEL;
  const drawn = await drawSpecFile(chart.atWidth?.(pixels) ?? chart, { width: pixels, textWidth });
  // A chart whose labels leave no room for its plot stays wider than asked, and is scaled down.
  const scale = width / Math.max(pixels, drawn.width);
  document.addPage({ size: [width, Math.ceil(drawn.height * scale)], margin: 0 });
  document.translate((width - drawn.width * scale) / 2, 0).scale(scale);
  drawSvg(document, convertible(drawn.svg), 0, 0, {
    width: drawn.width,
    height: drawn.height,
    assumePt: true,
    fontCallback: (_family, isBoldText) => (isBoldText ? bold : regular),
  });
  // PDFKit has no public way to ask a font for a glyph.
  const { font } = (document as unknown as { _font: { font: { hasGlyphForCodePoint(point: number): boolean } } })._font;
  const missing = [...new Set(drawn.svg)].filter(
    (each) => each > '~' && !font.hasGlyphForCodePoint(each.codePointAt(0) ?? 0),
  );
  document.end();
  const parts: Uint8Array<ArrayBuffer>[] = [];
  for await (const part of document) parts.push(part as Uint8Array<ArrayBuffer>);
  return { bytes: new Uint8Array(await new Blob(parts).arrayBuffer()), missing: missing.join('') };
}
