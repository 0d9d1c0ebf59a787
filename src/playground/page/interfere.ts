/** What can be done to a machine, a message or the cluster. Each action begins another branch. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { ServiceStatus } from '../../services/service-status.ts';
import type { FaultState, SentMessage } from '../engine/trace-segment.ts';
import type { MessageAction, UserAction } from '../engine/user-action.ts';
import type { Frame, VisibleMessage } from '../frame-at.ts';
import { isAnswer, kindColour, shortKind } from './colours.ts';
import { answerOf, shortName, stateOf } from './describe-view.ts';
import { swatch } from './legend.ts';
import type { Show } from './show.ts';

/** Messages that are listed. */
const LISTED = 6;

/** What can be done to whatever was chosen. */
export function chosen(show: Show, frame: Frame): TemplateResult {
  const { selection } = show;
  if (selection === undefined) return nothingChosen(show, frame);
  return selection.of === 'machine' ? machine(show, frame, selection.place) : message(show, frame, selection.id);
}

const action = (label: string, act: () => void, title?: string): TemplateResult =>
  html`<button class="deed" title=${title ?? nothing} @click=${act}>${label}</button>`;

const actionButton = (show: Show, label: string, act: UserAction, title?: string): TemplateResult =>
  action(label, () => void show.interfere(act), title);

function nothingChosen(show: Show, { flights, views }: Frame): TemplateResult {
  const { layout } = show.current!.opened;
  const [store] = layout.stores;
  const at = show.now();
  const servers = layout.machines.filter(({ isServer }) => isServer).length;
  const votes = views.some(({ parts }) => parts.some((part) => part.votes !== undefined));
  const next = `n${servers + 1}`;
  return html`<section class="chosen"><h2>Interfere</h2>
    <p class="quiet">Select a node or a message. Each action starts a new branch of the run, and this branch is kept.</p>
    ${
      store === undefined
        ? nothing
        : html`<p class="deeds">${actionButton(show, 'Write x', { do: 'write', store, key: 'x', at })}${actionButton(show, 'Read x', { do: 'read', store, key: 'x', at })}
      ${votes && layout.unseen === 0 && layout.stores.length === 1 ? actionButton(show, 'Add a replica', { do: 'add-replica', store, machine: next, at }, `${next}, a new node`) : nothing}</p>`
    }
    ${show.playing ? nothing : underWay(show, flights)}</section>`;
}

/** For keys, and where dots are too small to be hit: whatever arrives next comes first. */
function underWay(show: Show, flights: readonly VisibleMessage[]): TemplateResult | typeof nothing {
  const { machines } = show.current!.opened.layout;
  const left = flights
    .filter(({ fading }) => fading === undefined)
    .map(({ flight }) => flight)
    .sort((a, b) => (a.endedBy ?? Infinity) - (b.endedBy ?? Infinity));
  if (left.length === 0) return nothing;
  const more = left.length - LISTED;
  return html`<h3>In flight, in order of arrival</h3><ul class="way messages">${left
    .slice(0, LISTED)
    .map(
      (flight) =>
        html`<li><button @click=${() => show.select({ of: 'message', id: flight.id })}>${swatch(kindColour(flight.kind), isAnswer(flight.kind))}${shortName(machines[flight.from].name)} → ${shortName(machines[flight.to].name)} ${shortKind(flight.kind)}</button></li>`,
    )}${more > 0 ? html`<li class="quiet">and ${more} more</li>` : nothing}</ul>`;
}

/** What ends a fault that makes a machine look so. */
const UNDO = { crash: 'Restart', stop: 'Restart', pause: 'Resume', isolate: 'Connect again' } as const;

function machine(show: Show, { views, faultState, calls: made }: Frame, place: number): TemplateResult {
  const { machines, stores } = show.current!.opened.layout;
  const { name, isServer } = machines[place];
  const look = views[place];
  const at = show.now();
  const [store] = stores;
  if (!isServer) {
    const own = made.filter(({ from }) => from === place).slice(-6);
    return html`<section class="chosen">${title(show, shortName(name))}<p class="quiet">A client. You can drop or delay its requests and their responses like any other message.</p>
      <ul class="way">${own.map((call) => html`<li>${call.text}${answerOf(call)}</li>`)}</ul></section>`;
  }
  const part = look.parts.find(({ service }) => service === store);
  const isCutOff = faultState.faults.some(({ kind, at: struck }) => kind === 'isolate' && struck.includes(place));
  const isUp = look.power === 'up';
  return html`<section class="chosen">${title(show, name)}<p class="quiet">${stateOf(look)}${part?.waits === undefined || !isUp ? '' : html`; waits for ${part.waits}`}</p>
    <p class="deeds">${undo(show, faultState, place)}
      ${isUp ? html`${actionButton(show, 'Crash', { do: 'crash', machine: name, at }, 'power failure: unsynced data is lost')}${actionButton(show, 'Pause', { do: 'pause', machine: name, at }, 'the process freezes without noticing')}` : nothing}
      ${isCutOff ? nothing : actionButton(show, 'Cut off', { do: 'isolate', machine: name, at }, 'no message reaches the node or leaves it')}
      ${part !== undefined && isUp && part.state !== 'leader' ? action('Let it time out', () => void show.fireTimer(place), 'advances its clock until a timer fires that makes it act') : nothing}</p>
    ${part === undefined || !isUp ? nothing : html`<p class="deeds">${calls(show, store, name)}${part.log === undefined ? nothing : orders(show, store, name, part)}</p>`}
    ${part === undefined ? nothing : everything(show, place)}</section>`;
}

/** With a way back to the list of what can be chosen. */
const title = (show: Show, name: TemplateResult | string): TemplateResult =>
  html`<div class="heading"><h2>${name}</h2><button class="small" aria-label="Clear selection" title="Clear selection (Escape)" @click=${() => show.select(undefined)}>×</button></div>`;

const calls = (show: Show, store: string, via: string): TemplateResult =>
  html`${(['write', 'read'] as const).map((one) => actionButton(show, one === 'write' ? 'Write here' : 'Read here', { do: one, store, key: 'x', via, at: show.now() }))}`;

/** What an operator tells the leader of the store. */
function orders(show: Show, store: string, name: string, { state, votes }: ServiceStatus): TemplateResult {
  const order = (label: string, what: 'transfer-leadership' | 'add-voter' | 'remove'): TemplateResult =>
    actionButton(show, label, { do: what, store, machine: name, at: show.now() });
  if (votes === false) return order('Promote to voter', 'add-voter');
  return html`${state === 'leader' ? nothing : order('Transfer leadership to it', 'transfer-leadership')}${votes ? order('Remove its vote', 'remove') : nothing}`;
}

/** Its whole state; asked for when somebody looks. */
function everything(show: Show, place: number): TemplateResult {
  const toggle = (event: Event): void => {
    show.inspect((event.target as HTMLDetailsElement).open ? place : undefined);
  };
  return html`<details @toggle=${toggle}><summary>Full state</summary><pre class="state">${show.inspected}</pre></details>`;
}

const undo = (show: Show, { faults }: FaultState, place: number): TemplateResult[] =>
  faults
    .filter(({ at }) => at.includes(place))
    .map(({ name, kind, text }) =>
      actionButton(show, kind in UNDO ? UNDO[kind as keyof typeof UNDO] : `End the ${text}`, {
        do: 'heal',
        fault: name,
        at: show.now(),
      }),
    );

function message(show: Show, frame: Frame, id: number): TemplateResult {
  const { machines } = show.current!.opened.layout;
  const flight = show.current!.segmentOf(show.moment.event)?.flights.find((one) => one.id === id);
  if (flight === undefined)
    return html`<section class="chosen">${title(show, 'A message')}<p class="quiet">It is no longer in flight.</p></section>`;
  const { kind, text, lost, endedBy } = flight;
  const [from, to] = [machines[flight.from], machines[flight.to]];
  const isUnderWay = (endedBy ?? Infinity) > show.moment.event;
  const fate = isUnderWay ? '' : lost === undefined ? ' It has arrived.' : ` It was lost: ${lost}.`;
  return html`<section class="chosen">${title(show, html`${swatch(kindColour(kind), isAnswer(kind))}${shortKind(kind)}`)}
    <p class="quiet">${shortName(from.name)} → ${shortName(to.name)}: ${text}.${fate}</p>
    <p class="deeds">${meddling(show, frame, flight, isUnderWay)}
    ${endedBy === undefined || !isUnderWay ? nothing : action(lost === undefined ? 'See it arrive' : 'See it end', () => show.seek({ event: endedBy }))}</p></section>`;
}

/** What can be done to one message: also to one that has arrived, as if it had not. */
function meddling(show: Show, { faultState }: Frame, flight: SentMessage, isUnderWay: boolean): TemplateResult {
  const { machines } = show.current!.opened.layout;
  const { from, to, kind, before, sent } = flight;
  const means: Omit<MessageAction, 'do'> = { from: machines[from].name, to: machines[to].name, kind, before, at: sent };
  const isCut = faultState.cut.some((pair) => pair.includes(from) && pair.includes(to));
  return html`${isUnderWay && !isCut ? actionButton(show, 'Deliver it now', { do: 'deliver', ...means, by: Math.max(show.now() - sent, 0) }) : nothing}
    ${actionButton(show, 'Hold it', { do: 'hold', ...means }, 'until you deliver it, or for 10 s')}${actionButton(show, 'Lose it', { do: 'drop', ...means })}`;
}
