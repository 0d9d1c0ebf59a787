/** The overview of a page with several scenes: a card with a picture and a line for each lesson, lab, comparison and scene. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { ifDefined } from 'lit-html/directives/if-defined.js';
import { unsafeHTML } from 'lit-html/directives/unsafe-html.js';
import { type EmbeddedData, type MenuCard, opensAsLab, type Scene, sceneLink } from '../embedded-data.ts';
import { type CarriedLab, ruleLabLink } from '../rule-lab/carried-lab.ts';
import { drawRulePreview } from '../rule-lab/draw-rule-preview.ts';

interface Group {
  readonly id: string;
  readonly name: string;
  /** What the reader does there. */
  readonly task: string;
  readonly cards: readonly MenuCard[];
}

/** About three lines of a card. */
const LINE_LENGTH_MAX = 150;

/** The first sentence, and as many more as fit. */
function lineOf(description: string): string {
  const sentences = description.split(/(?<=[.?!])\s+/);
  while (sentences.length > 1 && sentences.join(' ').length > LINE_LENGTH_MAX) sentences.pop();
  return sentences.join(' ');
}

const sceneCard = (scene: Scene, index: number): MenuCard => ({
  title: scene.title,
  line: lineOf(scene.description) + (scene.lesson ? ` ${scene.lesson.steps.length} steps.` : ''),
  href: sceneLink(scene, index),
  picture: scene.preview,
});

const ruleCard = (lab: CarriedLab): MenuCard => ({
  title: lab.title,
  line: lineOf(lab.description),
  href: ruleLabLink(lab),
  picture: drawRulePreview(lab.name),
});

function groupsOf({ scenes, ruleLabs, comparisons = [] }: EmbeddedData): Group[] {
  const cardsOf = (belongs: (scene: Scene) => boolean): MenuCard[] =>
    scenes.flatMap((scene, i) => (belongs(scene) ? [sceneCard(scene, i)] : []));
  const lessons = cardsOf(({ lesson }) => lesson !== undefined);
  const rules = ruleLabs?.labs.map(ruleCard) ?? [];
  const others = cardsOf((scene) => !scene.lesson && !opensAsLab(scene));
  return [
    { id: 'lessons', name: 'Guided lessons', task: 'start here', cards: lessons },
    { id: 'labs', name: 'Labs', task: 'predict, then compare', cards: cardsOf(opensAsLab) },
    {
      id: 'protocol-labs',
      name: 'Protocol labs',
      task: 'write a rule, and the search tries to break it',
      cards: rules,
    },
    { id: 'comparisons', name: 'Comparisons', task: 'read which variant is better, and why', cards: comparisons },
    { id: 'scenes', name: 'Scenes', task: 'explore one run', cards: others },
  ].filter(({ cards }) => cards.length > 0);
}

/** Whether a fragment names a group or a card. */
export const isMenuAnchor = (data: EmbeddedData, anchor: string): boolean =>
  groupsOf(data).some((group) => [group, ...group.cards].some(({ id }) => id === anchor));

const cardView = ({ id, title, line, href, picture, problem }: MenuCard): TemplateResult =>
  html`<li id=${ifDefined(id)}>${picture && html`<div class="preview" aria-hidden="true">${unsafeHTML(picture)}</div>`}
    <h3>${href === undefined ? title : html`<a href=${href}>${title}</a>`}</h3><p>${line}</p>
    ${problem ? html`<pre class="bad">${problem}</pre>` : nothing}</li>`;

const groupView = ({ id, name, task, cards }: Group): TemplateResult =>
  html`<h2 class="group" id=${id}>${name}: ${task}</h2><ul class="scenes">${cards.map(cardView)}</ul>`;

export function menu(data: EmbeddedData, notice: TemplateResult): TemplateResult {
  const { version, home } = data;
  const groups = groupsOf(data);
  return html`<header><p class="eyebrow">${home ? html`<a href=${home}>fivenines</a>` : 'fivenines'} ${version}</p><h1>A cluster to play with</h1>
    <p class="about">Real algorithms run on a virtual clock in this page. Watch a run, step back, inject a fault, and compare the outcomes.</p>
    <nav class="groups" aria-label="Contents">${groups.map(({ id, name }) => html`<a href="#${id}">${name}</a>`)}</nav></header>
    ${notice}${groups.map(groupView)}`;
}
