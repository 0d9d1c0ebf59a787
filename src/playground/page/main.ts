/** The playground: draws the show, passes on time and keys, and opens what the address says. */

import { html, nothing, render, type TemplateResult } from 'lit-html';
import { EMBEDDED_DATA_ID, type EmbeddedData, opensAsLab } from '../embedded-data.ts';
import type { TraceSegment } from '../engine/trace-segment.ts';
import type { Frame } from '../frame-at.ts';
import { carryState } from '../lab/carry-state.ts';
import { writeEditedState } from '../lab/edited-link.ts';
import { readLabLink, writeLabLink } from '../lab/lab-link.ts';
import { type Address, readAddress, writeAddress } from './address.ts';
import { type Branch, titleOf } from './branch.ts';
import { forgetKinds, learnKinds } from './colours.ts';
import { controls, keyList, onShowKey, settings } from './controls.ts';
import { describe, differingFrom } from './describe-view.ts';
import { labDraft, versionStore } from './drafts/page-drafts.ts';
import { drawCluster } from './draw-cluster.ts';
import { drawTime, timeSlider } from './draw-time.ts';
import { drawViolationProbability } from './draw-violation-probability.ts';
import { ignoreClosed } from './engine-client.ts';
import { otherSeed } from './fork.ts';
import { formatCount } from './format-time.ts';
import { Guide } from './guide.ts';
import { chosen } from './interfere.ts';
import { LabAnimation } from './lab/animation.ts';
import { LabSession } from './lab/lab-session.ts';
import { labExcerpt, labView, type OpenLab } from './lab/lab-view.ts';
import { Workbench } from './lab/workbench.ts';
import { kindsIn, legend } from './legend.ts';
import { lessonLink, onLessonKey } from './lesson-card.ts';
import { lessonView } from './lesson-view.ts';
import { machineList } from './machine-list.ts';
import { isMenuAnchor, menu } from './menu.ts';
import { RuleLabSession } from './rule-lab/rule-lab-session.ts';
import { ruleLabView } from './rule-lab/rule-lab-view.ts';
import { branchList, scenario } from './scenario-text.ts';
import { type Selection, Show } from './show.ts';
import { onSingleClick } from './single-click.ts';
import { tracePanel } from './trace-panel.ts';
import { scriptUrl, unpackScript } from './unpack-script.ts';

const data = JSON.parse(document.getElementById(EMBEDDED_DATA_ID)!.textContent!) as EmbeddedData;
const { engine, editor, ruleLabs, scenes, start, version, isExcerpt = false } = data;
const protocolLabs = ruleLabs?.labs ?? [];
const hasMenu = scenes.length + protocolLabs.length > 1;
const engineCode = engine === undefined ? new Blob() : await unpackScript(engine);
const url = scriptUrl(engineCode);
const root = document.getElementById('play')!;
root.replaceChildren();
const still = matchMedia('(prefers-reduced-motion: reduce)').matches;

let scene: number | undefined;
/** Absent unless the scene has a lesson. */
let guide: Guide | undefined;
/** Present while the scene is shown as a lab. */
let lab: OpenLab | undefined;
/** Present while a protocol lab is shown. */
let ruleLab: RuleLabSession | undefined;
/** For the view that opens next. */
let nextNotice = '';
/** While an address is being opened, the page must not write its own. */
let isOpening = false;
/** The selection for which the picture was scrolled into view. */
let revealed: Selection | undefined;
/** The step of the lesson, and whether it was answered, for which the page was scrolled. */
let scrolledStep = '';
let zoom = 1;
let panel: 'story' | 'scenario' = 'story';
let due = false;
let drawn = performance.now();
/** What is read out: the picture in words, when it stands still. */
let said = '';
let address = '';
/** Reading and writing an address take time, in which the reader may go elsewhere. Only the latest of them takes effect. */
let addressTurn = 0;
/** The trace line that was last scrolled to. */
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
  keepSelectionInView();
  keepStepInView();
  if (show.playing) redraw();
  else settle();
}

const zoomBy = (factor: number): void => {
  zoom = Math.min(Math.max(zoom * factor, 1), 1e6);
  redraw();
};

const notice = (): TemplateResult => html`<p class="bad notice" role="alert">${show.notice}</p>`;

/** At the end of a lab's address, it leads on to the run of that lab. A link that is opened in a new tab needs it. */
const WATCH = '&watch';

function header(title: string, below: unknown): TemplateResult {
  const other = lab
    ? html`· <a href=${(address || `#lab=${scene}`) + WATCH} @click=${watchLab}>watch one run</a>`
    : html`· <a href=${labOfRun() ?? `#lab=${scene}`} @click=${carryEdit}>compare its variants</a>`;
  return html`<header><p class="eyebrow">fivenines ${version} ${hasMenu ? html`· <a href="#" @click=${leave}>all scenes</a>` : nothing}
    ${scene !== undefined && scenes[scene].lab ? other : nothing}</p><h1>${title}</h1>${below}</header>`;
}

/** The address of the lab from which the shown run was opened. The browser keeps it through a reload, Back and Forward. */
const labOfRun = (): string | undefined => history.state?.lab;

async function watchLab(event?: MouseEvent): Promise<void> {
  // The browser opens the link in a new tab or window.
  if (event?.ctrlKey || event?.metaKey || event?.shiftKey) return;
  event?.preventDefault();
  const { bench } = lab!;
  const text = await bench.controlledText().catch(ignoreClosed);
  if (text === undefined) return;
  if (bench.scenarioProblems.some(({ isWarning }) => !isWarning))
    nextNotice = 'Your scenario has errors, so this is a run of its last valid version. The lab still has your text.';
  await playFromLab(text, undefined);
}

/** What the student has changed in a run becomes the scenario of the lab, if it still has a comparison. */
function carryEdit(): void {
  if (show.current === undefined || scene === undefined) return;
  const inRun = show.draft();
  const { text } = inRun;
  if (text === (labOfRun() === undefined ? scenes[scene] : show.branches[0].script).text) return;
  if (!/^compare\s*:/m.test(text)) {
    nextNotice = 'The run that you changed has no `compare`, so the lab does not have those changes.';
    return;
  }
  const draft = labDraft(scenes[scene]);
  if (draft.isEdited && draft.text !== text)
    nextNotice =
      'The lab now has the scenario of the run. Its previous text is under “Earlier versions” of the scenario.';
  draft.replace(text);
  inRun.replace(inRun.original);
}

function playVariant(text: string): Promise<void> {
  const plan = lab?.session.plan;
  return playFromLab(text, plan?.kind === 'runs' ? plan.seeds[0] : undefined);
}

async function playFromLab(text: string, seed: number | undefined): Promise<void> {
  const from = lab;
  const next = await writeAddress({ scene: scene ?? 0, branches: [{ text, seed }], branch: 0 }, scenes);
  if (lab === undefined || lab !== from) return;
  history.pushState({ lab: address }, '', next);
  followAddress();
}

function page(): TemplateResult {
  if (ruleLab !== undefined)
    return html`${header(ruleLab.lab.title, html`<p class="about">${ruleLab.lab.description}</p>`)}${notice()}${ruleLabView(ruleLab)}`;
  if (lab !== undefined && isExcerpt) return labExcerpt(lab);
  if (lab !== undefined)
    return html`${header(lab.session.scene.title, html`<p class="about">${lab.session.scene.description}</p>`)}${notice()}${labView(lab, root.clientWidth, playVariant)}`;
  const { current } = show;
  if (current === undefined)
    return scene === undefined
      ? menu(data, notice())
      : html`<p class="quiet">Opening …</p>${show.problems.map(({ line, message }) => html`<p class="bad">line ${line}: ${message}</p>`)}`;
  const { title, description } = current.opened;
  const segment = current.segmentOf(show.moment.event);
  if (segment !== undefined) learnKinds(segment);
  const guided = guide?.isGuided === true ? guide : undefined;
  return html`${header(title, guided ? nothing : html`<p class="about">${description}</p>${guide && lessonLink(guide)}`)}
  ${notice()}
  ${guided ? lessonView(show, guided, current) : fullView(current, segment)}
  <p class="aloud" role="status">${said}</p>`;
}

function fullView(current: Branch, segment: TraceSegment | undefined): TemplateResult {
  const frame = show.frame();
  const { seed, layout } = current.opened;
  return html`<div class="stage">
    <div class="left">
      <div class="pinned">${pictures(current, frame)}
      ${legend(segment === undefined ? [] : kindsIn(segment), frame)}
      ${controls(show)}</div>
      ${timeSlider(show, zoom)}
      ${show.beside().map((branch) => drawTime(show, branch, zoom))}
      ${drawViolationProbability(show, zoom)}
      ${settings(show, zoom, zoomBy)}
      ${branchList(show)}
      <p class="quiet moment">seed ${seed} <button @click=${onSingleClick(() => otherSeed(show))}>another</button>, event ${formatCount(show.moment.event)}, fingerprint <code id="fingerprint">${show.fingerprint()}</code>${layout.unseen > 0 ? html`; ${formatCount(layout.unseen)} more machines are not shown` : nothing}</p>
      ${keyList()}
    </div>
    <div class="right">${frame === undefined ? nothing : html`${machineList(show, frame)}${chosen(show, frame)}`}${panels()}</div>
  </div>`;
}

/** The picture, and beside it the other branch at the same time, with what is not the same there marked in both. */
function pictures(current: Branch, frame: Frame | undefined): TemplateResult {
  const { layout } = current.opened;
  const other = show.against();
  const beside = other && show.frameOf(other);
  const label = frame === undefined || show.playing ? 'The cluster' : describe(current, frame);
  if (other === undefined || beside === undefined || frame === undefined)
    return html`<div class="picture">${drawCluster({ layout, frame, label, hands: show })}</div>`;
  const marked = differingFrom(current, frame, other, beside);
  const markedThere = differingFrom(other, beside, current, frame);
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
  const unrun = html`<p class="open unrun">Your changed text has not been run yet. An action runs it first.</p>`;
  return html`<section class="panels"><div class="tabs" role="tablist">${tab('story', 'What happens')}${tab('scenario', 'Its scenario')}</div>
    ${show.isForking ? html`<p class="quiet unrun" role="status">Starting a branch …</p>` : show.draft().isEdited ? unrun : nothing}<div id="panel" role="tabpanel" aria-labelledby="tab-${panel}">${panel === 'story' ? tracePanel(show) : scenario(show)}</div></section>`;
}

function leave(event: Event): void {
  event.preventDefault();
  history.pushState(null, '', '#');
  followAddress();
}

/** False if a scenario of the address has problems. */
async function open(wanted: Address): Promise<boolean> {
  if (scene !== wanted.scene) forgetKinds();
  scene = wanted.scene;
  zoom = 1;
  const { title, text, lesson } = scenes[scene];
  document.title = title;
  const own = lesson && new Guide({ ...lesson, text }, show, redraw);
  guide = own;
  scrollTo(0, 0);
  redraw();
  if (!(await show.open(scenes[scene], wanted))) return false;
  if (show.current !== undefined && show.draft().isEdited) panel = 'scenario';
  if (own === undefined || own !== guide) return true;
  const { event, time, branches } = wanted;
  const isPlanned = branches[0].text === text && (branches[0].seed ?? lesson?.seed) === lesson?.seed;
  const isStart = event === undefined && time === undefined && isPlanned;
  const { step, isGuided } = wanted.lesson ?? { step: 0, isGuided: isStart };
  if (isGuided) await own.jumpTo(step);
  else own.step = Math.min(step, own.steps.length - 1);
  return true;
}

/** `parts`: those of its address. False if the page has no such lab. */
function openLab(parts: URLSearchParams): boolean {
  const link = readLabLink(parts, scenes);
  show.notice = link.notice ?? show.notice;
  if (link.lab === undefined) return false;
  const { index, spec, state } = link.lab;
  scene = index;
  forgetKinds();
  guide = undefined;
  show.close();
  document.title = scenes[index].title;
  scrollTo(0, 0);
  const { text } = scenes[index];
  const session = new LabSession({ scene: scenes[index], spec, state }, url, () => {
    // An address describes the lab of the page, whose lists an edit may have changed.
    const edited = session.scene.text === text ? '' : writeEditedState(session.scene.text, session.state);
    const next = writeLabLink(index, text, spec, carryState(session.state, session.spec, spec)) + edited;
    // Another address may be about to open.
    if (location.hash === address && next !== address && lab?.session === session && lab.bench.isReady) {
      address = next;
      history.replaceState(null, '', next);
    }
    redraw();
  });
  const bench = new Workbench(session, parts, { engineCode, url, editor }, redraw);
  lab = { session, bench, animation: new LabAnimation(session, { prefersStill: still, isExcerpt }) };
  return true;
}

/** False if the page has no such lab. */
function openRuleLab(name: string | null): boolean {
  const wanted = protocolLabs.find((each) => each.name === name);
  if (wanted === undefined || ruleLabs === undefined) {
    show.notice = 'This link was made for a lab that this page does not have.';
    return false;
  }
  scene = undefined;
  guide = undefined;
  show.close();
  document.title = wanted.title;
  scrollTo(0, 0);
  ruleLab = new RuleLabSession(wanted, { engine: ruleLabs.engine, editor }, redraw);
  return true;
}

/** Where the page opens without a usable address: its only scene or lab, or the menu. */
async function openStart(): Promise<void> {
  if (!hasMenu && scenes.length === 0) return void openRuleLab(protocolLabs[0].name);
  if (!hasMenu) {
    if (opensAsLab(scenes[0]) && (start.seed ?? start.time) === undefined) openLab(new URLSearchParams());
    else await open({ scene: 0, branches: [{ text: scenes[0].text, seed: start.seed }], branch: 0, time: start.time });
    return;
  }
  scene = undefined;
  guide = undefined;
  show.close();
}

/** The browser cannot scroll to the anchor by itself before the menu is drawn. */
async function openMenuAt(anchor: string): Promise<void> {
  await openStart();
  render(page(), root);
  document.getElementById(anchor)?.scrollIntoView();
}

async function followAddress(): Promise<void> {
  if (location.hash === address && show.current !== undefined) return;
  const turn = ++addressTurn;
  isOpening = true;
  const isWatched = location.hash.endsWith(WATCH);
  if (isWatched) history.replaceState(null, '', location.hash.slice(0, -WATCH.length));
  address = location.hash;
  for (const part of Object.values(lab ?? {})) (part as OpenLab[keyof OpenLab]).close();
  lab = undefined;
  ruleLab?.close();
  ruleLab = undefined;
  show.notice = nextNotice;
  nextNotice = '';
  const parts = new URLSearchParams(address.slice(1));
  if (hasMenu && isMenuAnchor(data, address.slice(1))) await openMenuAt(address.slice(1));
  else if (parts.has('rule') || scenes.length === 0) {
    if (!(parts.has('rule') && openRuleLab(parts.get('rule')))) await openStart();
  } else if (!parts.has('lab')) await openRun(turn);
  else if (!openLab(parts)) await openStart();
  else if (isWatched) await watchLab();
  if (turn !== addressTurn) return;
  isOpening = false;
  redraw();
}

async function openRun(turn: number): Promise<void> {
  const { address: wanted, problem = '' } = await readAddress(location.hash, scenes);
  if (turn !== addressTurn) return;
  show.notice = problem || show.notice;
  const branches = wanted?.branches.map((branch) => ({ ...branch, seed: branch.seed ?? start.seed })) ?? [];
  if (wanted === undefined) await openStart();
  else if (
    !(await open({ ...wanted, branches, time: wanted.time ?? (wanted.event === undefined ? start.time : undefined) }))
  ) {
    const [{ line, message }] = show.problems;
    show.notice = `The scenario in this link cannot be run: line ${line}: ${message}.`;
    await openStart();
  }
}

/** Once nothing moves, the address is that of the moment, and the picture is read out. */
async function settle(): Promise<void> {
  const frame = show.current && show.frame();
  if (frame === undefined || scene === undefined || isOpening) return;
  document.documentElement.dataset.ready ??= 'yes';
  show.inspect();
  const words = describe(show.current!, frame);
  if (words !== said) {
    said = words;
    redraw();
  }
  if (show.isMoving() || guide?.isMoving) return;
  const turn = ++addressTurn;
  const next = await writeAddress({ scene, ...show.address(), lesson: guide }, scenes);
  if (next === address || turn !== addressTurn || location.hash !== address) return;
  address = next;
  history.replaceState(history.state, '', next);
}

/** On a narrow screen the actions of a selection cover the bottom of the page, so the picture moves above them. */
function keepSelectionInView(): void {
  if (show.selection === revealed) return;
  revealed = show.selection;
  const picture = root.querySelector('.picture');
  const sheet = root.querySelector('.sheet');
  if (!picture || !sheet || getComputedStyle(sheet).position !== 'fixed') return;
  const { top, bottom } = picture.getBoundingClientRect();
  // The sheet grows when the engine has confirmed its actions, so it counts with its greatest height.
  const limit = innerHeight - Number.parseFloat(getComputedStyle(sheet).maxHeight);
  if (top < 0 || (bottom > limit && guide?.isGuided !== true)) picture.scrollIntoView();
}

/** On a small screen, a new step begins at the picture, and an answer brings its explanation into view. */
function keepStepInView(): void {
  const feedback = guide?.isGuided === true && !guide.isMoving && guide.answers.has(guide.step);
  const step = guide?.isGuided === true ? `${guide.step}/${feedback}` : '';
  if (step === scrolledStep) return;
  scrolledStep = step;
  if (feedback) root.querySelector('.lesson')?.scrollIntoView({ block: 'nearest' });
  else scrollTo(0, 0);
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

versionStore.subscribe(redraw);
addEventListener('resize', redraw);
addEventListener('hashchange', followAddress);
addEventListener('keydown', (event) => {
  const at = event.target as HTMLElement;
  if (event.ctrlKey || event.metaKey || event.altKey || show.current === undefined) return;
  if (at.matches('textarea, input') || (event.key === ' ' && at.matches('button, a, summary, [role=button]'))) return;
  if (event.key === 'Escape') show.select(undefined);
  else if (guide?.isGuided ? onLessonKey(guide, event) : onShowKey(show, event, zoomBy)) event.preventDefault();
});
followAddress();
