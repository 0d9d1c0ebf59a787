/** The pictures on the page of a comparison. They need no script. */
import { type Html, html, type Part } from '../html/html.ts';
import { drawPicture, PICTURE_WIDTHS } from '../pictures/draw-picture.ts';
import type { Picture } from '../pictures/picture.ts';
import type { ComparisonPictures } from './comparison-pictures.ts';

/** A section that opens on request. */
export const foldedSection = (title: string, content: Part, isOpen = false): Html =>
  html`<section class="folded"><details${isOpen && html` open`}><summary><h2>${title}</h2></summary>${content}</details></section>`;

/** `formats`: the endings of its files in charts/. */
export const pictureFigure = (picture: Picture, formats: readonly string[] = []): Html =>
  html`<figure id="picture-${picture.name}"><h3>${picture.title}</h3>
<div class="plot static" role="img" aria-label="${picture.title}">${Object.values(PICTURE_WIDTHS).map((width) => drawPicture(picture, width))}</div>
<figcaption>${picture.caption}</figcaption>
<div class="tools">${formats.map((format) => html`<a href="charts/${picture.name}.${format}" download>${format.toUpperCase()}</a>`)}</div></figure>`;

/** The picture of the answer with its `menus`, and the one that follows it. */
export const openPictures = ({ first, second }: ComparisonPictures, formats?: readonly string[], menus?: Html): Html =>
  html`<section class="first" id="first"><h2>Result</h2>${pictureFigure(first, formats)}${menus}</section>
${second && html`<section class="why"><h2>${second.title}</h2>${pictureFigure(second, formats)}</section>`}`;

export function foldedPictures({ first, second, all }: ComparisonPictures, formats?: readonly string[]): Html | false {
  const others = all.filter(({ name }) => name !== first.name && name !== second?.name);
  const figures = others.map((picture) => pictureFigure(picture, formats));
  return others.length > 0 && foldedSection('More pictures', figures);
}
