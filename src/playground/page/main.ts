/** The playground: draws the show, passes on time and keys, and opens what the address says. */
import { html, nothing, render, type TemplateResult } from 'lit-html';
import { EMBEDDED_DATA_ID, type EmbeddedData } from '../embedded-data.ts';
import type { Frame } from '../frame-at.ts';
import { addressOf, readAddress } from './address.ts';
import { type Branch, titleOf } from './branch.ts';
import { forgetKinds, learnKinds } from './colours.ts';
import { controls, keyList, onShowKey, settings } from './controls.ts';
import { describe, differingFrom } from './describe-view.ts';
import { drawCluster } from './draw-cluster.ts';
import { drawTime, timeSlider } from './draw-time.ts';
import { drawViolationProbability } from './draw-violation-probability.ts';
import { formatCount } from './format-time.ts';
import { chosen } from './interfere.ts';
import { legend } from './legend.ts';
import { machineList } from './machine-list.ts';
import { branchList, scenario } from './scenario-text.ts';
import { Show, type StartAt } from './show.ts';
import { tracePanel } from './trace-panel.ts';

const { engine, scenes, start, version } = JSON.parse(
  document.getElementById(EMBEDDED_DATA_ID)!.textContent!,
) as EmbeddedData;
const gzipped = new Blob([Uint8Array.from(atob(engine), (byte) => byte.charCodeAt(0))]);
const code = await new Response(gzipped.stream().pipeThrough(new DecompressionStream('gzip'))).blob();
const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));
const root = document.getElementById('play')!;
root.replaceChildren();
const still = matchMedia('(prefers-reduced-motion: reduce)').matches;

let scene: number | undefined;
let draft: string | undefined;
let zoom = 1;
let panel: 'story' | 'scenario' = 'story';
let due = false;
let drawn = performance.now();
/** What is read out: the picture in words, when it stands still. */
let said = '';
let address = '';
/** The line of the story that was scrolled to. */
let inSight: HTMLElement | undefined;
/** The text whose last action was scrolled to. */
let inView: string | undefined;

const show = new Show(url, still, redraw);

function redraw(): void {
  if (due) return;
  due = true;
  requestAnimationFrame(frame);
}

function frame(now: number): void {
  due = false;
  // A page that was hidden goes on where it was.
  show.tick(Math.min((now - drawn) / 1000, 0.1));
  drawn = now;
  render(page(), root);
  keepPresentInView();
  keepActionInView();
  if (show.playing) redraw();
  else settle();
}

const zoomBy = (factor: number): void => {
  zoom = Math.min(Math.max(zoom * factor, 1), 1e6);
  redraw();
};

function page(): TemplateResult {
  const { current } = show;
  if (current === undefined)
    return scene === undefined
      ? menu()
      : html`<p class="quiet">Opening …</p>${show.problems.map(({ line, message }) => html`<p class="bad">line ${line}: ${message}</p>`)}`;
  const frame = show.frame();
  const { title, description, seed, layout } = current.opened;
  const segment = current.segmentOf(show.moment.event);
  if (segment !== undefined) learnKinds(segment);
  return html`<header><p class="eyebrow">fivenines ${version} ${scenes.length > 1 ? html`· <a href="#" @click=${leave}>all scenes</a>` : nothing}</p>
  <h1>${title}</h1><p class="about">${description}</p></header>
  <p class="bad notice" role="alert">${show.notice}</p>
  <div class="stage">
    <div class="left">
      ${pictures(current, frame)}
      ${segment === undefined ? html`<p class="legend"></p>` : legend(segment)}
      ${controls(show)}
      ${timeSlider(show, zoom)}
      ${show.beside().map((branch) => drawTime(show, branch, zoom))}
      ${drawViolationProbability(show, zoom)}
      ${settings(show, zoom, zoomBy)}
      ${branchList(show)}
      <p class="quiet moment">seed ${seed} <button @click=${() => show.otherSeed()}>another</button>, event ${formatCount(show.moment.event)}, fingerprint <code id="fingerprint">${show.fingerprint()}</code>${layout.unseen > 0 ? html`; ${formatCount(layout.unseen)} more machines are not shown` : nothing}</p>
      ${keyList()}
    </div>
    <div class="right">${frame === undefined ? nothing : html`${machineList(show, frame)}${chosen(show, frame)}`}${panels()}</div>
  </div>
  <p class="aloud" role="status">${said}</p>`;
}

/** The picture, and beside it the other branch at the same time, with what is not the same there marked in both. */
function pictures(current: Branch, frame: Frame | undefined): TemplateResult {
  const { layout } = current.opened;
  const other = show.against();
  const beside = other && show.frameOf(other);
  const label = frame === undefined || show.playing ? 'The cluster' : describe(current, frame);
  if (other === undefined || beside === undefined || frame === undefined)
    return html`<div class="picture">${drawCluster({ layout, frame, label, hands: show })}</div>`;
  const [marked, markedThere] = [
    differingFrom(current, frame, other, beside),
    differingFrom(other, beside, current, frame),
  ];
  return html`<div class="picture two">
    <figure>${drawCluster({ layout, frame, label, hands: show, marked })}<figcaption><b>${titleOf(current)}</b></figcaption></figure>
    <figure class="other" @click=${() => show.turnTo(other)}>${drawCluster({ layout: other.opened.layout, frame: beside, label: 'The other branch', marked: markedThere })}
      <figcaption><button>${titleOf(other)}</button></figcaption></figure></div>`;
}

/** What happens, or the text that makes it happen. */
function panels(): TemplateResult {
  const tab = (one: typeof panel, label: string): TemplateResult => {
    const open = (): void => {
      panel = one;
      inView = undefined;
      redraw();
    };
    return html`<button role="tab" id="tab-${one}" aria-controls="panel" aria-selected=${panel === one} @click=${open}>${label}</button>`;
  };
  const edit = (text: string | undefined): void => {
    draft = text;
    redraw();
  };
  return html`<section class="panels"><div class="tabs" role="tablist">${tab('story', 'What happens')}${tab('scenario', 'Its scenario')}</div>
    <div id="panel" role="tabpanel" aria-labelledby="tab-${panel}">${panel === 'story' ? tracePanel(show) : scenario(show, draft, edit)}</div></section>`;
}

function menu(): TemplateResult {
  return html`<header><p class="eyebrow">fivenines ${version}</p><h1>A cluster to play with</h1>
  <p class="about">Real algorithms run on a virtual clock in this page. Watch a run, step back, inject a fault, and compare the outcomes.</p></header>
  <ul class="scenes">${scenes.map(
    ({ title, description, preview }, i) =>
      html`<li>${preview === undefined ? nothing : html`<img alt="" src="data:image/svg+xml,${encodeURIComponent(preview)}">`}<h2><a href="#scene=${i}">${title}</a></h2><p>${description}</p></li>`,
  )}</ul>`;
}

function leave(event: Event): void {
  event.preventDefault();
  show.close();
  scene = undefined;
  history.pushState(null, '', '#');
  redraw();
}

async function open(index: number, script = scenes[index], at: StartAt = {}): Promise<void> {
  if (scene !== index) forgetKinds();
  scene = index;
  draft = undefined;
  zoom = 1;
  document.title = scenes[index].title;
  redraw();
  await show.open(script, at);
}

async function followAddress(): Promise<void> {
  if (location.hash === address && show.current !== undefined) return;
  const wanted = await readAddress(location.hash, scenes);
  if (wanted !== undefined)
    await open(wanted.scene, { ...scenes[wanted.scene], ...wanted.script }, { ...start, ...wanted.at });
  else if (scenes.length === 1) await open(0, scenes[0], start);
  else {
    scene = undefined;
    show.close();
    redraw();
  }
}

/** Once nothing moves, the address is that of the moment, and the picture is read out. */
async function settle(): Promise<void> {
  const frame = show.current && show.frame();
  if (frame === undefined || scene === undefined) return;
  document.documentElement.dataset.ready ??= 'yes';
  show.inspect();
  const words = describe(show.current!, frame);
  if (words !== said) {
    said = words;
    redraw();
  }
  const next = await addressOf(show, scenes, scene);
  if (next === address || show.playing || scene === undefined) return;
  address = next;
  history.replaceState(null, '', next);
}

/** Once for every text: what was done last is to be seen. */
function keepActionInView(): void {
  const area = root.querySelector<HTMLTextAreaElement>('.scenario textarea');
  const mark = root.querySelector('.marks rect:last-child');
  const text = show.current?.script.text;
  if (!area || !mark || text === inView) return;
  inView = text;
  area.scrollTop = Number(mark.getAttribute('y')) - area.clientHeight / 2;
}

/** Within its own list: the page stays where it is. */
function keepPresentInView(): void {
  const present = root.querySelector<HTMLElement>('.lines .present');
  const list = present?.parentElement;
  // Asking for places has the browser lay out the page, which takes longer than drawing it.
  if (!present || !list || present === inSight) return;
  inSight = present;
  const top = present.offsetTop;
  if (top < list.scrollTop || top + present.offsetHeight > list.scrollTop + list.clientHeight)
    list.scrollTop = top - list.clientHeight / 3;
}

addEventListener('hashchange', followAddress);
addEventListener('keydown', (event) => {
  const at = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey || show.current === undefined) return;
  if (at.matches('textarea, input') || (event.key === ' ' && at.matches('button, a, [role=button]'))) return;
  if (onShowKey(show, event, zoomBy)) event.preventDefault();
});
followAddress();
