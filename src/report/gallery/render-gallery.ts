/**
 * All comparisons on one page: a card for each, with its first chart and what it is about. One HTML file without scripts,
 * under a content security policy that forbids every request; the pages it links to lie beside it.
 */
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { chartData } from '../comparison/chart-data.ts';
import { usualPicture } from '../comparison/comparison-pictures.ts';
import { answerOf } from '../comparison/headline.ts';
import { countVariants } from '../comparison/messages.ts';
import { renderDocument } from '../html/document.ts';
import { type Html, html, trusted } from '../html/html.ts';
import { PAGE_STYLE } from '../html/page-style.ts';
import { drawPicture } from '../pictures/draw-picture.ts';

export function renderGallery(
  entries: readonly GalleryEntry[],
  version: string,
  scenes: readonly GalleryScene[] = [],
): Promise<string> {
  const failed = entries.filter(({ comparison, problem }) => comparison === undefined || problem !== '').length;
  return renderDocument({
    title: 'Comparisons',
    style: PAGE_STYLE + GALLERY_STYLE,
    content: html`<header><p class="eyebrow">fivenines ${version}</p>
${scenes.length > 0 ? html`<h1>Clusters to play with, and to compare</h1></header>${scenesToPlay(scenes)}<section><h2>Compare</h2>` : html`<h1>Comparisons</h1>`}
<p class="quiet">Which algorithm is better here, by how much, and is the difference real? Each page lets you choose
any metric, ranks the variants with significance tests, and cites the literature.</p>
${failed > 0 && html`<p class="verdict"><span class="bad">✗ ${failed} of ${entries.length} failed</span></p>`}${scenes.length === 0 && html`</header>`}
<ul class="gallery">
${entries.map(card)}
</ul>${scenes.length > 0 && html`</section>`}`,
    footer: `Written by fivenines ${version}.`,
  });
}

/** A scene of a playground that lies beside the gallery. */
export interface GalleryScene {
  readonly title: string;
  readonly description: string;
  /** An SVG that the program drew: the run at a glance. */
  readonly preview?: string;
  readonly href: string;
}

const scenesToPlay = (scenes: readonly GalleryScene[]): Html => html`<section class="scenes"><h2>Play</h2>
<p class="quiet">Real algorithms run on a virtual clock, one event at a time. Watch a run, step back, inject a fault, and compare
the outcomes.</p>
<ul class="gallery">${scenes.map(
  ({ title, description, preview, href }) =>
    html`<li>${preview !== undefined && html`<div class="preview" aria-hidden="true">${trusted(preview)}</div>`}<h2><a href="${href}">${title}</a></h2><p class="words">${description}</p></li>\n`,
)}</ul></section>`;

/** A picture of this width keeps the layout of a wide screen, and is scaled to its card. */
const THUMBNAIL_WIDTH = 560;

function card({ label, comparison, href, problem }: GalleryEntry): Html {
  const wrong =
    problem !== '' &&
    html`<p class="bad">✗ ${comparison === undefined ? 'failed' : 'not sound'}</p><pre>${problem}</pre>`;
  if (comparison === undefined) return html`<li id="${label}"><h2>${label}</h2>${wrong}</li>\n`;
  const { scenario, text, interrupted } = comparison;
  const { headline, caveat } = answerOf(comparison);
  const data = chartData(comparison);
  const picture = usualPicture(data, data.pictured);
  const [paragraph] = (text === '' ? scenario.description : text).trim().split(/\n\s*\n/);
  return html`<li id="${label}"><h2><a href="${href}">${scenario.name}</a></h2>
<p class="answer">${headline} ${caveat}</p>
<div class="thumbnail" role="img" aria-label="${picture.title}">${drawPicture(picture, THUMBNAIL_WIDTH)}</div>
<p class="words">${paragraph}</p>
${wrong}
<p class="counts">${countVariants(comparison)}${interrupted && ', interrupted'}</p></li>
`;
}

/** One comparison of the gallery: built, or why not. */
export interface GalleryEntry {
  /** Unique: the name of its file, without the end. */
  readonly label: string;
  /** undefined: the page could not be built. */
  readonly comparison: Comparison | undefined;
  /** The page's address, relative to the gallery. */
  readonly href: string;
  /** What is wrong with it, as the command said it; empty if nothing is. */
  readonly problem: string;
}

/** The style of the gallery, beside the style of every page. */
const GALLERY_STYLE = `
main { max-width: 72rem; }
.gallery { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr)); gap: 1.25rem; margin: 2.25rem 0 0; padding: 0; list-style: none; }
.gallery li { display: flex; flex-direction: column; background: var(--card); border: 1px solid var(--line); border-radius: 10px; padding: 1.15rem 1.15rem 1rem; min-width: 0; }
.gallery h2 { font-size: 1.0625rem; letter-spacing: -0.01em; margin: 0 0 0.5rem; }
.gallery h2 a { color: inherit; text-decoration: none; }
.gallery h2 a:hover { text-decoration: underline; text-underline-offset: 0.2em; }
.gallery a:focus-visible { outline: 2px solid var(--accent); outline-offset: 3px; border-radius: 3px; }
.gallery p { font-size: 0.875rem; line-height: 1.5; margin: 0.75rem 0 0; }
.gallery .answer { font-weight: 560; margin: 0 0 0.75rem; }
.gallery .thumbnail svg { display: block; max-width: 100%; height: auto; }
.gallery .words { display: -webkit-box; -webkit-line-clamp: 7; -webkit-box-orient: vertical; overflow: hidden; }
.gallery .counts { color: var(--quiet); font-size: 0.8125rem; margin-top: auto; padding-top: 0.75rem; }
.scenes { margin-top: 1.75rem; }
.scenes li { position: relative; }
.scenes li:hover { border-color: var(--accent); }
.scenes h2 a::after { content: ""; position: absolute; inset: 0; border-radius: 10px; }
.scenes .preview { background: var(--wash); border-radius: 6px; margin-bottom: 0.9rem; overflow: hidden; }
.scenes .preview svg { display: block; width: 100%; }
.scenes li .words { margin-top: 0; color: var(--quiet); }
.gallery pre { font-size: 0.75rem; max-height: 14rem; overflow: auto; }
`;
