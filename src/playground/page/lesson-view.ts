/**
 * The page during a lesson: the cluster and the card, without the controls of the full view. The annotated trace is left out because
 * it would give away the predictions, and the timeline ends at the present.
 */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { Frame } from '../frame-at.ts';
import type { Branch } from './branch.ts';
import { describe, shortName, stateOf } from './describe-view.ts';
import { drawCluster } from './draw-cluster.ts';
import { drawPast } from './draw-time.ts';
import type { Guide } from './guide.ts';
import { selectionTitle } from './interfere.ts';
import { legend } from './legend.ts';
import { lessonCard } from './lesson-card.ts';
import { machineList } from './machine-list.ts';
import type { Show } from './show.ts';

export function lessonView(show: Show, guide: Guide, branch: Branch): TemplateResult {
  const frame = show.frame();
  const { highlight } = guide.current;
  // Messages keep their labels while they move. Everything else is marked once the step is explained.
  const highlighted = new Set(guide.isMoving ? highlight.filter((name) => name === 'messages') : highlight);
  const label = frame === undefined || show.playing ? 'The cluster' : describe(branch, frame);
  const part = (topic: string, content: () => TemplateResult) =>
    guide.hasIntroduced(topic)
      ? html`<div class="part ${highlighted.has(topic) ? 'lit' : ''}">${content()}</div>`
      : nothing;
  return html`<div class="stage guided">
    <div class="left">
      <div class="picture">${drawCluster({ layout: branch.opened.layout, frame, label, hands: show, highlighted })}</div>
      ${legend(frame?.flights.map(({ flight }) => flight.kind) ?? [], frame, `${(show.moment.time / 1e6).toFixed(3)} s`)}
      ${part('logs', () => (frame === undefined ? html`` : machineList(show, frame)))}
      ${part('timeline', () => drawPast(show, branch, guide.current.moment.time))}
    </div>
    <div class="right">${lessonCard(guide)}${frame === undefined ? nothing : selected(show, guide, branch, frame)}</div>
  </div>`;
}

/** The selected node or message. The only action is the one that the step asks for. */
function selected(
  show: Show,
  guide: Guide,
  { opened }: Branch,
  { views, flights }: Frame,
): TemplateResult | typeof nothing {
  const { selection } = show;
  if (selection === undefined) return nothing;
  const { machines } = opened.layout;
  if (selection.of === 'message') {
    const flight = flights.find((one) => one.flight.id === selection.id)?.flight;
    if (flight === undefined) return nothing;
    return html`<section class="chosen sheet">${selectionTitle(show, flight.kind)}
      <p class="quiet">${shortName(machines[flight.from].name)} → ${shortName(machines[flight.to].name)}: ${flight.text}</p></section>`;
  }
  const { name, isServer } = machines[selection.place];
  const { task } = guide.current;
  const isAsked = task?.node === name && !guide.isMoving;
  return html`<section class="chosen sheet">${selectionTitle(show, shortName(name))}
    <p class="quiet">${isServer ? stateOf(views[selection.place]) : 'A client.'}</p>
    <p class="actions">${
      isAsked
        ? html`<button class="action" @click=${() => guide.playTo(guide.step + 1)}>${task.label}</button>`
        : html`<button class="action" @click=${() => guide.explore()}>Leave the lesson to act on it</button>`
    }</p></section>`;
}
