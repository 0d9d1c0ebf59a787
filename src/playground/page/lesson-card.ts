/** The card of a lesson's step: its explanation, its prediction or action, and the way to the other steps. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Prediction } from '../lesson/planned-step.ts';
import type { Guide } from './guide.ts';

/** Words between asterisks are new terms. Everything else stays plain text. */
const withTerms = (text: string): unknown[] =>
  text.split(/\*([^*\s][^*]*)\*/).map((part, i) => (i % 2 === 0 ? part : html`<dfn>${part}</dfn>`));

export function lessonCard(guide: Guide): TemplateResult {
  const { step, steps, isMoving } = guide;
  const { title, say, predict, task } = guide.current;
  const body = isMoving
    ? html`<p class="quiet">Watch the cluster …</p>`
    : html`${title === undefined ? nothing : html`<h2>${title}</h2>`}<p>${withTerms(say)}</p>
      ${predict === undefined ? nothing : prediction(guide, predict)}
      ${task?.node === undefined ? nothing : html`<p class="quiet">Select ${task.node} in the picture, or use the button.</p>`}`;
  return html`<section class="lesson" aria-label="Lesson" aria-busy=${isMoving}>
    <p class="progress"><span>Step ${step + 1} of ${steps.length}</span><progress max=${steps.length} value=${step + 1} aria-hidden="true"></progress><button class="explore" @click=${() => guide.explore()}>Explore freely</button></p>
    <div class="words" aria-live="polite">${body}</div>
    <p class="steps ${forward(guide).act === undefined ? '' : 'pinned-below'}"><button class="back" ?disabled=${step === 0} @click=${() => guide.jumpTo(step - 1)}>Back</button>
      <button class="replay" ?disabled=${step === 0 || steps[step - 1].moment.time === guide.current.moment.time} @click=${() => guide.playTo(step)}>Watch again</button>
      ${forwardButton(guide)}</p></section>`;
}

/** What the main button does now; no `act` while a prediction is open. */
function forward(guide: Guide): { readonly label: string; readonly act?: () => void } {
  const { step, steps, current } = guide;
  if (guide.isMoving) return { label: 'Skip', act: () => void guide.jumpTo(step) };
  if (current.predict !== undefined && !guide.answers.has(step)) return { label: 'Next' };
  if (step === steps.length - 1) return { label: 'Finish', act: () => guide.explore() };
  return { label: current.task?.label ?? 'Next', act: () => void guide.playTo(step + 1) };
}

function forwardButton(guide: Guide): TemplateResult {
  const { label, act } = forward(guide);
  // It is never `disabled`, which would take the keyboard focus from it.
  return html`<button class="forward" aria-disabled=${act === undefined} @click=${() => act?.()}>${label}</button>`;
}

function prediction(guide: Guide, { question, choices, answer, because }: Prediction): TemplateResult {
  const given = guide.answers.get(guide.step);
  if (given === undefined)
    return html`<p class="question">${question}</p>
      <p class="choices">${choices.map((choice) => html`<button class="action" @click=${() => guide.answer(choice)}>${choice}</button>`)}</p>`;
  return html`<p class="question">${question}</p>
    <p class="feedback">${given === answer ? html`<b class="good">✓ Right: ${answer}.</b>` : html`<b class="bad">✗ The answer is: ${answer}.</b>`} ${withTerms(because)}</p>`;
}

/** Shown while the reader explores a scene that has a lesson. */
export function lessonLink(guide: Guide): TemplateResult {
  const { step, steps } = guide;
  const isMidway = step > 0 && step < steps.length - 1;
  const label = isMidway ? `Return to step ${step + 1} of the lesson` : 'Start the lesson';
  return html`<p class="to-lesson"><button class="action" @click=${() => (isMidway ? guide.jumpTo(step) : guide.restart())}>${label}</button></p>`;
}

/** The arrow keys move between steps. True if the key was used. */
export function onLessonKey(guide: Guide, { key }: KeyboardEvent): boolean {
  if (key === 'ArrowRight') forward(guide).act?.();
  else if (key === 'ArrowLeft') void guide.jumpTo(guide.step - 1);
  else return false;
  return true;
}
