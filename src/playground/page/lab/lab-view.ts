/** A lab on the page: the prediction, then the answer with its picture, the animation, the controls and the editor, the explanation and the values. */

import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { live } from 'lit-html/directives/live.js';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import { svgToPng } from '../../../report/browser/parts/download.ts';
import { chartToCsv } from '../../../report/chart.ts';
import { holdNumbers } from '../../../report/format.ts';
import { drawPicture, PICTURE_WIDTHS } from '../../../report/pictures/draw-picture.ts';
import { captionOfPicture, type Picture, rowsOfPicture } from '../../../report/pictures/picture.ts';
import { titledDrawing } from '../../../report/pictures/titled-drawing.ts';
import type { LabPrediction } from '../../../scenario/compare-spec.ts';
import type { LabResults } from '../../lab/lab-results.ts';
import { SKIPPED } from '../../lab/lab-state.ts';
import { SIDE_GAP, SIDE_WIDTH } from '../../lab/lab-style.ts';
import { ignoreClosed } from '../engine-client.ts';
import type { LabAnimation } from './animation.ts';
import { download } from './download.ts';
import { labControls, labSettings } from './lab-controls.ts';
import type { LabSession } from './lab-session.ts';
import type { Workbench } from './workbench.ts';
import { ownFileName, workbenchView } from './workbench-view.ts';

/** Opens the text of a scenario in the playground. */
type Play = (text: string) => void;

const fileName = ({ scene }: LabSession): string =>
  `lab-${scene.name.replace(/\.\w+$/, '').replace(/[^\w-]+/g, '-')}.yaml`;

function command(lab: LabSession, bench: Workbench): TemplateResult {
  const hasOwn = lab.plan?.kind === 'runs' && lab.plan.own !== undefined;
  const code = hasOwn
    ? html` and ${download('the code that ran', ownFileName(lab), () => bench.ranCode ?? '')}`
    : nothing;
  return html`<p>${download('Download the YAML', fileName(lab), () => bench.comparedText())} with these settings${code}, and run:</p><pre>npx fivenines compare ${fileName(lab)}${hasOwn ? ` --plugin ${ownFileName(lab)}` : ''}</pre>`;
}

function prediction(lab: LabSession, { question, choices, answer }: LabPrediction): TemplateResult {
  const { guess } = lab.state;
  const choose = (choice: number) => (): void => {
    // The button disappears, and the keyboard continues from here.
    document.querySelector<HTMLElement>('.prediction')?.focus();
    lab.update({ guess: choice });
  };
  const own = choices[guess ?? SKIPPED];
  const verdict = own === undefined ? '' : own === answer ? 'You predicted that.' : `You predicted: ${own}.`;
  const body =
    guess === undefined
      ? html`<h2>Predict first</h2><p>${question}</p><div class="choices">${choices.map((text, i) => html`<button class="action" @click=${choose(i)}>${text}</button>`)}<button @click=${choose(SKIPPED)}>Skip</button></div>`
      : html`<p>${question} With the initial settings: <b>${answer}.</b> ${verdict}</p>`;
  return html`<div class="prediction" tabindex="-1">${body}</div>`;
}

/** `menu` stands above the picture. */
function figure(
  lab: LabSession,
  picture: Picture,
  width: number,
  open: (variant: number) => void,
  menu?: TemplateResult,
): TemplateResult {
  const click = (event: Event): void => {
    const variant = (event.target as Element).closest('[data-variant]')?.getAttribute('data-variant');
    if (variant) open(Number(variant));
  };
  const svg = (): string => titledDrawing(picture.title, drawPicture(picture, PICTURE_WIDTHS.wide).html);
  const csv = (): string => {
    const rows = rowsOfPicture(picture);
    return chartToCsv({ columns: Object.keys(rows[0]), rows });
  };
  return html`<figure class=${menu ? 'mechanism' : 'first'}>${menu ?? nothing}
    <div class="plot" role="img" aria-label=${picture.title} @click=${click}>${guard([picture, width], () => unsafeHTML(drawPicture(picture, width).html))}</div>
    <figcaption>${captionOfPicture(picture)}</figcaption>
    <div class="tools">${download('Picture (SVG)', `${picture.name}.svg`, svg, lab.isBusy)}
    ${download('Picture (PNG)', `${picture.name}.png`, () => svgToPng(svg()), lab.isBusy)}
    ${download('Its data (CSV)', `${picture.name}.csv`, csv, lab.isBusy)}</div></figure>`;
}

/** The picture of the mechanism, with a menu of the others. It is folded if the experiment calls for none. */
function furtherPictures(
  lab: LabSession,
  { pictures, hasMechanism }: LabResults,
  width: number,
  open: (variant: number) => void,
): TemplateResult | typeof nothing {
  if (pictures.length === 0) return nothing;
  const chosen = pictures.find(({ name }) => name === lab.state.picture);
  const picture = chosen ?? pictures[0];
  const choose = (event: Event): void => lab.update({ picture: (event.target as HTMLSelectElement).value });
  const menu = html`<select aria-label="Picture" @change=${choose}>${pictures.map(({ name, title }) => html`<option value=${name} .selected=${live(name === picture.name)}>${title}</option>`)}</select>`;
  const drawn = figure(lab, picture, width, open, menu);
  return hasMechanism
    ? drawn
    : html`<details ?open=${chosen !== undefined}><summary>More pictures</summary>${drawn}</details>`;
}

const findings = ({ answer: { caveat, details } }: LabResults): TemplateResult =>
  html`<p class="details">${holdNumbers(details.join(' '))}</p>${caveat === '' ? nothing : html`<p class="catch">${holdNumbers(caveat)}</p>`}`;

const values = (lab: LabSession, { metrics, rows }: LabResults, open: (variant: number) => void): TemplateResult =>
  html`<div class="scroll"><table><thead><tr><th scope="col">Watch a run of</th>${metrics.map((title) => html`<th scope="col" class="number">${title}</th>`)}</tr></thead>
    <tbody>${rows.map(({ name, cells }, variant) => html`<tr><td>${lab.isOwn(variant) ? name : html`<button @click=${() => open(variant)}>${name}</button>`}</td>${cells.map(([mean, margin]) => html`<td class="number">${mean} <small>${margin}</small></td>`)}</tr>`)}</tbody></table></div>`;

function status({ plan, isBusy, shownRuns, results }: LabSession): string {
  if (isBusy)
    return plan?.kind === 'runs' && shownRuns > 0
      ? `Simulating: ${shownRuns} of ${plan.keys.length * plan.seeds.length} runs …`
      : 'Simulating …';
  if (plan?.kind === 'invalid') return `These settings cannot be run: ${plan.problems.join('; ')}.`;
  return plan?.kind === 'command' ? plan.reason : holdNumbers(results?.answer.headline ?? '');
}

/** What the page has of an open lab. */
export interface OpenLab {
  readonly session: LabSession;
  readonly bench: Workbench;
  readonly animation: LabAnimation;
}

/** Says which scenario the results belong to, if it is not the one that the page came with. */
function editNotice({ session, bench }: OpenLab): TemplateResult | typeof nothing {
  if (!bench.draft('scenario').isEdited) return nothing;
  const text = bench.scenarioProblems.some(({ isWarning }) => !isWarning)
    ? `Your scenario has errors. These are the results of ${session.scene.text === bench.original.text ? 'the original' : 'its last valid version'}.`
    : 'You have changed the scenario.';
  return html`<p class="edited">${text} <button @click=${() => bench.restore('scenario')}>Restore the original</button></p>`;
}

function explanation({ session: { spec, scene }, bench: { original } }: OpenLab): TemplateResult | typeof nothing {
  if (spec.text === '') return nothing;
  const isOutdated = scene.text !== original.text && spec.text === original.lab?.text;
  const paragraphs = spec.text.split(/\n\s*\n/).map((text) => html`<p>${text}</p>`);
  return html`<h2>${isOutdated ? 'Why, in the original scenario' : 'Why'}</h2>${paragraphs}`;
}

/** `width`: that of the picture's column, in pixels. */
function outcome(whole: OpenLab, width: number, play: Play): TemplateResult {
  const { session: lab, bench, animation } = whole;
  const { plan } = lab;
  const isBusy = lab.isBusy || bench.isPending;
  const results = plan?.kind === 'runs' ? lab.results : undefined;
  const warnings = plan?.kind === 'runs' && results && !isBusy ? [...results.warnings, ...plan.warnings] : [];
  const open = (variant: number): void => {
    if (lab.shownRuns > 0 && !lab.isOwn(variant)) lab.text(variant).then(play, ignoreClosed);
  };
  if (results) animation.follow();
  return html`<div class="lab ${lab.shownRuns === 0 || bench.isPending ? 'stale' : ''} ${bench.isOpen ? 'with-editor' : ''}" data-busy=${isBusy}>
    <div class="lab-picture">${editNotice(whole)}<p class="answer" role="status">${bench.isPending ? 'Reading your change …' : status(lab)}</p>
      ${results && !isBusy ? findings(results) : html`<p class="details"></p>`}
      ${results ? figure(lab, results.first, width, open) : nothing}${plan?.kind === 'command' ? command(lab, bench) : nothing}</div>
    <div class="lab-motion">${results ? animation.element : nothing}</div>
    <div class="lab-side">${labControls(lab)}${workbenchView(lab, bench)}</div>
    <div class="lab-text">${explanation(whole)}
      ${results ? furtherPictures(lab, results, width, open) : nothing}
      ${warnings.map((text) => html`<p class="warning">${text}</p>`)}${results ? html`${values(lab, results, open)}<div class="tools">${download('All metrics (CSV)', 'means.csv', () => lab.means(), lab.isBusy)}</div>` : nothing}
      ${results ? html`<details><summary>The statistics</summary><p>The table gives each mean with its 95 % interval.</p>${results.statistics.map((text) => html`<p>${text}</p>`)}</details><h2>On the command line</h2>${command(lab, bench)}` : nothing}</div></div>`;
}

/** The part of a lab that another page shows in a frame. It asks for no prediction, so that it runs without a click. */
export function labExcerpt({ session: lab, animation }: OpenLab): TemplateResult {
  if (lab.results) animation.follow();
  return html`<div class="lab excerpt" data-busy=${lab.isBusy}><h1>${lab.scene.title}</h1>
    <p class="answer" role="status">${status(lab)}</p>${animation.element}${labSettings(lab)}</div>`;
}

export function labView(whole: OpenLab, pageWidth: number, play: Play): TemplateResult {
  const { session: lab, bench } = whole;
  // The answer was claimed for the original scenario.
  const isOutdated =
    lab.scene.text !== bench.original.text &&
    lab.spec.prediction?.question === bench.original.lab?.prediction?.question;
  const asked = isOutdated ? undefined : lab.spec.prediction;
  // As in `LAB_STYLE`: on a wide screen, the controls stand beside the picture.
  const side = bench.isOpen ? SIDE_WIDTH.withEditor : SIDE_WIDTH.plain;
  const width = matchMedia('(min-width: 60rem)').matches ? pageWidth - side - SIDE_GAP : pageWidth;
  return html`${asked ? prediction(lab, asked) : nothing}${asked && lab.state.guess === undefined ? nothing : outcome(whole, width, play)}`;
}
